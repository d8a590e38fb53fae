"""``LinkInfo``, parsed directly from the kernel's message because hundreds of links are listed at a time."""

from __future__ import annotations

import struct
import sys
from collections.abc import Sequence
from dataclasses import dataclass, field

from dragoman_kit import nlattr

_IFF_UP, _IFF_LOWER_UP = 0x1, 0x10000

# if_link.h
_ADDRESS, _IFNAME, _MTU, _LINK, _MASTER, _TXQLEN, _LINKINFO, _IFALIAS, _GROUP = 1, 3, 4, 5, 10, 13, 18, 20, 27
_LINK_NETNSID, _PROP_LIST, _ALT_IFNAME, _PERM_ADDRESS, _PARENT_NAME, _PARENT_BUS = 37, 52, 53, 54, 56, 57
_GSO_MAX_SIZE, _GRO_MAX_SIZE, _GSO_IPV4_MAX_SIZE, _GRO_IPV4_MAX_SIZE = 41, 58, 63, 64
_BROADCAST, _LINKMODE, _PROTO_DOWN, _GSO_MAX_SEGS = 2, 17, 39, 40
_AF_SPEC, _CARRIER_DOWN_COUNT = 26, 48
_CONF = {2: 1, 10: 2}  # By address family.
_INFO_KIND, _INFO_DATA = 1, 2
_MACVLAN_MODE = _VLAN_ID = _VRF_TABLE = 1
_VLAN_PROTOCOL, _VXLAN_LINK = 5, 3
_KINDS_WITH_DATA = ("macvlan", "macvtap", "vlan", "vrf", "vxlan")
_MODE_PASSTHRU = 8
_DOT1Q = b"\x81\x00"

SETTABLE_FLAGS = 0x80 | 0x100 | 0x200 | 0x1000 | 0x8000
"""Flags of a link that an administrator sets (netdevice(7)): NOARP, PROMISC, ALLMULTI, MULTICAST, DYNAMIC."""

OFFLOAD_SIZES = ("gso_max_size", "gro_max_size", "gso_ipv4_max_size", "gro_ipv4_max_size")
"""Field names in the order to set them: the kernel copies a general size of up to 64 KiB to the IPv4 one."""

