"""Drops the frames that arrive on a port from another MAC, with a classic BPF program in a tc filter.

The filter runs before the bridge learns the address, is out of the pod's reach, and is deleted with the port. A rule in
nftables would need cleaning up, and a firewall's reload would flush it. The functions raise ``OSError``.
"""

import contextlib
import socket
import struct
from collections.abc import Sequence

from dragoman_kit.netlink import NLM_F_CREATE, NLM_F_EXCL, NLM_F_REPLACE, Netlink, nlattr, wire

# rtnetlink.h, pkt_sched.h, pkt_cls.h and bpf_common.h
_RTM_NEWQDISC, _RTM_NEWTFILTER, _RTM_GETTFILTER = 36, 44, 46
_INGRESS, _INGRESS_HANDLE, _INGRESS_FILTERS = 0xFFFFFFF1, 0xFFFF0000, 0xFFFFFFF2
_ETH_P_ALL = 3
_OPS_LEN, _OPS, _FLAGS, _DIRECT_ACTION = 4, 5, 8, 1
_LOAD_WORD, _LOAD_HALF, _JUMP_IF_EQUAL, _RETURN = 0x20, 0x28, 0x15, 0x06
_CONTINUE, _DROP = 0xFFFFFFFF, 2
_INSTRUCTION = struct.Struct("=HBBI")
_SOURCE_MAC = 6  # the offset of the source MAC in an Ethernet frame


def install(netlink: Netlink, index: int, macs: Sequence[str]) -> None:
    """Add or replace the filter of a port."""
    with contextlib.suppress(FileExistsError):  # A monitoring tool may have added clsact, which serves as well.
        qdisc = {"index": index, "parent": _INGRESS, "handle": _INGRESS_HANDLE, "kind": "ingress"}
        netlink.request(wire.TRAFFIC_CONTROL, _RTM_NEWQDISC, qdisc, NLM_F_CREATE | NLM_F_EXCL)

    program = _program(macs)
    options = (
        nlattr.pack(_OPS_LEN, struct.pack("=H", len(program) // _INSTRUCTION.size))
        + nlattr.pack(_OPS, program)
        + nlattr.pack(_FLAGS, struct.pack("=I", _DIRECT_ACTION))
    )
    # The filter's priority, 1, and its protocol share the field ``info``.
    place = {"index": index, "parent": _INGRESS_FILTERS, "handle": 1, "info": 1 << 16 | socket.htons(_ETH_P_ALL)}
    entry = place | {"kind": "bpf", "options": options}
    netlink.request(wire.TRAFFIC_CONTROL, _RTM_NEWTFILTER, entry, NLM_F_CREATE | NLM_F_REPLACE)


def is_installed(netlink: Netlink, index: int, macs: Sequence[str]) -> bool:
    """Return whether a port has the filter for these MACs."""
    filters = netlink.dump(wire.TRAFFIC_CONTROL, _RTM_GETTFILTER, {"index": index, "parent": _INGRESS_FILTERS})
    return any(_program(macs) in message for message in filters)


def _program(macs: Sequence[str]) -> bytes:
    """Return the program: compare the frame's source MAC with each in two parts, and drop it if none is equal."""
    # Each instruction is: operation, instructions to skip if true, instructions to skip if false, operand.
    instructions = []
    for mac in macs:
        high, low = struct.unpack("!IH", bytes.fromhex(mac.replace(":", "")))
        instructions += [
            (_LOAD_WORD, 0, 0, _SOURCE_MAC),
            (_JUMP_IF_EQUAL, 0, 3, high),
            (_LOAD_HALF, 0, 0, _SOURCE_MAC + 4),
            (_JUMP_IF_EQUAL, 0, 1, low),
            (_RETURN, 0, 0, _CONTINUE),
        ]
    instructions.append((_RETURN, 0, 0, _DROP))
    return b"".join(_INSTRUCTION.pack(*instruction) for instruction in instructions)
