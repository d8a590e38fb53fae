"""The rtnetlink requests for bridges and their ports (if_link.h, if_bridge.h). All raise ``OSError``."""

import errno
import functools
import os
import socket
import struct
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import NamedTuple

from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, nested, nlattr, wire

PROMISCUOUS = 0x100
"""The link flag ``IFF_PROMISC``."""
PVID, UNTAGGED = 0x2, 0x4
"""Flags of a port's VLAN: untagged frames that arrive belong to it, and its frames leave without a tag."""
_RANGE_BEGIN, _RANGE_END = 0x8, 0x10
"""Flags that mark the first and the last VLAN of a range, which the kernel sends in place of all its VLANs."""

_RTM_NEWLINK, _RTM_DELLINK, _RTM_GETLINK, _RTM_SETLINK = 16, 17, 18, 19
_VLANS_AS_RANGES = 0x4
"""``RTEXT_FILTER_BRVLAN_COMPRESSED``, which asks for each port's VLANs, as ranges."""
_HEADER = struct.Struct("=16x4xiI4x")
"""Of a link message: the link's index and flags, after the netlink header."""
_IFF_UP = 0x1
_IFNAME, _MTU, _MASTER, _PROTINFO, _LINKINFO, _AF_SPEC = 3, 4, 10, 12, 18, 26
"""The ``IFLA_*`` attributes of a link. A port's options are in ``_PROTINFO``, and its VLANs in ``_AF_SPEC``."""
_BRPORT_MODE, _BRPORT_ISOLATED = 4, 33
"""The ``IFLA_BRPORT_*`` options of a port, of one byte each. The "mode" is hairpin mode."""


class Vlan(NamedTuple):
    """A port's membership in a VLAN. ``flags`` are ``PVID`` and ``UNTAGGED``."""

    id: int
    flags: int = 0


@dataclass(frozen=True, slots=True, kw_only=True)
class Port:
    """A bridge's port, as the kernel shows it."""

    index: int
    bridge: int
    """The index of the bridge."""
    up: bool
    mtu: int
    hairpin: bool
    """Whether a frame may leave by the port on which it arrived."""
    isolated: bool
    """Whether the port is cut off from other isolated ports."""
    vlans: frozenset[Vlan]


class Filtering(NamedTuple):
    """Whether a bridge filters VLANs, and the VLAN that new ports join; 0 is none."""

    enabled: bool
    default_vlan: int


def ports(netlink: Netlink) -> dict[str, Port]:
    """Return the ports of all bridges by name.

    The messages are decoded by hand, because this runs every few seconds, and pyroute2 needs 1 ms for each port.
    """
    by_name = {}
    for message in netlink.dump(wire.LINK, _RTM_GETLINK, {"family": socket.AF_BRIDGE, "ext_mask": _VLANS_AS_RANGES}):
        index, flags = _HEADER.unpack_from(message)
        attributes = dict(nlattr.split(message, _HEADER.size))
        # The dump also lists bridges and NICs with a switch. Only a port has both of these attributes.
        if _PROTINFO in attributes and _MASTER in attributes:
            options = dict(nlattr.split(attributes[_PROTINFO]))
            by_name[os.fsdecode(attributes[_IFNAME].rstrip(b"\0"))] = Port(
                index=index,
                bridge=struct.unpack("=I", attributes[_MASTER])[0],
                up=bool(flags & _IFF_UP),
                mtu=struct.unpack("=I", attributes[_MTU])[0],
                hairpin=any(options.get(_BRPORT_MODE, b"")),  # true if the option's byte is not zero
                isolated=any(options.get(_BRPORT_ISOLATED, b"")),
                vlans=_decode_vlans(attributes.get(_AF_SPEC, b"")),
            )
    return by_name


