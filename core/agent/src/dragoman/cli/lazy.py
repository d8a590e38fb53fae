"""A group of commands that are imported only when they run."""

from __future__ import annotations

import importlib
from collections.abc import Mapping, Sequence

import click

from dragoman.builtin_registry import Command, declared_commands


class LazyGroup(click.Group):
    """Has the commands in ``own``, and those that built-ins declare below it, beside the ones that were added."""

    own: Sequence[Command] = ()

    def declared(self, ctx: click.Context) -> Mapping[str, Command]:
        """Return the commands of this group that are not imported yet, by name."""
        path = _words(ctx)
        every = ((each.path.split(), each) for each in (*declared_commands(), *self.own))
        return {words[-1]: each for words, each in every if words[:-1] == path}

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Return the names of all commands."""
        return sorted({*self.commands, *self.declared(ctx)})

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Import one command. Raises ``ClickException`` if that fails."""
        if (declared := self.declared(ctx).get(cmd_name)) is None:
            return super().get_command(ctx, cmd_name)
        module, _, name = declared.target.partition(":")
        try:
            command: click.Command = getattr(importlib.import_module(module), name)
        except (ImportError, AttributeError) as error:
            message = f"command {declared.path} is not available in this installation: {error}"
            raise click.ClickException(" ".join(message.split())) from error
        return command

    def help_lines(self, ctx: click.Context) -> dict[str, str]:
        """Return the line of each command in ``--help``, without importing any."""
        added = {name: command.get_short_help_str(limit=120) for name, command in self.commands.items()}
        return added | {name: each.help for name, each in self.declared(ctx).items()}

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the list of commands."""
        with formatter.section("Commands"):
            formatter.write_dl(sorted(self.help_lines(ctx).items()))


def _words(ctx: click.Context) -> list[str]:
    return [*_words(ctx.parent), ctx.command.name or ""] if ctx.parent else []
