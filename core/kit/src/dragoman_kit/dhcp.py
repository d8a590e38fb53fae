"""The exchanges of a DHCPv4 client (RFC 2131). pyroute2 encodes the messages; ``leases`` decides when to send them."""

from __future__ import annotations

import ipaddress
import secrets
import socket
import struct
import threading
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from dragoman_kit.packets import BROADCAST, IPV4, PacketSocket, checksum, receive

_DISCOVER, _OFFER, _REQUEST, _DECLINE, _ACK, _NAK, _RELEASE = range(1, 8)
_SERVER_PORT, _CLIENT_PORT, _UDP = 67, 68, 17
_HEADER_BYTES, _MIN_BYTES = 28, 300
_BROADCAST_FLAG = 0x8000
_NO_ADDRESS, _EVERYONE = "0.0.0.0", "255.255.255.255"  # noqa: S104 - nothing listens on it
# Mask, classless routes, router, and the lease, renewal and rebinding times.
_OPTIONS = [1, 121, 3, 51, 58, 59]
_RETRANSMIT_SECONDS = 1.0
_MIN_LEASE_SECONDS = 4
_U32 = 0xFFFFFFFF


class LeaseRefused(Exception):
    """The server answered DHCPNAK: the address must not be used any more."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Lease:
    """An address in CIDR form and its routes, each a destination and a gateway ("" for on-link).

    Times are those of ``time.monotonic``, which all processes of one boot share.
    """

    address: str
    routes: Sequence[Sequence[str]]
    server: str
    server_mac: str
    renew_at: float
    rebind_at: float
    expires_at: float

    @property
    def ip(self) -> str:
        """The address without its prefix length."""
        return self.address.partition("/")[0]


def open_socket(name: str) -> PacketSocket:
    """Open a socket for DHCP on a link of the calling thread's namespace."""
    return PacketSocket(name, IPV4, {0: 0x45, 9: _UDP, 22: 0, 23: _CLIENT_PORT})


@dataclass(frozen=True, slots=True)
class Client:
    """``client_id`` empty: the MAC identifies the client. ``broadcast``: ask servers to broadcast their offers.

    Methods raise ``OSError``; ``TimeoutError`` if there is no usable answer in time or ``stopped`` is set.
    """

    socket: PacketSocket
    client_id: str
    broadcast: bool
    stopped: threading.Event

    def acquire(self, seconds: float, preferred: str | None = None) -> Lease:
        """Get a new lease, for the ``preferred`` address if the server agrees. Also raises ``LeaseRefused``."""
        deadline, xid = time.monotonic() + seconds, secrets.randbits(32)
        discover = self._packet(xid, _DISCOVER, requested_ip=preferred, parameter_list=_OPTIONS)
        offer = self._exchange(xid, discover, BROADCAST, _OFFER, deadline)
        request = self._packet(xid, _REQUEST, requested_ip=offer.ip, server_id=offer.server, parameter_list=_OPTIONS)
        return self._exchange(xid, request, BROADCAST, _ACK, deadline + _RETRANSMIT_SECONDS, offer.server)

    def renew(self, lease: Lease, seconds: float) -> Lease:
        """Extend a lease with its server, or with any after the rebinding time. Also raises ``LeaseRefused``."""
        now, xid = time.monotonic(), secrets.randbits(32)
        to, mac = (lease.server, bytes.fromhex(lease.server_mac)) if now < lease.rebind_at else (_EVERYONE, BROADCAST)
        request = self._packet(xid, _REQUEST, lease.ip, to, parameter_list=_OPTIONS)
        return self._exchange(xid, request, mac, _ACK, now + seconds)

    def release(self, lease: Lease) -> None:
        """Return the address to the server."""
        packet = self._packet(secrets.randbits(32), _RELEASE, lease.ip, lease.server, server_id=lease.server)
        self.socket.send(packet, bytes.fromhex(lease.server_mac))

    def decline(self, lease: Lease) -> None:
        """Report that another host uses the address."""
        packet = self._packet(secrets.randbits(32), _DECLINE, requested_ip=lease.ip, server_id=lease.server)
        self.socket.send(packet, BROADCAST)

    def _exchange(
        self, xid: int, packet: bytes, mac: bytes, expected: int, deadline: float, server: str | None = None
    ) -> Lease:
        began = time.monotonic()
        while (left := deadline - time.monotonic()) > 0 and not self.stopped.is_set():
            self.socket.send(packet, mac)
            for _, payload, sender in receive([self.socket], min(left, _RETRANSMIT_SECONDS)):
                message = payload[_HEADER_BYTES:]
                if message[4:8] == xid.to_bytes(4) and (lease := parse_reply(message, expected, sender, began, server)):
                    return lease
        raise TimeoutError("no DHCP server answered; check the server and the VLAN")

    def _packet(self, xid: int, type_: int, source: str = _NO_ADDRESS, to: str = _EVERYONE, **options: Any) -> bytes:
        mac = self.socket.mac.hex(":")
        client_id = {"type": 0, "key": self.client_id.encode()} if self.client_id else {"type": 1, "key": mac}
        options = {"message_type": type_, "client_id": client_id} | {k: v for k, v in options.items() if v}
        flags = _BROADCAST_FLAG if self.broadcast and source == _NO_ADDRESS else 0
        message = _message({"xid": xid, "flags": flags, "ciaddr": source, "chaddr": mac, "options": options})
        body = bytes(message.encode().buf).ljust(_MIN_BYTES, b"\0")
        start = struct.pack("!BBHIBB", 0x45, 0, _HEADER_BYTES + len(body), 0, 64, _UDP)
        addresses = socket.inet_aton(source) + socket.inet_aton(to)
        udp = struct.pack("!HHHH", _CLIENT_PORT, _SERVER_PORT, 8 + len(body), 0)
        return start + checksum(start + addresses) + addresses + udp + body


