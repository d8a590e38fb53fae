"""A socket for the kernel's events, which reports when some were lost."""

import contextlib
import errno
import socket
import sys
from collections.abc import Iterator
from typing import NamedTuple

from dragoman_kit.netlink._rtnl import TRUNCATED
from dragoman_kit.netlink._socket_filters import ACCEPT, DROP, JUMP_IF_EQUAL, LOAD_BYTE, LOAD_SHORT, Program, attach

# rtnetlink.h: the bit masks of multicast groups, and the types of messages.
LINKS = 0x1
ADDRESSES = 0x10 | 0x100  # of IPv4 and IPv6
ROUTES = 0x40 | 0x400
RULES = 0x80 | 0x40000
NAMESPACE_IDS = 1 << 27
NEXTHOPS = 1 << 31
NEWLINK, DELLINK = 16, 17
NEWADDR, DELADDR = 20, 21
NEWROUTE, DELROUTE = 24, 25
DELNSID = 89

_SOL_NETLINK, _NETLINK_LISTEN_ALL_NSID, _SO_RCVBUFFORCE = 270, 8, 33
_QUEUE_BYTES = 1 << 20
_RECEIVE_BYTES = 1 << 16

# Socket filters in classic BPF. An instruction is a code, how many to skip if true and if false, and an operand.
_LOAD_TYPE = (LOAD_SHORT, 0, 0, 4)  # the message's type, read in network byte order
REMOVED_LINKS: Program = (_LOAD_TYPE, (JUMP_IF_EQUAL, 0, 1, socket.htons(DELLINK)), ACCEPT, DROP)
"""Accepts only the events of deleted links."""
NO_SPECIFIC_ROUTES: Program = (
    _LOAD_TYPE,
    (JUMP_IF_EQUAL, 1, 0, socket.htons(NEWROUTE)),  # a new route: go to its prefix length
    (JUMP_IF_EQUAL, 0, 2, socket.htons(DELROUTE)),  # no deleted route either: accept
    (LOAD_BYTE, 0, 0, 17),  # the prefix length, rtm_dst_len
    (JUMP_IF_EQUAL, 0, 1, 0),  # accept only 0
    ACCEPT,
    DROP,
)
"""Drops the events of routes other than default ones, which a routing daemon changes by the thousand."""


class Event(NamedTuple):
    """One rtnetlink event."""

    type: int
    message: bytes
    """The whole message, header included."""
    namespace: int | None
    """The id of the namespace in which it happened, if that is another."""


class Subscription:
    """Queues the events of some multicast groups in the calling thread's namespace. Raises ``OSError``.

    ``all_namespaces`` adds those of every namespace that has an id in this one, and needs CAP_NET_BROADCAST.
    """

    def __init__(self, groups: int, *, all_namespaces: bool = False, accepts: Program = ()) -> None:
        self._socket = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.NETLINK_ROUTE)
        try:
            self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, _QUEUE_BYTES)
            with contextlib.suppress(PermissionError):  # net.core.rmem_max then limits the queue
                self._socket.setsockopt(socket.SOL_SOCKET, _SO_RCVBUFFORCE, _QUEUE_BYTES)
            if all_namespaces:
                self._socket.setsockopt(_SOL_NETLINK, _NETLINK_LISTEN_ALL_NSID, 1)
            if accepts:
                attach(self._socket, accepts)
            self._socket.bind((0, groups))
        except BaseException:
            self._socket.close()
            raise

    def fileno(self) -> int:
        """Return the descriptor, for an event loop."""
        return self._socket.fileno()

    def close(self) -> None:
        """Close the socket."""
        self._socket.close()

    def pending(self) -> Iterator[Event | None]:
        """Yield the queued events, and None where some were lost."""
        while True:
            try:
                message, ancillary, flags, _ = self._socket.recvmsg(_RECEIVE_BYTES, socket.CMSG_SPACE(4))
            except BlockingIOError:
                return
            except OSError as error:
                if error.errno != errno.ENOBUFS:
                    raise
                yield None
                continue
            # The only ancillary data is the namespace's id, as (level, type, data).
            namespace = int.from_bytes(ancillary[0][2], sys.byteorder) if ancillary else None
            type_ = int.from_bytes(message[4:6], sys.byteorder)
            yield None if flags & TRUNCATED else Event(type_, message, namespace)
