"""Derives a node's problems from the state of its pools, plugins, devices and claims.

Each function takes what the agent has already collected, does no I/O, and yields problems with advice.
A problem's *facts* are its details in a form for programs. A *section* is a plugin's part of the settings, under the
plugin's *settings key*. A *standard* manager is one of Dragoman's own packages.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from dragoman.devices.publication import Intended
from dragoman.model.causes import facts_of, note_on_cut
from dragoman.model.claims.claim import ClaimRef
from dragoman.model.packages import package_note
from dragoman.model.slices.limits import SliceWarning, WarningKind
from dragoman.model.spelling import letters
from dragoman.plugins import LoadedPlugin, PluginState, PluginStatus
from dragoman.settings import Settings
from dragoman.settings.installed import MANAGER_PART, PLUGIN_PART
from dragoman.settings.sections import is_disabled
from dragoman.settings.spelling import suggestion
from dragoman.standard.plugins import MANAGER_TYPES, PACKAGES
from dragoman.status.views import DeviceView
from dragoman.text import bounded
from dragoman_hookspecs import Health
from dragoman_kit import schema, titles
from dragoman_kit._chain import how_to_install
from dragoman_kit._problems import NO_FACTS, OptionalFacts
from dragoman_kit.redaction import redact_text, secrets_in
from dragoman_kit.reports import Facts, ReportedProblem
from dragoman_kit.wording import some

WITHHELD_ADVICE = "remove the cause, or leave the device out of its manager's settings"
_DIAGNOSED = (WarningKind.WITHHELD, WarningKind.SEVERAL_POOLS)
"""Warnings of the publisher that ``DeviceWithheld`` and ``OverlappingPools`` already report."""
PLUGIN_PROBLEMS: Mapping[PluginState, tuple[str, str]] = {
    PluginState.DEGRADED: (
        "PluginDegraded",
        "it is retried; if a hook hangs, SIGUSR1 logs where, and a restart ends it",
    ),
    PluginState.INVALID_SETTINGS: ("InvalidSettings", "correct its section in the settings"),
    PluginState.FAILED: ("PluginFailed", "upgrade or uninstall it, or add it to blockedPlugins"),
    PluginState.INCOMPATIBLE: ("PluginFailed", "install a version that supports this agent"),
    PluginState.DUPLICATE: ("PluginFailed", "that takes effect at the next start"),
}
"""For each state of a plugin that is a problem: the problem's reason, and the advice."""


def overlapping_pools(pools_of: Iterable[tuple[str, Sequence[str]]]) -> Iterator[ReportedProblem]:
    """Find devices that match several filters. ``pools_of`` has each device's name with its matching pools, sorted."""
    by_pools: dict[tuple[str, ...], list[str]] = defaultdict(list)
    for device, pools in pools_of:
        by_pools[tuple(pools)].append(device)

    for names, devices in by_pools.items():
        if len(names) > 1:
            yield ReportedProblem(
                reason="OverlappingPools",
                message=f"pools {' and '.join(names)} match the same devices: {some(devices)}",
                advice=f"narrow a filter; until then free devices go to {names[0]}",
            )


def broken_plugins(plugins: Iterable[PluginStatus]) -> Iterator[ReportedProblem]:
    """Find plugins that do not work."""
    for plugin in plugins:
        if plugin.state in PLUGIN_PROBLEMS:
            reason, advice = PLUGIN_PROBLEMS[plugin.state]
            yield ReportedProblem(reason=reason, message=f"plugin {plugin.name}: {plugin.reason}", advice=advice)


def reported_by_plugins(plugins: Iterable[LoadedPlugin]) -> Iterator[ReportedProblem]:
    """Yield what plugins have passed to ``report_problems``, without the secrets of their settings."""
    for plugin in plugins:
        if problems := plugin.reported.problems:
            secrets = list(secrets_in(schema.encode(plugin.settings)))
            for problem in problems:
                text, advice = (bounded(redact_text(part, secrets)) for part in (problem.message, problem.advice))
                message = f"plugin {plugin.status.name}: {text}{note_on_cut(problem)}"
                has_facts = any((problem.links, problem.entries, problem.evidence, problem.pod_uids, problem.addresses))
                facts = facts_of(problem, secrets) if has_facts else NO_FACTS
                yield ReportedProblem(reason=problem.reason, message=message, advice=advice, facts=facts)


def plugin_problems(plugins: Sequence[PluginStatus], settings: Settings) -> Iterator[ReportedProblem]:
    """Find plugins that do not work, and sections of the settings that no plugin reads."""
    yield from broken_plugins(plugins)

    # NOT_AVAILABLE marks a section without a plugin. Only a plugin that was imported has a settings key, and only a
    # device manager has a type.
    installed = [plugin for plugin in plugins if plugin.state is not PluginState.NOT_AVAILABLE]
    unimported = [
        plugin.name for plugin in installed if not plugin.settings_key and plugin.state is not PluginState.DUPLICATE
    ]
    manager_keys = [plugin.settings_key for plugin in installed if plugin.type]
    other_keys = [plugin.settings_key for plugin in installed if not plugin.type]
    yield from _unread_sections(MANAGER_PART, settings, manager_keys, unimported)
    yield from _unread_sections(PLUGIN_PART, settings, other_keys, unimported)


