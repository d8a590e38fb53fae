"""``dragoman status``: what is wrong on a node or in the cluster."""

from dragoman.builtin_registry import Command, hookimpl


@hookimpl
def commands() -> list[Command]:
    """Declare the command."""
    return [
        Command(
            path="status",
            target=f"{__name__}.command:status",
            help="Show what is wrong on this node or in the cluster.",
        )
    ]
