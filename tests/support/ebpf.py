"""Named eBPF programs that stand in for those of a CNI plugin. Loading one needs real root."""

import contextlib
import ctypes
import os
import socket
import struct

import pytest

from dragoman_kit.netlink import NLM_F_CREATE, Netlink, nlattr, wire
from dragoman_kit.netlink._ebpf import bpf

# bpf.h, rtnetlink.h, pkt_sched.h and pkt_cls.h
_PROG_LOAD, _LINK_CREATE, _SCHED_CLS, _TCX_INGRESS = 5, 28, 3, 46
_NEWQDISC, _DELQDISC, _NEWTFILTER = 36, 37, 44
_CLSACT, _CLSACT_HANDLE, _INGRESS, _ETH_P_ALL = 0xFFFFFFF1, 0xFFFF0000, 0xFFFFFFF2, 3
_BPF_FD, _BPF_FLAGS, _DIRECT_ACTION = 6, 8, 1
_INSTRUCTIONS = (
    (0x61, 0x10, 20, 0),  # r0 = skb->vlan_present
    (0x67, 0x00, 0, 1),  # r0 <<= 1, which gives TC_ACT_OK or TC_ACT_SHOT
    (0x95, 0x00, 0, 0),  # exit
)


@contextlib.contextmanager
def vlan_filter(link, hook, name="cil_from_netdev"):
    """Drop the tagged frames that arrive on a link. ``hook`` is ``tcx`` or ``tc``."""
    code = ctypes.create_string_buffer(b"".join(struct.pack("=BBhi", *fields) for fields in _INSTRUCTIONS))
    licence = ctypes.create_string_buffer(b"Apache-2.0")
    addresses = map(ctypes.addressof, (code, licence))
    request = struct.pack("=IIQQ24x16s", _SCHED_CLS, len(_INSTRUCTIONS), *addresses, name.encode())
    with contextlib.ExitStack() as stack:
        try:
            program = bpf(_PROG_LOAD, request)
        except PermissionError:
            pytest.skip("loading an eBPF program needs real root")
        stack.callback(os.close, program)
        attach = _attach_tcx if hook == "tcx" else _attach_tc
        attach(stack, program, socket.if_nametoindex(link))
        yield


def _attach_tcx(stack, program, index):
    try:
        stack.callback(os.close, bpf(_LINK_CREATE, struct.pack("=III", program, index, _TCX_INGRESS)))
    except OSError as error:
        pytest.skip(f"needs tcx (Linux 6.6): {error}")


def _attach_tc(stack, program, index):
    netlink = stack.enter_context(Netlink())
    qdisc = {"index": index, "parent": _CLSACT, "handle": _CLSACT_HANDLE, "kind": "clsact"}
    options = nlattr.pack(_BPF_FD, struct.pack("=I", program))
    options += nlattr.pack(_BPF_FLAGS, struct.pack("=I", _DIRECT_ACTION))
    filter_ = {"index": index, "parent": _INGRESS, "info": socket.htons(_ETH_P_ALL), "kind": "bpf", "options": options}
    try:
        netlink.request(wire.TRAFFIC_CONTROL, _NEWQDISC, qdisc, NLM_F_CREATE)
        stack.callback(netlink.request, wire.TRAFFIC_CONTROL, _DELQDISC, qdisc)
        netlink.request(wire.TRAFFIC_CONTROL, _NEWTFILTER, filter_, NLM_F_CREATE)
    except FileNotFoundError:
        pytest.skip("needs NET_SCH_INGRESS and NET_CLS_BPF")
