"""A click group that has commands of plugins beside its own."""

import shlex
from collections.abc import Mapping

import click

from dragoman.cli.lazy import LazyCommand, LazyGroup, words_of
from dragoman.model.packages import package_note
from dragoman.standard.plugins import COMMAND_FOLDERS, PACKAGES
lazy from dragoman.cli import plugin_commands

_PLUGINS = f"{__name__}.plugins"
"""The key under which the context has the plugins' commands, so that each plugin is loaded, and warned of, once."""


class PluginGroup(LazyGroup):
    """A group that loads plugins only for help, or for a command that is not its own."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Return the names of all commands."""
        return sorted({*super().list_commands(ctx), *self.of_plugins(ctx)})

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Return an own or a plugin's command. For a missing standard command, fail with how to install it."""
        path = " ".join([*words_of(ctx), cmd_name])
        command = super().get_command(ctx, cmd_name) or self._of_plugin(ctx, cmd_name)
        if isinstance(command, LazyCommand):
            return command.load()
        if command is None and path in COMMAND_FOLDERS and " " not in cmd_name and not ctx.resilient_parsing:
            ctx.fail(
                f"No such command {path!r}{package_note('commands', path)}. "
                "Install its plugin from a checkout of this release: "
                f"pip install {shlex.join(COMMAND_FOLDERS[path])} (in its root folder). "
                "If it is installed, dragoman plugins shows why it is not loaded."
            )
        return command

    def help_lines(self, ctx: click.Context) -> dict[str, str]:
        """Add the commands of plugins. The line of a standard command whose plugin is missing names its package."""
        missing = {}
        for path in COMMAND_FOLDERS:
            *group, name = path.split(" ")
            if group == words_of(ctx):
                missing[name] = f"Unavailable: needs the package {PACKAGES[f'commands.{path}']}."

        of_plugins = {name: command.get_short_help_str(limit=120) for name, command in self.of_plugins(ctx).items()}
        return missing | super().help_lines(ctx) | of_plugins

    def of_plugins(self, ctx: click.Context) -> Mapping[str, click.Command]:
        """Return the commands that plugins add to this group, by name. Warns about those that are left out."""
        if _PLUGINS not in ctx.meta:
            ctx.meta[_PLUGINS] = plugin_commands.discover_commands(ctx, taken=self.paths())
        by_name = {}
        for path, command in ctx.meta[_PLUGINS].items():
            *group, name = path.split(" ")
            if group == words_of(ctx):
                by_name[name] = command
        return by_name

    def _of_plugin(self, ctx: click.Context, name: str) -> click.Command | None:
        # A group's commands run in users' CI, and must not wait for, or warn about, the commands of other plugins.
        group = words_of(ctx)
        if group and (command := plugin_commands.find_command(ctx, " ".join([*group, name]), taken=self.paths())):
            return command
        return self.of_plugins(ctx).get(name)
