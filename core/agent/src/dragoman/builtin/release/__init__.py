"""``dragoman allocations release``: frees the devices of a claim by hand."""

from dragoman.builtin_registry import Command, hookimpl


@hookimpl
def commands() -> list[Command]:
    """Declare the command."""
    return [
        Command(path="allocations release", target=f"{__name__}.command:release", help="Free the devices of a claim.")
    ]
