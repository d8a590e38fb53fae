"""Fits the routes to a link's *remote subnets*, those of its Network's other groups, to routes that are not written.

``AssignedAddresses.remote_routes`` puts such a subnet on the link unless a written route contains it. The link may also
inherit a route from the host that does, or learn an IPv6 router.
"""

import ipaddress
import socket
from collections.abc import Sequence

from dragoman_hookspecs import AssignedAddresses
from dragoman_kit.netlink import Entry, Netlink, _prefilters, nlattr
from dragoman_kit.pod._routing import entries, numbers

_RTA_GATEWAY = 5
_HAS_GATEWAY = nlattr.pack(_RTA_GATEWAY, bytes(16))[:4]
"""The header of a route's attribute for an IPv6 gateway."""


def without_covered(routes: Sequence[Entry], inherited: Sequence[Entry]) -> list[Entry]:
    """Return the routes, except those to remote subnets that an inherited route of the main table contains."""
    wider = [entries.destination(route) for route in inherited if route["table"] == numbers.MAIN_TABLE]

    def is_covered(route: Entry) -> bool:
        return any(entries.contains(network, entries.destination(route)) for network in wider)

    return [route for route in routes if not (_is_remote(route) and is_covered(route))]


def follow_router(inside: Netlink, index: int) -> None:
    """Lead the link's IPv6 remote subnets through its advertised default router, while it has one.

    They are not left to the advertised route itself, because that of ``eth0`` may come first. Raises ``OSError``.
    """
    advertised = inside.routes(index, where=_prefilters.is_route_of(numbers.ADVERTISED))
    defaults = (route for route in advertised if route["family"] == socket.AF_INET6 and not route["dst_len"])
    router = next((route["gateway"] for route in defaults if "gateway" in route), None)
    through_router = router and nlattr.pack(_RTA_GATEWAY, ipaddress.ip_address(router).packed)

    def may_be_outdated(message: bytes) -> bool:
        """Spare each verification the decoding of up to 63 routes."""
        has_other_gateway = through_router not in message if through_router else _HAS_GATEWAY in message
        return _prefilters.is_ipv6(message) and has_other_gateway

    with entries.LOCK:
        for route in inside.routes(index, where=may_be_outdated):
            if _is_remote(route) and route.get("gateway") != router:
                on_link = {key: value for key, value in entries.changed(route, flags=0).items() if key != "gateway"}
                inside.add_route(on_link | {"gateway": router} if router else on_link, replace=True)


def _is_remote(route: Entry) -> bool:
    # A route gets the next free metric if another link has it too.
    return 0 <= entries.metric(route) - AssignedAddresses.REMOTE_METRIC < numbers.DEMOTION
