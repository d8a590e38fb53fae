"""Reads the node's routes to its pods' addresses from all routing tables. The functions raise ``OSError``."""

import socket
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from functools import cache
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network

from dragoman_kit.netlink import Entry, Netlink, nlattr

type Ip = IPv4Address | IPv6Address

# rtnetlink.h
_ALL_TABLES, _UNICAST = 0, 1
# Byte offsets in a route's netlink message: of rtm_family, of rtm_dst_len, and of the first attribute.
_FAMILY, _DST_LEN, _ATTRIBUTES = 16, 17, 28
_RTA_DST = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeRoute:
    """A route of the node."""

    destination: IPv4Network | IPv6Network
    table: int
    metric: int
    link: int | None
    """The index of the link on which the destination is, or None if it lies behind a router."""
    source: Ip | None


def covering(netlink: Netlink, addresses: Collection[Ip]) -> list[NodeRoute]:
    """Return the routes of all tables that cover one of the addresses, except default routes, in the kernel's order."""

    @cache
    def prefixes(family: int, length: int) -> set[bytes]:
        of_family = (address for address in addresses if family_of(address) == family)
        return {ip_network((address, length), strict=False).network_address.packed for address in of_family}

    # Test the raw message, because a node may have too many routes to decode them all.
    def covers(message: bytes) -> bool:
        return dict(nlattr.split(message, _ATTRIBUTES)).get(_RTA_DST) in prefixes(message[_FAMILY], message[_DST_LEN])

    return [_parse(entry) for entry in netlink.table(_ALL_TABLES, where=covers)]


def over(netlink: Netlink, index: int) -> list[NodeRoute]:
    """Return the routes of all tables to destinations on one link."""
    routes = (_parse(entry) for entry in netlink.routes(index) if entry["dst_len"])
    return [route for route in routes if route.link == index]


def best(routes: Iterable[NodeRoute], address: Ip) -> list[NodeRoute]:
    """Return the route to an address that each table prefers."""
    by_table: dict[int, NodeRoute] = {}
    for route in sorted(routes, key=lambda route: (-route.destination.prefixlen, route.metric)):
        if address in route.destination:
            by_table.setdefault(route.table, route)
    return list(by_table.values())


def family_of(address: Ip) -> int:
    """Return the address family."""
    return socket.AF_INET if address.version == 4 else socket.AF_INET6


def _parse(entry: Entry) -> NodeRoute:
    is_direct = entry["type"] == _UNICAST and entry.keys().isdisjoint(("gateway", "via", "multipath"))
    return NodeRoute(
        destination=ip_network((entry["dst"], entry["dst_len"])),
        table=entry["table"],
        metric=entry.get("priority", 0),
        link=entry.get("oif") if is_direct else None,
        source=ip_address(entry["prefsrc"]) if "prefsrc" in entry else None,
    )
