"""Creates the installed ``Commands`` plugins and collects what they register."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from functools import partial
from importlib.metadata import EntryPoint
from pathlib import Path
from typing import Any

import click

from dragoman.cli.descriptors import TIMEOUT, installed
from dragoman.plugins import entrypoints, loading
from dragoman.plugins.importing import Rejected, run_with_timeout
from dragoman_hookspecs import (
    Commands,
    Context,
    RegisterCommands,
)


def commands(
    taken: Collection[str], entries: Iterable[EntryPoint] | None = None, **services: Any
) -> tuple[Mapping[str, click.Command], list[str]]:
    """Return the plugins' commands by name, and a warning for each that is left out.

    Only ``Commands`` plugins are created: the command line must not start a device manager. ``services`` are
    fields of ``RegisterCommands``.
    """
    registry = _Registry(taken, partial(RegisterCommands, **services))
    for entry in _entries(entries):
        with_commands = [(entry.name, each) for each in installed([entry]) if isinstance(each, Commands)]
        loaded = loading.load_descriptors(with_commands, context=_context, log_level="DEBUG")
        owner = str(entrypoints.inspect(entry))
        registry.problems += [f"{owner}: {status.reason}" for status in loaded.statuses if status.reason]
        for plugin in loaded:
            registry.register(owner, plugin)
    return registry.commands, registry.problems


class _Registry:
    """Commands of plugins by name, with the plugin that each came from."""

    def __init__(self, taken: Collection[str], request: Callable[..., RegisterCommands]) -> None:
        self._request = request
        self.commands: dict[str, click.Command] = {}
        self.problems: list[str] = []
        self._owners = dict.fromkeys(taken, "dragoman itself")

    def register(self, owner: str, plugin: loading.LoadedPlugin) -> None:
        """Register one plugin's commands. If it raises, none of them is added."""
        offered: list[object] = []
        request = self._request(add=offered.append)
        try:
            run_with_timeout("register_commands", lambda: plugin.call("register_commands", request) or True, TIMEOUT)
        except Rejected as error:
            self.problems.append(f"{owner}: {error}")
            return
        for command in offered:
            self._add(owner, command)

    def _add(self, owner: str, command: object) -> None:
        if not isinstance(command, click.Command) or not command.name:
            self.problems.append(f"{owner} registered {command!r}, which is not a named click command")
        elif (other := self._owners.setdefault(command.name, owner)) != owner:
            self.problems.append(f"command {command.name} of {owner} is left out: {other} has one of that name")
        else:
            self.commands[command.name] = command


def _context(name: str) -> Context:
    # Registering commands needs no state, so no folder is created for it.
    return Context(node_name="", driver_name="", state_dir=Path("/var/lib/dragoman/plugins") / name, cdi_dir=Path("/"))


def _entries(entries: Iterable[EntryPoint] | None) -> list[EntryPoint]:
    return entrypoints.in_name_order(entrypoints.installed() if entries is None else entries)
