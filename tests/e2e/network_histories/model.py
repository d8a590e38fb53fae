"""The versions of a Network, and the rules that put one in force. Nothing here reads Dragoman's objects."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from ipaddress import IPv4Address, IPv4Network
from typing import NamedTuple

NAMESPACES = frozenset({"default", "guest"})
_PARENT_MTU = 1500


class Shape(NamedTuple):
    """What the links of all pods of one version have in common."""

    parent: str
    is_whole_nic: bool
    mtu: int
    subnets: tuple[IPv4Network, ...]
    routes: tuple[str, ...]


@dataclass(frozen=True, kw_only=True)
class Version:
    """One spec of a Network."""

    parent: str
    subnet: str
    """The first address of the range. Ranges with different ones do not overlap."""
    prefix: int = 28
    """So long that an address which seems free is soon assigned."""
    gateway: int = 1
    """Its position in the range, or 0 for a Network without routes."""
    mtu: int = 0
    namespaces: frozenset[str] | None = None
    is_whole_nic: bool = False
    is_stable: bool = False
    has_error: bool = False

    @property
    def is_valid(self):
        return not self.has_error and bool(self.allowed)

    @property
    def allowed(self):
        return NAMESPACES if self.namespaces is None else self.namespaces

    @property
    def range(self):
        return IPv4Network((self.subnet, self.prefix))

    @property
    def shape(self):
        routes = (f"203.0.113.0/24 via {self.range[self.gateway]}",) if self.gateway else ()
        return Shape(self.parent, self.is_whole_nic, self.mtu or _PARENT_MTU, (self.range,), routes)

    def contains(self, address: IPv4Address):
        return address in self.range.hosts() and address != self.range[self.gateway]

    def spec(self):
        spec = {
            "type": "netdev" if self.is_whole_nic else "macvlan",
            "parent": self.parent,
            "ranges": [str(self.range)],
            "podIfName": "net1",
            "stable": self.is_stable,
        }
        if self.gateway:
            spec |= {"gateways": [str(self.range[self.gateway])], "routes": [{"destination": "203.0.113.0/24"}]}
        if self.mtu:
            spec["mtu"] = self.mtu
        if self.namespaces is not None:
            spec["namespaces"] = sorted(self.namespaces)
        if self.has_error:
            spec["gateways"] = ["192.0.2.1"]  # in none of the ranges
        return spec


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
