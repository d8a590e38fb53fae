"""Find the links that must stay on the host: those with a default route, and the links they are built on."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.wire import Entry

_TYPE_UNICAST = 1


def protected_links() -> frozenset[str]:
    """Return the names of the links that must not go into a pod, in the calling thread's namespace.

    Default routes of all tables and both families count, however they were learnt. A link is made of the ports of it
    (bond, bridge, team, VRF) and of what it is stacked on (VLAN, macvlan; the other end of a veth pair), and so on.
    Raises ``OSError`` or ``DumpInterrupted``: no answer is not an empty one.
    """
    with Netlink() as netlink:
        return protected_among(netlink, netlink.links())


def protected_among(netlink: Netlink, links: Sequence[LinkInfo]) -> frozenset[str]:
    """Like ``protected_links``, for a caller that has already listed all links."""
    routes = netlink.default_routes(type_=_TYPE_UNICAST)  # the kernel then skips the local routes of every link
    protected = _with_lower({index for entry in routes for index in _outgoing(entry)}, links)
    return frozenset(link.name for link in links if link.index in protected)


def _outgoing(entry: Entry) -> set[int]:
    hops = entry.get("multipath") or [entry]
    return {hop["oif"] for hop in hops if hop.get("oif")} if entry["type"] == _TYPE_UNICAST else set()


def _with_lower(uplinks: Iterable[int], links: Iterable[LinkInfo]) -> set[int]:
    below: dict[int, set[int]] = {}
    for link in links:
        if link.master is not None:
            below.setdefault(link.master, set()).add(link.index)
        if link.lower is not None:
            below.setdefault(link.index, set()).add(link.lower)
    found: set[int] = set()
    todo = list(uplinks)
    while todo:
        index = todo.pop()
        if index not in found:
            found.add(index)
            todo += below.get(index, ())
    return found
