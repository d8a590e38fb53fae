"""Follows each device manager from its package to its published devices, and records where it loses any.

Such a record is a *stop*: a step (such as "loaded" or "in a pool"), a cause and advice. Its *values* are what it
concerns, such as the names of links, and let a reader match it to a pool or a class. ``chain`` uses the stops to
explain empty pools. All of it is bounded in size, because every node writes it to the API server.

A manager's *section* is its part of the settings, under its *settings key*. The settings are merged from *layers*, such
as files, and a list in a later layer replaces that of an earlier one. A *standard* manager is one of Dragoman's own
packages, whose names are known even if they are not installed. A *decision* says whether a device is published.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from dragoman.devices.publication import Decision, Intended
from dragoman.model.spelling import letters, near_miss
from dragoman.plugins import PluginState, PluginStatus
from dragoman.settings.installed import MANAGER_PART
from dragoman.settings.losses import Loss, ReplacedList
from dragoman.settings.sections import is_disabled
from dragoman.standard.plugins import MANAGER_TYPES, PACKAGES
from dragoman.status.diagnosis import PLUGIN_PROBLEMS, WITHHELD_ADVICE
from dragoman_hookspecs import Descriptor, DeviceManager, LinkSource
from dragoman_kit._chain import Manager, PluginGroup, Step, Stop, not_installed
from dragoman_kit.json_access import text_at
from dragoman_kit.redaction import redact_text
from dragoman_kit.reports import ReportedProblem
from dragoman_kit.schema import dotted
from dragoman_kit.wording import as_utf8, some

_MAX_STOPS = 3
"""The most stops of one manager at one step."""
_MAX_VALUES = 16
_MAX_TEXT = 512
_NOT_LOADED: Final = (PluginState.BLOCKED, PluginState.FAILED, PluginState.INCOMPATIBLE)


@dataclass(frozen=True, slots=True, kw_only=True)
class ManagerFacts:
    """What the agent knows about its device managers."""

    plugins: Sequence[PluginStatus]
    sections: Mapping[str, Mapping[str, object]]
    """The managers' settings, by settings key."""
    descriptors: Sequence[Descriptor] = ()
    decisions: Sequence[Decision] = ()
    """For each device, whether it is published and in which pool."""
    warnings: Mapping[str, Sequence[ReportedProblem]] = field(default_factory=dict)
    """The warnings of the scans, by the type of their manager."""
    links: Collection[str] = ()
    """The names of the host's links."""
    losses: Sequence[Loss] = ()
    """The settings that a later layer overrides."""
    unlisted: Collection[str] = ()
    """The names of the devices in use that their manager does not list."""
    in_pod: bool = False
    """Whether the agent runs in a pod, which decides the advice."""

    @property
    def replaced_lists(self) -> list[ReplacedList]:
        """The losses that leave no trace in the merged settings."""
        return [loss for loss in self.losses if isinstance(loss, ReplacedList)]


def bounded_stop(step: Step, cause: str, advice: str, values: Iterable[str] = ()) -> Stop:
    """Return a stop without secrets. It keeps the most frequent values."""
    frequent = [_published(value) for value, _ in Counter(values).most_common(_MAX_VALUES)]
    return Stop(step, _published(cause), _published(advice), tuple(frequent))


def _published(text: str) -> str:
    """Return a text as it may go to the API server: without secrets, shortened, and valid as UTF-8."""
    return as_utf8(redact_text(text)[:_MAX_TEXT])


def plugin_groups(plugins: Iterable[PluginStatus]) -> tuple[PluginGroup, ...]:
    """Group the installed plugins by version and state."""
    groups: dict[tuple[str, str], dict[str, str]] = defaultdict(dict)
    for plugin in plugins:
        if plugin.distribution:
            groups[plugin.version, plugin.state.value][plugin.name] = plugin.distribution
    return tuple(PluginGroup(version, state, packages) for (version, state), packages in sorted(groups.items()))


def managers(facts: ManagerFacts) -> tuple[Manager, ...]:
    """Return the installed managers, the standard ones, and what else may be a manager."""
    typed = [plugin for plugin in facts.plugins if plugin.type and plugin.state is not PluginState.DUPLICATE]
    imported = [_imported(plugin, facts) for plugin in typed]
    return (*imported, *_not_imported(facts, imported))


