"""Reads from the kernel's neighbour table who answers ARP and neighbour discovery.

A *probe*, the test pod on a node, has no capability to send such requests itself, so it watches those of its kernel.

A request teaches its receiver the sender's MAC, and the receiver normally confirms that by unicast. So two probes
would reach each other even if broadcasts passed in only one direction. The agent therefore has a probe's kernel confirm
each neighbour at once and by broadcast. An entry then becomes reachable only when this pod's own broadcast is answered.
"""

import asyncio
import contextlib
import ipaddress
import socket
import struct
from collections.abc import Iterable
from pathlib import Path
from typing import Final

from dragoman_connectivity._messages import LOOKUPS_PER_SECOND, PORT, UDP, Link
from dragoman_connectivity._probe.sockets import open_socket
from dragoman_kit.netlink import Netlink, nlattr

_INCOMPLETE, _REACHABLE, _DELAY, _PROBE, _FAILED = 0x01, 0x02, 0x08, 0x10, 0x20
"""States of a neighbour entry (``NUD_*``)."""
_RTMGRP_NEIGH: Final = 4
_NDA_DST, _NDA_LLADDR = 1, 2
_EVENT = struct.Struct("=20xi4x")
"""The headers of a neighbour event (``nlmsghdr`` and ``ndmsg``), of which only the link's index is read."""


class MacHistory:
    """Every MAC that each address has had. It follows events, since a second answer can replace the first at once."""

    def __init__(self, netlink: Netlink, link: Link) -> None:
        self.macs: dict[str, set[str]] = {}
        self._index = socket.if_nametoindex(link.name)
        self._events = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.NETLINK_ROUTE)
        self._events.bind((0, _RTMGRP_NEIGH))
        asyncio.get_running_loop().add_reader(self._events, self._read)
        for entry in netlink.neighbours(self._index):
            if mac := entry.get("lladdr"):
                self.macs[entry["dst"]] = {mac}

    def of(self, address: str) -> tuple[str, ...]:
        """Return the MACs of an address."""
        return tuple(sorted(self.macs.get(address, ())))

    def _read(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                self._record(self._events.recv(4096))

    def _record(self, event: bytes) -> None:
        attributes = dict(nlattr.split(event, _EVENT.size))
        if _EVENT.unpack_from(event) == (self._index,) and _NDA_DST in attributes:
            macs = self.macs.setdefault(str(ipaddress.ip_address(attributes[_NDA_DST])), set())
            if mac := attributes.get(_NDA_LLADDR):
                macs.add(mac.hex(":"))


async def look_up(link: Link, addresses: Iterable[str]) -> None:
    """Have the kernel ask for each address, by sending it an empty datagram."""
    for address in addresses:
        with contextlib.suppress(OSError), open_socket(link, address, UDP) as client:
            client.sendto(b"", (address, PORT))
        await asyncio.sleep(1 / LOOKUPS_PER_SECOND)


def asks_by_broadcast(name: str) -> bool:
    """Return whether the kernel sends no unicast requests on a link."""
    files = [Path("/proc/sys/net", family, "neigh", name, "ucast_solicit") for family in ("ipv4", "ipv6")]
    return {file.read_text().strip() for file in files if file.exists()} == {"0"}


def has_answered(netlink: Netlink, link: Link, address: str) -> bool | None:
    """Return whether a neighbour has answered the kernel's ARP or neighbour discovery; None if it is not being asked.

    An entry with a MAC is not enough: the kernel also learns one from a request, which proves only one direction.
    """
    entries = netlink.neighbours(socket.if_nametoindex(link.name))
    state = next((entry["state"] for entry in entries if entry.get("dst") == address), 0)
    if state & _REACHABLE:
        return True
    return False if state & (_INCOMPLETE | _DELAY | _PROBE | _FAILED) else None