def _unread_sections(
    part: str, settings: Settings, read: Sequence[str], unimported: Sequence[str]
) -> Iterator[ReportedProblem]:
    """Find the sections under ``part`` whose key is not in ``read``. ``unimported`` names plugins that may read one."""
    sections = settings.device_manager_configs if part == MANAGER_PART else settings.plugin_configs
    # A plugin that was not imported has no known settings key. Most are named like their key.
    of_unimported = set(map(letters, unimported))
    for key, section in sections.items():
        may_be_read = key in read or key.lower() in of_unimported
        if may_be_read or is_disabled(section):
            continue

        package_remark = package_note(part, key)  # names the standard package that reads this key, or is empty
        is_standard_manager = bool(package_remark) and part == MANAGER_PART
        advice = how_to_install(PACKAGES.get(f"{part}.{key}", ""), in_pod=bool(settings.pod_uid))
        advice += ", or correct or remove the key"
        if unimported and not is_standard_manager:
            advice += f", unless it belongs to a plugin that is blocked or failed: {some(unimported)}"

        message = f"no plugin on this node reads {part}.{key}{package_remark or suggestion(key, read)}"
        facts = Facts(missing_managers=(MANAGER_TYPES[key],)) if is_standard_manager else NO_FACTS
        yield ReportedProblem(reason="PluginMissing", message=message, advice=advice, facts=facts)


def device_problems(
    devices: Sequence[DeviceView], origins: Mapping[str, str] | None = None
) -> Iterator[ReportedProblem]:
    """Find devices that are unhealthy, or withheld for another reason than matching no pool.

    ``origins`` has, by device name, the object that the user wrote and from which the device was generated. Messages
    name that object instead, because the user never saw the generated name.
    """
    unhealthy, withheld = [], []
    for device in devices:
        if device.health is Health.UNHEALTHY and (device.published or device.holders):
            unhealthy.append(device)
        elif not device.published and not _is_intended(device):
            withheld.append(device)

    for subject, note, facts in _by_cause(unhealthy, origins or {}):
        advice = "it recovers when that cause is gone; for a link, check the cable and ip link"
        if facts and facts.advice:
            advice = facts.advice
        yield ReportedProblem(
            reason="DeviceUnhealthy", message=f"{subject} unhealthy: {note}", advice=advice, facts=facts
        )

    for subject, note, facts in _by_cause(withheld, origins or {}):
        message = f"{subject} not published: {note}"
        yield ReportedProblem(reason="DeviceWithheld", message=message, advice=WITHHELD_ADVICE, facts=facts)


def _is_intended(device: DeviceView) -> bool:
    """Return whether the device is unpublished for a reason that is no problem, such as matching no pool."""
    return isinstance(device.facts, Facts) and device.facts.reason in tuple(Intended)


def _by_cause(devices: Iterable[DeviceView], origins: Mapping[str, str]) -> Iterator[tuple[str, str, OptionalFacts]]:
    """Group devices by cause. Yield the start of a sentence, such as ``a, b are``, and the cause's note and facts."""
    groups: dict[tuple[str, OptionalFacts], list[str]] = defaultdict(list)
    for device in devices:
        groups[device.note, device.facts].append(device.device)

    for (note, facts), names in groups.items():
        own = [name for name in dict.fromkeys(names) if name not in origins]
        sources = list(dict.fromkeys(origins[name] for name in names if name in origins))
        subjects = [some(own)] if own else []
        if sources:
            subjects.append(f"the {'devices' if sources[1:] else 'device'} of {some(sources)}")
        yield f"{' and '.join(subjects)} {'is' if len(own) + len(sources) == 1 else 'are'}", note, facts


def publish_problems(warnings: Sequence[SliceWarning]) -> Iterator[ReportedProblem]:
    """Find what was changed or left out of the published devices. One warning about many devices is one problem."""
    groups: dict[tuple[WarningKind, str], list[str]] = {}
    for warning in warnings:
        if warning.kind not in _DIAGNOSED:
            devices = groups.setdefault((warning.kind, warning.text), [])
            if warning.device:
                devices.append(warning.device)

    for (kind, text), devices in groups.items():
        advice = "selectors and requests cannot rely on it; correct the pool's attributes, the label or the device"
        if kind is WarningKind.DROPPED_BY_SERVER:
            advice = "turn the feature on in the control plane, or do not use it in the settings"
        named = [name for name in devices if not titles.is_generated(name)]
        subjects = [f"device {some(named)}"] if named else []
        if named != devices:
            subjects.append("the devices of Networks")
        message = f"{' and '.join(subjects)}: {text}" if devices else text
        yield ReportedProblem(reason="PublishWarning", message=message, advice=advice)


def claim_problems(failures: Iterable[tuple[ClaimRef, str]]) -> Iterator[ReportedProblem]:
    """Report the claims whose device cannot be attached, detached or freed, given as claim and failure."""
    for claim, failure in dict.fromkeys(failures):
        advice = "the agent retries what it can; see the pod's events and dragoman allocations --verify"
        yield ReportedProblem(
            reason="ClaimFailing", message=f"{claim}: {failure}", advice=advice, facts=Facts(claim_uid=claim.uid)
        )
