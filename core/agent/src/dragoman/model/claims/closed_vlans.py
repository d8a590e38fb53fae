"""Finds the VLANs of closed Networks that a pod could reach by tagging its frames.

A Network is *closed* if it has ``namespaces`` or ``namespaceSelector``. Its VLANs are closed on its parent, and on the
links that its devices depend on, such as a bridge's uplink:

    closed Network                       closed
    parent eth1, VLAN 100                100 on eth1
    parent eth1.100, no VLAN             100 on eth1
    bridge br0 over eth1, VLAN 100       100 on br0 and eth1
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from enum import Enum, auto

from dragoman_hookspecs import Device
from dragoman_kit.annotations import ClosedWire
from dragoman_kit.link_names import split_vlan_link

type ClosedVlans = Mapping[str, frozenset[int]]
"""By the name of a link of the node."""


class MayTag(Enum):
    """Whether a pod may send any VLAN tag."""

    NO = auto()
    ONCE_TAKEN = auto()
    """It names a KubeVirt instance as its owner. Any tenant can write that, so a guest must take the link first."""
    YES = auto()


@dataclass(slots=True, kw_only=True)
class TagFilter:
    """What is known of the rule on one link in a pod."""

    vlans: frozenset[int] | None = None
    """The closed VLANs that it was last written for. None if an earlier run of the agent may have written it."""
    awaits_guest: bool = False
    """It is to be removed once a guest has taken the link."""
    error: str = ""
    """Why it could not be loaded."""
    retry_at: float | None = None
    """When to write it again although ``vlans`` have not changed."""
    retry_seconds: float = 0.0
    """The last pause before a retry."""


def by_link(wires: Iterable[tuple[ClosedWire, Iterable[Device]]]) -> ClosedVlans:
    """Return the closed VLANs of a node, from the wire of each closed Network and the devices that it has there."""
    closed: defaultdict[str, set[int]] = defaultdict(set)
    for wire, devices in wires:
        parents = {wire.parent}.union(*map(_parents, devices))
        for parent in parents - {""}:
            trunk, vlan = split_vlan_link(parent)
            if wire.vlans:
                closed[parent].update(wire.vlans)
            elif vlan:
                closed[trunk].add(vlan)
    return {link: frozenset(vlans) for link, vlans in closed.items()}


def of_device(closed: ClosedVlans, device: Device) -> frozenset[int]:
    """Return the closed VLANs that the tagged frames of a device's link would enter."""
    return frozenset[int]().union(*(closed.get(parent, ()) for parent in _parents(device)))


def _parents(device: Device) -> set[str]:
    named = (device.attributes.get(name) for name in ("parentIfName", "pfName"))
    return {*map(str, filter(None, named)), *device.depends_on}
