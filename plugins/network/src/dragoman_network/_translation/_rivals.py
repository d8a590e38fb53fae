"""Finds a Network's *rivals*: the Networks that may assign the same addresses on the same wire.

Networks may have the same ranges if they differ in ``addressPool.network``, which claims that their wires are separate.
Only a node can see that they are not. So each fragment lists its Network's rivals, and a node that has two of them on
one parent refuses the one that asked last. Networks whose selectors have no node in common are no rivals: hundreds of
sites may have the same range, and each would list all others.
"""

import json
from collections.abc import Iterable
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit import generated, schema
from dragoman_kit.annotations import NODE_SELECTOR_ANNOTATION, PoolAnnotations
from dragoman_kit.labels import LabelSelector
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.pools.overlap import Footprint
from dragoman_network._translation._node_sets import NodeSet

_MAX_SELECTOR_BYTES: Final = 16 * 1024
"""A longer selector is left out, because Kubernetes limits the size of annotations."""


def with_nodes(pool: JsonObject, selector: LabelSelector | None) -> JsonObject:
    """Return a copy of a pool that names its Network's nodes."""
    text = json.dumps(schema.encode(selector), separators=(",", ":"), sort_keys=True) if selector else ""
    return generated.annotated(pool, NODE_SELECTOR_ANNOTATION, text if len(text) <= _MAX_SELECTOR_BYTES else "")


class Assignment(NamedTuple):
    """The addresses that a Network assigns, and where."""

    footprint: Footprint
    parent: str
    """Empty if only the nodes know it."""
    vlan: int
    network: str
    """Its ``addressPool.network``."""
    nodes: NodeSet

    @classmethod
    def of(cls, footprint: Footprint | None, pool: JsonObject) -> Assignment | None:
        """Return that of a Network's pool. None for any other pool, and for one without addresses."""
        annotations = PoolAnnotations(pool)
        if not (footprint and footprint.of_network and footprint.ranges and (link := annotations.link)):
            return None
        network = ipset.network_name(footprint.ranges[0].span.start)
        return cls(footprint, *link, network, NodeSet.of(annotations.node_selector))

    def common_address(self, other: Assignment) -> str:
        """Return the first address that both could assign on one wire, or ""."""
        is_elsewhere = self.vlan != other.vlan or (self.parent and other.parent and self.parent != other.parent)
        # Pools of one network share their blocks, and so never assign an address twice.
        if self.network == other.network or is_elsewhere or (self.footprint.shared and other.footprint.shared):
            return ""
        if self.nodes.excludes(other.nodes):
            return ""
        common = self._addresses() & other._addresses()
        return str(ipset.ip(common.nth(0))) if common else ""

    def rivals(self, others: Iterable[Assignment]) -> set[str]:
        """Return the names of its rivals among these."""
        own = self.footprint.name
        return {each.footprint.name for each in others if each.footprint.name != own and self.common_address(each)}

    def on_vlan(self) -> Footprint:
        """Return its spans with the VLAN in place of its network's name, so that those of rivals overlap."""
        shift = ipset.on_network(0, str(self.vlan)) - ipset.on_network(0, self.network)
        spans = (range(usable.span.start + shift, usable.span.stop + shift) for usable in self.footprint.ranges)
        return self.footprint._replace(ranges=tuple(IpSet([span]) for span in spans))

    def _addresses(self) -> IpSet:
        return IpSet(interval for usable in self.footprint.ranges for interval in usable.intervals).on_network("")
