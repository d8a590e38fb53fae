"""``dragoman controller``: hosts the cluster controllers of the installed plugins."""

from dragoman.builtin_registry import Command, hookimpl


@hookimpl
def commands() -> list[Command]:
    """Declare the command."""
    return [
        Command(
            path="controller",
            target=f"{__name__}.command:controller",
            help="Run the cluster controllers of the installed plugins.",
        )
    ]
