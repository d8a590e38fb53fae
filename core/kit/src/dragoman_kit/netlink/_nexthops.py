"""Fills in the links and gateways of routes that only name a nexthop object.

A *nexthop object* (ip-nexthop(8)) is a link and a gateway, or a group of such objects, that routes name by its ID in
``nh_id``. The kernel lists routes in that short form with ``net.ipv4.nexthop_compat_mode=0``.

Routes and hops are dicts with the kernel's netlink fields, of which ``oif`` is the link's index.
"""

import ipaddress
import struct
from collections.abc import Mapping, Sequence

from dragoman_kit.netlink import wire
from dragoman_kit.netlink._rtnl import Rtnl
from dragoman_kit.netlink.wire import Entry, entry_of

_RTM_GETNEXTHOP = 106
_MEMBER = struct.Struct("=IBBH")
"""``struct nexthop_grp`` of nexthop.h: id, weight minus one, and unused fields."""


def expanded(netlink: Rtnl, routes: Sequence[Entry]) -> list[Entry]:
    """Return the routes with the links and gateways of the nexthops that they name; the others as they are."""
    if all("nh_id" not in route or _has_hops(route) for route in routes):
        return list(routes)
    messages = netlink.dump(wire.NEXTHOP, _RTM_GETNEXTHOP, {})
    entries = [entry_of(wire.NEXTHOP, message) for message in messages]
    nexthops = {entry["id"]: entry for entry in entries}
    return [route if _has_hops(route) else route | _hops(nexthops, route) for route in routes]


def _has_hops(route: Entry) -> bool:
    return "oif" in route or "multipath" in route


def gateway_of(hop: Entry) -> str | None:
    """Return the gateway, of either family, of a plain route or of one hop of a multipath route."""
    attributes = dict(hop.get("attrs", ()))
    other_family = hop.get("via") or attributes.get("RTA_VIA") or {}
    gateway: str | None = hop.get("gateway") or attributes.get("RTA_GATEWAY") or other_family.get("addr")
    return gateway


def outgoing(route: Entry) -> list[int]:
    """Return the links of a route's hops."""
    return [hop["oif"] for hop in route.get("multipath") or [route] if hop.get("oif")]


def _hops(nexthops: Mapping[int, Entry], route: Entry) -> Entry:
    """Return the keys that spell out the route's nexthop object: those of one hop, or ``multipath`` for a group."""
    nexthop = nexthops.get(route.get("nh_id", 0), {})
    if "group" not in nexthop:
        return _hop(nexthop, route)
    members = [(nexthops.get(id_, {}), weight) for id_, weight, *_ in _MEMBER.iter_unpack(_bytes(nexthop["group"]))]
    return {"multipath": [_multihop(_hop(member, route), weight) for member, weight in members if "oif" in member]}


def _multihop(hop: Entry, weight: int) -> Entry:
    attributes = [[f"RTA_{key.upper()}", value] for key, value in hop.items() if key != "oif"]
    return {"oif": hop["oif"], "hops": weight, "flags": 0, "attrs": attributes}


def _hop(nexthop: Entry, route: Entry) -> Entry:
    hop = {"oif": nexthop["oif"]} if "oif" in nexthop else {}
    if "gateway" not in nexthop:
        return hop
    gateway = str(ipaddress.ip_address(_bytes(nexthop["gateway"])))
    if nexthop["family"] == route["family"]:
        return hop | {"gateway": gateway}
    return hop | {"via": {"family": nexthop["family"], "addr": gateway}}


def _bytes(value: str) -> bytes:
    return bytes.fromhex(value.replace(":", ""))
