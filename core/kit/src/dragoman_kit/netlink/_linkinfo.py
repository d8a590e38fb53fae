"""``LinkInfo``, and how it is read from the kernel's message.

Hundreds of links are listed at a time, and pyroute2 takes half a millisecond to decode a whole message. So only the
attributes in use are passed to pyroute2, and the results are cached, because links have most values in common.
"""

import functools
import struct
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from dragoman_kit.netlink import nlattr, wire

_IFF_UP, _IFF_RUNNING, _IFF_LOWER_UP = 0x1, 0x40, 0x10000

# if_link.h
_LINKINFO, _AF_SPEC, _XDP, _PROP_LIST = 18, 26, 43, 52
_INFO_KIND, _INFO_DATA = 1, 2
_FIELDS = {
    1: "mac", 2: "broadcast", 3: "name", 4: "mtu", 5: "lower", 10: "master", 13: "queue_length", 17: "linkmode",
    20: "alias", 27: "group", 37: "lower_namespace", 39: "proto_down", 40: "gso_max_segs", 41: "gso_max_size",
    48: "carrier_losses", 54: "permanent_mac", 56: "parent_device", 57: "parent_bus", 58: "gro_max_size",
    63: "gso_ipv4_max_size", 64: "gro_ipv4_max_size",
}  # fmt: skip
"""The name under which each plain ``IFLA_`` attribute is decoded, by its number."""
_XDP_HOOKS = {"xdpdrv": "xdp_drv_prog_id", "xdpgeneric": "xdp_skb_prog_id", "xdpoffload": "xdp_hw_prog_id"}
_CONF = {2: 1, 10: 2}  # The attribute with the sysctls, by address family: IFLA_INET_CONF and IFLA_INET6_CONF.
_DOT1Q = 0x8100

SETTABLE_FLAGS = 0x80 | 0x100 | 0x200 | 0x1000 | 0x8000
"""Flags of a link that an administrator sets (netdevice(7)): NOARP, PROMISC, ALLMULTI, MULTICAST, DYNAMIC."""

OFFLOAD_SIZES = ("gso_max_size", "gro_max_size", "gso_ipv4_max_size", "gro_ipv4_max_size")
"""Field names in the order to set them: the kernel copies a general size of up to 64 KiB to the IPv4 one."""

_WORTH_KEEPING = 12
"""A listing with fewer links is not cached. It is cheap, and usually a pod's, which must not displace the host's."""
_INFO_OFFSET = 16
_ATTRIBUTES_OFFSET = 32
_INFO = struct.Struct("=4xiI")
"""The link's index and flags in ``struct ifinfomsg``, which follows the netlink header."""
_WANTED = nlattr.Selector({*_FIELDS, _LINKINFO, _XDP, _PROP_LIST}, _ATTRIBUTES_OFFSET)
_CACHED_ATTRIBUTES = 1024
type _Fields = tuple[int, int, tuple[int, ...], tuple[bytes, ...]]
"""Index, flags, and the types and values of the wanted attributes. Statistics, which always change, are left out."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkInfo:
    """A link as the kernel shows it. The GSO and GRO sizes are in bytes, and None on a kernel that lacks them."""

    index: int
    name: str
    kind: str | None = None
    """Such as ``vlan``. None for hardware."""
    alias: str = ""
    up: bool = False
    mtu: int = 0
    mac: str | None = None
    permanent_mac: str | None = None
    """The MAC that the hardware came with. Virtual links have none."""
    parent_device: str | None = None
    """The device as in sysfs, such as ``0000:03:00.1``."""
    parent_bus: str | None = None
    """The device's bus as in sysfs, such as ``pci``."""
    lower: int | None = None
    """The index of the link that this one is stacked on, or of its peer, in the same namespace."""
    master: int | None = None
    """The index of the bridge, bond or VRF that it is a port of."""
    altnames: tuple[str, ...] = ()
    flags: int = 0
    """Those of ``SETTABLE_FLAGS`` that are on."""
    group: int = 0
    queue_length: int = 0
    """In packets."""
    carrier: bool = False
    passthru: bool = False
    """Whether it is a macvlan or macvtap link of that mode."""
    vlan_id: int | None = None
    """Set for an 802.1Q link."""
    vrf_table: int | None = None
    """Set for a VRF."""
    gso_max_size: int | None = None
    gro_max_size: int | None = None
    gso_ipv4_max_size: int | None = None
    gro_ipv4_max_size: int | None = None
    gso_max_segs: int | None = None
    broadcast: str | None = None
    linkmode: int = 0
    """The kernel's number; 1 is dormant."""
    proto_down: int = 0
    """Not 0 if the link is held down by a protocol (``ip link set protodown on``)."""
    lower_elsewhere: tuple[int, int] | None = None
    """Set instead of ``lower`` if the lower link is in another namespace: that namespace's ID, and the index there."""
    carrier_losses: int = field(default=0, compare=False)
    """How often the link has lost its carrier. Comparisons ignore it."""
    xdp: tuple[tuple[str, int], ...] = field(default=(), compare=False)
    """The mode and id of each XDP program. Comparisons ignore it."""
    vxlan_local: str | None = None
    """The address from which a VXLAN link sends, if it has a fixed one."""
    running: bool = field(default=False, compare=False)
    """Whether it is operational, which follows a moment after its carrier. Comparisons ignore it."""


