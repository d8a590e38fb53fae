"""``dragoman status``: what is wrong on a node or in the cluster."""

from dragoman.builtin_registry import Command, hookimpl


@hookimpl
def commands() -> list[Command]:
    """Declare the commands."""
    return [
        Command(
            path="status",
            target=f"{__name__}.command:status",
            help="Show what is wrong on this node or in the cluster.",
        ),
        Command(
            path="agent status", target=f"{__name__}.agent_command:status", help="Show the state of the running agent."
        ),
    ]
