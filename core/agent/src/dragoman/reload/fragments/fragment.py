"""Parses one ConfigFragment, and finds the errors that it would have on any node.

A fragment's *source* is the part of its object or file that matters. A fragment is an object in the cluster, or a
*drop-in* file in a node's ``conf.d``. Where two fragments conflict, the older one has *precedence*.
"""

import dataclasses
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Final, NamedTuple

import msgspec

from dragoman.model.devices.pools import PoolConfig
from dragoman.settings import Settings, spelling
from dragoman.settings.device_counts import MANY_DEVICES, device_count
from dragoman.settings.host_only import host_only_paths
from dragoman.settings.installed import MANAGER_PART, Installed
from dragoman.settings.kinds import CONFIG_FRAGMENT
from dragoman.settings.layers import Layer
from dragoman.settings.loading import empty_values, redacted_values
from dragoman_hookspecs import DeviceManager, Fault, InvalidConfig, JsonObject
from dragoman_kit import schema
from dragoman_kit.annotations import ClosedWire, FragmentAnnotations
from dragoman_kit.generated import ORIGIN_ANNOTATION
from dragoman_kit.labels import LabelSelector
from dragoman_kit.networks import (
    NAMESPACES_ANNOTATION,
    RIVALS_ANNOTATION,
    VLAN_ANNOTATION,
    DefinitionEntry,
    network_of_fragment,
)
from dragoman_kit.wording import some

KIND: Final = CONFIG_FRAGMENT
_ANNOTATIONS: Final = {
    "origin": ORIGIN_ANNOTATION,
    "definition": DefinitionEntry.ANNOTATION,
    "namespaces": NAMESPACES_ANNOTATION,
    "rivals": RIVALS_ANNOTATION,
    "vlan": VLAN_ANNOTATION,
}
"""The annotations that a source keeps, by their keys in it. Sources are saved, so these keys are a stored format."""
_CLOSED_WIRE: Final = "closedWire"
"""The key of the one field of the record that a source keeps, so that a restart without the API server has it."""
_SECTIONS: Final = f"spec.spec.{MANAGER_PART}"
"""The path of the managers' sections in a fragment: its ``spec`` has a node selector and another ``spec``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Additions:
    """What a fragment adds."""

    device_manager_configs: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    """By device manager: lists of entries, each with a `name`, that are appended to those of the node."""
    pools: tuple[PoolConfig, ...] = ()
    """Pools for the devices of these entries, and for no others."""

    def __post_init__(self) -> None:
        Settings(pools=self.pools)  # only for its validation of the pools


@dataclass(frozen=True, slots=True, kw_only=True)
class FragmentSpec:
    """Devices that a group of nodes offers besides those of its settings."""

    node_selector: LabelSelector | None = None
    """The nodes to add them to. An empty or missing selector matches all nodes."""
    spec: Additions


class Entry(NamedTuple):
    """One named item that a fragment adds to a list in a manager's section."""

    manager: DeviceManager
    key: str
    """The key of the list in the manager's section."""
    name: str
    raw: JsonObject
    """The item as it is appended to the manager's settings; see ``as_added``."""
    value: Any
    """The item, decoded by the manager's settings class."""
    path: str
    """Where the item is in the fragment."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Fragment:
    """A parsed ConfigFragment, from the cluster or from a drop-in file."""

    source: JsonObject
    """The part of the object that matters, from ``essentials`` or ``of_drop_in``."""
    selector: LabelSelector = field(default_factory=LabelSelector)
    entries: tuple[Entry, ...] = ()
    pools: tuple[PoolConfig, ...] = ()
    unknown: tuple[str, ...] = ()
    """The keys of the sections that no installed manager reads."""
    faults: tuple[Fault, ...] = ()
    """The errors that it has on any node."""
    annotations: FragmentAnnotations = field(init=False)
    """Those that the source keeps. The precedence is in ``age``, and the record is not among them."""

    def __post_init__(self) -> None:
        kept = {annotation: self.source[key] for key, annotation in _ANNOTATIONS.items() if key in self.source}
        object.__setattr__(self, "annotations", FragmentAnnotations({"metadata": {"annotations": kept}}))

    @property
    def name(self) -> str:
        """The name of the object."""
        return str(self.source["name"])

    @property
    def object_name(self) -> str:
        """Its ``metadata.name``. That differs from ``name`` for a drop-in, which is known by its path."""
        return str(self.source.get("objectName", self.name))

    @property
    def is_drop_in(self) -> bool:
        """Whether it is a file of the node."""
        return bool(self.source.get("dropIn"))

    @property
    def network(self) -> str:
        """The Network that the controller has generated it from, or ""."""
        return network_of_fragment(self.object_name)

    @property
    def closed_wire(self) -> ClosedWire | None:
        """Where its Network's pods are connected, if that Network is closed."""
        try:
            return msgspec.convert(self.source[_CLOSED_WIRE], ClosedWire)
        except KeyError, msgspec.ValidationError:
            return None

    def admits(self, namespace: str) -> bool:
        """Return False if the fragment is limited to other namespaces."""
        access = self.annotations.namespaces
        return access is None or access.admits(namespace, {})

    @property
    def title(self) -> str:
        """What messages call it."""
        return self.annotations.origin or f"{KIND} {self.name}"

    @property
    def entry_names(self) -> list[str]:
        """The names of all its entries, also of those that are invalid or that no manager reads."""
        match self.source["spec"]:
            case {"spec": {"deviceManagerConfigs": dict(sections)}}:
                return [name for section in sections.values() for name in _names_in(section)]
        return []

    @property
    def age(self) -> tuple[str, str]:
        """A sort key that puts the oldest fragment first."""
        return str(self.source["created"]), self.name