class ListingParser:
    """Parses complete listings, and caches the last one, because hardly any link changes from one scan to the next."""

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
    decoded: dict[str, Any] = {"name": ""}
    for type_, value in zip(types, values, strict=True):
        data = _without_timers(value) if type_ == _LINKINFO else value
        decoded |= _decode(type_, data)

    lower = decoded.pop("lower", None)
    namespace = decoded.pop("lower_namespace", None)
    # A VXLAN link names the link below it in an option of its kind.
    lower = decoded.pop("vxlan_lower", lower)
    return LinkInfo(
        index=index,
        up=bool(flags & _IFF_UP),
        flags=flags & SETTABLE_FLAGS,
        carrier=bool(flags & _IFF_LOWER_UP),
        running=bool(flags & _IFF_RUNNING),
        lower=lower if namespace is None else None,
        lower_elsewhere=(namespace, lower) if lower and namespace is not None else None,
        **decoded,
    )


def _without_timers(info: bytes) -> bytes:
    """Drop the state of a bridge or port from ``IFLA_LINKINFO``. It is not used, and differs in every message."""
    parts = dict(nlattr.split(info))
    kept = (_INFO_KIND,) if parts.get(_INFO_KIND) == b"bridge\0" else (_INFO_KIND, _INFO_DATA)
    return b"".join(nlattr.pack(type_, parts[type_]) for type_ in kept if type_ in parts)


@functools.lru_cache(maxsize=_CACHED_ATTRIBUTES)
def _decode(type_: int, data: bytes) -> Mapping[str, Any]:
    """Return the fields that one attribute holds."""
    if not data:
        return {}
    value = wire.decode_attribute(wire.LINK, type_, data)
    if type_ == _LINKINFO:
        return _of_kind(value)
    if type_ == _PROP_LIST:
        return {"altnames": tuple(map(_text, value.altnames()))}
    if type_ == _XDP:
        return {"xdp": tuple((hook, id_) for hook, name in _XDP_HOOKS.items() if (id_ := value.get(name)))}
    return {_FIELDS[type_]: _text(value)}


def _of_kind(info: Any) -> Mapping[str, Any]:
    """Return the link's kind, and the fields that come from the options of that kind."""

    def option(name: str) -> Any:
        return info.get(("data", name))

    match kind := info.get("kind"):
        case "macvlan" | "macvtap":
            return {"kind": kind, "passthru": option(f"{kind}_mode") == "passthru"}
        case "vlan" if option("vlan_protocol") == _DOT1Q:
            return {"kind": kind, "vlan_id": option("vlan_id")}
        case "vrf":
            return {"kind": kind, "vrf_table": option("vrf_table")}
        case "vxlan":
            local = option("vxlan_local") or option("vxlan_local6")
            return {"kind": kind, "vxlan_lower": option("vxlan_link"), "vxlan_local": local}
    return {"kind": kind}


def parse_sysctls(message: bytes) -> bytes:
    """Return ``IFLA_INET_CONF`` and ``IFLA_INET6_CONF`` of an ``RTM_NEWLINK`` message, concatenated.

    The values stay undecoded, because pyroute2 knows only the first half of IPv6's.
    """
    families = nlattr.split(dict(nlattr.split(message, _ATTRIBUTES_OFFSET)).get(_AF_SPEC, b""))
    return b"".join(dict(nlattr.split(data)).get(_CONF[family], b"") for family, data in families if family in _CONF)


def _text(value: Any) -> Any:
    """Decode text that pyroute2 left as bytes because it is not UTF-8. Other values stay as they are."""
    return value.decode(errors="surrogateescape") if isinstance(value, bytes) else value
