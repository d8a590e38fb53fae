"""``dragoman config check`` and ``dragoman config diff``, which are in the packages ``_check`` and ``_diff``.

Unlike other plugins, this one imports the agent, and requires exactly its version. So it accepts and refuses what a
node does.

Every agent and command imports this module, so a command's code is imported only when that command runs.
"""

import click

from dragoman.cli.lazy import Command, LazyCommand
from dragoman_hookspecs import Commands, Context, NoSettings, RegisterCommands, hookimpl

_COMMANDS = (
    Command("config check", f"{__name__}._check.command:check", "Check settings and manifests without a cluster."),
    Command("config diff", f"{__name__}._diff.command:diff", "Show what a change of settings would do to the cluster."),
)


class ConfigCommands:
    """Adds the two commands."""

    def __init__(self, context: Context, settings: NoSettings) -> None:
        pass

    @hookimpl
    def register_commands(self, request: RegisterCommands) -> None:
        """Add ``check`` and ``diff`` to ``dragoman config``."""
        request.add(click.Group("config", [LazyCommand(command) for command in _COMMANDS]))


plugin = Commands(settings_key="configCommands", create=ConfigCommands)
