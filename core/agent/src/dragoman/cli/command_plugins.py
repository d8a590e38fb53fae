"""Creates the installed ``Commands`` plugins and collects what they register.

Such a plugin extends the command line: it adds commands, checks for ``config check``, files for the support bundle,
or *explainers*, the functions that supply causes for ``dragoman explain`` and ``status``. Each public function here
calls one registration hook of all these plugins. A broken plugin becomes a warning, so that the other commands still
work.

No other kind of plugin is created: the command line must not start a device manager.
"""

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
    CheckAddresses,
    CheckObjects,
    Cluster,
    Commands,
    Context,
    DeviceManager,
    Explainer,
    Fault,
    JsonObject,
    ObjectGenerator,
    Reference,
    RegisterBundle,
    RegisterChecks,
    RegisterCommands,
    RegisterExplainers,
    rules,
)

_SHARED_GROUP = "config"
"""The group of the program to which plugins can add commands."""

type Collect = Callable[[Cluster, str], Sequence[JsonObject]]
"""A plugin's function that returns the objects for one file of the support bundle."""


@dataclass(frozen=True, slots=True)
class KindCheck:
    """A plugin's check of the objects of one kind, or of the documents that match a pattern."""

    owner: str
    """What messages call the plugin."""
    api_version: str
    kind: str
    check: CheckObjects
    pattern: re.Pattern[str] | None = None
    """If set, selects the documents; ``api_version`` and ``kind`` are then ``*``."""


@dataclass(frozen=True, slots=True)
class ReferenceFinder:
    """A plugin's function that finds an object's references to other objects."""

    owner: str
    find: Callable[[JsonObject], Iterable[Reference]]


@dataclass(frozen=True, slots=True)
class SettingsReader:
    """A plugin's function that receives the sections with one settings key from the checked files."""

    owner: str
    key: str
    receive: Callable[[Sequence[JsonObject]], None]


@dataclass(frozen=True, slots=True)
class AddressPreview:
    """A plugin's function that returns what its address provider could assign from a source, in a namespace."""

    owner: str
    type: str
    assign: Callable[[str, str], Sequence[AssignedAddresses]]


@dataclass(frozen=True, slots=True)
class StaticAddressCheck:
    """A plugin's function that returns what its address provider would refuse of a claim's static addresses."""

    owner: str
    check: Callable[[CheckAddresses], Iterable[Fault]]


@dataclass(frozen=True, slots=True)
class NoteSource:
    """A plugin's function that returns notes on what its checks could not check."""

    owner: str
    notes: Callable[[], Iterable[str]]


@dataclass(frozen=True, slots=True)
class SourceKind:
    """A plugin's kind of object from which its controller generates others."""

    owner: str
    generator: ObjectGenerator


type PluginCheck = (
    KindCheck | ReferenceFinder | SettingsReader | AddressPreview | StaticAddressCheck | NoteSource | SourceKind
)


def commands(
    taken: Collection[str], entries: Iterable[EntryPoint] | None = None, *, until: str = "", **services: Any
) -> tuple[Mapping[str, click.Command], list[str]]:
    """Return the plugins' commands by path, such as ``config check``, and a warning for each that is left out.

    ``taken`` are the paths of Dragoman's own commands. ``entries`` are the plugins' entry points, by default all that
    are installed, as in the other functions here. The search ends at the command ``until``. ``services`` are fields of
    ``RegisterCommands``.
    """
    by_path: dict[str, click.Command] = {}
    problems: list[str] = []
    owners = dict.fromkeys(taken, "dragoman itself")
    registered = _registered("register_commands", lambda add: RegisterCommands(add=add, **services), entries, problems)
    for owner, added in registered:
        if not isinstance(added, click.Command) or not added.name:
            problems.append(f"{owner} registered {added!r}, which is not a named click command")
            continue

        paths = {added.name: added}
        if isinstance(added, click.Group) and added.name == _SHARED_GROUP:
            paths = {f"{added.name} {name}": command for name, command in added.commands.items()}
        for path, command in paths.items():
            if (other := owners.setdefault(path, owner)) != owner:
                problems.append(f"command {path} of {owner} is left out: {other} has one of that name")
            else:
                by_path[path] = command
        if until in by_path:
            break
    return by_path, problems


