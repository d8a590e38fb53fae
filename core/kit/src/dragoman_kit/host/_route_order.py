"""Keep a link's IPv4 routes ahead of other links' routes with the same destination and metric.

Linux uses the first of such routes and appends new ones, also the subnet routes of addresses. So if two links are in
one subnet and the first returns from a pod, the host would keep using the second. ``record`` notes the order before the
link leaves, and ``restore`` brings it back.
"""

import contextlib
import socket
from collections.abc import Iterable, Sequence

from dragoman_kit.host import _view
from dragoman_kit.netlink import Entry, Netlink, _configure, _prefilters, _rtnl, wire
from dragoman_kit.netlink._link_snapshot import RouteOrder

_RTM_NEWROUTE, _RTM_GETROUTE = 24, 26
_TYPE_UNICAST, _PROTO_KERNEL = 1, 2
_ONLINK = 0x4
_KEY = ("table", "dst", "dst_len", "tos", "priority")


def record(netlink: Netlink, index: int, routes: Iterable[Entry]) -> list[RouteOrder]:
    """Return those of a link's routes that are the first of several, each with the names of the others' links."""
    own = [route for route in routes if _is_plain(route)]
    if not own:
        return []
    # The cached index of the host's routes usually shows that no other link has these destinations, which saves a dump.
    if _view.of(netlink).routes.links_to(netlink, own) <= {index}:
        return []

    orders: list[RouteOrder] = []
    for route, rivals in zip(own, _with_same_key(netlink, own), strict=True):
        if not rivals or rivals[0].get("oif") != index:
            continue
        later_indexes = {rival["oif"] for rival in rivals if rival.get("oif")} - {index}
        later_links = filter(None, map(netlink.link_at, later_indexes))
        if names := sorted(link.name for link in later_links):
            orders.append({"route": _configure.as_request(route), "before": names})
    return orders


def restore(netlink: Netlink, index: int, recorded: Sequence[RouteOrder]) -> None:
    """Move each route to the front if a route that used to follow it is first now. Idempotent. Raises ``OSError``."""
    for order, rivals in zip(recorded, _with_same_key(netlink, [order["route"] for order in recorded]), strict=True):
        first = netlink.link_at(rivals[0]["oif"]) if rivals and "oif" in rivals[0] else None
        overtaken = first is not None and first.name in order["before"]
        present = next((route for route in rivals if route.get("oif") == index), None)
        if present is not None and overtaken:
            route = _configure.as_request(present) | {"flags": present["flags"] & _ONLINK}
            netlink.delete_route(route)
            _prepend(netlink, route)
        elif present is None and order["route"]["proto"] == _PROTO_KERNEL:
            # An interrupted call may have deleted this subnet route, and nothing else adds it again. Adding it fails if
            # its address has expired meanwhile.
            with contextlib.suppress(OSError):
                _prepend(netlink, order["route"] | {"oif": index, "flags": 0})


def _is_plain(route: Entry) -> bool:
    is_unicast = route["family"] == socket.AF_INET and route["type"] == _TYPE_UNICAST
    return is_unicast and route.keys().isdisjoint({"multipath", "nh_id"})


def _with_same_key(netlink: Netlink, routes: Sequence[Entry]) -> list[list[Entry]]:
    """Return for each route the host's routes with its table, destination and metric, in the kernel's order."""
    request = {"family": socket.AF_INET, "type": _TYPE_UNICAST}
    messages = list(netlink.dump(wire.ROUTE, _RTM_GETROUTE, request)) if routes else []
    competitors = []
    for route in routes:
        likely = filter(_prefilters.may_share_destination(route), messages)
        entries = (wire.entry_of(wire.ROUTE, message) for message in likely)
        competitors.append([entry for entry in entries if all(entry.get(key) == route.get(key) for key in _KEY)])
    return competitors


def _prepend(netlink: Netlink, route: Entry) -> None:
    # Without NLM_F_APPEND or NLM_F_EXCL, the kernel puts the route before those with the same key.
    netlink.request(wire.ROUTE, _RTM_NEWROUTE, route, _rtnl.NLM_F_CREATE)
