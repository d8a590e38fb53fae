"""Notices links that leave other network namespaces, through one netlink socket on the host.

A socket inside each pod would keep its namespace, and the hardware in it, alive. ``NETLINK_LISTEN_ALL_NSID`` delivers
the events of every namespace that has an id on the host, and moving a link into one assigns that id.
"""

from __future__ import annotations

import asyncio
import ctypes
import errno
import socket
import struct
from collections.abc import Callable
from functools import partial

from loguru import logger

from dragoman_kit.host import identity
from dragoman_kit.netlink import parse_link

Removed = Callable[[Callable[[str], bool]], None]
"""Gets a test for the identities that may be affected."""

POLL_INTERVAL = 3.0
_SOL_NETLINK, _NETLINK_LISTEN_ALL_NSID, _SO_ATTACH_FILTER = 270, 8, 26
_RTMGRP_LINK, _RTM_DELLINK = 0x1, 17


async def watch_removed_links(removed: Removed) -> None:
    """Call ``removed`` for each link, and with a test that matches all whenever events may have been missed."""
    loop = asyncio.get_running_loop()
    with socket.socket(socket.AF_NETLINK, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.NETLINK_ROUTE) as events:
        try:
            events.setsockopt(_SOL_NETLINK, _NETLINK_LISTEN_ALL_NSID, 1)
        except PermissionError:
            logger.warning("without the capability NET_BROADCAST, links in pods are polled every {:g} s", POLL_INTERVAL)
            while True:
                await asyncio.sleep(POLL_INTERVAL)
                removed(_any)
        _accept_only(events, _RTM_DELLINK)
        events.bind((0, _RTMGRP_LINK))
        loop.add_reader(events, _read, events, removed)
        try:
            removed(_any)
            await loop.create_future()
        finally:
            loop.remove_reader(events)


def _read(events: socket.socket, removed: Removed) -> None:
    try:
        message, namespace_id, _, _ = events.recvmsg(1 << 16, socket.CMSG_SPACE(4))
    except OSError as error:
        if error.errno != errno.EAGAIN:
            removed(_any)
        return
    if namespace_id:  # the host's own events come without one
        removed(partial(identity.matches, link=parse_link(message)))


def _any(_identity: str) -> bool:
    return True


def _accept_only(events: socket.socket, message_type: int) -> None:
    """Filter in the kernel, so that the link changes of every pod do not wake the agent."""
    program = (
        (0x28, 0, 0, 4),  # load nlmsg_type, in network byte order
        (0x15, 0, 1, socket.htons(message_type)),  # if equal
        (0x06, 0, 0, 0xFFFFFFFF),  # accept
        (0x06, 0, 0, 0),  # else drop
    )
    code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *instruction) for instruction in program))
    events.setsockopt(socket.SOL_SOCKET, _SO_ATTACH_FILTER, struct.pack("HP", len(program), ctypes.addressof(code)))
