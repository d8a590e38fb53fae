"""Lists and destroys the connected sockets of a network namespace, as the program ``ss`` does (inet_diag.h)."""

import contextlib
import ipaddress
import socket
import struct
from collections.abc import Iterator
from typing import NamedTuple

from dragoman_kit.netlink._rtnl import NLM_F_ACK, Rtnl

_NETLINK_SOCK_DIAG, _SOCK_DIAG_BY_FAMILY, _SOCK_DESTROY = 4, 20, 21
_TIME_WAIT, _CLOSE, _LISTEN = 6, 7, 10
_CONNECTED = 0xFFF & ~(1 << _TIME_WAIT | 1 << _CLOSE | 1 << _LISTEN)
_REQUEST = struct.Struct("=BBxxI48s")
"""``struct inet_diag_req_v2``: family, protocol, states and the socket's ID."""
_REPLY = struct.Struct("=20x48s")
"""The socket's ID in a message with a ``struct inet_diag_msg``."""
_ID_ADDRESSES = struct.Struct("=4x16s16s")
"""The local and the remote address in ``struct inet_diag_sockid``."""

type _Ip = ipaddress.IPv4Address | ipaddress.IPv6Address


class Connection(NamedTuple):
    """A connected socket. IPv4-mapped addresses, as a server on ``[::]`` has them, are given as IPv4."""

    local: _Ip
    remote: _Ip
    request: bytes
    """What names the socket in a request."""


def connect() -> Rtnl:
    """Open a socket in the calling thread's network namespace. Raises ``OSError``."""
    return Rtnl(connection=socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, _NETLINK_SOCK_DIAG))


def connections(diag: Rtnl, protocol: int) -> Iterator[Connection]:
    """Yield the connections of ``IPPROTO_TCP`` or ``IPPROTO_UDP``. Read them all first. Raises ``OSError``."""
    for family in (socket.AF_INET, socket.AF_INET6):
        for reply in diag.stream(_SOCK_DIAG_BY_FAMILY, _REQUEST.pack(family, protocol, _CONNECTED, b"")):
            (socket_id,) = _REPLY.unpack_from(reply)
            local, remote = (_ip(family, packed) for packed in _ID_ADDRESSES.unpack_from(socket_id))
            yield Connection(local, remote, _REQUEST.pack(family, protocol, _CONNECTED, socket_id))


def destroy(diag: Rtnl, connection: Connection) -> None:
    """Abort a connection, unless it has ended. Raises ``OSError``, as without ``CONFIG_INET_DIAG_DESTROY``."""
    with contextlib.suppress(FileNotFoundError):
        diag.exchange((_SOCK_DESTROY, NLM_F_ACK, connection.request))


def _ip(family: int, packed: bytes) -> _Ip:
    if family == socket.AF_INET:
        return ipaddress.IPv4Address(packed[:4])
    address = ipaddress.IPv6Address(packed)
    return address.ipv4_mapped or address
