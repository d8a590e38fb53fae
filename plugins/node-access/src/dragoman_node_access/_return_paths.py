"""Keeps a pod's replies to the node's ordinary pods on its link, if the parent is not the node's first NIC.

A masquerade takes an IPv4 address of the outgoing link. The node link has none, so the kernel takes that of the node's
first link. Say the node has 10.0.0.5 on eth0 and 192.0.2.100 on the parent eth1. A request to the pod's 192.0.2.7 then
comes from 10.0.0.5. The pod would reply over its own eth0, where Calico and others drop the foreign source address. So
the pod gets the rule ``from 192.0.2.7 lookup TABLE``, and in that table ``10.0.0.5 via 192.0.2.100``.

IPv6 needs nothing, because there the kernel chooses the address that is closest to the pod's. Raises ``OSError``.
"""

import socket
from collections.abc import Collection
from ipaddress import ip_address
from typing import NamedTuple

from dragoman_hookspecs import Route
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, route_entry
from dragoman_node_access._parent import Access

_PRIORITY = 32764
"""After the workload's rules, and before those of ``sourceRouting``, whose router may not reach the node's address."""
_ACTION_LOOKUP = 1
_ONLINK = 0x4
_ALL_HOSTS = "224.0.0.1"
"""A destination that is on every link, so that a lookup only chooses the source address. Nothing is sent."""


class ReturnPath(NamedTuple):
    """The rules and the route that one pod link needs. Both are empty if it needs none."""

    sources: frozenset[str] = frozenset()
    """The pod's addresses, each of which has a rule."""
    routes: frozenset[tuple[str, str]] = frozenset()
    """The node's masquerade address, with the node's address on the parent as the gateway."""


def masquerade_address(netlink: Netlink, node_link: LinkInfo) -> str | None:
    """Return the IPv4 address that a masquerade gives to connections over a node link."""
    source: str | None = (netlink.look_up_route(_ALL_HOSTS, link=node_link.index) or {}).get("prefsrc")
    return source


def needed(pod: Netlink, link: LinkInfo, access: Access, masqueraded: str | None) -> ReturnPath:
    """Return what the pod's link needs. ``masqueraded`` is None if the node forwards no replies."""
    if not link.up:  # The kernel takes no route over it.
        return ReturnPath()
    routes = [route for route in access.routes if route.destination.version == 4]
    if not routes or masqueraded is None or ip_address(masqueraded) in access.node_addresses:
        return ReturnPath()
    # If the pod reaches that address through the link's router, its own connections there must keep going that way.
    if (pod.look_up_route(masqueraded) or {}).get("oif") == link.index:
        return ReturnPath()
    gateway = min(str(route.source) for route in routes)
    sources = frozenset(str(route.destination.network_address) for route in routes)
    return ReturnPath(sources, frozenset({(masqueraded, gateway)}))


def read(pod: Netlink, table: int) -> ReturnPath:
    """Return what the pod has."""
    routes = pod.table(table, family=socket.AF_INET)
    return ReturnPath(
        frozenset(rule.get("src", "") for rule in _rules(pod, table)),
        frozenset((route.get("dst", ""), route.get("gateway", "")) for route in routes),
    )


def write(pod: Netlink, table: int, index: int, wanted: ReturnPath) -> None:
    """Give the pod's link with this index exactly these rules and routes."""
    if read(pod, table) == wanted:
        return
    remove(pod, table)
    for destination, gateway in wanted.routes:
        route = route_entry(Route(destination=f"{destination}/32", gateway=gateway, table=table))
        pod.add_route(route | {"oif": index, "flags": _ONLINK})
    for source in wanted.sources:
        rule = {"family": socket.AF_INET, "action": _ACTION_LOOKUP, "table": table, "priority": _PRIORITY}
        pod.add_rule(rule | {"src": source, "src_len": 32})


def remove(pod: Netlink, table: int) -> None:
    """Delete a table's rules and routes. The rules would outlast the link."""
    for rule in _rules(pod, table):
        pod.delete_rule(rule)
    for route in pod.table(table, family=socket.AF_INET):
        pod.delete_route(route | {"flags": 0})


def _rules(pod: Netlink, table: int) -> Collection[Entry]:
    return [rule for rule in pod.rules() if rule["table"] == table]
