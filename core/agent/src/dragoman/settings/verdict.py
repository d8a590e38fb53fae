"""Checks a node's merged settings in full: the agent's own keys, the plugins' sections, and misspelt names.

The agent, ``dragoman config check`` and the controller all call ``evaluate``, so they apply the same rules.

The files, the NodeConfig and the environment are *layers*, of which a later one wins. A *section* holds one plugin's
settings, and stands in one of two *parts*: ``deviceManagerConfigs`` or ``pluginConfigs``. *Raw* settings are the merged
layers before they are decoded. A *near miss* is an unknown name that closely resembles a known one.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from dragoman.settings import controller_sections, device_counts, spelling
from dragoman.settings.embedded_parameters import check_embedded
from dragoman.settings.errors import LayeredFault, SettingsError
from dragoman.settings.host_only import host_only_paths
from dragoman.settings.installed import MANAGER_PART, PLUGIN_PART, Installed, is_unconfigured, section_part
from dragoman.settings.layers import Layer, Stack
from dragoman.settings.loading import Files, Loaded, Source, check, layer_name, merged
from dragoman.settings.model import Settings
from dragoman.settings.sections import decode_section
from dragoman_hookspecs import ConfigWarning, Fault, InvalidConfig, JsonObject
from dragoman_kit.schema import dotted


@dataclass(slots=True)
class Verdict:
    """The result of checking a node's merged settings."""

    loaded: Loaded | None = None
    """The settings, or None if the agent's own keys have an error."""
    raw: JsonObject = field(default_factory=dict)
    """The merged layers, before validation."""
    faults: list[LayeredFault] = field(default_factory=list)
    """All errors."""
    warnings: Sequence[str] = ()
    unchecked: Sequence[str] = ()
    """What the check of the plugins' sections reported as a ``ConfigWarning`` instead of an error, as text."""

    def accepted(self) -> Loaded:
        """Return the settings. Raises ``SettingsError``."""
        if self.faults or self.loaded is None:
            raise SettingsError(self.faults)
        return self.loaded


def evaluate(
    source: Source,
    files: Files,
    node_config: JsonObject | None,
    installed: Installed,
    in_force: Sequence[JsonObject] = (),
) -> Verdict:
    """Merge and check the files, the NodeConfig and the environment.

    ``in_force`` has raw settings that the agent already runs with. A section, or the list of pools, that is the same in
    one of them is not checked again, because an old error must not hold up every other change.
    """
    verdict = Verdict()
    faults: list[LayeredFault] = []
    left_out: list[LayeredFault] = []
    try:
        if node_config is not None:
            for fault in controller_sections.errors(node_config["spec"], installed):
                left_out.append(LayeredFault(fault.path, fault.message, layer_name(node_config)))
            node_config = node_config | {"spec": controller_sections.without(node_config["spec"], installed)}
            for fault in host_only_errors(node_config["spec"], installed):
                faults.append(LayeredFault(fault.path, fault.message, layer_name(node_config)))
            # The NodeConfig can be deleted at any time, so the files must also be valid without it. This raises if not.
            source.combine(files)
    except SettingsError as error:
        faults += error.faults

    try:
        stack = source.stack(files, node_config)
        verdict.raw, verdict.warnings = merged(stack, installed.descriptors), tuple(stack.warnings)
        problems = [*misspellings(verdict.raw, installed, in_force), *_section_errors(verdict.raw, installed, in_force)]
        verdict.unchecked = [str(fault) for fault in problems if isinstance(fault, ConfigWarning)]
        faults += stack.located(fault for fault in problems if not isinstance(fault, ConfigWarning))
        verdict.loaded = replace(check(stack, installed.descriptors), controller_sections=tuple(left_out))
        verdict.warnings = verdict.loaded.warnings
    except SettingsError as error:
        faults += error.faults

    verdict.faults = list(dict.fromkeys(faults))
    return verdict


