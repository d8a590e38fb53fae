"""Tests on undecoded rtnetlink messages, for what the kernel cannot leave out of a dump.

A node may have a hundred thousand routes, and decoding one takes a hundred times longer than any of these.
"""

import ipaddress
import socket
import sys
from collections.abc import Callable

from dragoman_kit.netlink import nlattr
from dragoman_kit.netlink.wire import Entry

type Prefilter = Callable[[bytes], bool]

# Offsets in a message with its netlink header (rtnetlink(7)).
_FAMILY = 16
_ROUTE_DST_LEN, _ROUTE_PROTO, _ROUTE_TYPE, _ROUTE_ATTRIBUTES = 17, 21, 23, 28
_RULE_SRC_LEN = 18
_ADDRESS_SCOPE = 19
_NEIGHBOUR_STATE = slice(24, 26)

_PROTO_KERNEL, _TYPE_UNICAST, _NUD_PERMANENT = 2, 1, 0x80
_RTA_METRICS, _RTA_MULTIPATH = 8, 9
_FRA_PROTOCOL = 21
SCOPE_LINK = 253
"""An address with this scope, or a higher one, is valid only on its link."""


def is_ip(message: bytes) -> bool:
    """Return whether an address, route, rule or neighbour is of IPv4 or IPv6."""
    return message[_FAMILY] in (socket.AF_INET, socket.AF_INET6)


def is_ipv6(message: bytes) -> bool:
    """Return whether an address, route, rule or neighbour is of IPv6."""
    return message[_FAMILY] == socket.AF_INET6


def is_routable_address(message: bytes) -> bool:
    """Return whether an address is valid beyond its link."""
    return message[_ADDRESS_SCOPE] < SCOPE_LINK


def is_default_route(message: bytes) -> bool:
    """Return whether a route has no destination."""
    return message[_ROUTE_DST_LEN] == 0


def is_not_local_route(message: bytes) -> bool:
    """Return False for the local, broadcast and multicast routes that the kernel adds by itself."""
    return message[_ROUTE_PROTO] != _PROTO_KERNEL or message[_ROUTE_TYPE] == _TYPE_UNICAST


def is_route_of(*protocols: int) -> Prefilter:
    """Return a test for the routes that have one of these protocols."""
    return lambda message: message[_ROUTE_PROTO] in protocols


def is_rule_of(*protocols: int) -> Prefilter:
    """Return a test that passes every rule with one of these protocols, and few others."""
    return mentioning(*(nlattr.pack(_FRA_PROTOCOL, bytes([protocol])) for protocol in protocols))


def is_rule_from_one_address(message: bytes) -> bool:
    """Return whether a rule's source is a single address."""
    return (message[_FAMILY], message[_RULE_SRC_LEN]) in ((socket.AF_INET, 32), (socket.AF_INET6, 128))


def has_hops_or_metrics(message: bytes) -> bool:
    """Return whether a route has several hops, or metrics such as ``mtu`` and ``cwnd``."""
    return any(number in (_RTA_METRICS, _RTA_MULTIPATH) for number, _ in nlattr.split(message, _ROUTE_ATTRIBUTES))


def may_share_destination(route: Entry) -> Prefilter:
    """Return a test that passes every route with the destination of that one, and few others."""
    length = route["dst_len"]
    packed = ipaddress.ip_address(route["dst"]).packed if "dst" in route else b""
    return lambda message: message[_ROUTE_DST_LEN] == length and packed in message


def is_permanent_neighbour(message: bytes) -> bool:
    """Return whether a neighbour was added by hand."""
    return bool(int.from_bytes(message[_NEIGHBOUR_STATE], sys.byteorder) & _NUD_PERMANENT)


def mentioning(*values: str | bytes) -> Prefilter:
    """Return a test for messages that contain one of the values anywhere."""
    parts = [value.encode(errors="surrogateescape") if isinstance(value, str) else value for value in values]
    return lambda message: any(map(message.__contains__, parts))
