"""``dragoman config check``: finds errors in settings and manifests without a cluster."""

from dragoman.builtin_registry import Command, hookimpl


@hookimpl
def commands() -> list[Command]:
    """Declare the command."""
    return [
        Command(
            path="config check",
            target=f"{__name__}.command:check",
            help="Check settings and manifests without a cluster.",
        )
    ]
