"""The table of the program's own commands, and a click group that imports a command only when it runs.

The table also has each command's line for ``--help``, so that listing the commands imports none of them. It names
the modules as text, because they import this one, and lazy imports of them would form a cycle.
"""

import importlib
from collections.abc import Mapping, Sequence
from typing import NamedTuple

import click


class Command(NamedTuple):
    """A command that is declared here and imported later."""

    path: str
    """The words after ``dragoman``, such as ``config show``."""
    target: str
    """``module:attribute``, where a module with a leading dot is in ``dragoman.cli.commands``."""
    help: str
    """The command's line in ``--help``."""

    def load(self) -> click.Command:
        """Import the command. Raises ``ClickException`` if that fails."""
        module, _, name = self.target.partition(":")
        try:
            command: click.Command = getattr(importlib.import_module(module, "dragoman.cli.commands"), name)
        except (ImportError, AttributeError) as error:
            message = f"command {self.path} is not available in this installation: {error}"
            raise click.ClickException(" ".join(message.split())) from error
        return command


COMMANDS = (
    Command("agent", ".agent:agent", "Run the node agent."),
    Command("agent status", ".agent_status:status", "Show the state of the running agent."),
    Command("agent withdraw", ".withdraw:withdraw", "Delete this node's ResourceSlices, to uninstall."),
    Command("allocations", ".allocations:allocations", "List the claims that hold devices."),
    Command("allocations release", ".release:release", "Free the devices of a claim."),
    Command("config", ".config:config", "Show and check settings and parameters."),
    Command("config show", ".config:show_config", "Show every setting and its layer."),
    Command("controller", ".controller:controller", "Run the cluster controllers of the installed plugins."),
    Command("devices", ".devices:devices", "List devices, with their health and holders."),
    Command("gather", ".gather:gather", "Write a support bundle without secrets."),
    Command("plugins", ".plugins:plugins", "Show the installed plugins and their state."),
    Command("status", ".status:status", "Show what is wrong on this node or in the cluster."),
    Command("uninstall", ".uninstall:uninstall", "Remove what agents leave behind, on a node or in the cluster."),
)


class LazyCommand(click.Command):
    """A placeholder that a plugin registers for a command that is slow to import."""

    def __init__(self, declared: Command) -> None:
        super().__init__(declared.path.split()[-1], short_help=declared.help)
        self.load = declared.load


class LazyGroup(click.Group):
    """A click group that also offers the commands in ``own`` whose path is directly below the group's."""

    own: Sequence[Command] = COMMANDS

    def paths(self) -> list[str]:
        """Return the paths of all commands in ``own``, also those of other groups."""
        return [command.path for command in self.own]

    def declared(self, ctx: click.Context) -> Mapping[str, Command]:
        """Return the commands of this group that are not imported yet, by name."""
        path = words_of(ctx)
        by_name = {}
        for command in self.own:
            words = command.path.split()
            if words[:-1] == path:
                by_name[words[-1]] = command
        return by_name

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Return the names of all commands."""
        return sorted({*self.commands, *self.declared(ctx)})

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Import one command. Raises ``ClickException`` if that fails."""
        if (declared := self.declared(ctx).get(cmd_name)) is None:
            return super().get_command(ctx, cmd_name)
        return declared.load()

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        """Suggest commands for a misspelt one. click itself knows only those that are imported."""
        try:
            return super().resolve_command(ctx, args)
        except click.NoSuchCommand:
            raise click.NoSuchCommand(args[0], possibilities=self.list_commands(ctx), ctx=ctx) from None

    def help_lines(self, ctx: click.Context) -> dict[str, str]:
        """Return the line of each command in ``--help``, without importing any."""
        added = {name: command.get_short_help_str(limit=120) for name, command in self.commands.items()}
        return added | {name: command.help for name, command in self.declared(ctx).items()}

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the list of commands."""
        with formatter.section("Commands"):
            formatter.write_dl(sorted(self.help_lines(ctx).items()))


def words_of(ctx: click.Context) -> list[str]:
    """Return the words after ``dragoman`` that lead to the context's command."""
    return [*words_of(ctx.parent), ctx.command.name or ""] if ctx.parent else []