def _not_imported(facts: ManagerFacts, imported: Sequence[Manager]) -> Iterator[Manager]:
    """Yield the managers whose code was not imported: standard ones, broken plugins, and sections without a plugin.

    Without its code, the type and settings key are known only for a standard plugin. For any other plugin, they are
    assumed to equal its name.
    """
    # A plugin has no ``kind`` if its import failed or was blocked, so any such plugin may be a manager.
    broken = [plugin for plugin in facts.plugins if not plugin.kind and plugin.state in _NOT_LOADED]
    imported_keys = {manager.settings_key for manager in imported}
    # The keys of the sections that belong to neither an imported nor a standard manager. They are indexed in lower case
    # and without separators, so that ``myManager`` is found for a plugin named ``my-manager``.
    unread = {letters(key): key for key in facts.sections if key not in imported_keys and key not in MANAGER_TYPES}

    def stopped(*, type_: str, key: str, package: str, plugin: PluginStatus | None) -> Manager:
        """Return a manager that does not run. ``plugin`` is its broken plugin, or None if it is not installed."""
        used = key in facts.sections and not is_disabled(facts.sections[key])
        stop = _not_loaded(plugin, facts) if plugin else not_installed(type_, package, in_pod=facts.in_pod)
        # A manager that is neither installed nor configured has lost nothing.
        stops = (_for_section(stop, key, facts),) if plugin or used else ()
        return Manager(type=type_, package=package, type_unknown=key not in MANAGER_TYPES, used=used, stops=stops)

    # The standard managers.
    broken_by_package = {plugin.distribution: plugin for plugin in broken}
    for key, type_ in MANAGER_TYPES.items():
        if key not in imported_keys:
            package = PACKAGES[f"deviceManager.{type_}"]
            yield stopped(type_=type_, key=key, package=package, plugin=broken_by_package.get(package))

    # The broken plugins of third parties, each with the section of its name if there is one.
    broken_third_party = [plugin for plugin in broken if plugin.distribution not in PACKAGES.values()]
    for plugin in broken_third_party:
        key = unread.pop(letters(plugin.name), "")
        yield stopped(type_=plugin.name, key=key, package=plugin.distribution, plugin=plugin)

    # Report the remaining sections as managers that are not installed. But not if a third-party plugin is broken,
    # because any of those sections may be that plugin's.
    if not broken_third_party:
        for key in unread.values():
            yield stopped(type_=key, key=key, package="", plugin=None)


def _imported(plugin: PluginStatus, facts: ManagerFacts) -> Manager:
    """Return the progress of a manager whose code was imported."""
    decisions = [decision for decision in facts.decisions if decision.manager == plugin.type]
    has_section = plugin.settings_key in facts.sections
    if stop := _plugin_stop(plugin, facts):
        # Devices in use stay published, but no further pod gets them.
        publishes = False
        stops = [_for_section(stop, plugin.settings_key, facts)]
    else:
        publishes = any(decision.is_usable for decision in decisions)
        stops = [*_replaced(plugin, facts), *_not_found(plugin, facts), *_not_published(plugin.type, decisions)]
    if has_section and not publishes and not stops:
        advice = f"list devices that the node has in {MANAGER_PART}.{plugin.settings_key}"
        stops = [Stop(Step.FOUND, f"the device manager {plugin.type} finds no device with its settings", advice)]

    declared = {manager.type: manager.attributes for manager in facts.descriptors if isinstance(manager, DeviceManager)}
    attributes = declared.get(plugin.type)
    return Manager(
        type=plugin.type,
        package=plugin.distribution,
        settings_key=plugin.settings_key,
        attributes=None if attributes is None else tuple(sorted(attributes)),
        used=has_section or bool(decisions or facts.warnings.get(plugin.type)),
        publishes=publishes,
        stops=tuple(stops),
    )


def _plugin_stop(plugin: PluginStatus, facts: ManagerFacts) -> Stop | None:
    """Return why the manager does not run at all, or None if it does."""
    section = f"{MANAGER_PART}.{plugin.settings_key}"
    if plugin.state in _NOT_LOADED:
        return _not_loaded(plugin, facts)
    if plugin.state is PluginState.DISABLED and plugin.settings_key in facts.sections:
        return Stop(Step.ENABLED, f"the device manager {plugin.type} is disabled", f"set {section}.enabled to true")
    if plugin.state is PluginState.INVALID_SETTINGS:
        cause = f"the settings of the device manager {plugin.type} are rejected: {plugin.reason}"
        return Stop(Step.SETTINGS_VALID, cause, f"correct {section}")
    return None


def _not_loaded(plugin: PluginStatus, facts: ManagerFacts) -> Stop:
    if plugin.state is PluginState.BLOCKED:
        advice = "remove it from blockedPlugins, and restart the agent"
        if facts.in_pod:
            entry = plugin.distribution.removeprefix("dragoman-")
            advice = f"set the chart value plugins.{entry}.enabled to true, or {advice}"
        return Stop(Step.LOADED, f"{plugin} is blocked", advice)
    advice = f"repair or upgrade {plugin.distribution} where the agent runs, and restart the agent"
    return Stop(Step.LOADED, f"{plugin} cannot be loaded: {plugin.reason}", advice)


def _for_section(stop: Stop, key: str, facts: ManagerFacts) -> Stop:
    """Return the stop with the links that the section ``key`` names. The section's other values may be secrets."""
    links = [text for text in _strings(facts.sections.get(key)) if text in facts.links]
    return bounded_stop(stop.step, stop.cause, stop.advice, links)


