"""Checks one settings document on its own: a settings file, a NodeConfig or a ClusterConfig.

``dragoman config check`` and the cluster controllers share it, so they reach the same verdict.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from dragoman import schema
from dragoman.config.errors import SettingsError
from dragoman.config.kinds import API_VERSION, CLUSTER_CONFIG, NODE_CONFIG, ClusterConfigSpec
from dragoman.config.layers import Layer
from dragoman.config.loading import check
from dragoman.config.model import Settings
from dragoman.model.standard_plugins import MANAGER_TYPES
from dragoman.schema.host_only import host_only_paths
from dragoman.schema.types import below, close_keys, dotted, unknown_key
from dragoman_hookspecs import Descriptor, DeviceManager, Fault, InvalidConfig
from dragoman_hookspecs.descriptors import Schema

_MANAGERS, _OTHERS = "deviceManagerConfigs", "pluginConfigs"
_OBJECT_KEYS = ("apiVersion", "kind", "metadata", "spec", "status")


@dataclass(slots=True)
class Report:
    """The errors in a document, notes on what could not be checked, and the driver name of valid settings."""

    faults: list[Fault] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    driver: str | None = None


def section_schemas(installed: Sequence[Descriptor]) -> dict[str, dict[str, Schema]]:
    """Return the plugins' settings classes, by ``deviceManagerConfigs`` or ``pluginConfigs`` and settings key."""
    schemas: dict[str, dict[str, Schema]] = {_MANAGERS: {}, _OTHERS: {}}
    for each in installed:
        schemas[_MANAGERS if isinstance(each, DeviceManager) else _OTHERS].setdefault(each.settings_key, each.settings)
    return schemas


def check_document(document: Any, installed: Sequence[Descriptor], *, on_node: bool = False) -> Report:
    """Check bare settings, a NodeConfig or a ClusterConfig; plugin sections as far as the plugins are installed.

    ``on_node``: the document is known to be a settings file, whatever its ``apiVersion``.
    """
    if not isinstance(document, Mapping) or "kind" not in document:
        return _check_settings(document, installed)
    if document["kind"] not in (NODE_CONFIG, CLUSTER_CONFIG):
        return Report([Fault("kind", f"must be {NODE_CONFIG} or {CLUSTER_CONFIG}, is {document['kind']!r}")])
    spec, prefix = {} if document.get("spec") is None else document["spec"], "spec"
    if document["kind"] == NODE_CONFIG and (on_node or document.get("apiVersion") != API_VERSION):
        # No API server takes another version, so that is a settings file too, which may set everything.
        return _check_settings(spec, installed)
    faults = [Fault(key, unknown_key(key, _OBJECT_KEYS)) for key in document if key not in _OBJECT_KEYS]
    if document.get("apiVersion") != API_VERSION:
        faults.append(Fault("apiVersion", f"must be {API_VERSION}"))
    if document["kind"] == CLUSTER_CONFIG:
        faults += _decode_errors(ClusterConfigSpec, spec, prefix)
        inner = spec.get("spec") if isinstance(spec, Mapping) else None
        spec, prefix = inner if isinstance(inner, Mapping) else {}, "spec.spec"
    report = _check_settings(spec, installed)
    found = [*host_only_errors(spec, installed), *(each for each in report.faults if not _left_to_files(each))]
    report.faults = faults + [Fault(below(prefix, fault.path), fault.message) for fault in found]
    return report


def host_only_errors(spec: Any, installed: Sequence[Descriptor]) -> list[Fault]:
    """Return an error for each host path, program or credential that the spec of a NodeConfig sets."""
    if not isinstance(spec, Mapping):
        return []
    paths = list(host_only_paths(Settings, spec))
    for part, schemas in section_schemas(installed).items():
        sections = spec.get(part, {})
        for key, cls in schemas.items():
            section = sections.get(key, {}) if isinstance(sections, Mapping) else sections
            paths += host_only_paths(cls, section, (part, key))
    return [Fault(dotted(path), "can only be set in the node's settings files or environment") for path in paths]


def _left_to_files(fault: Fault) -> bool:
    """A NodeConfig is merged over the files, which may supply a required key. Lists are replaced whole."""
    return fault.message == "is missing" and "[" not in fault.path


def _check_settings(spec: Any, installed: Sequence[Descriptor]) -> Report:
    if not isinstance(spec, Mapping):
        return Report([Fault("", "must hold an object with settings")])
    report = Report()
    try:
        report.driver = check([Layer("", spec)]).settings.driver_name
    except SettingsError as error:
        report.faults += [Fault(fault.path, fault.message) for fault in error.faults]
    managers = _only(spec, _MANAGERS).device_manager_configs
    schemas = section_schemas(installed)
    for part, sections in ((_MANAGERS, managers), (_OTHERS, _only(spec, _OTHERS).plugin_configs)):
        for key, section in sections.items():
            if key in schemas[part]:
                report.faults += _section_errors(schemas[part][key], section, f"{part}.{key}")
            else:
                note = f"{part}.{key} is not checked: no plugin with this settings key is installed here"
                report.notes.append(note + suggestion(key, list(schemas[part])))
    unknown = list(_unknown_managers(_only(spec, "pools"), installed))
    if managers.keys() - schemas[_MANAGERS].keys() - MANAGER_TYPES.keys():
        # The type of a third-party manager that is not installed here can be anything.
        report.notes += map(str, unknown)
    else:
        report.faults += unknown
    return report


def suggestion(word: str, known: Sequence[str]) -> str:
    """Return ``; did you mean x?`` for a word that is close to a known one, else ""."""
    close = close_keys(word, known)
    return f"; did you mean {close[0]}?" if close else ""


def _only(spec: Mapping[str, Any], key: str) -> Settings:
    """Decode one top-level key, so that an error elsewhere does not hide the errors below it."""
    try:
        return check([Layer("", {key: spec.get(key)})]).settings
    except SettingsError:
        return Settings()


def _section_errors(cls: Schema, section: Mapping[str, Any], path: str) -> Iterator[Fault]:
    own = dict(section)
    if not isinstance(own.pop("enabled", True), bool):
        yield Fault(f"{path}.enabled", "must be true or false")
    yield from _decode_errors(cls, own, path)


def _decode_errors(cls: Schema, data: object, path: str) -> Sequence[Fault]:
    try:
        schema.decode(cls, data, path)
    except InvalidConfig as error:
        return error.faults
    except schema.UnusableSchema as error:
        return [Fault(path, str(error))]
    return []


def _unknown_managers(settings: Settings, installed: Sequence[Descriptor]) -> Iterator[Fault]:
    known = sorted({*MANAGER_TYPES.values(), *(each.type for each in installed if isinstance(each, DeviceManager))})
    for index, pool in enumerate(settings.pools):
        for position, name in enumerate(pool.filter.device_managers if pool.filter else ()):
            if name not in known:
                hint = suggestion(name, known) or f"; known are {', '.join(known)}"
                path = f"pools[{index}].filter.deviceManagers[{position}]"
                yield Fault(path, f"{name!r} is not a known device manager{hint}")