def _names_in(section: object) -> Iterator[str]:
    """Yield the names of the items in all lists of a section that has not been validated."""
    if not isinstance(section, dict):
        return
    for items in section.values():
        if isinstance(items, list):
            yield from (str(item["name"]) for item in items if isinstance(item, dict) and "name" in item)


def networks_by_entry(fragments: Iterable[Fragment]) -> dict[str, str]:
    """Return the names of the Networks or Multus definitions that have generated each entry, as a short list."""
    names: defaultdict[str, dict[str, None]] = defaultdict(dict)  # ordered sets
    for fragment in fragments:
        if name := fragment.network or fragment.annotations.definition:
            for entry in fragment.entry_names:
                names[entry][name] = None
    return {entry: some(list(of_entry)) for entry, of_entry in names.items()}


def essentials(body: JsonObject) -> JsonObject:
    """Return the ``source`` of a fragment in the cluster: its name, precedence, spec and origin.

    The rest of the object is dropped, so that a change to it, such as a new label or namespace, reloads nothing.
    """
    metadata = _mapping_or_empty(body.get("metadata"))
    annotations = _mapping_or_empty(metadata.get("annotations"))
    # With a precedence, the creation time only breaks ties.
    created = f"{FragmentAnnotations(body).precedence} {metadata.get('creationTimestamp') or ''}".strip()
    kept = {key: annotations[annotation] for key, annotation in _ANNOTATIONS.items() if annotations.get(annotation)}
    if wire := FragmentAnnotations(body).record.closed_wire:
        kept[_CLOSED_WIRE] = msgspec.json.decode(msgspec.json.encode(wire))  # with lists, like a saved source
    return {"name": metadata.get("name", ""), "created": created, "spec": body.get("spec") or {}, **kept}


def _mapping_or_empty(value: object) -> Mapping[str, Any]:
    return value if isinstance(value, Mapping) else {}


def of_drop_in(file: Layer) -> JsonObject:
    """Return the ``source`` of a file's fragment. It is named by its path, and is older than those of the cluster."""
    object_name = _mapping_or_empty(file.data.get("metadata")).get("name") or ""
    spec = file.data.get("spec") or {}
    return {"name": file.name, "objectName": str(object_name), "created": "", "spec": spec, "dropIn": True}


