"""Finds what the host already has in a subnet, so that a manager can refuse an address that would conflict with it.

A host can have very many addresses and routes. So the *view*, this process's cache of them, first names the links that
matter, and only their addresses and routes are decoded.
"""

import errno
from collections.abc import Collection
from dataclasses import dataclass
from ipaddress import IPv4Interface, IPv6Interface, ip_address

from dragoman_kit.host import _uplinks, _view
from dragoman_kit.host._view.route_index import ANY_LINK, Hops, destination_and_hops
from dragoman_kit.netlink import Entry, Netlink, _prefilters

_UNICAST, _ALL_TABLES = 1, 0
_DST_LEN, _TYPE = 17, 23
"""The offsets of the prefix length and the type in a route message."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SubnetUse:
    """The host's addresses and routes that may conflict with a new address. They can include harmless ones."""

    addresses: tuple[Entry, ...]
    """Addresses whose subnet overlaps the new one, except IPv6 link-local ones; also the node's primary ones in it."""
    routes: tuple[Entry, ...]
    """The unicast routes of all tables that lead to the address, except unused default routes.

    There is also one route for each router in its subnet.
    """


def subnet_use(netlink: Netlink, address: IPv4Interface | IPv6Interface) -> SubnetUse:
    """Return what to check before the host gets an address. Raises ``OSError``."""
    view = _view.of(netlink)
    holders = view.addresses.links_in(netlink, address.network)  # the indexes of links with an address in the subnet
    # The node's primary addresses count even as a /32 or /128, which ``links_in`` leaves out.
    for primary in _uplinks.node_endpoints().addresses:
        if ip_address(primary) in address.network:
            holders.update(_uplinks.holders(netlink, primary))

    routes = _routes(netlink, view.routes.links_around(netlink, address), address)
    # The route that the kernel uses for the address always counts, even if the cache of the host's routes missed it.
    used = _uplinks.route_to(netlink, str(address.ip))
    if used and used["type"] == _UNICAST:
        routes.append(used)

    addresses = (entry for index in sorted(holders) if netlink.link_at(index) for entry in netlink.addresses(index))
    return SubnetUse(addresses=tuple(addresses), routes=tuple(routes))


def _routes(netlink: Netlink, links: Collection[int], address: IPv4Interface | IPv6Interface) -> list[Entry]:
    """List the routes over these links that lead to the address, and one route for each distinct next hop."""
    seen: set[Hops] = set()
    packed, number = address.packed, int(address.ip)

    def matters(message: bytes) -> bool:
        if message[_TYPE] != _UNICAST or not _prefilters.is_ip(message):
            return False
        destination, hops = destination_and_hops(message)
        is_new = hops not in seen
        seen.add(hops)
        if is_new:
            return True
        if len(destination) != len(packed):  # another IP family
            return False
        # The route covers the address if the two are equal without the bits after the route's prefix.
        host_bits = 8 * len(packed) - message[_DST_LEN]
        return int.from_bytes(destination) >> host_bits == number >> host_bits

    if ANY_LINK in links:  # The view could not tell which links matter.
        return netlink.table(_ALL_TABLES, where=matters)
    routes: list[Entry] = []
    for index in sorted(links):
        try:
            routes += netlink.routes(index, where=matters)
        except OSError as error:
            if error.errno != errno.ENODEV:
                raise
    return routes
