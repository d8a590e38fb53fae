"""Packet sockets (packet(7)), for ARP, NDP and DHCP on a link that has no address yet."""

import errno
import select
import socket
import struct
import time
from collections.abc import Iterator, Sequence
from typing import Self

from dragoman_kit.netlink._socket_filters import ACCEPT, DROP, JUMP_IF_EQUAL, LOAD_BYTE, attach

IPV4, ARP, IPV6 = 0x0800, 0x0806, 0x86DD
BROADCAST = b"\xff" * 6

_SOL_PACKET, _ADD_MEMBERSHIP = 263, 1
_MAX_BYTES = 4096
_MAX_LATE_READS = 256
"""About what a socket's buffer holds. The limit keeps a flood from prolonging a wait for ever."""
_ALL_PROTOCOLS = 0x0003
_SOURCE_AT, _PROTOCOL_AT, _PAYLOAD_AT = 6, 12, 14
"""Offsets in an Ethernet frame, which begins with the destination's MAC."""


class PacketSocket:
    """Sends and receives one Ethernet protocol on a link of the calling thread's namespace. Raises ``OSError``.

    ``match`` maps offsets in the payload to the bytes expected there. The kernel drops all other packets, so a busy
    link costs nothing.
    """

    _TYPE = socket.SOCK_DGRAM

    def __init__(self, name: str, protocol: int, match: dict[int, int]) -> None:
        self.protocol = protocol
        self._name = name
        try:
            self._socket = socket.socket(socket.AF_PACKET, self._TYPE | socket.SOCK_NONBLOCK)
        except PermissionError:
            raise OSError(errno.EACCES, "the agent lacks the capability CAP_NET_RAW") from None
        try:
            self._filter(match)
            self._socket.bind((name, protocol))
        except OSError:
            self._socket.close()
            raise
        self.mac: bytes = self._socket.getsockname()[4]

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc_info: object) -> None:
        self._socket.close()

    def fileno(self) -> int:
        """Return the socket's file descriptor."""
        return self._socket.fileno()

    def join(self, index: int, group: bytes) -> None:
        """Receive a multicast MAC on the link with that index while this socket is open."""
        self._socket.setsockopt(_SOL_PACKET, _ADD_MEMBERSHIP, struct.pack("=iHH8s", index, 0, len(group), group))

    def set_mark(self, mark: int) -> None:
        """Mark the packets that this socket sends, so that nftables can recognize them."""
        self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, mark)

    def send(self, payload: bytes, mac: bytes) -> bool:
        """Send a packet, and return False if the link has dropped it."""
        try:
            self._socket.sendto(payload, (self._name, self.protocol, 0, 0, mac))
        except OSError as error:
            if error.errno not in (errno.ENOBUFS, errno.EAGAIN):
                raise
            return False
        return True

    def read(self) -> tuple[bytes, bytes] | None:
        """Return a waiting packet and its sender's MAC; None if it was for another VLAN or host."""
        payload, (name, _, type_, _, mac) = self._socket.recvfrom(_MAX_BYTES)
        return (payload, mac) if name == self._name and type_ != socket.PACKET_OTHERHOST else None

    def _filter(self, match: dict[int, int]) -> None:
        program = []
        for offset, value in match.items():
            # Classic BPF: load the byte, and skip the DROP if it has the expected value.
            program += [(LOAD_BYTE, 0, 0, offset), (JUMP_IF_EQUAL, 1, 0, value), DROP]
        attach(self._socket, [*program, ACCEPT])


class PortSocket(PacketSocket):
    """Sends and receives on a bridge's port on behalf of the host with ``mac``, which is behind that bridge."""

    _TYPE = socket.SOCK_RAW

    def __init__(self, name: str, protocol: int, match: dict[int, int], mac: bytes) -> None:
        in_frame = dict(enumerate(protocol.to_bytes(2), _PROTOCOL_AT))
        for offset, value in match.items():
            in_frame[_PAYLOAD_AT + offset] = value
        # Only a socket for all protocols gets a frame before the bridge takes it.
        super().__init__(name, _ALL_PROTOCOLS, in_frame)
        self.protocol = protocol
        self.mac = mac

    def send(self, payload: bytes, mac: bytes) -> bool:
        """Send a packet from the host's MAC, since a spoof check or a switch may drop any other."""
        return super().send(mac + self.mac + self.protocol.to_bytes(2) + payload, mac)

    def read(self) -> tuple[bytes, bytes] | None:
        """Return a waiting packet and its sender's MAC; None if it was for another host."""
        frame = self._socket.recv(_MAX_BYTES)
        if frame[:_SOURCE_AT] not in (self.mac, BROADCAST):
            return None
        return frame[_PAYLOAD_AT:], frame[_SOURCE_AT:_PROTOCOL_AT]


def receive(sockets: Sequence[PacketSocket], seconds: float) -> Iterator[tuple[int, bytes, bytes]]:
    """Yield the protocol, payload and sender's MAC of each packet that arrives within ``seconds``."""
    deadline = time.monotonic() + seconds
    by_descriptor = {packet_socket.fileno(): packet_socket for packet_socket in sockets}
    poll = select.poll()
    for descriptor in by_descriptor:
        poll.register(descriptor, select.POLLIN)

    # A busy agent may get no CPU until the deadline, so it still reads what has arrived by then.
    late_reads = 0
    while late_reads < _MAX_LATE_READS:
        left = deadline - time.monotonic()
        ready = poll.poll(max(left, 0) * 1000)
        if left <= 0:
            if not ready:
                return
            late_reads += 1
        for descriptor, _ in ready:
            if packet := by_descriptor[descriptor].read():
                yield by_descriptor[descriptor].protocol, *packet


def checksum(data: bytes) -> bytes:
    """Return the Internet checksum (RFC 1071) of an even number of bytes that are not all zero."""
    # The one's complement sum of the 16-bit words is the whole number modulo 0xFFFF. Negating it complements it.
    return (-int.from_bytes(data) % 0xFFFF).to_bytes(2)
