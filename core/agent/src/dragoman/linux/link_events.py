"""Notices links that leave other network namespaces, through one netlink socket on the host.

A socket inside each pod would keep its namespace, and the hardware in it, alive. ``NETLINK_LISTEN_ALL_NSID`` delivers
the events of every namespace that has an id on the host, and moving a link into one assigns that id.
"""

import asyncio
import contextlib
from collections.abc import Callable
from functools import partial

from loguru import logger

from dragoman_kit.host import identity
from dragoman_kit.netlink import parse_link
from dragoman_kit.netlink._subscription import LINKS, REMOVED_LINKS, Subscription

type Removed = Callable[[Callable[[str], bool]], None]
"""A callback. Its argument is a function that takes a ``Link.identity`` and returns whether that link may be gone."""

POLL_INTERVAL = 3.0


async def watch_removed_links(removed: Removed) -> None:
    """Call ``removed`` for each link that leaves a namespace, until cancelled.

    Whenever events may have been missed, it is called with a test that matches all links.
    """
    loop = asyncio.get_running_loop()
    try:
        events = Subscription(LINKS, all_namespaces=True, accepts=REMOVED_LINKS)
    except PermissionError:
        logger.warning("without the capability NET_BROADCAST, links in pods are polled every {:g} s", POLL_INTERVAL)
        while True:
            await asyncio.sleep(POLL_INTERVAL)
            removed(_any)

    with contextlib.closing(events):
        loop.add_reader(events, _read, events, removed)
        try:
            removed(_any)
            await loop.create_future()
        finally:
            loop.remove_reader(events)


def _read(events: Subscription, removed: Removed) -> None:
    for event in events.pending():
        if event is None:  # events were lost
            removed(_any)
        elif event.namespace is not None:  # not an event of the host's own namespace
            removed(partial(identity.matches, link=parse_link(event.message)))


def _any(_identity: str) -> bool:
    return True
