"""``dragoman uninstall``: removes what agents leave behind."""

from dragoman.builtin_registry import Command, hookimpl


@hookimpl
def commands() -> list[Command]:
    """Declare the commands."""
    return [
        Command(
            path="uninstall",
            target=f"{__name__}.command:uninstall",
            help="Remove what agents leave behind, on a node or in the cluster.",
        ),
        Command(
            path="agent withdraw",
            target=f"{__name__}.withdraw:withdraw",
            help="Delete this node's ResourceSlices, to uninstall.",
        ),
    ]
