"""Finds the node's routes and routers that a new gateway address would take over. All functions raise ``OSError``.

The node delivers packets for the address to itself, and sends those for the rest of the subnet to the bridge.
"""

from __future__ import annotations

import socket
from collections.abc import Iterable, Iterator
from ipaddress import IPv4Interface, IPv4Network, IPv6Interface, IPv6Network, ip_address, ip_network

from dragoman_kit.host import node_endpoints
from dragoman_kit.netlink import Entry, Netlink, gateway_of

Interface = IPv4Interface | IPv6Interface

_MAIN_TABLE = 254
_PRIVATE_RANGES = (ip_network("172.16.0.0/12"), ip_network("192.168.0.0/16"))


def conflicts(netlink: Netlink, index: int | None, address: Interface, routes: Iterable[Entry]) -> Iterator[str]:
    """Yield why the link with that index must not get the address, each as the end of a sentence about it."""
    hops = [(route, hop) for route in routes for hop in route.get("multipath") or [route]]
    routers = [(ip_address(via), route, hop) for route, hop in hops if (via := gateway_of(hop))]
    for router, route, hop in routers:
        if router == address.ip:
            yield f"is the node's router for {_described(netlink, route, hop)}"
    if address.version == 6 and address.is_link_local:  # Its subnet is on every link.
        return

    # What the node sends over this same link still gets there.
    for router, route, hop in routers:
        if router in address.network and hop.get("oif") != index:
            yield f"has the node's router {router} in its subnet, for {_described(netlink, route, hop)}"
    for route, hop in hops:
        if _takes_from(address, _destination(route)) and hop.get("oif") != index:
            yield f"lies in the node's route for {_described(netlink, route, hop)}"
    for server, _ in node_endpoints().api_servers:
        if ip_address(server) in address.network:
            yield f"has the API server {server} in its subnet"


def _takes_from(address: Interface, destination: IPv4Network | IPv6Network) -> bool:
    """Return whether the address takes traffic from a route.

    A summary route does not count, because any subnet lies in one: a default route, another of at most /8, or a route
    to a whole private range.
    """
    is_summary = destination.prefixlen <= 8 or destination in _PRIVATE_RANGES
    return address.ip in destination and not (is_summary and destination.prefixlen < address.network.prefixlen)


def _destination(route: Entry) -> IPv4Network | IPv6Network:
    everywhere = "0.0.0.0" if route["family"] == socket.AF_INET else "::"  # noqa: S104 - nothing listens there
    return ip_network((route.get("dst", everywhere), route["dst_len"]))


def _described(netlink: Netlink, route: Entry, hop: Entry) -> str:
    link = netlink.link_at(hop["oif"]) if hop.get("oif") else None
    table = "" if route["table"] == _MAIN_TABLE else f" in table {route['table']}"
    return f"{_destination(route)}{f' on {link.name}' if link else ''}{table}"
