"""A table-driven codec for the rtnetlink messages of an ordinary attach.

It produces the same entries as pyroute2 (see ``wire``), several times faster and without importing it. A message with
an attribute that is not in these tables is left to pyroute2.
"""

from __future__ import annotations

import socket
import struct
from collections.abc import Callable
from typing import Any, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit import nlattr

TABLE_COMPAT = 252
"""RT_TABLE_COMPAT: the header's table field when the number needs the wider attribute."""

_NETLINK_HEADER_BYTES = 16


class _Type(NamedTuple):
    encode: Callable[[Any], bytes]
    decode: Callable[[bytes], Any]


def _number(format_: str) -> _Type:
    codec = struct.Struct(format_)
    return _Type(codec.pack, lambda data: codec.unpack(data)[0])


def _record(format_: str, names: str) -> _Type:
    codec, keys = struct.Struct(format_), names.split()
    return _Type(
        lambda value: codec.pack(*(value.get(key, 0) for key in keys)),
        lambda data: dict(zip(keys, codec.unpack(data), strict=True)),
    )


def _decode_mac(data: bytes) -> str:
    if len(data) in (4, 16):
        raise ValueError("the link address of a tunnel is an IP address")
    return data.hex(":")


def _encode_mac(text: str) -> bytes:
    return bytes(int(part, 16) for part in text.split(":"))


_U8, _U32 = _number("=B"), _number("=I")
_RAW = _Type(lambda data: memoryview(data).tobytes(), bytes)
_MAC = _Type(_encode_mac, _decode_mac)
_TEXT = _Type(
    lambda text: text.encode(errors="surrogateescape") + b"\0",
    lambda data: data.rstrip(b"\0").decode(),
)
_IP = _Type(
    lambda text: socket.inet_pton(socket.AF_INET6 if ":" in text else socket.AF_INET, text),
    lambda data: socket.inet_ntop(socket.AF_INET if len(data) == 4 else socket.AF_INET6, data),
)


def narrow(key: str, value: int) -> int:
    """Return what a one-byte header field holds when an attribute of the same name carries the full value."""
    return TABLE_COMPAT if key == "table" and value > 0xFF else value & 0xFF


class Layout:
    """One kind of message. ``fallback`` names its class in ``wire``; each attribute is its number and type."""

    def __init__(self, fallback: str, header: str, fields: str, /, **attributes: tuple[int, _Type]) -> None:
        self.fallback = fallback
        self._header = struct.Struct(header)
        self._fields = dict.fromkeys(fields.split(), 0)
        self._by_key = {key: (number, type_.encode) for key, (number, type_) in attributes.items()}
        self._by_number = {number: (key, type_.decode) for key, (number, type_) in attributes.items()}

    def encode(self, entry: JsonObject) -> bytes | None:
        """Return the message without its netlink header, or None if the tables do not cover the entry."""
        fields, attributes = self._fields.copy(), []
        try:
            for key, value in entry.items():
                if key in fields:
                    if key not in self._by_key:
                        fields[key] = value
                        continue
                    fields[key] = narrow(key, value)
                number, encode = self._by_key[key]
                attributes.append(nlattr.pack(number, encode(value)))
            return self._header.pack(*fields.values()) + b"".join(attributes)
        except (KeyError, TypeError, ValueError, AttributeError, OSError, struct.error):
            return None

    def decode(self, message: bytes) -> JsonObject | None:
        """Return the entry of a message with its netlink header, or None if the tables do not cover it."""
        try:
            entry = dict(zip(self._fields, self._header.unpack_from(message, _NETLINK_HEADER_BYTES), strict=True))
            for number, value in nlattr.split(message, _NETLINK_HEADER_BYTES + self._header.size):
                key, decode = self._by_number[number]
                entry[key] = decode(value)
        except (KeyError, ValueError, struct.error):
            return None
        return entry


