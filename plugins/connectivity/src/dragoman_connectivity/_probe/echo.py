"""A probe's echo client, which sends numbered packets over UDP or ICMP, and the servers that answer other probes.

A *probe* is the test pod on a node. To measure loss, the client marks packets as *counted*. The UDP server counts those
for each sender, and reports the total in its answer to any unmarked packet. So the client can tell the loss on the way
there from the loss on the way back.
"""

import asyncio
import collections
import contextlib
import socket
import struct
import time
from typing import Final, NamedTuple, Self

from dragoman_connectivity._messages import PORT, TCP, UDP, Link
from dragoman_connectivity._probe.sockets import MAX_PACKET, open_socket, overflows

SMALL: Final = 68
"""The smallest MTU of IPv4."""
_HEADER: Final = struct.Struct("!B6x?IHH")
"""The layout of ``Packet``. The padding covers ICMP's code, checksum and identifier, which the kernel deals with."""
_ECHO_REQUEST: Final = {socket.AF_INET: 8, socket.AF_INET6: 128}
"""The ICMP type of an echo request."""
_IP_HEADER: Final = {socket.AF_INET: 20, socket.AF_INET6: 40}
_UDP_HEADER: Final = 8
_SO_TIMESTAMPNS, _MSG_CONFIRM = 35, 0x800
"""Constants of Linux: a socket option for the kernel's time of arrival, and a flag that confirms the neighbour."""
_TIMESPEC: Final = struct.Struct("@ll")
WRAP: Final = 1 << 16
"""The server's counters wrap around at this value."""


class Packet(NamedTuple):
    """The start of each packet, which is also a valid ICMP echo request."""

    icmp_type: int
    is_counted: bool
    """The packet belongs to a measurement of loss."""
    number: int
    received: int = 0
    """Filled in by a UDP server: how many of the sender's counted packets it has received."""
    overflows: int = 0
    """Filled in by a UDP server: how many packets its socket has dropped."""


class Client:
    """Sends echo requests to one address. Raises ``PermissionError`` if the pod may not use the protocol."""

    def __init__(self, link: Link, address: str, protocol: str) -> None:
        self.round_trips: dict[int, float] = {}
        """Seconds, by the number of each packet that was answered."""
        self.largest = 0
        """The size of the largest IP packet that was answered."""
        self.latest = Packet(0, is_counted=False, number=-1)
        """The answer with the highest number."""
        self.socket = open_socket(link, address, protocol)
        self.socket.setsockopt(socket.SOL_SOCKET, _SO_TIMESTAMPNS, 1)
        self._address = address
        self._overhead = _IP_HEADER[self.socket.family] + (_UDP_HEADER if protocol == UDP else 0)
        self._sent_at: list[float] = []
        """The time at which each packet was sent. A packet's number is its index here."""
        self._arrival = asyncio.Event()

    def __enter__(self) -> Self:
        asyncio.get_running_loop().add_reader(self.socket, self.read)
        return self

    def __exit__(self, *_: object) -> None:
        asyncio.get_running_loop().remove_reader(self.socket)
        self.socket.close()

    def send(self, size: int = SMALL, *, is_counted: bool = False) -> int:
        """Send an IP packet of ``size`` bytes, and return its number."""
        packet = Packet(_ECHO_REQUEST[self.socket.family], is_counted, len(self._sent_at))
        self._sent_at.append(time.time())
        data = _HEADER.pack(*packet).ljust(size - self._overhead, b"\0")
        # A policy in the pod, or a missing route, makes sending fail. That is a lost packet too.
        with contextlib.suppress(OSError):
            self.socket.sendto(data, _flags(packet), (self._address, PORT))
        return packet.number

    async def exchange(self, interval: float, tries: int, *, behind: int = 0) -> bool:
        """Send a small packet up to ``tries`` times, ``interval`` seconds apart. Return whether an answer came.

        With ``behind``, a packet of that size is sent just before each small one. Packets are answered in order, so if
        only the small one is answered, the large one was lost, however slow the peer is.
        """
        first = len(self._sent_at)
        for _ in range(tries):
            if behind:
                self.send(behind)
            self.send()
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(interval):
                    while self.latest.number < first:
                        self._arrival.clear()
                        await self._arrival.wait()
                    return True
        return False

    def read(self) -> None:
        """Take the waiting answers. The kernel's timestamps keep this process's delays out of the round-trip times."""
        self._arrival.set()
        with contextlib.suppress(OSError):
            while True:
                data, stamps, _, sender = self.socket.recvmsg(MAX_PACKET, socket.CMSG_SPACE(_TIMESPEC.size))
                packet = _parse(data)
                if packet and sender[0] == self._address and packet.number < len(self._sent_at):
                    # ``stamps`` has one control message, as (level, type, data): the time of arrival.
                    seconds, nanoseconds = _TIMESPEC.unpack(stamps[0][2])
                    self.round_trips[packet.number] = seconds + nanoseconds / 1e9 - self._sent_at[packet.number]
                    self.largest = max(self.largest, len(data) + self._overhead)
                    if packet.number > self.latest.number:
                        self.latest = packet


async def serve(link: Link) -> None:
    """Echo UDP and accept TCP on the link's addresses, for as long as the event loop runs."""
    loop = asyncio.get_running_loop()
    for address in link.addresses:
        datagrams = open_socket(link, address, UDP, PORT)
        loop.add_reader(datagrams, _answer, datagrams, collections.Counter[object]())
        await asyncio.start_server(lambda _, writer: writer.close(), sock=open_socket(link, address, TCP, PORT))


def _answer(server: socket.socket, received: collections.Counter[object]) -> None:
    """Echo the waiting packets. ``received`` has the number of counted packets by sender."""
    with contextlib.suppress(OSError):
        while True:
            data, sender = server.recvfrom(MAX_PACKET)
            packet = _parse(data)
            # Ignore packets from another server's port, or one forged packet would bounce between two probes forever.
            if packet is None or sender[1] == PORT:
                continue
            if packet.is_counted:
                received[sender] += 1
            else:
                packet = packet._replace(received=received[sender] % WRAP, overflows=overflows(server) % WRAP)
            server.sendto(_HEADER.pack(*packet) + data[_HEADER.size :], _flags(packet), sender)


def _parse(data: bytes) -> Packet | None:
    return Packet(*_HEADER.unpack_from(data)) if len(data) >= _HEADER.size else None


def _flags(packet: Packet) -> int:
    """Return the flags for sending a packet. A packet that measures loss tells the kernel that the neighbour is alive.

    That is true, because counting starts only after an answer. Without the flag the kernel would repeat ARP during the
    count, and a lost ARP packet would add to the measured loss.
    """
    return _MSG_CONFIRM if packet.is_counted else 0
