"""Checks settings files, NodeConfigs and ClusterConfigs without running an agent.

``dragoman config check`` and the cluster controllers use it. The checks themselves are in ``evaluate``, which the agent
uses too. This module sorts their errors by layer, and adds notes on what cannot be checked away from the node.

A *layer* is one source of a node's settings: a file, its NodeConfig or the environment. A *section* is one plugin's
part of the settings. ``installed`` are the plugins that can check their sections where this code runs.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from dragoman.model.packages import package_note
from dragoman.model.spelling import near_miss
from dragoman.settings import spelling
from dragoman.settings.cluster_config import ClusterConfigSpec
from dragoman.settings.errors import LayeredFault
from dragoman.settings.files import DEFAULT_FILE
from dragoman.settings.installed import MANAGER_PART, Installed, section_schemas
from dragoman.settings.kinds import API_VERSION, CLUSTER_CONFIG, CONFIG_FRAGMENT, NODE_CONFIG
from dragoman.settings.layers import Layer
from dragoman.settings.loading import Files, Source, layer_name
from dragoman.settings.verdict import Verdict, evaluate, only, sections_of
from dragoman_hookspecs import Fault, InvalidConfig, JsonObject
from dragoman_kit import schema
from dragoman_kit.schema import MISSING_KEY, below, unknown_key

_OBJECT_KEYS = ("apiVersion", "kind", "metadata", "spec", "status")
_NO_ENVIRONMENT = Source(DEFAULT_FILE, environ={})
"""Stands in for a node whose files and environment are not known."""


@dataclass(slots=True)
class Report:
    """The result of checking one document of settings."""

    faults: list[Fault] = field(default_factory=list)
    """The errors in the document itself."""
    other_layers: list[LayeredFault] = field(default_factory=list)
    """The errors in the layers that it was merged with."""
    notes: list[str] = field(default_factory=list)
    """Remarks that are not errors, such as a section that no installed plugin reads."""
    verdict: Verdict = field(default_factory=Verdict)
    """The verdict on the merged settings."""


def check_files(source: Source, files: Files, installed: Installed) -> Report:
    """Check the layers of a node without a NodeConfig. All errors are in ``other_layers``."""
    verdict = evaluate(source, files, node_config=None, installed=installed)
    notes = [*_unread_sections(verdict.raw, installed), *map(str, _unknown_managers(verdict.raw, installed))]
    return Report(other_layers=verdict.faults, notes=notes, verdict=verdict)


def is_cluster_object(document: Any) -> bool:
    """Return whether a document is meant for the API server, and is not just a settings file.

    A settings file may look like a NodeConfig too. It counts as an object only if it has the right ``apiVersion``.
    """
    if not isinstance(document, Mapping) or "kind" not in document:
        return False
    return bool(document["kind"] != NODE_CONFIG or document.get("apiVersion") == API_VERSION)


def _wrong_kind(kind: object) -> Fault:
    message = f"must be {NODE_CONFIG}, {CLUSTER_CONFIG} or {CONFIG_FRAGMENT}, is {kind!r}"
    meant = near_miss(str(kind), (NODE_CONFIG, CLUSTER_CONFIG, CONFIG_FRAGMENT))
    return Fault("kind", f"{message}; did you mean {meant}?" if meant else message)


def check_document(document: Any, installed: Installed, on: tuple[Source, Files] | None = None) -> Report:
    """Check bare settings, a NodeConfig or a ClusterConfig.

    ``on`` are the source and the files of a node, if known. An object's settings are checked on top of those.
    """
    if not is_cluster_object(document):
        return _check_settings_file(document, installed)

    if document["kind"] not in (NODE_CONFIG, CLUSTER_CONFIG):
        return Report([_wrong_kind(document["kind"])])
    spec = {} if document.get("spec") is None else document["spec"]
    prefix = "spec"
    faults = header_errors(document)
    if document["kind"] == CLUSTER_CONFIG:
        try:
            schema.decode(ClusterConfigSpec, spec, prefix)
        except InvalidConfig as error:
            faults += error.faults
        # A ClusterConfig has the settings for its nodes one level deeper.
        node_spec = spec.get("spec") if isinstance(spec, Mapping) else None
        spec = node_spec if isinstance(node_spec, Mapping) else {}
        prefix = "spec.spec"

    report = _check_spec(spec, installed, on, for_many_nodes=document["kind"] == CLUSTER_CONFIG)
    report.faults = faults + [Fault(below(prefix, fault.path), fault.message) for fault in report.faults]
    return report


def _check_settings_file(document: Any, installed: Installed) -> Report:
    """Check bare settings, or a settings file in the form of a NodeConfig, as the only file of a node."""
    spec = document
    if isinstance(document, Mapping) and "kind" in document:
        spec = document.get("spec") or {}
    if not isinstance(spec, Mapping):
        return Report([Fault("", "must hold an object with settings")])

    report = check_files(_NO_ENVIRONMENT, Files((Layer("", spec),)), installed)
    # There is no other layer, so all errors are the document's own.
    report.faults = [Fault(fault.path, fault.message) for fault in report.other_layers]
    report.other_layers = []
    return report


def header_errors(document: Mapping[str, Any]) -> list[Fault]:
    """Return the errors in the top-level keys of one of our objects."""
    faults = [Fault(key, unknown_key(key, _OBJECT_KEYS)) for key in document if key not in _OBJECT_KEYS]
    if document.get("apiVersion") != API_VERSION:
        faults.append(Fault("apiVersion", f"must be {API_VERSION}"))
    return faults


def _check_spec(spec: Any, installed: Installed, on: tuple[Source, Files] | None, *, for_many_nodes: bool) -> Report:
    """Check the spec of a NodeConfig on top of the files ``on``, and separate its errors from theirs."""
    node_config = {"kind": NODE_CONFIG, "spec": spec}
    source, files = on or (_NO_ENVIRONMENT, Files(()))
    verdict = evaluate(source, files, node_config, installed)

    report = Report(notes=_unread_sections(verdict.raw, installed), verdict=verdict)
    for fault in verdict.faults:
        if fault.layer != layer_name(node_config):
            report.other_layers.append(fault)
        elif on or not _left_to_files(fault):
            report.faults.append(fault)

    # A filter that names an unknown manager is only a note for one node. In a ClusterConfig it is an error, so that it
    # does not reach many nodes. The exception is a configured third-party manager, whose type can be anything.
    third_party = sections_of(verdict.raw, MANAGER_PART).keys() - spelling.section_keys(installed)[MANAGER_PART]
    unknown = _unknown_managers(verdict.raw, installed)
    if for_many_nodes and not third_party and "pools" in spec:
        report.faults += unknown
    else:
        report.notes += map(str, unknown)
    return report


def _left_to_files(fault: Fault) -> bool:
    """Return whether the error is a missing key that a node's files may supply.

    A NodeConfig is merged over the files. Lists are replaced whole, so the files supply no key inside a list.
    """
    return fault.message == MISSING_KEY and "[" not in fault.path


def _unread_sections(raw: JsonObject, installed: Installed) -> list[str]:
    """Return a note for each section that no installed plugin reads. A misspelt section is an error instead."""
    notes = []
    for part, schemas in section_schemas(installed.descriptors).items():
        for key in sections_of(raw, part):
            if key in schemas or spelling.misspelt_section(part, key, installed):
                continue
            hint = package_note(part, key)
            if not hint and key not in installed.declared:
                hint = spelling.suggestion(key, list(schemas))
            note = f"{part}.{key} is not checked: no plugin with this settings key {installed.availability}"
            notes.append(note + hint)
    return notes


def _unknown_managers(raw: JsonObject, installed: Installed) -> list[Fault]:
    """Return an error for each unknown device manager in a pool's filter, except for misspellings of known ones."""
    known = spelling.manager_types(installed)
    faults = []
    for path, name in spelling.filtered_managers(only(raw, "pools").pools):
        if name in known or spelling.misspelt_manager(name, installed):
            continue
        if not spelling.may_be_unimported(name, known, installed):
            advice = spelling.suggestion(name, known) or f"; known are {', '.join(known)}"
            faults.append(Fault(path, f"{name!r} is not a known device manager{advice}"))
    return faults
