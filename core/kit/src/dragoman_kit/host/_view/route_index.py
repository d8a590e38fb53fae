"""The part of the *host view*, a cache of the host's network state, that knows which links have routes to an address.

Callers use it to ask the kernel for the routes of only those links, which stays fast even with a full BGP table.

The index names too many links rather than too few, and the routes themselves always come from the kernel. So it need
not notice removals, which the kernel does not always report, and it keeps only the first bits of a destination.

The base class ``Part`` calls ``_load`` to fill the index and ``_apply`` for each event from the kernel. Its block
``_current`` brings the index up to date. While ``_follows`` is false no events are followed, so every link may match.
"""

import contextlib
import socket
import sys
from collections.abc import Iterable
from ipaddress import IPv4Interface, IPv6Interface, ip_address

from dragoman_kit.host._view.part import Part, link_index
from dragoman_kit.netlink import Entry, Netlink, _nexthops, _prefilters, gateway_of, nlattr, wire
from dragoman_kit.netlink._subscription import DELLINK, LINKS, NEWROUTE, ROUTES, Event, Subscription

ANY_LINK = 0
"""Stands for the links of a route with several hops or a nexthop object."""

# rtnetlink.h
_RTM_GETROUTE = 26
_UNICAST = 1
# Offsets in a route message.
_FAMILY, _DST_LEN, _TYPE, _ATTRIBUTES = 16, 17, 23, 28
# The numbers of the attributes RTA_DST, RTA_OIF and so on.
_DST, _OIF, _GATEWAY, _MULTIPATH, _VIA, _NH_ID = 1, 4, 5, 9, 18, 30
_WANTED = nlattr.Selector({_DST, _OIF, _GATEWAY, _MULTIPATH, _VIA, _NH_ID}, _ATTRIBUTES)
_KEPT_BITS = {4: 16, 16: 32}
"""How many leading bits of a destination are kept, by the size of the address in bytes: IPv4 and IPv6."""
_MAX_NEW_HOPS = 1024
"""After this many new next hops from events, the index is loaded again."""

type Hops = tuple[bytes | None, ...]
"""The raw attributes that describe a route's next hops, as ``destination_and_hops`` returns them."""


class RouteIndex(Part):
    """The destinations and routers of the unicast routes of all tables, by link."""

    _destinations: dict[int, set[int]]
    """The destinations of each link's routes, as numbers from ``_key``, by the link's index."""
    _routers: dict[int, dict[Hops, bytes]]
    """By the link's index, the message of one sample route for each distinct next hop."""
    _new_hops = 0

    def links_to(self, netlink: Netlink, routes: Iterable[Entry]) -> set[int]:
        """Return the links that may have a route with the destination of one of these IPv4 routes."""
        if not self._follows:
            return {ANY_LINK}
        wanted = {_key(ip_address(route.get("dst", 0)).packed, route["dst_len"]) for route in routes}
        with self._current(netlink):
            return self._with_destination(wanted)

    def links_around(self, netlink: Netlink, address: IPv4Interface | IPv6Interface) -> set[int]:
        """Return the links that may have a router in the address's subnet, or a route to it that is not a default."""
        if not self._follows:
            return {ANY_LINK}
        wanted = {_key(address.packed, length) for length in range(1, address.max_prefixlen + 1)}
        with self._current(netlink):
            indexes = self._with_destination(wanted)
            samples = [(index, message) for index, by_hops in self._routers.items() for message in by_hops.values()]

        routes = _nexthops.expanded(netlink, [wire.entry_of(wire.ROUTE, message) for _, message in samples])
        for (index, _), route in zip(samples, routes, strict=True):
            routers = filter(None, map(gateway_of, route.get("multipath") or [route]))
            if any(ip_address(router) in address.network for router in routers):
                indexes.add(index)
        return indexes

    def may_have_hop(self, netlink: Netlink, index: int) -> bool:
        """Return whether a link may be one of several hops that a route lists."""
        if not self._follows:
            return True
        with self._current(netlink):
            samples = list(self._routers.get(ANY_LINK, {}).values())
        return any(index in _nexthops.outgoing(wire.entry_of(wire.ROUTE, message)) for message in samples)

    def _with_destination(self, wanted: set[int]) -> set[int]:
        return {index for index, keys in self._destinations.items() if not keys.isdisjoint(wanted)}

    def _subscribe(self) -> Subscription:
        return Subscription(LINKS | ROUTES)

    def _load(self, netlink: Netlink) -> None:
        self._destinations, self._routers = {}, {}
        for family in (socket.AF_INET, socket.AF_INET6):
            with contextlib.suppress(FileNotFoundError):
                for message in netlink.dump(wire.ROUTE, _RTM_GETROUTE, {"family": family, "type": _UNICAST}):
                    self._add(message)
        self._new_hops = 0

    def _apply(self, event: Event) -> bool:
        if event.type == NEWROUTE:
            self._add(event.message)
        elif event.type == DELLINK and event.message[_FAMILY] != socket.AF_BRIDGE:
            self._destinations.pop(link_index(event.message), None)
            self._routers.pop(link_index(event.message), None)
        return self._new_hops <= _MAX_NEW_HOPS  # False reloads the index, so the hops of removed routes do not pile up.

    def _add(self, message: bytes) -> None:
        if message[_TYPE] != _UNICAST or not _prefilters.is_ip(message):
            return
        destination, hops = destination_and_hops(message)
        link, gateway, multipath, via, nexthop = hops
        index = int.from_bytes(link, sys.byteorder) if link and not nexthop else ANY_LINK
        self._destinations.setdefault(index, set()).add(_key(destination, message[_DST_LEN]))
        may_have_router = gateway or multipath or via or nexthop
        if may_have_router:
            known = self._routers.setdefault(index, {})
            if hops not in known:
                known[hops] = message
                self._new_hops += 1


def destination_and_hops(message: bytes) -> tuple[bytes, Hops]:
    """Return a route's packed destination, and a value that is equal for routes with the same next hops."""
    numbers, values = _WANTED.select(message)
    get = dict(zip(numbers, values, strict=True)).get
    destination = get(_DST) or bytes(4 if message[_FAMILY] == socket.AF_INET else 16)  # A default route has none.
    return destination, (get(_OIF), get(_GATEWAY), get(_MULTIPATH), get(_VIA), get(_NH_ID))


def _key(destination: bytes, length: int) -> int:
    """Return one number for the family and the first bits of a destination. It is negative for IPv6."""
    bits = min(length, _KEPT_BITS[len(destination)])
    prefix = int.from_bytes(destination) >> (8 * len(destination) - bits)
    # The leading 1 bit keeps prefixes of different lengths apart.
    key = 1 << bits | prefix
    return key if len(destination) == 4 else -key
