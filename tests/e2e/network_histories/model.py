"""The versions of a Network, and the rules that put one in force. Nothing here reads Dragoman's objects."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from ipaddress import IPv4Address, IPv4Network
from typing import NamedTuple

NAMESPACES = frozenset({"default", "guest"})
HUB_LABELS = {"app": "hub"}
"""Of the pods in ``default`` that get a Network's fixed address."""
GROUP_VALUE = "edge"
_PARENT_MTU = 1500
_PART = (4, 13)
"""The first and the last position of a range that is a part of its subnet."""


class Shape(NamedTuple):
    """What the links of all pods of one version have in common."""

    parent: str
    is_whole_nic: bool
    mtu: int
    subnets: tuple[IPv4Network, ...]
    routes: tuple[str, ...]


class OtherNodes(NamedTuple):
    """What a Network with a group gives the nodes that differ from the history's node in a label."""

    label: str
    parent: str
    subnet: str | None
    """None if all nodes have the same."""
    are_the_group: bool = True


@dataclass(frozen=True, kw_only=True)
class Version:
    """One spec of a Network, as the history's node sees it."""

    parent: str
    subnet: str
    """The first address of the range. Ranges with different ones do not overlap."""
    prefix: int = 28
    """So long that an address which seems free is soon assigned."""
    gateway: int = 1
    """Its position in the range, or 0 for a Network without routes."""
    is_partial: bool = False
    fixed: int = 0
    """The position of the fixed address, or 0 for none."""
    mtu: int = 0
    namespaces: frozenset[str] | None = None
    namespace_label: str = ""
    """If set, a selector lists the namespaces as values of this label."""
    without_label: frozenset[str] = frozenset()
    """The namespaces that have lost that label."""
    other_nodes: OtherNodes | None = None
    is_whole_nic: bool = False
    is_stable: bool = False
    has_error: bool = False

    @property
    def is_valid(self):
        return not self.has_error and self.namespaces != frozenset()

    @property
    def allowed(self):
        return NAMESPACES if self.namespaces is None else self.namespaces - self.without_label

    @property
    def range(self):
        return IPv4Network((self.subnet, self.prefix))

    @property
    def has_two_subnets(self):
        return bool(self.other_nodes and self.other_nodes.subnet)

    @property
    def shape(self):
        destinations = ["203.0.113.0/24"]
        if self.has_two_subnets:
            destinations.insert(0, str(self.relabelled().range))
        routes = tuple(f"{each} via {self.range[self.gateway]}" for each in destinations if self.gateway)
        return Shape(self.parent, self.is_whole_nic, self.mtu or _PARENT_MTU, (self.range,), routes)

    @property
    def fixed_address(self):
        return self.range[self.fixed] if self.fixed else None

    @property
    def hub_shape(self):
        """No route leads through a pod's own address."""
        return self.shape._replace(routes=()) if self.fixed == self.gateway else self.shape

    def contains(self, address: IPv4Address):
        """Whether a pod without a fixed address may get this one."""
        first, last = _PART if self.is_partial else (1, -2)
        is_inside = self.range[first] <= address <= self.range[last]
        return is_inside and address not in (self.range[self.gateway], self.fixed_address)

    def relabelled(self):
        """Return the same spec as the node sees it once it has joined the group, or has left it."""
        other = self.other_nodes
        former = OtherNodes(other.label, self.parent, other.subnet and self.subnet, not other.are_the_group)
        return replace(self, parent=other.parent, subnet=other.subnet or self.subnet, other_nodes=former)

    def spec(self):
        spec = {
            "type": "netdev" if self.is_whole_nic else "macvlan",
            "podIfName": "net1",
            "stable": self.is_stable,
        }
        spec |= self._node_fields()
        if self.gateway:
            spec["routes"] = [{"destination": "203.0.113.0/24"}]
        if self.fixed:
            spec["fixed"] = [{"namespace": "default", "podLabels": HUB_LABELS, "addresses": [str(self.fixed_address)]}]
        if self.mtu:
            spec["mtu"] = self.mtu
        if self.namespaces is not None and self.namespace_label:
            listed = {"key": self.namespace_label, "operator": "In", "values": sorted(self.namespaces)}
            spec["namespaceSelector"] = {"matchExpressions": [listed]} if self.namespaces else {}
        elif self.namespaces is not None:
            spec["namespaces"] = sorted(self.namespaces)
        if self.has_error:
            spec["gateways"] = ["192.0.2.1"]  # in none of the ranges
        return spec

    def _node_fields(self):
        """Return the fields that a group can replace, and the group."""
        if not (other := self.other_nodes):
            return {"parent": self.parent} | self._address_fields()
        outside, inside = (self, self.relabelled()) if other.are_the_group else (self.relabelled(), self)
        group = {"values": [GROUP_VALUE], "parent": inside.parent} | (inside._address_fields() if other.subnet else {})
        return {"parent": outside.parent, "groupBy": other.label, "groups": [group]} | outside._address_fields()

    def _address_fields(self):
        part = "-".join(str(self.range[position]) for position in _PART)
        fields = {"ranges": [f"{part}/{self.prefix}" if self.is_partial else str(self.range)]}
        return fields | ({"gateways": [str(self.range[self.gateway])]} if self.gateway else {})


type Versions = Mapping[str, Version]
"""By the name of the Network."""


def in_force(written: Versions, before: Versions, stuck: Collection[str] = ()) -> Versions:
    """Return the versions that new pods get. The edits of the Networks in ``stuck`` cannot be stored."""
    serving = {name: _narrowed(before[name], version) for name, version in written.items() if name in before}
    edits = {name: version for name, version in written.items() if version.is_valid and name not in stuck}
    if _is_free_of_overlaps(serving | edits):
        return serving | edits

    for name, version in edits.items():
        if _is_free_of_overlaps(serving | {name: version}):
            serving[name] = version
    return serving


def _narrowed(serving, written):
    return (
        serving
        if serving.allowed <= written.allowed
        else replace(serving, namespaces=serving.allowed & written.allowed)
    )


def _is_free_of_overlaps(versions):
    return len({version.subnet for version in versions.values()}) == len(versions)
