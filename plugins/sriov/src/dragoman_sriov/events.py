"""Listens to the kernel's link and PCI events, so that the manager rescans when VFs may have changed."""

import contextlib
import socket
import threading
import time
from collections.abc import Callable, Iterator

from dragoman_kit.netlink import DEFAULT_ROUTE_GROUPS, Rtnl, may_move_default_route, parse_link

_NETLINK_KOBJECT_UEVENT = 15
_GROUP = 1
"""The multicast group of the kernel's own uevents. In rtnetlink, the same number is ``RTMGRP_LINK``."""
_TICK_SECONDS = 0.5
_RESYNC_SECONDS = 60.0


def changes(
    requested: threading.Event,
    stopped: threading.Event,
    is_due: Callable[[], bool] = lambda: False,
    *,
    default_route: bool = False,
) -> Iterator[None]:
    """Yield whenever a rescan is due, until ``stopped`` is set, and at most once in each tick of half a second.

    A rescan is due at the start, after link or PCI events, when ``requested`` is set, when ``is_due`` returns true, and
    after a minute without any of these.

    Both kinds of event are needed: a VF without a network interface causes no link event, and a change of carrier
    causes no uevent. With ``default_route``, changes of default routes count too.
    """
    sources = [
        (socket.NETLINK_ROUTE, _GROUP, _is_hardware_link),
        (_NETLINK_KOBJECT_UEVENT, _GROUP, _is_on_pci),
    ]
    if default_route:
        sources.append((socket.NETLINK_ROUTE, DEFAULT_ROUTE_GROUPS, may_move_default_route))

    with contextlib.ExitStack() as stack:
        watched = []
        for protocol, groups, is_relevant in sources:
            connection = stack.enter_context(socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, protocol))
            connection.bind((0, groups))
            watched.append((Rtnl(connection=connection), is_relevant))

        resync_at = 0.0
        while not stopped.wait(_TICK_SECONDS):
            received = [events.drain(is_relevant) for events, is_relevant in watched]
            if any(received) or requested.is_set() or is_due() or time.monotonic() >= resync_at:
                requested.clear()
                resync_at = time.monotonic() + _RESYNC_SECONDS
                yield


def _is_hardware_link(message: bytes) -> bool:
    """Return whether a link event is about hardware. Every pod creates a virtual link, which is no reason to scan."""
    return parse_link(message).kind is None


def _is_on_pci(uevent: bytes) -> bool:
    """Return whether a uevent's device path is below a PCI bus. That covers a function's RDMA device too."""
    return b"/pci" in uevent
