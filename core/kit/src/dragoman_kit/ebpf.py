"""Detach the tcx and XDP programs of a link. Classic tc filters are dropped by the kernel when a link is moved."""

from __future__ import annotations

import array
import ctypes
import errno
import os
import struct

from dragoman_kit import layouts, nlattr
from dragoman_kit.netlink import Netlink

_SYSCALLS = {"x86_64": 321, "aarch64": 280, "riscv64": 280, "loongarch64": 280, "ppc64le": 361, "s390x": 351}
# bpf.h
_PROG_DETACH, _PROG_GET_FD_BY_ID, _PROG_QUERY, _LINK_GET_FD_BY_ID, _LINK_DETACH = 9, 13, 16, 30, 34
_TCX_HOOKS = (46, 47)
_MAX_PROGRAMS = 64
# if_link.h: the attribute that holds a mode's program id, and the flag that selects the mode.
_XDP_MODES = {5: 0x4, 6: 0x2, 7: 0x8}
_RTM_GETLINK, _IFLA_XDP, _XDP_FD, _XDP_FLAGS = 18, 43, 1, 3

_libc = ctypes.CDLL(None, use_errno=True)


def detach_programs(netlink: Netlink, index: int) -> None:
    """Detach all programs of a link. The calling thread must be in the link's namespace.

    Raises ``OSError``, also for an XDP program that its owner holds through a BPF link.
    """
    for hook in _TCX_HOOKS:
        for program, link in _tcx_programs(index, hook):
            handle = bpf(_LINK_GET_FD_BY_ID if link else _PROG_GET_FD_BY_ID, struct.pack("=I", link or program))
            try:
                if link:
                    bpf(_LINK_DETACH, struct.pack("=I", handle))
                else:
                    bpf(_PROG_DETACH, struct.pack("=III", index, handle, hook))
            finally:
                os.close(handle)
    (message,) = netlink.request(layouts.LINK, _RTM_GETLINK, {"index": index})
    for attribute, _ in nlattr.split(dict(nlattr.split(message, 32)).get(_IFLA_XDP, b"")):
        if mode := _XDP_MODES.get(attribute):
            nothing = nlattr.pack(_XDP_FD, struct.pack("=i", -1))
            netlink.set_link(index, xdp=nothing + nlattr.pack(_XDP_FLAGS, struct.pack("=I", mode)))


def bpf(command: int, attributes: bytes) -> int:
    """Call bpf(2) with a packed ``union bpf_attr`` and return its result. Raises ``OSError``."""
    machine = os.uname().machine
    if machine not in _SYSCALLS:
        raise OSError(errno.ENOSYS, f"the bpf system call of {machine} is not known")
    result: int = _libc.syscall(_SYSCALLS[machine], command, ctypes.create_string_buffer(attributes), len(attributes))
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def _tcx_programs(index: int, hook: int) -> list[tuple[int, int]]:
    """Return the id of each program, and that of the BPF link that holds it or 0."""
    programs, links = (array.array("I", [0] * _MAX_PROGRAMS) for _ in range(2))
    query = struct.pack("=II8xQI12xQ16x", index, hook, programs.buffer_info()[0], _MAX_PROGRAMS, links.buffer_info()[0])
    try:
        bpf(_PROG_QUERY, query)
    except OSError as error:
        if error.errno not in (errno.EINVAL, errno.ENOENT):  # No tcx before Linux 6.6.
            raise
    return [(program, link) for program, link in zip(programs, links, strict=True) if program]
