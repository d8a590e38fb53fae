"""List, detach and restore the tcx and XDP programs of a link. They stay attached when it changes namespace.

XDP and tcx are places at which an eBPF program can be attached to a network link to see its packets.
A *BPF link* is not a network link: it is a kernel object through which a process holds such an attachment.

Classic tc filters need nothing: the kernel drops them with the link's queueing disciplines. In all functions here, the
calling thread must be in the link's namespace.
"""

import array
import contextlib
import ctypes
import errno
import logging
import os
import struct
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from dragoman_kit.netlink import nlattr, wire
from dragoman_kit.netlink._genl import nested
from dragoman_kit.netlink._linkinfo import LinkInfo
from dragoman_kit.netlink._netlink import Netlink

_SYSCALLS = {"x86_64": 321, "aarch64": 280, "riscv64": 280, "loongarch64": 280, "ppc64le": 361, "s390x": 351}
"""The number of the system call bpf(2) on each architecture."""
# bpf.h
_PROG_ATTACH, _PROG_DETACH = 8, 9
_PROG_GET_FD_BY_ID, _OBJ_GET_INFO, _PROG_QUERY = 13, 15, 16
_LINK_GET_FD_BY_ID, _LINK_GET_NEXT_ID, _LINK_DETACH = 30, 31, 34
_LINK_TYPE_XDP = 6
_TCX_HOOKS = {"tcx/ingress": 46, "tcx/egress": 47}
_MAX_PROGRAMS = 64
# if_link.h: the flag that selects a mode.
_XDP_MODES = {"xdpdrv": 0x4, "xdpgeneric": 0x2, "xdpoffload": 0x8}
_NAME_IN_INFO = slice(64, 80)
"""Where ``struct bpf_prog_info`` has the name."""
# rtnetlink.h, pkt_sched.h and pkt_cls.h
_RTM_GETTFILTER, _FILTER_ATTRIBUTES_OFFSET = 46, 36
_CLSACT_INGRESS, _CLSACT_EGRESS = 0xFFFFFFF2, 0xFFFFFFF3
_TCA_KIND, _TCA_OPTIONS, _TCA_BPF_NAME, _TCA_BPF_ID = 1, 2, 7, 11
_NO_ACCESS = (errno.EPERM, errno.EACCES, errno.ENOSYS)

_libc = ctypes.CDLL(None, use_errno=True)
_log = logging.getLogger(__name__)


class Program(NamedTuple):
    """An eBPF program that is attached to a network link."""

    hook: str
    """Where it is attached, such as ``tcx/ingress`` or ``xdpdrv``."""
    id: int
    link: int
    """The id of the BPF link that holds it, or 0."""

    def is_among(self, others: Iterable[Program]) -> bool:
        """Return whether this attachment is one of ``others``. The owner of a BPF link may replace its program."""
        return any(self == other or (self.link and self.link == other.link) for other in others)


def programs(link: LinkInfo) -> list[Program]:
    """List the programs of a link; only those of XDP if the caller may not use bpf(2). Raises ``OSError``."""
    attached = _xdp_programs(link)
    with _ignoring(*_NO_ACCESS):
        attached += _tcx_programs(link.index)
    return attached


def program_names(netlink: Netlink, link: LinkInfo) -> set[str]:
    """Return the names of a link's eBPF programs, and of the tc filters that hold some. Raises ``OSError``.

    The kernel keeps 15 characters of a program's name, and shows them only with ``CAP_SYS_ADMIN``.
    """
    names = []
    ids = [program.id for program in programs(link)]
    for options in _bpf_filters(netlink, link.index):
        names.append(options.get(_TCA_BPF_NAME, b""))
        if _TCA_BPF_ID in options:
            ids += struct.unpack("=I", options[_TCA_BPF_ID])

    for id_ in ids:
        info = array.array("B", bytes(_NAME_IN_INFO.stop))
        with _ignoring(errno.ENOENT, *_NO_ACCESS), _opened(_PROG_GET_FD_BY_ID, id_) as handle:
            bpf(_OBJ_GET_INFO, struct.pack("=IIQ", handle, len(info), info.buffer_info()[0]))
            names.append(info[_NAME_IN_INFO].tobytes())
    return {name.rstrip(b"\0").decode(errors="replace") for name in names} - {""}


def detach_programs(netlink: Netlink, index: int) -> None:
    """Detach all programs of a link. Raises ``OSError``."""
    if (link := netlink.link_at(index)) is None:
        raise OSError(errno.ENODEV, os.strerror(errno.ENODEV))
    for program in (*_tcx_programs(index), *_xdp_programs(link)):
        _detach(netlink, index, program)


def restore_programs(netlink: Netlink, link: LinkInfo, wanted: Iterable[Program], *, reattach: bool) -> None:
    """Detach the programs that are not ``wanted``. Raises ``OSError``.

    With ``reattach``, wanted programs that are missing are attached again if they are still loaded. That is impossible
    for one that was held by a BPF link, which only its owner can recreate. A program that stays missing is logged.
    """
    index = link.index
    present = programs(link)
    wanted = list(wanted)
    for program in present:
        if not program.is_among(wanted):
            _detach(netlink, index, program)
    if not reattach:
        return

    for program in wanted:
        if program.is_among(present):
            continue
        is_held_by_bpf_link = program.link != 0
        if is_held_by_bpf_link or not _attach(netlink, index, program):
            _log.warning("link %d has lost the node's %s program %d; attach it again", index, program.hook, program.id)


