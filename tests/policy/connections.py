"""Connections that stay open while policies change."""

import asyncio
import contextlib
import socket
import struct
import time
from dataclasses import dataclass
from typing import Literal

from tests.policy import packets
from tests.policy.reference import Flow

type Side = Literal["client", "server"]
_NOISE = 255


@contextlib.contextmanager
def connection(site, flow):
    """Yield both ends of a TCP connection."""
    namespaces = site.namespaces
    with (
        packets.open_socket(namespaces[flow.destination], flow.destination, socket.SOCK_STREAM, flow.port) as server,
        packets.open_socket(namespaces[flow.source], flow.source, socket.SOCK_STREAM) as client,
    ):
        server.listen()
        for each in (client, server):
            each.settimeout(10)
        client.connect((flow.destination, flow.port))
        with server.accept()[0] as accepted:
            yield client, accepted


def delivered(ends, seconds):
    """Send a byte from each end, and return how many arrive."""
    count = 0
    for sender, receiver in (ends, ends[::-1]):
        sender.send(b"?")
        receiver.settimeout(seconds)
        with contextlib.suppress(TimeoutError):
            count += len(receiver.recv(1))
    return count


@dataclass(frozen=True, kw_only=True)
class Connection:
    """How two programs use a TCP or UDP flow."""

    flow: Flow
    client_port: int
    first: Side = "client"
    """Who speaks first after a change."""
    busy: bool = False
    """Whether both ends send during the change."""
    listening: bool = True
    """Otherwise a TCP server has closed its listener, and a UDP server has connected its socket."""
    connected: bool = True
    """Whether a UDP client has connected its socket."""
    bound_to: Literal["address", "any", "dual-stack"] = "address"
    """The server's socket."""

    @property
    def turns(self):
        """The senders of the three messages of an exchange."""
        return self.first, _other(self.first), self.first


def _other(side):
    return "server" if side == "client" else "client"


class Sockets:
    """Both ends of a connection that has carried a message each way. A message is one byte."""

    def __init__(self, namespaces, connection):
        self.connection, self.arrived = connection, set()
        with contextlib.ExitStack() as stack:
            try:
                self._open(namespaces, stack)
            except OSError as error:
                raise AssertionError(f"cannot open {connection}") from error
            self._stack = stack.pop_all()

    def _open(self, namespaces, stack):
        def own(made):
            made.settimeout(10)
            made.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            return stack.enter_context(made)

        connection, flow = self.connection, self.connection.flow
        type_ = socket.SOCK_STREAM if flow.protocol == "TCP" else socket.SOCK_DGRAM
        wildcard = "::" if ":" in flow.destination else "0.0.0.0"
        local = {"address": flow.destination, "any": wildcard, "dual-stack": "::"}[connection.bound_to]
        server = own(packets.open_socket(namespaces[flow.destination], local, type_, flow.port))
        client = own(packets.open_socket(namespaces[flow.source], flow.source, type_, connection.client_port))
        self._peers = {"client": (flow.destination, flow.port)}
        if flow.protocol == "TCP":
            server.listen()
            client.connect(self._peers["client"])
            listener, (server, self._peers["server"]) = server, server.accept()
            own(server)
            for each in (client, server):
                each.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            if not connection.listening:
                listener.close()
        else:
            if connection.connected:
                client.connect(self._peers["client"])
            client.sendto(b"?", self._peers["client"])
            self._peers["server"] = server.recvfrom(1)[1]
            if not connection.listening:
                server.connect(self._peers["server"])
        server.sendto(b"?", self._peers["server"])
        client.recv(1)
        self._ends = {"client": client, "server": server}
        for each in (client, server):
            each.setblocking(False)

    def send(self, side, message):
        with contextlib.suppress(PermissionError, BlockingIOError, ConnectionError):  # dropped, stalled or reset
            self._ends[side].sendto(bytes([message]), self._peers[side])

    def keep_streaming(self, last_turn):
        """UDP between equal ports loses datagrams from the load of the rules until the agent has deleted its entry."""
        if self.connection.flow.port == self.connection.client_port:
            for turn, side in enumerate(self.connection.turns[: last_turn + 1]):
                self.send(side, turn)

    def receive(self):
        """Return all messages that have arrived at either end."""
        for each in self._ends.values():
            with contextlib.suppress(BlockingIOError, ConnectionError):
                while data := each.recv(4096):
                    self.arrived.update(data)
        return self.arrived

    def close(self):
        self._stack.close()


@contextlib.asynccontextmanager
async def traffic(all_sockets):
    """Keep the connections that are ``busy`` sending both ways."""

    async def send():
        while True:
            for sockets in (each for each in all_sockets if each.connection.busy):
                for side in sockets.connection.turns[:2]:
                    sockets.send(side, _NOISE)
                sockets.receive()
            await asyncio.sleep(0.005)

    task = asyncio.create_task(send())
    try:
        yield
    finally:
        task.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await task


def exchange(expected, timeout=10):
    """Send three messages on each connection in turns. Return which arrived, where that is not as expected.

    ``expected`` has, for each ``Sockets``, whether each message must arrive, or None if it may.
    """
    for sockets in expected:
        sockets.receive().clear()
    for turn in range(3):
        for sockets in expected:
            sockets.send(sockets.connection.turns[turn], turn)
        deadline = time.monotonic() + timeout
        awaited = [sockets for sockets, each in expected.items() if each[turn]]
        while (awaited := [each for each in awaited if turn not in each.receive()]) and time.monotonic() < deadline:
            time.sleep(0.005)
            for sockets in awaited:
                sockets.keep_streaming(turn)
        timeout = 0 if awaited else timeout
    time.sleep(0.25)  # TCP sends a dropped segment again after 0.2 s, and that can pass
    arrived = {sockets: [turn in sockets.receive() for turn in range(3)] for sockets in expected}
    return {
        sockets: each
        for sockets, each in arrived.items()
        if any(wanted not in (None, got) for wanted, got in zip(expected[sockets], each, strict=True))
    }