def parse(source: JsonObject, installed: Installed) -> Fragment:
    """Decode a fragment. One whose selector cannot be read counts for all nodes, so that its errors show."""
    spec = source["spec"]
    try:
        selector = spec.get("nodeSelector") if isinstance(spec, Mapping) else None
        fragment = Fragment(source=source, selector=schema.decode(LabelSelector, selector or {}))
    except InvalidConfig:
        fragment = Fragment(source=source)

    try:
        additions = schema.decode(FragmentSpec, spec, "spec").spec
    except InvalidConfig as error:
        return dataclasses.replace(fragment, faults=tuple(error.faults))

    managers = installed.managers
    entries: list[Entry] = []
    # The devices of a pool that matches nothing would go into the default pool, so the whole fragment is left out.
    faults = empty_values(spec["spec"], installed.descriptors, "spec.spec")
    faults += redacted_values(spec["spec"], ("spec", "spec"))
    unknown: list[str] = []
    for key, section in additions.device_manager_configs.items():
        if key in managers:
            for outcome in _entries(managers[key], section):
                if isinstance(outcome, Entry):
                    entries.append(outcome)
                else:
                    faults.append(outcome)
        elif fault := spelling.misspelt_section(MANAGER_PART, key, installed):
            faults.append(Fault(f"spec.spec.{fault.path}", fault.message))
        else:
            unknown.append(key)
    return dataclasses.replace(
        fragment, entries=tuple(entries), pools=additions.pools, unknown=tuple(unknown), faults=tuple(faults)
    )


def entry_classes(manager: DeviceManager) -> dict[str, type]:
    """Return the class of the items of each list of named entries in a manager's section, by the list's key."""
    classes: dict[str, type] = {}
    for key in schema.keys(manager.settings):
        for cls in schema.types_at(manager.settings, [key, 0]):  # the types that an item of this list can have
            if isinstance(cls, type) and "name" in schema.keys(cls):
                classes[key] = cls
    return classes


def as_added(cls: type, item: JsonObject) -> JsonObject:
    """Return an entry as the manager gets it: ``optional``, if its class has that key.

    A fragment selects many nodes, and it is not an error if some of them lack the link that the entry names.
    """
    return {**item, "optional": True} if "optional" in schema.keys(cls) else item


def _entries(manager: DeviceManager, section: Mapping[str, Any]) -> Iterator[Entry | Fault]:
    """Decode the lists in a fragment's section for one manager, and yield each entry or its errors."""
    classes = entry_classes(manager)
    base = f"{_SECTIONS}.{manager.settings_key}"
    for key, items in section.items():
        if key not in classes:
            can = f"only {' and '.join(classes)}" if classes else "nothing for this manager"
            yield Fault(schema.below(base, key), f"cannot be in a fragment, which can add {can}")
        elif not isinstance(items, list | tuple):
            yield Fault(f"{base}.{key}", "must be a list")
        else:
            for index, item in enumerate(items):
                try:
                    yield _entry(manager, key, classes[key], item, f"{base}.{key}[{index}]")
                except InvalidConfig as error:
                    yield from error.faults


def _entry(manager: DeviceManager, key: str, cls: type, item: Any, path: str) -> Entry:
    """Decode one item of the list ``key`` as a ``cls``. Raises ``InvalidConfig``."""
    if not isinstance(item, Mapping) or not item.get("name"):
        raise InvalidConfig.at(path, "needs a name, by which its devices are known")
    # Values such as host paths and credentials must not come from an object in the cluster.
    if paths := [schema.below(path, schema.dotted(keys)) for keys in host_only_paths(cls, item)]:
        raise InvalidConfig(
            Fault(host_only, "can only be set in the node's settings files or environment") for host_only in paths
        )

    raw = as_added(cls, dict(item))
    value: Any = schema.decode(cls, raw, path)
    if device_count(value) > MANY_DEVICES:
        raise InvalidConfig.at(path, f"asks for more than {MANY_DEVICES} devices; use shared: true")
    return Entry(manager, key, str(value.name), raw, value, path)
