"""Reads and sets the MTU of an attached link. Its workload may change that, and so may the kernel."""

import contextlib
import fcntl
import os
import shlex
import socket
import struct
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from dragoman_hookspecs import Attached, DeviceError, Problem, Record
from dragoman_kit import netns
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_kit.pod._attached import find_attached

LOWERED: Final = "MtuLowered"
"""The reason of the problem that a link has less than its parameter ``mtu``."""
_SIOCGIFMTU = 0x8921
_IFREQ = struct.Struct("16si20x")


def recorded(record: Record) -> int:
    """Return the MTU that an attached link was last seen with, or 0 if that is unknown."""
    if record.attached is None or not record.attached.interface:
        return 0
    # Up to 0.1.7, ``Attached`` had no MTU.
    return record.attached.mtu or record.allocation.parameters.mtu or int((record.snapshot or {}).get("mtu") or 0)


def updated(record: Record, changed: Attached | None) -> Attached | None:
    """Return the record's attached state with the link's present MTU; None if nothing has changed.

    ``changed`` is a newer state than ``record.attached``, if the caller has one.
    """
    attached = changed or record.attached
    if attached is None or not attached.interface or _by_name(record, attached.interface) == recorded(record):
        return changed
    with _opened(record) as (_, link):
        return replace(attached, mtu=link.mtu) if link and link.mtu != recorded(record) else changed


def problems(record: Record, changed: Attached | None) -> tuple[Problem, ...]:
    """Return a problem if the link has less than its parameter ``mtu``. ``changed`` is the result of ``updated``."""
    written = record.allocation.parameters.mtu or 0
    if not 0 < ((changed and changed.mtu) or recorded(record)) < written:
        return ()
    with _opened(record) as (_, link):
        # A port gets the MTU of its bond, whose manager reports that.
        if link is None or link.master or link.mtu >= written:
            return ()
    message = f"{link.name} has the MTU {link.mtu}, below its mtu {written}"
    command = f"ip link set {shlex.quote(link.name)} mtu {written}"
    advice = f"unless the pod has set that itself, run `{command}` in its network namespace"
    return (Problem(reason=LOWERED, message=message, advice=advice),)


def write(record: Record, mtu: int) -> None:
    """Set the MTU, unless the link or its pod is gone. Raises ``OSError``."""
    with _opened(record) as (inside, link):
        if inside and link:
            inside.set_link(link.index, mtu=mtu)


def _by_name(record: Record, interface: str) -> int | None:
    """Return the MTU of the pod's link of that name.

    This runs for every link every few seconds. Unlike netlink, it neither takes the kernel's lock nor asks the driver.
    """
    if record.netns is None:
        return None
    try:
        with netns.opened(record.netns) as handle, netns.entered(handle), socket.socket(type=socket.SOCK_DGRAM) as pod:
            return int(_IFREQ.unpack(fcntl.ioctl(pod, _SIOCGIFMTU, _IFREQ.pack(os.fsencode(interface), 0)))[1])
    except OSError:
        return None


@contextlib.contextmanager
def _opened(record: Record) -> Iterator[tuple[Netlink | None, LinkInfo | None]]:
    """Yield a handle on the pod, and the link under whatever name it has now."""
    with contextlib.ExitStack() as stack:
        inside, link = None, None
        # What one pod does must not stop the verification of all others.
        with contextlib.suppress(OSError, DeviceError):
            if record.netns and record.attached:
                inside = stack.enter_context(Netlink.inside(stack.enter_context(netns.opened(record.netns))))
                link = find_attached(inside.links(), record.attached.interface, record).link
        yield inside, link
