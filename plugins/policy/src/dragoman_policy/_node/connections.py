"""Corrects what connection tracking believes about who has opened a connection, because the rules go by that."""

from __future__ import annotations

import contextlib
import socket
from collections.abc import Callable
from typing import Final

from dragoman_hookspecs import Netns
from dragoman_policy import _netlink
from dragoman_policy._node.conntrack import Conntrack, Entry, Flow
from dragoman_policy._node.sockets import Connection, open_connections, read_sockets

_ATTEMPTS: Final = 20


def track_open_connections(namespace: Netns) -> list[int]:
    """Give each open connection an entry in its true direction, and return the open UDP ports. Raises ``OSError``.

    Tracking starts with a pod's first rules. It would take whoever sends the next packet for the client.
    """
    sockets = read_sockets(namespace)
    with _netlink.connected(namespace, _netlink.NETFILTER) as netlink:
        for each in open_connections(sockets):
            _track(Conntrack(netlink), each)
    return sorted({each.flow.source_port for each in sockets if each.flow.protocol == socket.IPPROTO_UDP})


def forget_forbidden_exchanges(namespace: Netns, is_forbidden: Callable[[Flow], bool]) -> None:
    """Delete the entries of forbidden UDP exchanges that have one port at both ends. Raises ``OSError``.

    Such an exchange has no client. The entry would keep the other end from opening it, for as long as that end tries.
    """
    with _netlink.connected(namespace, _netlink.NETFILTER) as netlink:
        conntrack = Conntrack(netlink)
        for flow in [each.original for each in conntrack.entries(socket.IPPROTO_UDP)]:
            if flow.source_port == flow.destination_port and is_forbidden(flow):
                conntrack.delete(flow)


def _track(conntrack: Conntrack, connection: Connection) -> None:
    flow = connection.flow
    for _ in range(_ATTEMPTS):
        if (entry := conntrack.get(flow)) and not (connection.is_certain and _is_doubtful(entry, flow)):
            return
        with contextlib.suppress(FileExistsError, FileNotFoundError):
            conntrack.create(flow, replace=entry is not None)
            return


def _is_doubtful(entry: Entry, flow: Flow) -> bool:
    is_backwards = entry.missed_handshake and entry.original != flow
    return (is_backwards or entry.has_unknown_direction) and not entry.is_translated
