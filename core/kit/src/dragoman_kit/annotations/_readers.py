"""The typed readers. Each property parses its annotation when it is read, and none raises."""

import functools
import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final, NamedTuple

import msgspec

from dragoman_hookspecs import InvalidConfig, JsonObject
from dragoman_kit import generated, networks, schema
from dragoman_kit.annotations._record import FragmentRecord, PoolRecord, read_record
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.labels import LabelRequirement, LabelSelector
from dragoman_kit.namespace_access import NamespaceAccess
from dragoman_kit.pools import versions

DRIVER_ANNOTATION: Final = "network.dragoman.dev/driver"
"""On a Network's objects: the driver whose controller has generated them. They have the same key as a label."""
NODE_SELECTOR_ANNOTATION: Final = "network.dragoman.dev/node-selector"
"""On a Network's pool: the Network's ``nodeSelector`` as JSON."""
SERVED_ANNOTATION: Final = "network.dragoman.dev/served-classes"
"""On a Network's pool: a JSON list of ``ServedClass``, the oldest first."""


class ServedClass(NamedTuple):
    """A version of a Network's class whose pods may have the pool's addresses."""

    digest: str
    """The ``class_digest`` of each of its entries, separated by spaces."""
    link: str = ""
    """A digest of all that the Network says about a pod's link and routes, except for its gateways."""
    routes: str = ""
    """A digest of the routes in the class, which have those gateways."""


@dataclass(frozen=True, slots=True)
class GeneratedAnnotations:
    """The annotations that all generated kinds have. ``body`` may be hand-written, and need not be valid."""

    body: JsonObject

    @property
    def network(self) -> str:
        """The Network that the object is generated from, or ""."""
        return self._text(networks.NETWORK_ANNOTATION)

    @property
    def definition(self) -> str:
        """The Multus definition that the controller has generated it from, as ``namespace/name``, or ""."""
        return self._text(networks.DefinitionEntry.ANNOTATION)

    @property
    def origin(self) -> str:
        """What messages call it, such as ``network lan``, or ""."""
        return self._text(generated.ORIGIN_ANNOTATION)

    @property
    def driver(self) -> str:
        """The driver for which a Network's object was generated, or "". 0.1.8 stored it only as the label."""
        return self._text(DRIVER_ANNOTATION) or text_at(self.body, "metadata", "labels", DRIVER_ANNOTATION)

    @property
    def is_kept(self) -> bool:
        """Whether its Network no longer yields it, and it is kept for the claims that still use it."""
        return bool(self._text(networks.KEPT_ANNOTATION))

    def _text(self, key: str) -> str:
        # YAML reads an unquoted timestamp or number in a file as something else than text.
        return str(object_at(self.body, "metadata", "annotations").get(key) or "")


class FragmentAnnotations(GeneratedAnnotations):
    """The annotations of a ConfigFragment."""

    __slots__ = ()

    @property
    def precedence(self) -> str:
        """The text by which nodes rank it in place of its creation time, or "". It begins with a timestamp."""
        return self._text(generated.PRECEDENCE_ANNOTATION)

    @property
    def rivals(self) -> list[str]:
        """The Networks that assign the same addresses as its own, in the same VLAN."""
        return [name for name in self._text(networks.RIVALS_ANNOTATION).split(",") if name]

    @property
    def vlan(self) -> int:
        """Its Network's VLAN, if the entry is shared with the Networks of other VLANs. Otherwise 0."""
        text = self._text(networks.VLAN_ANNOTATION)
        return int(text) if text.isdecimal() and len(text) <= len("4094") else 0

    @property
    def namespaces(self) -> NamespaceAccess | None:
        """The only namespaces that may still use it, if its class and pool could not be narrowed. None means all."""
        listed = self._text(networks.NAMESPACES_ANNOTATION)
        return NamespaceAccess(tuple(filter(None, listed.split(",")))) if listed else None

    @property
    def record(self) -> FragmentRecord:
        """Its record, which is empty if it is missing or malformed."""
        return read_record(self.body, FragmentRecord)


class PoolAnnotations(GeneratedAnnotations):
    """The annotations of an AddressPool. One of 0.1.8 has no link, node selector, or lists of classes."""

    __slots__ = ()

    @property
    def is_retired(self) -> bool:
        """Whether its origin no longer has it."""
        return self._text(generated.RETIRED_ANNOTATION) == "true"

    @property
    def is_as_generated(self) -> bool:
        """Whether it has the addresses that its controller wrote. That is unknown, and so False, without a digest."""
        return generated.is_as_generated(self.body)

    @property
    def is_hand_edited(self) -> bool:
        """Whether it is generated, and somebody else is known to have changed its addresses."""
        return bool(self.origin and self._text(generated.DIGEST_ANNOTATION)) and not self.is_as_generated

    @property
    def link(self) -> tuple[str, int] | None:
        """The parent and the VLAN of its pods, if they are known. The parent is empty if only the nodes know it."""
        return generated.link_of(self.body)

    @property
    def node_selector(self) -> LabelSelector | None:
        """The nodes of its Network. None means that it may be on any node."""
        try:
            return schema.decode(LabelSelector, json.loads(self._text(NODE_SELECTOR_ANNOTATION)))
        except ValueError, RecursionError, InvalidConfig:
            return None

    @property
    def entry_nodes(self) -> Mapping[str, LabelRequirement | None] | None:
        """The condition on the nodes of each entry of its Network, or None unless groups have ranges."""
        text = self._text(versions.ENTRY_NODES_ANNOTATION)
        return _entry_nodes(text) if text else None

    @property
    def served_classes(self) -> list[ServedClass]:
        """The versions of its Network's class whose pods may have its addresses, the oldest first."""
        try:
            return msgspec.json.decode(self._text(SERVED_ANNOTATION), type=list[ServedClass])
        except msgspec.DecodeError, ValueError:
            return []

    @property
    def superseded_classes(self) -> list[str]:
        """The ``class_digest`` of each version whose pods may not have its addresses, the oldest first."""
        return self._text(versions.SUPERSEDED_ANNOTATION).split()

    @property
    def record(self) -> PoolRecord:
        """Its record, which is empty if it is missing or malformed."""
        return read_record(self.body, PoolRecord)


@functools.lru_cache(maxsize=256)  # A pool's status changes far more often than its groups.
def _entry_nodes(text: str) -> Mapping[str, LabelRequirement | None]:
    try:
        return {entry: versions.entry_nodes(text, entry) for entry in object_at(json.loads(text))}
    except ValueError, RecursionError:
        return {}