# The numbers are those of if_link.h, if_addr.h, rtnetlink.h, fib_rules.h and neighbour.h.
LINK = Layout(
    "LINK", "=BxHiII", "family ifi_type index flags change",
    address=(1, _MAC), ifname=(3, _TEXT), mtu=(4, _U32), link=(5, _U32), master=(10, _U32), txqlen=(13, _U32),
    linkinfo=(18, _RAW), ifalias=(20, _TEXT), group=(27, _U32), net_ns_fd=(28, _U32), ext_mask=(29, _U32),
    gso_max_size=(41, _U32), xdp=(43, _RAW), alt_ifname=(53, _TEXT), gro_max_size=(58, _U32),
    gso_ipv4_max_size=(63, _U32), gro_ipv4_max_size=(64, _U32), vfinfo_list=(22, _RAW),
    broadcast=(2, _MAC), linkmode=(17, _U8), proto_down=(39, _U8), gso_max_segs=(40, _U32),
)  # fmt: skip
ADDRESS = Layout(
    "ADDRESS", "=BBBBI", "family prefixlen flags scope index",
    address=(1, _IP), local=(2, _IP), label=(3, _TEXT), broadcast=(4, _IP),
    cacheinfo=(6, _record("=4I", "ifa_preferred ifa_valid cstamp tstamp")),
    flags=(8, _U32), rt_priority=(9, _U32), proto=(11, _U8),
)  # fmt: skip
_ROUTE_CACHE = _record("=IIi5I", "rta_clntref rta_lastuse rta_expires rta_error rta_used rta_id rta_ts rta_tsage")
ROUTE = Layout(
    "ROUTE", "=8BI", "family dst_len src_len tos table proto scope type flags",
    dst=(1, _IP), src=(2, _IP), oif=(4, _U32), gateway=(5, _IP), priority=(6, _U32), prefsrc=(7, _IP),
    cacheinfo=(12, _ROUTE_CACHE), table=(15, _U32), pref=(20, _U8), expires=(23, _U32), nh_id=(30, _U32),
    ip_proto=(27, _U8), dport=(29, _number("!H")),
)  # fmt: skip
RULE = Layout(
    "RULE", "=8BI", "family dst_len src_len tos table res1 res2 action flags",
    dst=(1, _IP), src=(2, _IP), iifname=(3, _TEXT), priority=(6, _U32), fwmark=(10, _U32),
    suppress_prefixlen=(14, _U32), table=(15, _U32), fwmask=(16, _U32), oifname=(17, _TEXT), l3mdev=(19, _U8),
    protocol=(21, _U8),
)  # fmt: skip
NEIGHBOUR = Layout(
    "NEIGHBOUR", "=B3xiHBB", "family ifindex state flags ndm_type",
    dst=(1, _IP), lladdr=(2, _MAC), cacheinfo=(3, _record("=4I", "ndm_confirmed ndm_used ndm_updated ndm_refcnt")),
    probes=(4, _U32), NDA_IFINDEX=(8, _U32), protocol=(12, _U8),
)  # fmt: skip
TRAFFIC_CONTROL = Layout("", "=B3xiIII", "family index handle parent info", kind=(1, _TEXT), options=(2, _RAW))
NEXTHOP_FILTER = Layout("NEXTHOP", "=B7x", "family", oif=(5, _U32))

_INFO_KIND, _INFO_DATA = 1, 2
_MACVLAN_MODES = {"private": 1, "vepa": 2, "bridge": 4, "passthru": 8, "source": 16}
# For each of these kinds, the one option that it needs is attribute 1 of its data.
_KIND_OPTIONS = {
    "macvlan": ("macvlan_mode", "=I"),
    "ipvlan": ("ipvlan_mode", "=H"),
    "vlan": ("vlan_id", "=H"),
    "vrf": ("vrf_table", "=I"),
}


def new_link(options: JsonObject) -> JsonObject | None:
    """Return the ``LINK`` entry that creates a link, or None if one of the options needs pyroute2."""
    entry = dict(options)
    kind = entry.pop("kind")
    info = nlattr.pack(_INFO_KIND, _TEXT.encode(kind))
    key, format_ = _KIND_OPTIONS.get(kind, ("", ""))
    if key in entry:
        value = entry.pop(key)
        try:
            info += nlattr.pack(_INFO_DATA, nlattr.pack(1, struct.pack(format_, _MACVLAN_MODES.get(value, value))))
        except struct.error:
            return None
    return entry | {"linkinfo": info} if entry.keys() <= {"ifname", "link", "mtu"} and LINK.encode(entry) else None
