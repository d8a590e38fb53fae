"""``dragoman gather``: a support bundle without secrets."""

from dragoman.builtin_registry import Command, hookimpl


@hookimpl
def commands() -> list[Command]:
    """Declare the command."""
    return [Command(path="gather", target=f"{__name__}.command:gather", help="Write a support bundle without secrets.")]
