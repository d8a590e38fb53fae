"""Kernel events after which VFs may have changed."""

from __future__ import annotations

import errno
import socket
import threading
import time
from collections.abc import Callable, Iterator

from dragoman_kit.linkinfo import parse_link

_NETLINK_KOBJECT_UEVENT = 15
_GROUP = 1
"""The kernel's own uevents, and ``RTMGRP_LINK``."""
_TICK_SECONDS = 0.5
_RESYNC_SECONDS = 60.0


def changes(requested: threading.Event, stopped: threading.Event) -> Iterator[None]:
    """Yield at first, after link or PCI events, when ``requested`` is set, and every minute; at most once per tick.

    A VF without a network interface causes no link events, and a change of carrier no uevent.
    """
    with (
        socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE) as links,
        socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, _NETLINK_KOBJECT_UEVENT) as devices,
    ):
        links.bind((0, _GROUP))
        devices.bind((0, _GROUP))
        resync_at = 0.0
        while not stopped.wait(_TICK_SECONDS):
            received = [_drain(links, _is_hardware_link), _drain(devices, _is_on_pci)]
            if any(received) or requested.is_set() or time.monotonic() >= resync_at:
                requested.clear()
                resync_at = time.monotonic() + _RESYNC_SECONDS
                yield


def _is_hardware_link(message: bytes) -> bool:
    """Every pod of the node creates a virtual link, which is no reason to scan."""
    return parse_link(message).kind is None


def _is_on_pci(uevent: bytes) -> bool:
    """This matches the device path, so it covers a function's RDMA device too."""
    return b"/pci" in uevent


def _drain(events: socket.socket, is_relevant: Callable[[bytes], bool]) -> bool:
    """Read all pending messages; return whether one was relevant, or some were lost."""
    found = False
    while True:
        try:
            found |= is_relevant(events.recv(1 << 16, socket.MSG_DONTWAIT))
        except BlockingIOError:
            return found
        except OSError as error:
            if error.errno != errno.ENOBUFS:
                raise
            found = True