@functools.lru_cache(maxsize=256)
def _decode_vlans(data: bytes) -> frozenset[Vlan]:
    spec = wire.decode_attribute(wire.LINK, _AF_SPEC, data, family=socket.AF_BRIDGE) if data else None
    if not spec:
        return frozenset()

    vlans: list[Vlan] = []
    for info in spec.get_attrs("IFLA_BRIDGE_VLAN_INFO"):
        id_, flags = info["vid"], info["flags"]
        # The end of a range stands for all VLANs after the range's beginning, which was the previous item.
        first = vlans[-1].id + 1 if flags & _RANGE_END else id_
        vlans += (Vlan(number, flags & (PVID | UNTAGGED)) for number in range(first, id_ + 1))
    return frozenset(vlans)


def set_port_options(netlink: Netlink, index: int, *, hairpin: bool, isolated: bool) -> None:
    """Set the options of a port."""
    options = nested(IFLA_BRPORT_MODE=int(hairpin), IFLA_BRPORT_ISOLATED=int(isolated))
    info = nested(IFLA_INFO_SLAVE_KIND="bridge", IFLA_INFO_SLAVE_DATA=options)
    netlink.request(wire.LINK, _RTM_NEWLINK, {"index": index, "linkinfo": info})


def set_vlans(netlink: Netlink, port: Port, wanted: frozenset[Vlan]) -> None:
    """Make a port a member of exactly these VLANs."""
    ids = {vlan.id for vlan in wanted}
    unwanted = [Vlan(vlan.id) for vlan in port.vlans if vlan.id not in ids]
    # For the family AF_BRIDGE, these two requests remove and add a port's VLANs. They do not delete the link.
    for type_, vlans in ((_RTM_DELLINK, unwanted), (_RTM_SETLINK, wanted - port.vlans)):
        if vlans:
            spec = {"attrs": [["IFLA_BRIDGE_VLAN_INFO", {"vid": id_, "flags": flags}] for id_, flags in _ranges(vlans)]}
            netlink.request(wire.LINK, type_, {"family": socket.AF_BRIDGE, "index": port.index, "af_spec": spec})


def _ranges(vlans: Collection[Vlan]) -> Iterator[Vlan]:
    """Yield the VLANs in the kernel's compact form: a run of consecutive IDs with equal flags is only its two ends."""
    runs: list[list[Vlan]] = []
    for vlan in sorted(vlans):
        follows_previous = bool(runs) and runs[-1][-1] == Vlan(vlan.id - 1, vlan.flags)
        if follows_previous:
            runs[-1].append(vlan)
        else:
            runs.append([vlan])

    for run in runs:
        first, last = run[0], run[-1]
        if len(run) == 1:
            yield first
        else:
            yield Vlan(first.id, first.flags | _RANGE_BEGIN)
            yield Vlan(last.id, last.flags | _RANGE_END)


def filtering(netlink: Netlink, index: int) -> Filtering:
    """Return how a bridge treats VLANs."""
    (message,) = netlink.request(wire.LINK, _RTM_GETLINK, {"index": index})
    attributes = dict(nlattr.split(message, _HEADER.size))
    info = wire.decode_attribute(wire.LINK, _LINKINFO, attributes[_LINKINFO])
    return Filtering(
        enabled=bool(info.get(("data", "br_vlan_filtering"))),
        default_vlan=info.get(("data", "br_vlan_default_pvid")) or 0,
    )


def enable_filtering(netlink: Netlink, index: int) -> None:
    """Make a bridge filter VLANs."""
    info = nested(IFLA_INFO_KIND="bridge", IFLA_INFO_DATA=nested(IFLA_BR_VLAN_FILTERING=1))
    netlink.request(wire.LINK, _RTM_NEWLINK, {"index": index, "linkinfo": info})


def can_filter() -> bool:
    """Return whether this kernel's bridges can filter VLANs, by trying it in a throwaway namespace."""
    handle = netns.fresh()
    try:
        with Netlink.inside(handle) as netlink:
            netlink.add_link("probe", "bridge", br_vlan_filtering=1)
    except OSError as error:
        if error.errno != errno.EOPNOTSUPP:
            raise
        return False
    finally:
        os.close(handle)
    return True