def checks(
    entries: Iterable[EntryPoint] | None = None, managers: Mapping[str, DeviceManager] | None = None
) -> tuple[list[PluginCheck], list[str]]:
    """Return the plugins' checks, and a warning for each that is left out. ``managers`` are by settings key."""
    accepted: list[PluginCheck] = []
    problems: list[str] = []
    for owner, arguments in _registered("register_checks", partial(_checks_request, managers or {}), entries, problems):
        # ``_checks_request`` packs the arguments of each ``add_*`` method into a shape of its own.
        match arguments:
            case {"settings": str(key), "function": receive} if callable(receive):
                accepted.append(SettingsReader(owner, key, receive))
            case {"addresses": str(type_), "function": assign} if callable(assign):
                accepted.append(AddressPreview(owner, type_, assign))
            case {"static addresses": check} if callable(check):
                accepted.append(StaticAddressCheck(owner, check))
            case {"notes": notes} if callable(notes):
                accepted.append(NoteSource(owner, notes))
            case ObjectGenerator() as generator:
                accepted.append(SourceKind(owner, generator))
            case str(api_version), str(kind), check if callable(check):
                accepted.append(KindCheck(owner, api_version, kind, check))
            case re.Pattern() as pattern, check if callable(check):
                accepted.append(KindCheck(owner, "*", "*", check, pattern))
            case find if callable(find):
                accepted.append(ReferenceFinder(owner, find))
            case _:
                problems.append(f"{owner} registered {arguments!r}, which is not an API version, a kind and a function")
    return accepted, problems


def bundle_files(
    taken: Collection[str], entries: Iterable[EntryPoint] | None = None
) -> tuple[Mapping[str, Collect], list[str]]:
    """Return the plugins' collectors by file name, and a warning for each that is left out."""
    collectors: dict[str, Collect] = {}
    problems: list[str] = []
    for owner, arguments in _registered("register_bundle", _bundle_request, entries, problems):
        match arguments:
            case str(name), _ if f"{name}.json" in {*taken, *collectors}:
                problems.append(f"{name}.json of {owner} is left out: the bundle has a file of that name")
            # ``rules.dns_label`` returns what is wrong with a name, so an empty result means that it is valid.
            case str(name), collect if callable(collect) and not rules.dns_label(name):
                collectors[f"{name}.json"] = collect
            case _:
                problems.append(f"{owner} registered {arguments!r}, which is not a DNS label and a function")
    return collectors, problems


def explainers(entries: Iterable[EntryPoint] | None = None) -> tuple[list[Explainer], list[str]]:
    """Return the plugins' explainers, and a warning for each that is left out."""
    accepted: list[Explainer] = []
    problems: list[str] = []
    registered = _registered("register_explainers", lambda add: RegisterExplainers(add=add), entries, problems)
    for owner, function in registered:
        if callable(function):
            accepted.append(function)
        else:
            problems.append(f"{owner} registered {function!r}, which is not a function")
    return accepted, problems


def status_explainers(entries: Iterable[EntryPoint] | None = None) -> tuple[list[tuple[str, Any]], list[str]]:
    """Return the plugins' explainers for ``status`` as (owner, function), and a warning for each that is left out."""
    problems: list[str] = []
    return list(_registered("register_explainers", _status_request, entries, problems)), problems


def network_explainers(entries: Iterable[EntryPoint] | None = None) -> tuple[list[Any], list[str]]:
    """Return the plugins' explainers for ``explain network``, and a warning for each that is left out."""
    problems: list[str] = []
    return [
        function for _, function in _registered("register_explainers", _network_request, entries, problems)
    ], problems


def _network_request(collect: Callable[[object], None]) -> RegisterExplainers:
    return RegisterExplainers(add=lambda _: None, add_network=collect)


def _status_request(collect: Callable[[object], None]) -> RegisterExplainers:
    return RegisterExplainers(add=lambda _: None, add_status=collect)


def _bundle_request(collect: Callable[[object], None]) -> RegisterBundle:
    return RegisterBundle(add=lambda name, function: collect((name, function)))


def _checks_request(managers: Mapping[str, DeviceManager], collect: Callable[[object], None]) -> RegisterChecks:
    return RegisterChecks(
        add=lambda api_version, kind, check: collect((api_version, kind, check)),
        add_matching=lambda pattern, check: collect((re.compile(pattern), check)),
        add_references=collect,
        add_settings=lambda key, receive: collect({"settings": key, "function": receive}),
        add_addresses=lambda type_, assign: collect({"addresses": type_, "function": assign}),
        add_static_addresses=lambda check: collect({"static addresses": check}),
        add_notes=lambda notes: collect({"notes": notes}),
        add_generator=collect,
        managers=managers,
    )


def _registered(
    hook: str,
    request: Callable[[Callable[[object], None]], object],
    entries: Iterable[EntryPoint] | None,
    problems: list[str],
) -> Iterator[tuple[str, object]]:
    """Call a hook of each plugin, and yield the plugin's name with each thing that it adds.

    ``request`` builds the hook's argument from the callback that collects those things. If a plugin fails, the error
    is appended to ``problems``, and nothing of that plugin is yielded.
    """
    for entry in entrypoints.in_order_of_precedence(entrypoints.installed() if entries is None else entries):
        descriptors = [(entry.name, plugin) for plugin in installed([entry]) if isinstance(plugin, Commands)]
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
                yield from ((owner, registration) for registration in added)


def _context(name: str) -> Context:
    # Registering needs no state, so no folder is created for it.
    return Context(node_name="", driver_name="", state_dir=Path("/var/lib/dragoman/plugins") / name, cdi_dir=Path("/"))
