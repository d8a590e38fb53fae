"""The traffic that a PF counts for each of its VFs: what ``ip -s link show PF`` prints."""

import sys
from dataclasses import dataclass

from dragoman_kit.hardware.vf_settings import _ATTRIBUTES_OFFSET, _RTM_GETLINK, _VFINFO_LIST
from dragoman_kit.netlink import Rtnl, nlattr, wire

# if_link.h
_WITH_VFS = 0x1
_VF_MAC, _VF_STATS = 1, 8
_FIELDS = {
    0: "receive_packets",
    1: "transmit_packets",
    2: "receive_bytes",
    3: "transmit_bytes",
    7: "receive_drops",
    8: "transmit_drops",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class VfCounters:
    """What a VF has received and sent. The kernel reports zeros for a driver that does not count."""

    receive_bytes: int = 0
    receive_packets: int = 0
    receive_drops: int = 0
    transmit_bytes: int = 0
    transmit_packets: int = 0
    transmit_drops: int = 0


def read(netlink: Rtnl, pf: int) -> dict[int, VfCounters]:
    """Return the counters by VF number, in one request. ``pf`` is a link's index. Raises ``OSError``."""
    [reply] = netlink.request(wire.LINK, _RTM_GETLINK, {"index": pf, "ext_mask": _WITH_VFS})
    return decode(reply)


def decode(message: bytes) -> dict[int, VfCounters]:
    """Return the counters in a link's message by VF number."""
    listing = next((value for type_, value in nlattr.split(message, _ATTRIBUTES_OFFSET) if type_ == _VFINFO_LIST), b"")
    counters = {}
    for _, item in nlattr.split(listing):
        info = dict(nlattr.split(item))
        if _VF_STATS in info:  # a list of more than 64 KiB is cut off
            stats = dict(nlattr.split(info[_VF_STATS]))
            values = {name: int.from_bytes(stats.get(type_, b""), sys.byteorder) for type_, name in _FIELDS.items()}
            number = int.from_bytes(info[_VF_MAC][:4], sys.byteorder)  # ``struct ifla_vf_mac`` begins with it.
            counters[number] = VfCounters(**values)
    return counters
