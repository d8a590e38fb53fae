"""Watches the kernel's link events, so that a manager can scan for devices again when a link changes."""

import sys
import threading
import time
from collections.abc import Callable

from dragoman_kit.netlink._prefilters import is_default_route
from dragoman_kit.netlink._rtnl import Rtnl
from dragoman_kit.netlink._subscription import RULES

# rtnetlink.h
_RTMGRP_LINK = 0x1
DEFAULT_ROUTE_GROUPS = 0x10 | 0x40 | 0x400
"""The multicast groups of IPv4 addresses and of IPv4 and IPv6 routes, for ``may_move_default_route``."""
_RTM_NEWADDR, _RTM_NEWROUTE, _RTM_DELROUTE = 20, 24, 25
_WAKE_SECONDS = 0.5
"""Polling interval for ``stopped``; a watch hook must return within a second."""
_POLL_SECONDS = 2.0


def watch_links(
    changed: Callable[[], None],
    stopped: threading.Event,
    *,
    quiet: float = 0.1,
    longest: float = 1.0,
    default_route: bool = False,
    poll: Callable[[], object] = lambda: None,
) -> None:
    """Call ``changed()`` after links of the calling thread's namespace changed, until ``stopped`` is set.

    With ``default_route``, changes of default routes and of policy rules count too. ``poll`` reads what causes no
    event: it is called every two seconds, and a new result counts as a change, as does a first result other than None.
    Events that the kernel could not deliver count as a change too.

    A burst becomes one call: after ``quiet`` seconds without a change, or ``longest`` seconds after the first one.
    Raises ``OSError`` when the socket fails.
    """
    groups = (_RTMGRP_LINK | DEFAULT_ROUTE_GROUPS | RULES) if default_route else _RTMGRP_LINK
    last_result = None
    poll_at = 0.0
    with Rtnl(groups) as socket:
        while not stopped.is_set():
            if time.monotonic() >= poll_at:
                result = poll()
                poll_at = time.monotonic() + _POLL_SECONDS
                if result != last_result:
                    changed()
                last_result = result

            # ``drain`` discards the queued events, and returns whether one passed this test, as all link events do.
            if not (socket.readable(_WAKE_SECONDS) and socket.drain(may_move_default_route)):
                continue

            # Wait for the end of the burst. Sleep instead of reading each event, so as not to slow a move into a pod by
            # this same process.
            deadline = time.monotonic() + longest
            while time.monotonic() < deadline:
                if stopped.wait(quiet) or not socket.drain(may_move_default_route):
                    break
            changed()


def may_move_default_route(event: bytes) -> bool:
    """Return whether an event may have changed a default route.

    Events of default routes count. So do events of links and of deleted addresses, because an IPv4 route disappears
    with them without its own event. New addresses and other routes do not count; a CNI plugin adds them all the time.
    """
    type_ = int.from_bytes(event[4:6], sys.byteorder)
    return is_default_route(event) if type_ in (_RTM_NEWROUTE, _RTM_DELROUTE) else type_ != _RTM_NEWADDR
