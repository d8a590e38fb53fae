"""Asks the kernel which route a packet would take, as ``ip route get`` does."""

import errno
import socket

from dragoman_kit.netlink import wire
from dragoman_kit.netlink._rtnl import Rtnl
from dragoman_kit.netlink.wire import Entry

_RTM_GETROUTE = 26
_NO_ROUTE = (errno.ENETUNREACH, errno.EHOSTUNREACH, errno.EACCES, errno.EINVAL, errno.EAGAIN, errno.EOPNOTSUPP)
"""The errors of a route lookup if there is no route, if the route rejects or drops, or if the IP family is off."""


def look_up(netlink: Rtnl, destination: str, fields: Entry) -> Entry | None:
    """Return the route to an address, or None. ``fields`` are the request's other fields, such as ``oif``."""
    family, length = (socket.AF_INET6, 128) if ":" in destination else (socket.AF_INET, 32)
    request = {"family": family, "dst": destination, "dst_len": length} | fields
    try:
        return wire.entry_of(wire.ROUTE, netlink.request(wire.ROUTE, _RTM_GETROUTE, request)[0])
    except OSError as error:
        if error.errno not in _NO_ROUTE:
            raise
        return None
