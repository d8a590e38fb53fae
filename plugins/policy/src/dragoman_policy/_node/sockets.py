"""Lists a pod's sockets with sock_diag(7), and infers which end has opened each connection.

Network policy needs that for connections that are older than the pod's first rules, because conntrack has not seen them
begin. The evidence is the pod's listening ports, TCP's byte counters, and whether a port is in the range that clients
use.

The direction stays unknown for TCP that the pod forwards, which then stalls unless both directions are allowed. It can
be unknown or wrong if a server has closed its listener and its port is 32768 or higher. For UDP between two ports on
the same side of that limit, the end that sends first counts as the client.
"""

import socket
import struct
import sys
from collections.abc import Iterator, Sequence
from ipaddress import IPv4Address, IPv6Address
from typing import Final, NamedTuple

from dragoman_hookspecs import Netns
from dragoman_kit.netlink import NLM_F_DUMP, nlattr
from dragoman_policy import _netlink
from dragoman_policy._node.conntrack import Flow

FIRST_EPHEMERAL_PORT: Final = 32768
"""Linux gives clients ports from here on, and other systems higher ones. Lower ports are *fixed*."""

_BY_FAMILY: Final = 20  # the message type SOCK_DIAG_BY_FAMILY
_ESTABLISHED, _SYN_RECEIVED, _FIN_WAIT_1, _FIN_WAIT_2, _UNCONNECTED, _CLOSE_WAIT, _LISTEN = 1, 3, 4, 5, 7, 8, 10
_STATES: Final = (_ESTABLISHED, _SYN_RECEIVED, _FIN_WAIT_1, _FIN_WAIT_2, _UNCONNECTED, _CLOSE_WAIT, _LISTEN)
_INFO: Final = 2  # the attribute INET_DIAG_INFO, which holds ``struct tcp_info``
_REQUEST: Final = struct.Struct("=BBBxI48x")
"""Of ``struct inet_diag_req_v2``: family, protocol, a bitmap of the wanted attributes, and one of the socket states."""
_REPLY: Final = struct.Struct("!BB2xHH16s16s20x4s8x")
"""Of ``struct inet_diag_msg``: family, state, ports, addresses, and the bytes in the send queue."""
_TCP_INFO: Final = struct.Struct("=120xQ16xI52xQQ")
"""Of ``struct tcp_info``: bytes_acked, notsent_bytes, bytes_sent and bytes_retrans."""


class Socket(NamedTuple):
    """A TCP or UDP socket of the pod."""

    flow: Flow
    """Leads from the pod to the far end."""
    listens: bool = False
    is_sending: bool = False
    """Whether its send queue has data. Its counters may then change between two readings."""
    sent_first_syn: bool | None = None
    """Whether the pod is the TCP client. None if the counters do not show it."""


class Connection(NamedTuple):
    """An open connection, with its inferred direction."""

    flow: Flow
    """Leads from the client to the server."""
    is_certain: bool
    """False if the direction is only likely."""


def read_sockets(namespace: Netns, protocol: int) -> list[Socket]:
    """Return the sockets of TCP or of UDP. Raises ``OSError``."""
    sockets: list[Socket] = []
    with _netlink.connected(namespace, _netlink.SOCK_DIAG) as netlink:
        for family in (socket.AF_INET, socket.AF_INET6):
            attributes = 1 << (_INFO - 1)  # the bitmap counts from 1, so attribute N is bit N - 1
            states = sum(1 << state for state in _STATES)
            request = _REQUEST.pack(family, protocol, attributes, states)
            sockets += (_socket(protocol, reply) for reply in netlink.exchange((_BY_FAMILY, NLM_F_DUMP, request)))
    return sockets


def open_connections(sockets: Sequence[Socket]) -> Iterator[Connection]:
    """Yield the connections whose direction is known or likely."""
    listening = {sock.flow.source_port for sock in sockets if sock.listens}
    for sock in sockets:
        flow = sock.flow
        if not flow.destination_port or flow.destination.is_loopback:
            continue
        if flow.protocol == socket.IPPROTO_TCP:
            if connection := _tcp_connection(sock, has_listener=flow.source_port in listening):
                yield connection
        # A UDP socket that sends from an ephemeral port to a fixed one is probably the client. The reverse proves no
        # server, because RTP sends from a fixed port.
        elif is_like_a_reply(flow.reply):
            yield Connection(flow, is_certain=False)


def _tcp_connection(own: Socket, *, has_listener: bool) -> Connection | None:
    """Infer the direction of a TCP socket's connection. Returns None if the evidence is not enough."""
    as_client = own.flow
    as_server = own.flow.reply
    # The byte counters may show which end the pod is. They are certain only while the socket is not sending.
    counters_show_client = own.sent_first_syn is True
    counters_show_server = own.sent_first_syn is False

    # A listener on the socket's port outweighs counters that are not certain.
    if counters_show_client and not (own.is_sending and has_listener):
        return Connection(as_client, is_certain=not own.is_sending)
    if has_listener:
        return Connection(as_server, is_certain=True)

    # Without a listener or counters that show a client, go by the port numbers.
    if own.sent_first_syn is None and own.flow.source_port >= FIRST_EPHEMERAL_PORT:
        return Connection(as_client, is_certain=False)
    if is_like_a_reply(own.flow):
        return Connection(as_server, is_certain=counters_show_server and not own.is_sending)

    # A client's counters look like a server's once a filter has refused one byte, so the ports must not disagree.
    ports_show_client = is_like_a_reply(own.flow.reply)
    if counters_show_server and not ports_show_client:
        return Connection(as_server, is_certain=False)
    return None


def is_like_a_reply(flow: Flow) -> bool:
    """Return whether a flow leads from a fixed port to an ephemeral one, as a server's reply does."""
    return flow.source_port < FIRST_EPHEMERAL_PORT <= flow.destination_port


def _socket(protocol: int, message: bytes) -> Socket:
    body = message[_netlink.MESSAGE_HEADER_BYTES :]
    family, state, port, far_port, address, far_address, queue = _REPLY.unpack_from(body)
    info = dict(nlattr.split(body, _REPLY.size)).get(_INFO, b"")
    queued = int.from_bytes(queue, sys.byteorder)
    return Socket(
        Flow(protocol, _address(family, address), port, _address(family, far_address), far_port),
        listens=state == _LISTEN,
        is_sending=queued > 0,
        sent_first_syn=_sent_first_syn(info, queued) if state in (_ESTABLISHED, _CLOSE_WAIT) else None,
    )


def _address(family: int, packed: bytes) -> IPv4Address | IPv6Address:
    if family == socket.AF_INET:
        return IPv4Address(packed[:4])
    address = IPv6Address(packed)
    return address.ipv4_mapped or address


def _sent_first_syn(info: bytes, queued: int) -> bool | None:
    """Return whether a socket is the client, from its ``tcp_info``, or None if that does not show it.

    The kernel counts a client's SYN as one acknowledged byte, and does not count a server's.
    """
    if len(info) < _TCP_INFO.size:
        return None
    acknowledged, not_sent, sent, retransmitted = _TCP_INFO.unpack_from(info)
    # What is acknowledged or in flight, minus the data that was sent once, leaves only the SYN.
    surplus: int = acknowledged + (queued - not_sent) - (sent - retransmitted)
    if surplus not in (0, 1):
        return None
    return surplus == 1
