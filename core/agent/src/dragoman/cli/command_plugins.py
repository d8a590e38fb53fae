"""Creates the installed ``Commands`` plugins and collects what they register.

No other kind of plugin is created: the command line must not start a device manager.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from importlib.metadata import EntryPoint
from pathlib import Path
from typing import Any

import click

from dragoman.cli.descriptors import TIMEOUT, installed
from dragoman.plugins import entrypoints, loading
from dragoman.plugins.importing import Rejected, run_with_timeout
from dragoman_hookspecs import (
    AssignedAddresses,
    CheckObjects,
    Cluster,
    Commands,
    Context,
    Explainer,
    JsonObject,
    Reference,
    RegisterBundle,
    RegisterChecks,
    RegisterCommands,
    RegisterExplainers,
    rules,
)

Collect = Callable[[Cluster, str], Sequence[JsonObject]]


@dataclass(frozen=True, slots=True)
class KindCheck:
    """A plugin's check of one kind, or of the documents with a ``pattern``. ``owner`` names the plugin in messages."""

    owner: str
    api_version: str
    kind: str
    check: CheckObjects
    pattern: re.Pattern[str] | None = None


@dataclass(frozen=True, slots=True)
class ReferenceFinder:
    """A plugin's function that finds the names in an object."""

    owner: str
    find: Callable[[JsonObject], Iterable[Reference]]


@dataclass(frozen=True, slots=True)
class SettingsReader:
    """A plugin's function that receives the given sections with a settings key."""

    owner: str
    key: str
    receive: Callable[[Sequence[JsonObject]], None]


@dataclass(frozen=True, slots=True)
class AddressPreview:
    """A plugin's function that returns what its address provider could assign from a source, in a namespace."""

    owner: str
    type: str
    assign: Callable[[str, str], Sequence[AssignedAddresses]]


PluginCheck = KindCheck | ReferenceFinder | SettingsReader | AddressPreview


def commands(
    taken: Collection[str], entries: Iterable[EntryPoint] | None = None, **services: Any
) -> tuple[Mapping[str, click.Command], list[str]]:
    """Return the plugins' commands by name, and a warning for each that is left out.

    ``services`` are fields of ``RegisterCommands``.
    """
    found: dict[str, click.Command] = {}
    problems: list[str] = []
    owners = dict.fromkeys(taken, "dragoman itself")
    for owner, command in _registered(
        "register_commands", lambda add: RegisterCommands(add=add, **services), entries, problems
    ):
        if not isinstance(command, click.Command) or not command.name:
            problems.append(f"{owner} registered {command!r}, which is not a named click command")
        elif (other := owners.setdefault(command.name, owner)) != owner:
            problems.append(f"command {command.name} of {owner} is left out: {other} has one of that name")
        else:
            found[command.name] = command
    return found, problems


def checks(entries: Iterable[EntryPoint] | None = None) -> tuple[list[PluginCheck], list[str]]:
    """Return the plugins' checks, and a warning for each that is left out."""
    found: list[PluginCheck] = []
    problems: list[str] = []
    for owner, arguments in _registered("register_checks", _checks_request, entries, problems):
        match arguments:
            case {"settings": str(key), "function": receive} if callable(receive):
                found.append(SettingsReader(owner, key, receive))
            case {"addresses": str(type_), "function": assign} if callable(assign):
                found.append(AddressPreview(owner, type_, assign))
            case str(api_version), str(kind), check if callable(check):
                found.append(KindCheck(owner, api_version, kind, check))
            case re.Pattern() as pattern, check if callable(check):
                found.append(KindCheck(owner, "*", "*", check, pattern))
            case find if callable(find):
                found.append(ReferenceFinder(owner, find))
            case _:
                problems.append(f"{owner} registered {arguments!r}, which is not an API version, a kind and a function")
    return found, problems


def bundle_files(
    taken: Collection[str], entries: Iterable[EntryPoint] | None = None
) -> tuple[Mapping[str, Collect], list[str]]:
    """Return the plugins' collectors by file name, and a warning for each that is left out."""
    found: dict[str, Collect] = {}
    problems: list[str] = []
    for owner, arguments in _registered("register_bundle", _bundle_request, entries, problems):
        match arguments:
            case str(name), _ if f"{name}.json" in {*taken, *found}:
                problems.append(f"{name}.json of {owner} is left out: the bundle has a file of that name")
            case str(name), collect if callable(collect) and not rules.dns_label(name):
                found[f"{name}.json"] = collect
            case _:
                problems.append(f"{owner} registered {arguments!r}, which is not a DNS label and a function")
    return found, problems


def explainers(entries: Iterable[EntryPoint] | None = None) -> tuple[list[Explainer], list[str]]:
    """Return the plugins' explainers, and a warning for each that is left out."""
    found: list[Explainer] = []
    problems: list[str] = []
    for owner, function in _registered(
        "register_explainers", lambda add: RegisterExplainers(add=add), entries, problems
    ):
        if callable(function):
            found.append(function)
        else:
            problems.append(f"{owner} registered {function!r}, which is not a function")
    return found, problems


def status_explainers(entries: Iterable[EntryPoint] | None = None) -> tuple[list[tuple[str, Any]], list[str]]:
    """Return the plugins' explainers for ``status``, each after its owner, and a warning for each that is left out."""
    problems: list[str] = []
    return list(_registered("register_explainers", _status_request, entries, problems)), problems


def _status_request(collect: Callable[[object], None]) -> RegisterExplainers:
    return RegisterExplainers(add=lambda _: None, add_status=collect)


def _bundle_request(collect: Callable[[object], None]) -> RegisterBundle:
    return RegisterBundle(add=lambda name, function: collect((name, function)))


def _checks_request(collect: Callable[[object], None]) -> RegisterChecks:
    return RegisterChecks(
        add=lambda api_version, kind, check: collect((api_version, kind, check)),
        add_matching=lambda pattern, check: collect((re.compile(pattern), check)),
        add_references=collect,
        add_settings=lambda key, receive: collect({"settings": key, "function": receive}),
        add_addresses=lambda type_, assign: collect({"addresses": type_, "function": assign}),
    )


def _registered(
    hook: str,
    request: Callable[[Callable[[object], None]], object],
    entries: Iterable[EntryPoint] | None,
    problems: list[str],
) -> Iterator[tuple[str, object]]:
    """Yield what each plugin adds in a hook. If the plugin fails, append that to ``problems`` and yield nothing."""
    for entry in entrypoints.in_name_order(entrypoints.installed() if entries is None else entries):
        descriptors = [(entry.name, each) for each in installed([entry]) if isinstance(each, Commands)]
        loaded = loading.load_descriptors(descriptors, context=_context, log_level="DEBUG")
        owner = str(entrypoints.inspect(entry))
        problems += [f"{owner}: {status.reason}" for status in loaded.statuses if status.reason]
        for plugin in loaded:
            added: list[object] = []
            try:
                run_with_timeout(hook, partial(plugin.call, hook, request(added.append)), TIMEOUT)
            except Rejected as error:
                problems.append(f"{owner}: {error}")
            else:
                yield from ((owner, each) for each in added)


def _context(name: str) -> Context:
    # Registering needs no state, so no folder is created for it.
    return Context(node_name="", driver_name="", state_dir=Path("/var/lib/dragoman/plugins") / name, cdi_dir=Path("/"))
