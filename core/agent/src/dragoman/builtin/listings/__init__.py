"""The listings of devices, allocations, plugins and settings."""

from dragoman.builtin_registry import Command, hookimpl


@hookimpl
def commands() -> list[Command]:
    """Declare the commands."""
    return [
        Command(
            path="allocations",
            target=f"{__name__}.allocations:allocations",
            help="Show what is prepared and attached, and release it.",
        ),
        Command(path="config", target=f"{__name__}.settings:config", help="Show and check settings and parameters."),
        Command(
            path="config show", target=f"{__name__}.settings:show_config", help="Show every setting and its layer."
        ),
        Command(path="devices", target=f"{__name__}.devices:devices", help="Show the devices of this node."),
        Command(
            path="plugins", target=f"{__name__}.plugins:plugins", help="Show the installed plugins and their state."
        ),
    ]
