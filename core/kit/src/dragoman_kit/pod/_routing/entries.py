"""Reads and builds the netlink entries of a pod's routes and policy rules.

An ``Entry`` is a dict with the fields and attributes of one netlink message, such as ``dst`` and ``dst_len``.
``inside`` is a netlink handle in the pod.
"""

import contextlib
import errno
import ipaddress
import socket
import threading

from dragoman_kit.netlink import Entry, Netlink, _configure, _prefilters
from dragoman_kit.pod._routing.numbers import BEFORE_MAIN

type Subnet = ipaddress.IPv4Network | ipaddress.IPv6Network

LOCK = threading.RLock()
"""Held from reading a pod's routes to changing them: its links may be attached at the same time."""

UNICAST = 1
ON_LINK = 0x4
_ACTION_LOOKUP = 1


def destination(route: Entry) -> Subnet:
    """Return the destination of a route."""
    unspecified = "0.0.0.0" if route["family"] == socket.AF_INET else "::"  # noqa: S104 - nothing listens there
    return ipaddress.ip_network((route.get("dst", unspecified), route["dst_len"]))


def metric(route: Entry) -> int:
    """Return the metric of a route, or 0 if it names none."""
    return int(route.get("priority", 0))


def link_of(route: Entry) -> int:
    """Return the index of the link of a route's first hop, or 0 if it has none."""
    first_hop = route["multipath"][0] if "multipath" in route else route
    return int(first_hop.get("oif", 0))


def family_of(network: Subnet) -> int:
    """Return ``AF_INET`` or ``AF_INET6``."""
    return socket.AF_INET if network.version == 4 else socket.AF_INET6


def contains(outer: Subnet, inner: Subnet) -> bool:
    """Return whether a network has all addresses of another, which may be of the other family."""
    return outer.prefixlen <= inner.prefixlen and inner.network_address in outer


def selector(key: str, network: Subnet) -> Entry:
    """Return the keys that make a network the ``src`` or ``dst`` of a route or rule."""
    return {key: str(network.network_address), f"{key}_len": network.prefixlen} if network.prefixlen else {}


def changed(route: Entry, **changes: object) -> Entry:
    """Return a copy of a listed route with some changes, in a form that can be sent back to the kernel.

    The copy keeps the gateway, its flags and the MTU. It drops ``cacheinfo``, which is only the kernel's report, and
    ``nh_id``, because the kernel refuses a request that has both a nexthop object and a gateway or link.
    """
    return {key: value for key, value in route.items() if key not in ("cacheinfo", "nh_id")} | changes


def routes_of(inside: Netlink, index: int) -> list[Entry]:
    """List the unicast routes over a link, of all tables."""
    listed = inside.routes(index, where=_prefilters.is_not_local_route)
    return [route for route in listed if route["type"] == UNICAST]


def delete_route(inside: Netlink, route: Entry) -> None:
    """Delete a listed route, unless it has gone with its address or link meanwhile."""
    with contextlib.suppress(ProcessLookupError):  # ESRCH: there is no such route
        # The listed flags include states such as "linkdown", and are not needed to identify the route.
        inside.delete_route(changed(route, flags=0))


def lookup(family: int, table: int, **more: object) -> Entry:
    """Build the rule that ``ip rule`` shows as ``lookup TABLE``, with a priority just before the main table's."""
    return {"family": family, "action": _ACTION_LOOKUP, "table": table, "priority": BEFORE_MAIN, "flags": 0} | more


def rules_of(inside: Netlink, protocol: int) -> list[Entry]:
    """List the rules of one protocol, in their order."""
    listed = inside.rules(where=_prefilters.is_rule_of(protocol))
    return [rule for rule in listed if rule.get("protocol") == protocol]


def add_rule_entry(inside: Netlink, entry: Entry) -> None:
    """Add a rule unless it exists. Raises ``OSError``.

    Callers add a rule without addresses for both IP families, so its IPv6 copy is skipped if the kernel lacks IPv6. A
    rule with IPv6 addresses is really needed, so it fails on such a kernel.
    """
    try:
        _configure.add_rule(inside, entry)
    except OSError as error:
        has_addresses = "src" in entry or "dst" in entry
        if error.errno != errno.EAFNOSUPPORT or has_addresses:
            raise
