"""Works out what is wrong on a node. Pure functions over the agent's views."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import fields

from dragoman.config import Settings
from dragoman.config.spelling import suggestion
from dragoman.model.claims.claim import ClaimRef
from dragoman.model.devices.pools import PoolConfig, PoolFilter, matches
from dragoman.model.devices.publication import DRAINING
from dragoman.model.problems import Problem, some
from dragoman.model.sections import is_disabled
from dragoman.model.standard_plugins import MANAGER_TYPES
from dragoman.plugins import LoadedPlugin, PluginState, PluginStatus
from dragoman.reporting.views import DeviceView
from dragoman_hookspecs import Device, Health
from dragoman_kit import schema
from dragoman_kit.redaction import redact_text, secrets_in

Known = Sequence[tuple[Device, str]]
"""Devices, each with the type of its manager."""

_OF_A_DEVICE = re.compile(r"device (\S+): (.*)", re.DOTALL)
_DIAGNOSED = ("not published (", "pool: ")
"""Warnings of the publisher that ``DeviceWithheld`` and ``OverlappingPools`` already report."""
_PLUGIN_PROBLEMS: Mapping[PluginState, tuple[str, str]] = {
    PluginState.DEGRADED: (
        "PluginDegraded",
        "it is retried; if a hook hangs, SIGUSR1 logs where, and a restart ends it",
    ),
    PluginState.INVALID_SETTINGS: ("InvalidSettings", "correct its section in the settings"),
    PluginState.FAILED: ("PluginFailed", "upgrade or uninstall it, or add it to blockedPlugins"),
    PluginState.INCOMPATIBLE: ("PluginFailed", "install a version that supports this agent"),
    PluginState.DUPLICATE: ("PluginFailed", ""),
}


def pool_problems(pools: Sequence[PoolConfig], known: Known) -> Iterator[Problem]:
    """Find filters that match nothing, and devices that match several."""
    by_pools: dict[tuple[str, ...], list[str]] = defaultdict(list)
    for device, manager in known:
        names = tuple(sorted(pool.name for pool in pools if matches(pool.filter, device, manager)))
        by_pools[names].append(device.name)
    for pool in pools:
        if not any(pool.name in names for names in by_pools):
            yield Problem(
                reason="EmptyPool",
                message=f"pool {pool.name} matches no device: {_why_empty(pool.filter, known)}",
                advice="compare its filter with dragoman devices",
            )
    for names, devices in by_pools.items():
        if len(names) > 1:
            yield Problem(
                reason="OverlappingPools",
                message=f"pools {' and '.join(names)} match the same devices: {some(devices)}",
                advice=f"narrow a filter; until then free devices go to {names[0]}",
            )


def _why_empty(pool_filter: PoolFilter | None, known: Known) -> str:
    if pool_filter is None:
        return "it has no filter (filter: {} matches all)"
    if not known:
        return "the node has no devices"
    for field in fields(pool_filter):
        alone = PoolFilter(**{field.name: getattr(pool_filter, field.name)})
        if not any(matches(alone, device, manager) for device, manager in known):
            ((key, wanted),) = schema.encode(alone).items()
            values = {manager if key == "deviceManagers" else each.filter_values.get(key) for each, manager in known}
            present = sorted(value for value in values if type(value) is str and value)
            return f"none has {key} {some(wanted)}" + (f" (found: {some(present)})" if present else "")
    return "no device matches all fields of the filter at once"


def broken_plugins(plugins: Iterable[PluginStatus]) -> Iterator[Problem]:
    """Find plugins that do not work."""
    for plugin in plugins:
        if plugin.state in _PLUGIN_PROBLEMS:
            reason, advice = _PLUGIN_PROBLEMS[plugin.state]
            yield Problem(reason=reason, message=f"plugin {plugin.name}: {plugin.reason}", advice=advice)


def reported_by_plugins(plugins: Iterable[LoadedPlugin]) -> Iterator[Problem]:
    """Yield what plugins have passed to ``report_problems``, without the secrets of their settings."""
    for plugin in plugins:
        if problems := plugin.reported.problems:
            secrets = list(secrets_in(schema.encode(plugin.settings)))
            for each in problems:
                message = f"plugin {plugin.status.name}: {redact_text(each.message, secrets)}"
                yield Problem(reason=each.reason, message=message, advice=redact_text(each.advice, secrets))


def plugin_problems(plugins: Sequence[PluginStatus], settings: Settings) -> Iterator[Problem]:
    """Find plugins that do not work, and sections of the settings that no plugin reads."""
    yield from broken_plugins(plugins)
    installed = [plugin for plugin in plugins if plugin.state is not PluginState.NOT_AVAILABLE]
    # A plugin that was not imported has no known settings key. Most are named like their key.
    unimported = [each.name for each in installed if not each.settings_key and each.state is not PluginState.DUPLICATE]
    explained = {name.replace("-", "").replace("_", "").lower() for name in unimported}
    parts = {"deviceManagerConfigs": settings.device_manager_configs, "pluginConfigs": settings.plugin_configs}
    for part, sections in parts.items():
        keys = [each.settings_key for each in installed if bool(each.type) == (part == "deviceManagerConfigs")]
        for key, section in sections.items():
            if key not in keys and key.lower() not in explained and not is_disabled(section):
                standard = key in MANAGER_TYPES and part == "deviceManagerConfigs"
                source = " from a checkout of Dragoman" if standard else ""
                advice = f"install the plugin{source} and send the agent SIGHUP, or correct the key"
                if unimported and not standard:
                    advice += f", unless it belongs to a plugin that is blocked or failed: {some(unimported)}"
                yield Problem(
                    reason="PluginMissing",
                    message=f"no plugin on this node reads {part}.{key}{'' if standard else suggestion(key, keys)}",
                    advice=advice,
                )


def device_problems(devices: Sequence[DeviceView], origins: Mapping[str, str] | None = None) -> Iterator[Problem]:
    """Find devices that are unhealthy, or withheld for another reason than matching no pool.

    ``origins`` has what the user wrote, by the name of each device that was generated from it.
    """
    unhealthy = [each for each in devices if (each.published or each.holders) and each.health is Health.UNHEALTHY]
    for note, names in _by_note(unhealthy, origins or {}):
        advice = "it recovers when that cause is gone; for a link, check the cable and ip link"
        yield Problem(reason="DeviceUnhealthy", message=f"{names} unhealthy: {note}", advice=advice)
    intended = ("no pool matches it", DRAINING)
    named = {each.device for each in unhealthy}
    withheld = (each for each in devices if not (each.published or each.note in intended or each.device in named))
    for note, names in _by_note(withheld, origins or {}):
        advice = "remove the cause, or leave the device out of its manager's settings"
        yield Problem(reason="DeviceWithheld", message=f"{names} not published: {note}", advice=advice)


def _by_note(devices: Iterable[DeviceView], origins: Mapping[str, str]) -> list[tuple[str, str]]:
    groups: dict[str, dict[str, None]] = defaultdict(dict)
    for each in devices:
        groups[each.note][f"the device of {origins[each.device]}" if each.device in origins else each.device] = None
    return [(note, f"{some(list(names))} {'is' if len(names) == 1 else 'are'}") for note, names in groups.items()]


def publish_problems(warnings: Sequence[str]) -> Iterator[Problem]:
    """Find what was changed or left out of the published devices. One warning about many devices is one problem."""
    groups: dict[str, list[str]] = defaultdict(list)
    for warning in warnings:
        device, text = found.groups() if (found := _OF_A_DEVICE.fullmatch(warning)) else ("", warning)
        if not text.startswith(_DIAGNOSED):
            groups[text] += [device] if device else []
    for text, names in groups.items():
        advice = "selectors and requests cannot rely on it; correct the pool's attributes, the label or the device"
        if "the API server dropped" in text:
            advice = "turn the feature on in the control plane, or do not use it in the settings"
        yield Problem(
            reason="PublishWarning", message=f"device {some(names)}: {text}" if names else text, advice=advice
        )


def claim_problems(failures: Iterable[tuple[ClaimRef, str]]) -> Iterator[Problem]:
    """Report the claims whose device cannot be attached, detached or freed, given as claim and failure."""
    for claim, failure in dict.fromkeys(failures):
        advice = "it is retried; see the pod's events and dragoman allocations --verify"
        yield Problem(reason="ClaimFailing", message=f"{claim}: {failure}", advice=advice, claim=claim.uid)