def bpf(command: int, attributes: bytes) -> int:
    """Call bpf(2) with a packed ``union bpf_attr`` and return its result. Raises ``OSError``."""
    return _call(command, array.array("B", attributes))


def _call(command: int, attributes: array.array[int]) -> int:
    machine = os.uname().machine
    if machine not in _SYSCALLS:
        raise OSError(errno.ENOSYS, f"the bpf system call of {machine} is not known")
    address, length = attributes.buffer_info()
    result: int = _libc.syscall(_SYSCALLS[machine], command, ctypes.c_void_p(address), length * attributes.itemsize)
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def _detach(netlink: Netlink, index: int, program: Program) -> None:
    with _ignoring(errno.ENOENT):  # Its owner has exited meanwhile.
        if program.link:
            with _opened(_LINK_GET_FD_BY_ID, program.link) as handle:
                bpf(_LINK_DETACH, struct.pack("=I", handle))
        elif program.hook in _XDP_MODES:
            _set_xdp(netlink, index, program.hook, handle=-1)  # -1 detaches.
        else:
            with _opened(_PROG_GET_FD_BY_ID, program.id) as handle:
                bpf(_PROG_DETACH, struct.pack("=III", index, handle, _TCX_HOOKS[program.hook]))


def _attach(netlink: Netlink, index: int, program: Program) -> bool:
    """Attach a program again. Return False if it was unloaded, or is bound to a device that no longer exists."""
    with _ignoring(errno.ENOENT, errno.EINVAL, *_NO_ACCESS), _opened(_PROG_GET_FD_BY_ID, program.id) as handle:
        if program.hook in _XDP_MODES:
            _set_xdp(netlink, index, program.hook, handle)
        else:
            bpf(_PROG_ATTACH, struct.pack("=III", index, handle, _TCX_HOOKS[program.hook]))
        return True
    return False


def _set_xdp(netlink: Netlink, index: int, hook: str, handle: int) -> None:
    netlink.set_link(index, xdp=nested(IFLA_XDP_FD=handle, IFLA_XDP_FLAGS=_XDP_MODES[hook]))


def _bpf_filters(netlink: Netlink, index: int) -> Iterator[dict[int, bytes]]:
    """Yield the options of each classic tc filter that runs a program."""
    for parent in (_CLSACT_INGRESS, _CLSACT_EGRESS):
        for message in netlink.dump(wire.TRAFFIC_CONTROL, _RTM_GETTFILTER, {"index": index, "parent": parent}):
            attributes = dict(nlattr.split(message, _FILTER_ATTRIBUTES_OFFSET))
            if attributes.get(_TCA_KIND) == b"bpf\0":
                yield dict(nlattr.split(attributes.get(_TCA_OPTIONS, b"")))


def _xdp_programs(link: LinkInfo) -> list[Program]:
    return [Program(hook, id_, _xdp_link(link.index, id_)) for hook, id_ in link.xdp]


def _xdp_link(index: int, program: int) -> int:
    """Return the BPF link that holds an XDP program, or 0.

    The kernel does not say which namespace a BPF link's interface index belongs to. So several BPF links can match,
    and then the result is 0 too.
    """
    matches = []
    cursor = array.array("I", [0, 0, 0])  # the id to start after, the next id, and flags
    info = array.array("I", [0] * 6)  # struct bpf_link_info: word 0 is the type, 2 the program, 4 the XDP interface
    # Walk through all BPF links of the kernel. After the last one, ENOENT ends the loop.
    with _ignoring(errno.ENOENT, *_NO_ACCESS):
        while True:
            _call(_LINK_GET_NEXT_ID, cursor)
            cursor[0] = cursor[1]
            with _ignoring(errno.ENOENT, errno.EAGAIN), _opened(_LINK_GET_FD_BY_ID, cursor[0]) as handle:
                # Cleared first: for other types of BPF link, the kernel would read old content as a buffer's address.
                info[:] = array.array("I", [0] * len(info))
                bpf(_OBJ_GET_INFO, struct.pack("=IIQ", handle, 4 * len(info), info.buffer_info()[0]))
                if (info[0], info[2], info[4]) == (_LINK_TYPE_XDP, program, index):
                    matches.append(cursor[0])
    return matches[0] if len(matches) == 1 else 0


def _tcx_programs(index: int) -> list[Program]:
    attached = []
    for hook, number in _TCX_HOOKS.items():
        ids, links = (array.array("I", [0] * _MAX_PROGRAMS) for _ in range(2))
        # The ``query`` member of ``union bpf_attr``. The kernel fills the two arrays to which it points.
        query = struct.pack("=II8xQI12xQ16x", index, number, ids.buffer_info()[0], len(ids), links.buffer_info()[0])
        with _ignoring(errno.EINVAL, errno.ENOENT):  # No tcx before Linux 6.6.
            bpf(_PROG_QUERY, query)
        attached += [Program(hook, id_, link) for id_, link in zip(ids, links, strict=True) if id_]
    return attached


@contextlib.contextmanager
def _opened(command: int, id_: int) -> Iterator[int]:
    handle = bpf(command, struct.pack("=I", id_))
    try:
        yield handle
    finally:
        os.close(handle)


@contextlib.contextmanager
def _ignoring(*codes: int) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        if error.errno not in codes:
            raise
