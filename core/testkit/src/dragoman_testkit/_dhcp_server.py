"""A minimal DHCP server for tests, which can change its offer at any time and inspect the messages that it received.

The *lab*, the tests that run in virtual machines, has the same test cases with dnsmasq as the server.
"""

import contextlib
import ipaddress
import select
import socket
import threading
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

_ADDRESS = "192.0.2.1"
# Message types and options of RFC 2132.
_DISCOVER, _OFFER, _REQUEST, _DECLINE, _ACK, _NAK, _RELEASE = 1, 2, 3, 4, 5, 6, 7
_TYPES = {_DISCOVER: "DISCOVER", _REQUEST: "REQUEST", _DECLINE: "DECLINE", _RELEASE: "RELEASE"}
_HOST_NAME = 12
_REQUESTED_ADDRESS = 50
_MESSAGE_TYPE = 53
_END = 255
_MAX_OPTION_BYTES = 255


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    """The lease that every client is offered. Clients are asked to renew it every second."""

    address: str = "192.0.2.50/24"
    routes: Sequence[tuple[str, str]] = ()
    """Pairs of destination and gateway."""
    seconds: int = 60
    refuses_others: bool = True
    """Whether a request for another address gets a DHCPNAK, or a DHCPACK with this one."""


@dataclass(frozen=True, slots=True)
class Received:
    """A client's message: its type as in RFC 2132 (``DISCOVER``), and the address that it names."""

    type: str
    ip: str | None
    mac: str = field(default="", compare=False)
    secs: int = field(default=0, compare=False)
    host_name: str | None = field(default=None, compare=False)


@dataclass(slots=True)
class DhcpServer:
    """The server's state: its current offer, and the messages received. It is silent while ``offer`` is None."""

    offer: Offer | None
    received: list[Received] = field(default_factory=list)
    transactions: set[bytes] = field(default_factory=set)
    """The transaction IDs of the messages in ``received``. A retransmission adds none."""

    def change(self, **changes: Any) -> None:
        """Change fields of the offer, and answer again."""
        self.offer = replace(self.offer or Offer(), **changes)

    def answer(self, request: bytes) -> bytes | None:
        """Return the reply to a message, if it gets one."""
        # The offsets are those of RFC 2131: transaction ID at 4, seconds at 8, client address at 12, MAC at 28, and
        # options at 240.
        client_options = dict(_options(request[240:]))
        type_ = client_options[_MESSAGE_TYPE][0]
        client_address = client_options.get(_REQUESTED_ADDRESS, request[12:16])
        ip = socket.inet_ntoa(client_address) if any(client_address) else None
        mac, secs = request[28:34].hex(":"), int.from_bytes(request[8:10])
        host_name = client_options[_HOST_NAME].decode() if _HOST_NAME in client_options else None
        self.received.append(Received(_TYPES[type_], ip, mac, secs, host_name))
        self.transactions.add(request[4:8])

        # The offer is read after the message is recorded. So if a test changes the offer and then sees a new message in
        # ``received``, that message has got the changed offer.
        offer = self.offer
        if offer is None or type_ not in (_DISCOVER, _REQUEST):
            return None

        address = ipaddress.IPv4Interface(offer.address)
        if type_ == _DISCOVER:
            reply_type = _OFFER
        elif offer.refuses_others and ip != str(address.ip):
            reply_type = _NAK
        else:
            reply_type = _ACK
        options = {
            _MESSAGE_TYPE: bytes([reply_type]),
            54: socket.inet_aton(_ADDRESS),  # server identifier
            51: offer.seconds.to_bytes(4),  # lease time
            58: (1).to_bytes(4),  # renewal time
            1: address.netmask.packed,  # subnet mask
            121: b"".join(_route(*route) for route in offer.routes),  # classless static routes
        }

        # The request's header, with the operation BOOTREPLY and the offered address at offset 16.
        header = b"\x02" + request[1:16] + address.ip.packed + request[20:240]
        return header + _encode_options(options)


@contextlib.contextmanager
def serving(link: str, offer: Offer | None) -> Iterator[DhcpServer]:
    """Serve on a link of the calling thread's namespace. The link must have the address 192.0.2.1."""
    server, stopped = DhcpServer(offer), threading.Event()

    def run() -> None:
        while not stopped.is_set():
            readable, _, _ = select.select([udp], [], [], 0.05)
            if not readable:
                continue
            if reply := server.answer(udp.recv(2048)):
                with contextlib.suppress(OSError):  # The link may have gone down.
                    udp.sendto(reply, ("255.255.255.255", 68))

    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, link.encode())
        udp.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
        udp.bind(("", 67))
        thread = threading.Thread(target=run, name="dhcp server")
        thread.start()
        try:
            yield server
        finally:
            stopped.set()
            thread.join()


def _options(data: bytes) -> Iterator[tuple[int, bytes]]:
    while data[0] != _END:
        code, length = data[0], data[1]
        yield code, data[2 : 2 + length]
        data = data[2 + length :]


def _encode_options(options: dict[int, bytes]) -> bytes:
    """Encode options. One that is too long is split into several (RFC 3396), and an empty one is left out."""
    encoded = b""
    for code, value in options.items():
        for start in range(0, len(value), _MAX_OPTION_BYTES):
            part = value[start : start + _MAX_OPTION_BYTES]
            encoded += bytes([code, len(part)]) + part
    return encoded + bytes([_END])


def _route(destination: str, gateway: str) -> bytes:
    """Encode a classless static route (RFC 3442), with only the bytes of the destination that its prefix covers."""
    network = ipaddress.IPv4Network(destination)
    significant = network.network_address.packed[: (network.prefixlen + 7) // 8]
    return bytes([network.prefixlen]) + significant + socket.inet_aton(gateway)