def parse_reply(data: bytes, expected: int, sender: bytes, began: float, server: str | None = None) -> Lease | None:
    """Return the lease in a message of the ``expected`` type; None if it is another, malformed, or not from ``server``.

    The lease's times count from ``began``. Raises ``LeaseRefused`` for a DHCPNAK in place of a DHCPACK.
    """
    try:
        message = _message(buf=data).decode()
        options = message["options"]
        if server not in (None, options["server_id"]):
            return None
        if options["message_type"] == _NAK and expected == _ACK:
            raise LeaseRefused(
                f"DHCP server {options['server_id']} refused the request: {options.get('message', '')!r}"
            )
        return _lease(message["yiaddr"], options, sender, began) if options["message_type"] == expected else None
    except (ValueError, TypeError, LookupError, struct.error):
        return None


def _lease(ip: str, options: dict[str, Any], sender: bytes, began: float) -> Lease | None:
    address = ipaddress.IPv4Interface(f"{ip}/{options.get('subnet_mask', 32)}")
    if address.ip.is_unspecified or address.ip.is_multicast or address.ip.is_loopback:
        return None
    seconds = max(options["lease_time"] & _U32, _MIN_LEASE_SECONDS)
    rebind = min(options.get("rebinding_time", 0) & _U32 or seconds, seconds * 7 / 8)
    renew = min(options.get("renewal_time", 0) & _U32 or seconds / 2, rebind)
    # RFC 3442: classless routes replace the router option.
    routes = list(_classless_routes(bytes(options.get("classless_static_route", ()))))
    return Lease(
        address=str(address),
        routes=routes or [("0.0.0.0/0", router) for router in options.get("router", ())[:1]],
        server=options["server_id"],
        server_mac=sender.hex(),
        renew_at=began + renew,
        rebind_at=began + rebind,
        expires_at=began + seconds,
    )


def _classless_routes(data: bytes) -> Iterator[tuple[str, str]]:
    while data:
        end = 1 + (data[0] + 7) // 8
        network = ipaddress.IPv4Network((data[1:end].ljust(4, b"\0"), data[0]), strict=False)
        gateway = ipaddress.IPv4Address(data[end : end + 4])
        yield str(network), "" if gateway.is_unspecified else str(gateway)
        data = data[end + 4 :]


def _message(content: dict[str, Any] | None = None, buf: bytes = b"") -> Any:
    from pyroute2.dhcp.dhcp4msg import dhcp4msg  # noqa: PLC0415 - only nodes that use DHCP pay for the import

    return dhcp4msg(content, buf=buf)