_WORTH_KEEPING = 12
"""Shorter listings are cheap, and usually a pod's, which must not displace the host's."""
_INFO_OFFSET = 16
_ATTRIBUTES_OFFSET = 32
_INFO = struct.Struct("=4xiI")
_WANTED = nlattr.Selector(
    {
        *(_ADDRESS, _IFNAME, _MTU, _LINK, _MASTER, _TXQLEN, _LINKINFO, _IFALIAS, _GROUP, _LINK_NETNSID, _PROP_LIST),
        *(_PERM_ADDRESS, _PARENT_NAME, _PARENT_BUS, _CARRIER_DOWN_COUNT),
        *(_BROADCAST, _LINKMODE, _PROTO_DOWN, _GSO_MAX_SEGS),
        *(_GSO_MAX_SIZE, _GRO_MAX_SIZE, _GSO_IPV4_MAX_SIZE, _GRO_IPV4_MAX_SIZE),
    },
    _ATTRIBUTES_OFFSET,
)
_Fields = tuple[int, int, tuple[int, ...], tuple[bytes, ...]]
"""Index, flags, and the types and values of the wanted attributes. Statistics, which always change, are left out."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkInfo:
    """A link as the kernel shows it.

    ``kind`` is None for hardware. ``permanent_mac`` is what the hardware came with; virtual links have none.
    ``parent_device`` and ``parent_bus`` are those of sysfs, e.g. ``0000:03:00.1`` and ``pci``. ``lower`` is the index
    of the link that this one is stacked on, or of its peer, in the same namespace; ``master`` that of the bridge, bond
    or VRF that it is a port of. ``flags`` are those of ``SETTABLE_FLAGS`` that are on, ``queue_length`` is in packets.
    ``passthru`` marks a macvlan or macvtap link of that mode. ``vlan_id`` is set for an 802.1Q link, ``vrf_table`` for
    a VRF. The GSO and GRO sizes are in bytes, and None on a kernel that lacks them. ``lower_elsewhere`` replaces
    ``lower`` if that link is in another namespace: the id of the namespace as seen from this one, and the index there.
    ``carrier_losses`` counts how often the link has lost its carrier; comparisons ignore it. ``linkmode``
    (1 is dormant) and ``proto_down`` are the kernel's numbers.
    """

    index: int
    name: str
    kind: str | None = None
    alias: str = ""
    up: bool = False
    mtu: int = 0
    mac: str | None = None
    permanent_mac: str | None = None
    parent_device: str | None = None
    parent_bus: str | None = None
    lower: int | None = None
    master: int | None = None
    altnames: tuple[str, ...] = ()
    flags: int = 0
    group: int = 0
    queue_length: int = 0
    carrier: bool = False
    passthru: bool = False
    vlan_id: int | None = None
    vrf_table: int | None = None
    gso_max_size: int | None = None
    gro_max_size: int | None = None
    gso_ipv4_max_size: int | None = None
    gro_ipv4_max_size: int | None = None
    gso_max_segs: int | None = None
    broadcast: str | None = None
    linkmode: int = 0
    proto_down: int = 0
    lower_elsewhere: tuple[int, int] | None = None
    carrier_losses: int = field(default=0, compare=False)


class ListingParser:
    """Parses complete listings. Every manager lists all links at each scan, and hardly any has changed."""

    def __init__(self) -> None:
        self._previous: dict[_Fields, LinkInfo] = {}

    def parse(self, messages: Sequence[bytes]) -> list[LinkInfo]:
        """Return the links, reusing those of the previous listing. Thread-safe."""
        parsed = {fields: self._previous.get(fields) or _parse(*fields) for fields in map(_fields, messages)}
        if len(parsed) >= _WORTH_KEEPING:
            self._previous = parsed
        return list(parsed.values())


def parse_link(message: bytes) -> LinkInfo:
    """Read an ``RTM_NEWLINK`` message, netlink header included."""
    return _parse(*_fields(message))


def _fields(message: bytes) -> _Fields:
    index, flags = _INFO.unpack_from(message, _INFO_OFFSET)
    return index, flags, *_WANTED.select(message)


def _parse(index: int, flags: int, types: tuple[int, ...], values: tuple[bytes, ...]) -> LinkInfo:
    found = dict(zip(types, values, strict=True))
    info = dict(nlattr.split(found.get(_LINKINFO, b"")))
    kind = _text(info.get(_INFO_KIND))
    data = dict(nlattr.split(info.get(_INFO_DATA, b""))) if kind in _KINDS_WITH_DATA else {}
    lower = _number(data.get(_VXLAN_LINK) if kind == "vxlan" else found.get(_LINK))
    namespace = _number(found.get(_LINK_NETNSID))
    return LinkInfo(
        index=index,
        name=_text(found.get(_IFNAME)) or "",
        kind=kind,
        alias=_text(found.get(_IFALIAS)) or "",
        up=bool(flags & _IFF_UP),
        mtu=_number(found.get(_MTU)) or 0,
        mac=_mac(found.get(_ADDRESS)),
        permanent_mac=_mac(found.get(_PERM_ADDRESS)),
        parent_device=_text(found.get(_PARENT_NAME)),
        parent_bus=_text(found.get(_PARENT_BUS)),
        lower=lower if namespace is None else None,
        master=_number(found.get(_MASTER)),
        altnames=tuple(
            _text(name) or "" for type_, name in nlattr.split(found.get(_PROP_LIST, b"")) if type_ == _ALT_IFNAME
        ),
        flags=flags & SETTABLE_FLAGS,
        group=_number(found.get(_GROUP)) or 0,
        queue_length=_number(found.get(_TXQLEN)) or 0,
        carrier=bool(flags & _IFF_LOWER_UP),
        passthru=kind in ("macvlan", "macvtap") and _number(data.get(_MACVLAN_MODE)) == _MODE_PASSTHRU,
        vlan_id=_number(data.get(_VLAN_ID)) if kind == "vlan" and data.get(_VLAN_PROTOCOL) == _DOT1Q else None,
        vrf_table=_number(data.get(_VRF_TABLE)) if kind == "vrf" else None,
        gso_max_size=_number(found.get(_GSO_MAX_SIZE)),
        gro_max_size=_number(found.get(_GRO_MAX_SIZE)),
        gso_ipv4_max_size=_number(found.get(_GSO_IPV4_MAX_SIZE)),
        gro_ipv4_max_size=_number(found.get(_GRO_IPV4_MAX_SIZE)),
        gso_max_segs=_number(found.get(_GSO_MAX_SEGS)),
        broadcast=_mac(found.get(_BROADCAST)),
        linkmode=_number(found.get(_LINKMODE)) or 0,
        proto_down=_number(found.get(_PROTO_DOWN)) or 0,
        lower_elsewhere=(namespace, lower) if lower and namespace is not None else None,
        carrier_losses=_number(found.get(_CARRIER_DOWN_COUNT)) or 0,
    )


def parse_sysctls(message: bytes) -> bytes:
    """Return ``IFLA_INET_CONF`` and ``IFLA_INET6_CONF`` of an ``RTM_NEWLINK`` message, concatenated."""
    families = nlattr.split(dict(nlattr.split(message, _ATTRIBUTES_OFFSET)).get(_AF_SPEC, b""))
    return b"".join(dict(nlattr.split(data)).get(_CONF[family], b"") for family, data in families if family in _CONF)


def _text(value: bytes | None) -> str | None:
    return None if value is None else value.rstrip(b"\0").decode(errors="surrogateescape")


def _number(value: bytes | None) -> int | None:
    return None if value is None else int.from_bytes(value, sys.byteorder)


def _mac(value: bytes | None) -> str | None:
    return value.hex(":") if value else None