def misspellings(raw: JsonObject, installed: Installed, in_force: Sequence[JsonObject] = ()) -> Iterator[Fault]:
    """Yield the near misses among the names of sections and of the managers in filters."""
    for part in (MANAGER_PART, PLUGIN_PART):
        for key in sections_of(raw, part):
            if not _is_new(raw, in_force, part, key):
                continue
            if fault := spelling.misspelt_section(part, key, installed):
                yield fault

    pools_are_new = all(raw.get("pools") != current.get("pools") for current in in_force)
    if pools_are_new:
        for path, name in spelling.filtered_managers(only(raw, "pools").pools):
            if message := spelling.misspelt_manager(name, installed):
                yield Fault(path, message)


def many_devices(loaded: Loaded, installed: Installed) -> Iterator[ConfigWarning]:
    """Yield a warning for each running manager whose section asks for very many devices."""
    blocked = installed.named(loaded.settings.blocked_plugins)
    for descriptor in installed.descriptors:
        key = descriptor.settings_key
        section, path = loaded.settings.device_manager_configs.get(key), f"{MANAGER_PART}.{key}"
        if section and section_part(descriptor) == MANAGER_PART and descriptor not in blocked:
            with suppress(InvalidConfig):  # ``evaluate`` reports that
                enabled, settings = decode_section(descriptor.settings, section, path)
                yield from device_counts.warnings(settings, path) if enabled else ()


def sections_of(raw: JsonObject, part: str) -> Mapping[str, Any]:
    """Return the sections of one part by key; none if the part is malformed."""
    sections = raw.get(part)
    if not isinstance(sections, Mapping):
        return {}
    return {key: section for key, section in sections.items() if isinstance(key, str)}


def only(raw: JsonObject, key: str) -> Settings:
    """Return settings with only this top-level key decoded, so that an error in another key does not get in the way.

    If the key is missing or invalid, they are the defaults.
    """
    try:
        return check(Stack([Layer("", {key: raw[key]})])).settings if key in raw else Settings()
    except SettingsError:
        return Settings()


def _section_errors(raw: JsonObject, installed: Installed, in_force: Sequence[JsonObject]) -> Iterator[Fault]:
    """Yield the errors in the new or changed sections of the installed plugins."""
    blocked = installed.named(only(raw, "blockedPlugins").blocked_plugins)
    required = installed.named(only(raw, "requiredPlugins").required_plugins)

    for descriptor in installed.descriptors:
        part, key = section_part(descriptor), descriptor.settings_key
        section, path = sections_of(raw, part).get(key), f"{part}.{key}"
        if not isinstance(section, Mapping | None):
            continue  # reported with the agent's own keys
        if is_unconfigured(section) and descriptor not in required:
            continue  # the plugin is simply not used
        if descriptor in blocked or not _is_new(raw, in_force, part, key):
            continue

        try:
            enabled, settings = decode_section(descriptor.settings, section, path)
            # A section may hold parameters for a link plugin, which that plugin checks.
            yield from check_embedded(settings, path, installed.descriptors)
        except InvalidConfig as error:
            yield from error.faults
        else:
            if descriptor in required and not enabled:
                yield Fault(f"{path}.enabled", "cannot be false for a required plugin")


def _is_new(raw: JsonObject, in_force: Sequence[JsonObject], part: str, key: str) -> bool:
    """Return whether a section differs from its version in each of the settings ``in_force``."""
    return all(sections_of(raw, part).get(key) != sections_of(current, part).get(key) for current in in_force)


def host_only_errors(spec: Any, installed: Installed) -> list[Fault]:
    """Return an error for each host path, program or credential that the spec of a NodeConfig sets."""
    if not isinstance(spec, Mapping):
        return []

    paths = list(host_only_paths(Settings, spec))
    for descriptor in installed.descriptors:
        part, key = section_part(descriptor), descriptor.settings_key
        sections = spec.get(part, {})
        # A null in the place of the whole part resets each section in it, and so counts as a null section.
        section = sections.get(key, {}) if isinstance(sections, Mapping) else sections
        paths += host_only_paths(descriptor.settings, section, (part, key))
    return [Fault(dotted(path), "can only be set in the node's settings files or environment") for path in paths]
