"""Corrects a pod's conntrack entries, so that they show which end has really opened each connection.

A link's nftables rules judge a connection as ingress or as egress by the direction that conntrack has for it. But the
kernel starts to track a pod's connections only when the pod gets its first rules. It then *picks up* each connection
that is already open, and assumes that whoever sends the next packet is the client. So this module reads the true
direction from the pod's sockets, and writes it into conntrack.

Not every connection has a socket that shows its direction. The rules cover the rest: they put the conntrack label
"unknown direction" on an entry whose first packet does not look like the start of a connection, and check such an entry
more strictly. UDP has no handshake, so they label a UDP entry only if it begins with what looks like a reply, and uses
a port that the pod had open before its first rules.
"""

import contextlib
import socket
from collections.abc import Callable, Iterator, Sequence
from logging import Logger
from typing import Final

from dragoman_hookspecs import Attachment
from dragoman_kit import netns
from dragoman_policy import _netlink
from dragoman_policy._node.conntrack import Conntrack, Entry, Flow
from dragoman_policy._node.sockets import Connection, Socket, is_like_a_reply, open_connections, read_sockets

_ATTEMPTS: Final = 20


class Connections:
    """The tracked connections of a link's pod.

    A failure is only logged: the rules must load also on a kernel that lacks these calls.
    """

    def __init__(self, link: Attachment, logger: Logger) -> None:
        self._link = link
        self._logger = logger

    def track_open(self) -> list[int]:
        """Give each open connection an entry in its true direction, and return the pod's open UDP ports."""
        # One at a time, because a kernel may be able to list the sockets of only one protocol.
        self._track_sockets(socket.IPPROTO_TCP)
        return sorted({udp.flow.source_port for udp in self._track_sockets(socket.IPPROTO_UDP)})

    @contextlib.contextmanager
    def loading_first_rules(self) -> Iterator[Sequence[int]]:
        """Wrap the loading of a link's first rules, and yield the pod's open UDP ports, which those rules need.

        The kernel starts tracking a moment before the rules apply. An entry that it picks up in that moment misses the
        label "unknown direction". Such an entry is deleted, so that the next packet creates it again under the rules.
        """
        # Track the connections that sockets show. Then note all entries, to recognize those that appear during the
        # load. ``before`` stays empty if conntrack cannot be read, because ``_conntrack`` suppresses that error.
        ports = self.track_open()
        before: set[Entry] = set()
        with self._conntrack() as conntrack:
            before = set(conntrack.entries())

        yield ports

        with self._conntrack() as conntrack:
            for entry in set(conntrack.entries()) - before:
                is_tcp = entry.original.protocol == socket.IPPROTO_TCP
                # Without a TCP handshake to go by, a first packet that looks like a reply shows an older connection.
                is_picked_up = entry.missed_handshake if is_tcp else is_like_a_reply(entry.original)
                # An entry with the label has already passed the rules. One with NAT would lose its translation.
                if is_picked_up and not (entry.has_unknown_direction or entry.is_translated):
                    conntrack.delete(entry.original)

        # A connection whose entry was just deleted, or that is new, gets an entry in the direction its socket shows.
        self.track_open()

    def forget_forbidden_exchanges(self, is_forbidden: Callable[[Flow], bool]) -> None:
        """Delete the entries of forbidden UDP exchanges that the other end could just as well have opened.

        That is so if the direction is unknown, or if both ends use the same port. The rules may allow the other end to
        open the exchange. But while the entry exists, that end's packets count as replies and are dropped, and each
        dropped packet keeps the entry from expiring.
        """
        with self._conntrack() as conntrack:
            for entry in conntrack.udp_entries():
                flow = entry.original
                may_be_backwards = entry.has_unknown_direction or flow.source_port == flow.destination_port
                if may_be_backwards and is_forbidden(flow):
                    conntrack.delete(flow)

    def _track_sockets(self, protocol: int) -> list[Socket]:
        """Track the open connections of one protocol, and return its sockets."""
        sockets = []  # remains empty if ``_conntrack`` suppresses an error
        with self._conntrack() as conntrack:
            sockets = read_sockets(self._link.netns, protocol)
            for connection in open_connections(sockets):
                _track(conntrack, connection)
        return sockets

    @contextlib.contextmanager
    def _conntrack(self) -> Iterator[Conntrack]:
        """Yield the pod's conntrack table. An ``OSError`` in the block is suppressed, and logged if the pod exists."""
        with _netlink.connected(self._link.netns, _netlink.NETFILTER) as netlink:
            try:
                yield Conntrack(netlink)
            except OSError as error:
                if netns.same(self._link.netns):
                    message = "cannot update the tracked connections of pod %s/%s, so allowed ones may stall: %s"
                    self._logger.warning(message, self._link.pod.namespace, self._link.pod.name, error)


def _track(conntrack: Conntrack, connection: Connection) -> None:
    """Create a connection's entry, or replace a doubtful one. Retry if a packet has changed the entry meanwhile."""
    flow = connection.flow
    for _ in range(_ATTEMPTS):
        entry = conntrack.get(flow)
        if entry:
            # An existing entry is replaced only if it may be wrong, and the socket shows the direction for certain.
            must_replace = connection.is_certain and _is_doubtful(entry, flow)
            if not must_replace:
                return
        with contextlib.suppress(FileExistsError, FileNotFoundError):
            conntrack.create(flow, replace=entry is not None)
            return


def _is_doubtful(entry: Entry, flow: Flow) -> bool:
    """Return whether an entry may have the wrong direction, and can be replaced because it has no NAT."""
    is_backwards = entry.missed_handshake and entry.original != flow
    return (is_backwards or entry.has_unknown_direction) and not entry.is_translated
