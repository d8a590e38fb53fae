"""Parse the schema of the API's Go structs into ``Type`` records for validation, and list each API version's kinds.

The schema is text, in which a struct's name is followed by indented ``field:type`` pairs. As in Go, ``*T`` is a
pointer, ``[]T`` a list and ``map[K]T`` a map. ``V1`` has all structs, and the other texts have what differs from it.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Final

from dragoman_allocator.validation.fields import PODS, SINCE_1_38, V1, V1BETA1

GROUP: Final = "resource.k8s.io"
CORE: Final = "core"
"""The pseudo version for Kubernetes' core group (``apiVersion: v1``). The schema has only a few fields of its Pod."""
VERSIONED: Final = ("ResourceSlice", "ResourceClaim", "ResourceClaimTemplate", "DeviceClass")
KINDS: Final[Mapping[str, frozenset[str]]] = {
    "v1": frozenset({*VERSIONED, "DeviceTaintRule"}),
    "v1beta2": frozenset({*VERSIONED, "DeviceTaintRule"}),
    "v1beta1": frozenset(VERSIONED),
    "v1alpha3": frozenset({"DeviceTaintRule", "ResourcePoolStatusRequest"}),
    CORE: frozenset({"Pod"}),
}
"""Kinds that the API server knows, by version."""

_TEXTS: Final = frozenset(
    {
        "string",
        "UID",
        "QualifiedName",
        "FullyQualifiedName",
        "ResourceName",
        "SkipNodeOperation",
        "DeviceTaintEffect",
        "DeviceAllocationMode",
        "DeviceTolerationOperator",
        "AllocationConfigSource",
        "NodeSelectorOperator",
        "ConditionStatus",
        "ManagedFieldsOperationType",
    }
)
"""The types that are strings in JSON."""
_PACKAGES: Final = {"UID": "types.", "Quantity": "resource.", "Raw": "runtime."}
"""The Go package by which error messages name each of these types."""
_OF_CORE: Final = frozenset(
    {
        "ObjectMeta",
        "OwnerReference",
        "ManagedFieldsEntry",
        "ManagedFieldsOperationType",
        "Condition",
        "ConditionStatus",
        "Time",
        "NodeSelector",
        "NodeSelectorTerm",
        "NodeSelectorRequirement",
        "NodeSelectorOperator",
        "ResourceName",
    }
)
"""Types from outside resource.k8s.io. Error messages name them ``v1.NAME``, whatever the object's version is."""


@dataclass(frozen=True, slots=True)
class Type:
    """The type of a field."""

    kind: str
    """One of pointer, list, map, struct, text, int64, int32, bool, Quantity, Time and Raw."""
    name: str = ""
    element: Type | None = None
    shown: str = ""
    """The type as Go's error messages spell it, such as ``[]v1.Device``."""

    @property
    def of(self) -> Type:
        """Return the type of the elements, or what is pointed to."""
        assert self.element is not None
        return self.element


type Schema = Mapping[str, Mapping[str, Type]]
"""For each struct, the type of each field."""


@lru_cache(maxsize=16)
def schema(version: str, *, since_1_38: bool = False) -> Schema:
    """Return the fields by struct for an API version."""
    replaced_structs = {"v1beta1": V1BETA1, CORE: PODS}.get(version, "")
    tables = _table(V1) | _table(replaced_structs)
    if since_1_38:
        for name, new_fields in _table(SINCE_1_38).items():
            tables[name] = tables.get(name, {}) | new_fields
    for kind in KINDS[version]:
        tables[kind] = {"kind": "string", "apiVersion": "string"} | tables[kind]
    return {name: {field: parse(text, version) for field, text in row.items()} for name, row in tables.items()}


def _table(text: str) -> dict[str, dict[str, str]]:
    """Parse a schema's text into the type's text for each struct and field."""
    structs: dict[str, dict[str, str]] = {}
    row: dict[str, str] = {}
    for line in text.strip().splitlines():
        if line.startswith(" "):
            for item in line.split():
                field, _, type_text = item.partition(":")
                row[field] = type_text
        else:
            row = structs[line] = {}
    return structs


def parse(text: str, version: str) -> Type:
    """Parse one type."""
    if text.startswith("*"):
        element = parse(text[1:], version)
        return Type("pointer", element=element, shown=element.shown)
    if text.startswith("[]"):
        element = parse(text[2:], version)
        return Type("list", element=element, shown=f"[]{element.shown}")
    if key := re.match(r"map\[(\w+)\]", text):
        element = parse(text[key.end() :], version)
        return Type("map", element=element, shown=f"map[{_shown(key[1], version)}]{element.shown}")
    if text in _TEXTS:
        return Type("text", text, shown=_shown(text, version))
    if text in ("int64", "int32", "bool", "Quantity", "Time", "Raw"):
        return Type(text, text, shown=_shown(text, version))
    return Type("struct", text, shown=_shown(text, version))


def _shown(name: str, version: str) -> str:
    if name in ("string", "int64", "int32", "bool"):
        return name
    if name in _PACKAGES:
        return _PACKAGES[name] + name
    return f"v1.{name}" if name in _OF_CORE else f"{version}.{name}"
