"""Finds the node's routes and routers that a new gateway address would take over. All functions raise ``OSError``.

The node delivers packets for the address to itself, and sends those for the rest of the subnet to the bridge.
"""

import socket
from collections.abc import Iterable, Iterator
from ipaddress import IPv4Interface, IPv4Network, IPv6Interface, IPv6Network, ip_address, ip_network

from dragoman_kit.host import node_endpoints
from dragoman_kit.netlink import Entry, Netlink, gateway_of

type Interface = IPv4Interface | IPv6Interface

_MAIN_TABLE = 254
_PRIVATE_RANGES = (ip_network("172.16.0.0/12"), ip_network("192.168.0.0/16"))


def conflicts(netlink: Netlink, index: int | None, address: Interface, routes: Iterable[Entry]) -> Iterator[str]:
    """Yield why a link must not get the address, each as the end of a sentence about the address.

    ``index`` is that link's, or None if it does not exist yet. ``routes`` are the node's routes to check.
    """
    hops = list(_hops(routes))
    routers = [(ip_address(via), route, hop) for route, hop in hops if (via := gateway_of(hop))]
    for router, route, hop in routers:
        if router == address.ip:
            yield f"is the node's router for {_described(netlink, route, hop)}"
    if address.version == 6 and address.is_link_local:  # Its subnet is on every link.
        return

    # A hop whose outgoing link ("oif") is this same link is no conflict: its packets still get there.
    for router, route, hop in routers:
        if router in address.network and hop.get("oif") != index:
            yield f"has the node's router {router} in its subnet, for {_described(netlink, route, hop)}"
    for route, hop in hops:
        if _takes_from(address, _destination(route)) and hop.get("oif") != index:
            yield f"lies in the node's route for {_described(netlink, route, hop)}"
    for server, _ in node_endpoints().api_servers:
        if ip_address(server) in address.network:
            yield f"has the API server {server} in its subnet"


def _hops(routes: Iterable[Entry]) -> Iterator[tuple[Entry, Entry]]:
    """Yield each route with each of its next hops. A route that is not multipath is its own hop."""
    for route in routes:
        for hop in route.get("multipath") or [route]:
            yield route, hop


def _takes_from(address: Interface, destination: IPv4Network | IPv6Network) -> bool:
    """Return whether the address takes traffic from the route to ``destination``.

    A wider summary route does not count, because almost any subnet lies in one. Summary routes are the default route,
    any other of /8 or wider, and a route to a whole private range.
    """
    is_summary = destination.prefixlen <= 8 or destination in _PRIVATE_RANGES
    is_wider = destination.prefixlen < address.network.prefixlen
    if is_summary and is_wider:
        return False
    return address.ip in destination


def _destination(route: Entry) -> IPv4Network | IPv6Network:
    everywhere = "0.0.0.0" if route["family"] == socket.AF_INET else "::"  # noqa: S104 - nothing listens there
    return ip_network((route.get("dst", everywhere), route["dst_len"]))


def _described(netlink: Netlink, route: Entry, hop: Entry) -> str:
    link = netlink.link_at(hop["oif"]) if hop.get("oif") else None
    table = "" if route["table"] == _MAIN_TABLE else f" in table {route['table']}"
    on_link = f" on {link.name}" if link else ""
    return f"{_destination(route)}{on_link}{table}"