def _strings(value: object) -> Iterator[str]:
    """Yield all strings in a JSON value, at any depth."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, Mapping | list | tuple):
        items = value.values() if isinstance(value, Mapping) else value
        for inner in items:
            yield from _strings(inner)


def leaving(facts: ManagerFacts) -> set[str]:
    """Return the names of the devices that are still published only because claims hold them.

    Those are the devices that their manager no longer lists, while it has a stop that can explain that. The diagnosis
    leaves them out, because they would hide why no new pod gets such a device.
    """
    names = set()
    for plugin in facts.plugins:
        stops = [*_replaced(plugin, facts), *_not_found(plugin, facts)] if plugin.type else []
        if not stops:
            continue

        named_by_stops = {value for stop in stops for value in stop.values}
        for decision in facts.decisions:
            if decision.manager != plugin.type or decision.device.name not in facts.unlisted:
                continue
            # Hardware in a pod is unlisted anyway, because its manager cannot see it. So it counts as leaving only
            # if a stop names it.
            is_hardware = decision.device.effective_link_source is not LinkSource.CREATED
            if not is_hardware or named_by_stops.intersection(_values([decision])):
                names.add(decision.device.name)
    return names


def loss_stop(loss: ReplacedList, values: Iterable[str] = ()) -> Stop:
    """Return the stop of pools or entries whose list a later layer replaces."""
    cause = f"{loss.layer} replaces the list {dotted(loss.path)} of {loss.lower}, which drops {loss.labels}"
    return bounded_stop(Step.SETTINGS_VALID, cause, loss.advice, values)


def _replaced(plugin: PluginStatus, facts: ManagerFacts) -> Iterator[Stop]:
    """Yield a stop for each list in the manager's section that a later layer of the settings replaces."""
    losses = [loss for loss in facts.replaced_lists if loss.path[:2] == (MANAGER_PART, plugin.settings_key)]
    for loss in losses[:_MAX_STOPS]:
        links = [text for text in _strings(loss.items) if text in facts.links]
        entries = [text_at(item, "name") for item in loss.items]
        yield loss_stop(loss, [*links, *filter(None, entries)])


def _not_found(plugin: PluginStatus, facts: ManagerFacts) -> Iterator[Stop]:
    """Yield why the manager's scans do not find devices: it does not work, or has warned."""
    if plugin.state is PluginState.DEGRADED:
        _, advice = PLUGIN_PROBLEMS[plugin.state]
        yield bounded_stop(Step.FOUND, f"the device manager {plugin.type} does not work: {plugin.reason}", advice)

    warnings = facts.warnings.get(plugin.type, ())
    for problem in warnings[:_MAX_STOPS]:
        links, entries = (problem.facts.links, problem.facts.entries) if problem.facts else ((), ())
        # If the settings misspell a link, a pool or a class may still spell it correctly. So add the host's links with
        # similar names to the stop's values.
        missing = [link for link in links if link not in facts.links]
        meant = [link for link in sorted(facts.links) if near_miss(link, missing)]
        yield bounded_stop(Step.FOUND, problem.message, problem.advice, [*links, *entries, *meant])

    if rest := warnings[_MAX_STOPS:]:
        names: list[str] = []
        for warning in rest:
            if warning.facts:
                names += (*warning.facts.links, *warning.facts.entries)
        yield _left_out(Step.FOUND, f"the device manager {plugin.type} has {len(warnings)} warnings", names)


def _not_published(type_: str, decisions: Sequence[Decision]) -> Iterator[Stop]:
    """Yield why devices that the manager has found are in no pool, or are withheld."""
    unpooled = [decision for decision in decisions if decision.intended is Intended.NO_POOL]
    if unpooled:
        advice = f"add a pool whose filter matches, such as deviceManagers: [{type_}], to the list pools"
        yield bounded_stop(Step.IN_POOL, f"no pool matches {_title(unpooled)}", advice, _values(unpooled))

    withheld: dict[str, list[Decision]] = defaultdict(list)
    for decision in decisions:
        if decision.refusal and not decision.intended:
            withheld[decision.refusal].append(decision)
    groups = list(withheld.values())
    yield from map(withheld_stop, groups[:_MAX_STOPS])
    if rest := [decision for group in groups[_MAX_STOPS:] for decision in group]:
        yield _left_out(Step.PUBLISHED, f"{type_} devices are withheld for {len(groups)} reasons", _values(rest))


def _left_out(step: Step, summary: str, values: Iterable[str]) -> Stop:
    """Return one stop that stands for all those beyond ``_MAX_STOPS``."""
    cause = f"{summary}, and only the first {_MAX_STOPS} are checked here"
    return bounded_stop(step, cause, "run dragoman status on the node to see the others", values)


def withheld_stop(decisions: Sequence[Decision]) -> Stop:
    """Return the stop of devices that have the same manager and refusal."""
    cause = f"{_title(decisions)} {'is' if len(decisions) == 1 else 'are'} not published: {decisions[0].refusal}"
    return bounded_stop(Step.PUBLISHED, cause, WITHHELD_ADVICE, _values(decisions))


def _title(decisions: Sequence[Decision]) -> str:
    names = [decision.device.name for decision in decisions]
    return f"the {decisions[0].manager} {'device' if len(names) == 1 else 'devices'} {some(names)}"


def _values(decisions: Sequence[Decision]) -> list[str]:
    """Return the devices' attribute values that are text or integers."""
    values = (value for decision in decisions for value in decision.device.attributes.values())
    return [str(value) for value in values if type(value) in (str, int)]
