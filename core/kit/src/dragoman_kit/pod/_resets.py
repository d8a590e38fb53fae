"""Resets the TCP connections of addresses that a pod is about to hand over, as ``ss --kill`` does (sock_diag.h).

Once the link is muted, a client that only listens would hear nothing, and wait until its keepalive expires.
"""

import contextlib
import ipaddress
import socket
import struct
import time
from collections.abc import Collection, Iterator, Sequence

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, _configure, step
from dragoman_kit.netlink._rtnl import NLM_F_ACK, Rtnl
from dragoman_kit.pod import _muting
from dragoman_kit.pod._attached import require_link

_MAX_SECONDS = 0.5
"""Nobody serves the addresses meanwhile, so further connections are left to time out."""
_RESOLUTION_SECONDS = 0.05
"""How long a reset may wait for the MAC of its client."""
_POLL_SECONDS = 0.002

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


def reset_connections(target: Netns, interface: str, addresses: Sequence[str]) -> None:
    """Reset the TCP connections of a link's addresses. Call ``mute_link`` next, also if this raises ``DeviceError``.

    It first drops the packets that arrive on the link, since a client that reconnected at once would hang after all.
    Listeners and connections within the pod stay. The kernel needs ``CONFIG_INET_DIAG_DESTROY``.
    """
    with step(f"reset the connections of link {interface}"):
        _muting.drop_arriving(target, interface)
        with netns.opened(target) as handle, netns.entered(handle), Netlink() as inside, _connect() as diag:
            moving = {ipaddress.ip_interface(address).ip for address in addresses}
            local = {ipaddress.ip_address(_configure.own_ip(address)) for address in inside.addresses(0)}
            requests = list(_connections(diag, moving, local))

            deadline = time.monotonic() + _MAX_SECONDS
            for request in requests:
                with contextlib.suppress(FileNotFoundError):  # The connection has ended meanwhile.
                    diag.exchange((_SOCK_DESTROY, NLM_F_ACK, request))
                if time.monotonic() > deadline:
                    break
            if requests:
                _await_neighbours(inside, require_link(inside, interface).index)


def _connect() -> Rtnl:
    return Rtnl(connection=socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, _NETLINK_SOCK_DIAG))


def _connections(diag: Rtnl, moving: Collection[_Ip], local: Collection[_Ip]) -> Iterator[bytes]:
    """Yield a request that names each connection from a ``moving`` address to one that is not ``local``."""
    for family in (socket.AF_INET, socket.AF_INET6):
        for reply in diag.stream(_SOCK_DIAG_BY_FAMILY, _REQUEST.pack(family, socket.IPPROTO_TCP, _CONNECTED, b"")):
            (socket_id,) = _REPLY.unpack_from(reply)
            own, remote = (_ip(family, packed) for packed in _ID_ADDRESSES.unpack_from(socket_id))
            if own in moving and remote not in local:
                yield _REQUEST.pack(family, socket.IPPROTO_TCP, _CONNECTED, socket_id)


def _ip(family: int, packed: bytes) -> _Ip:
    if family == socket.AF_INET:
        return ipaddress.IPv4Address(packed[:4])
    address = ipaddress.IPv6Address(packed)
    return address.ipv4_mapped or address  # A server on [::] also has the IPv4 clients.


def _await_neighbours(inside: Netlink, index: int) -> None:
    """Wait for the resets of clients that have been idle for so long that the kernel has to resolve them again."""
    deadline = time.monotonic() + _RESOLUTION_SECONDS
    while _muting.unresolved_neighbours(inside, index) and time.monotonic() < deadline:
        time.sleep(_POLL_SECONDS)
