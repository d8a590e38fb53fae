"""The exchanges of a DHCPv4 client (RFC 2131). ``renewal`` decides when to send them.

pyroute2 encodes the requests. Its decoder knows neither split options nor option overload, so replies are parsed here.
"""

import ipaddress
import secrets
import socket
import struct
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

lazy from pyroute2.dhcp.dhcp4msg import dhcp4msg

from dragoman_kit.pod._dhcp import timing
from dragoman_kit.pod._packets import BROADCAST, IPV4, PacketSocket, PortSocket, checksum, receive

_DISCOVER, _OFFER, _REQUEST, _DECLINE, _ACK, _NAK, _RELEASE = range(1, 8)
_SERVER_PORT, _CLIENT_PORT = 67, 68
_UDP = 17
# The IP and UDP headers together, and the shortest BOOTP message (RFC 1542, section 2.1).
_HEADER_BYTES, _MIN_BYTES = 28, 300
_BROADCAST_FLAG = 0x8000
_NO_ADDRESS, _EVERYONE = "0.0.0.0", "255.255.255.255"  # noqa: S104 - nothing listens on it
_BOOTREPLY, _COOKIE = b"\x02", bytes([99, 130, 83, 99])
# Where the fields of a message are (RFC 2131, figure 1). The options begin after the magic cookie.
_YIADDR = slice(16, 20)
_SNAME = slice(44, 108)
_FILE = slice(108, 236)
_MAGIC = slice(236, 240)
_OPTIONS = 240
# Option codes (RFC 2132; classless routes: RFC 3442).
_PAD = 0
_MASK = 1
_ROUTER = 3
_LEASE_TIME = 51
_OVERLOAD = 52
_TYPE = 53
_SERVER_ID = 54
_MESSAGE = 56
_RENEWAL_TIME = 58
_REBINDING_TIME = 59
_CLASSLESS_ROUTES = 121
_END = 255
_REQUESTED = [_MASK, _CLASSLESS_ROUTES, _ROUTER, _LEASE_TIME, _RENEWAL_TIME, _REBINDING_TIME]
_MIN_REPLY_BYTES, _MAX_REPLY_BYTES = 576, 1500
"""The range of the reply size that the client offers to accept. Every DHCP client must accept 576 bytes."""
_MIN_ACK_SECONDS = 3.0
"""The least time to wait for the DHCPACK after an offer."""
_STOP_SECONDS = 0.2
"""How often a waiting client checks whether to stop."""
_MIN_LEASE_SECONDS = 4
"""A shorter lease is treated as if it were this long."""


class LeaseRefused(Exception):
    """The server answered DHCPNAK: the address must not be used any more."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Lease:
    """A lease from a DHCP server. Times are those of ``time.monotonic``, which all processes of one boot share."""

    address: str
    """The address in CIDR form."""
    routes: Sequence[Sequence[str]]
    """Each is a destination and a gateway ("" for on-link)."""
    server: str
    """The server's IP address."""
    server_mac: str
    """The MAC that the reply came from, as hex digits without separators."""
    renew_at: float
    """From when the client asks this server to extend the lease (T1)."""
    rebind_at: float
    """From when the client asks any server, by broadcast (T2)."""
    expires_at: float

    @property
    def ip(self) -> str:
        """The address without its prefix length."""
        return self.address.partition("/")[0]


def _new_xid() -> int:
    return secrets.randbits(32)


@dataclass(slots=True)
class Acquisition:
    """A client's effort to get a lease, which may take many calls of ``Client.acquire``."""

    began: float = field(default_factory=time.monotonic)
    backoff: timing.Backoff = field(default_factory=timing.Backoff)
    xid: int = field(default_factory=_new_xid)
    """The transaction ID. It stays until an offer is taken, so a call accepts a late offer for the previous call."""
    secs: int = 0
    """The field ``secs`` (seconds since ``began``) of the latest DHCPDISCOVER.

    The DHCPREQUEST must repeat it (RFC 2131, section 3.1).
    """


def open_socket(name: str, guest_mac: str | None = None) -> PacketSocket:
    """Open a socket for DHCP on a link of the calling thread's namespace.

    With ``guest_mac``, the socket acts for the virtual machine (the *guest*) that has taken over the link.
    """
    # The socket receives only packets that have these bytes at these offsets: IPv4 without options, the protocol UDP,
    # and both bytes of the destination port.
    replies = {0: 0x45, 9: _UDP, 22: 0, 23: _CLIENT_PORT}
    if guest_mac:
        return PortSocket(name, IPV4, replies, bytes.fromhex(guest_mac.replace(":", "")))
    return PacketSocket(name, IPV4, replies)


@dataclass(frozen=True, slots=True)
class Client:
    """Exchanges messages with DHCP servers over one link.

    Methods raise ``OSError``; ``TimeoutError`` if there is no usable answer in time or ``stopped`` is set.
    """

    socket: PacketSocket
    client_id: str
    """If empty, the MAC identifies the client."""
    broadcast: bool
    """Whether to ask servers to broadcast their offers."""
    stopped: threading.Event
    mtu: int = _MIN_REPLY_BYTES
    """Servers leave out the options that do not fit into this many bytes."""
    host_name: str = ""
    """Sent to the server unless it is empty."""

    @property
    def is_for_guest(self) -> bool:
        """Whether it asks on behalf of a virtual machine."""
        return isinstance(self.socket, PortSocket)

    def acquire(self, seconds: float, preferred: str | None = None, *, acquisition: Acquisition | None = None) -> Lease:
        """Get a new lease, for the ``preferred`` address if the server agrees. Also raises ``LeaseRefused``.

        Waits ``seconds`` for an offer. Calls with the same ``acquisition`` continue its delays and its ``secs``.
        """
        acquisition = acquisition or Acquisition()
        deadline = time.monotonic() + seconds
        xid = acquisition.xid
        backoff = acquisition.backoff

        def discover() -> None:
            acquisition.secs = timing.secs(acquisition.began, time.monotonic())
            packet = self._packet(xid, _DISCOVER, secs=acquisition.secs, requested_ip=preferred, **self._own_options())
            self.socket.send(packet, BROADCAST)

        offer = self._exchange(xid, discover, backoff, _OFFER, deadline)
        acquisition.xid = _new_xid()  # For the next call. The request below belongs to the offer's transaction.

        def request() -> None:
            chosen: dict[str, Any] = {"requested_ip": offer.ip, "server_id": offer.server}
            packet = self._packet(xid, _REQUEST, secs=acquisition.secs, **chosen, **self._own_options())
            self.socket.send(packet, BROADCAST)

        # The request goes out at once. The backoff's delay is not reset, so that a server that offers and then fails or
        # refuses is asked less and less often.
        now = time.monotonic()
        backoff.due_at = now
        return self._exchange(xid, request, backoff, _ACK, max(deadline, now + _MIN_ACK_SECONDS), offer.server)

    def renew(self, lease: Lease, seconds: float) -> Lease:
        """Extend a lease with its server, or with any after the rebinding time. Also raises ``LeaseRefused``."""
        now, xid = time.monotonic(), _new_xid()
        if now < lease.rebind_at:
            to, mac = lease.server, bytes.fromhex(lease.server_mac)
        else:
            to, mac = _EVERYONE, BROADCAST

        def request() -> None:
            # ``secs`` counts from the lease's renewal time, so it continues across attempts and across agents.
            secs = timing.secs(lease.renew_at, time.monotonic())
            self.socket.send(self._packet(xid, _REQUEST, lease.ip, to, secs=secs, **self._own_options()), mac)

        return self._exchange(xid, request, timing.EverySecond(), _ACK, now + seconds)

    def release(self, lease: Lease) -> None:
        """Return the address to the server."""
        packet = self._packet(_new_xid(), _RELEASE, lease.ip, lease.server, server_id=lease.server)
        self.socket.send(packet, bytes.fromhex(lease.server_mac))

    def decline(self, lease: Lease) -> None:
        """Report that another host uses the address."""
        packet = self._packet(_new_xid(), _DECLINE, requested_ip=lease.ip, server_id=lease.server)
        self.socket.send(packet, BROADCAST)

    def _own_options(self) -> dict[str, Any]:
        """Return the options of each DHCPDISCOVER and DHCPREQUEST."""
        return {
            "parameter_list": _REQUESTED,
            "max_msg_size": min(max(self.mtu, _MIN_REPLY_BYTES), _MAX_REPLY_BYTES),
            "host_name": self.host_name,
        }

    def _exchange(
        self,
        xid: int,
        send: Callable[[], None],
        schedule: timing.Backoff | timing.EverySecond,
        expected: int,
        deadline: float,
        server: str | None = None,
    ) -> Lease:
        """Call ``send`` whenever a message is due, until a reply of the ``expected`` type arrives.

        With ``server``, replies from other servers are ignored.
        """
        began = time.monotonic()
        while (now := time.monotonic()) < deadline and not self.stopped.is_set():
            if now >= schedule.due_at:
                send()
                schedule.record_send(now)

            timeout = min(deadline - now, schedule.due_at - now, _STOP_SECONDS)
            for _, payload, sender in receive([self.socket], timeout):
                # Bytes 2 and 3 of the IP header are the packet's length. Bytes 4 to 7 of the message are its xid.
                message = payload[_HEADER_BYTES : int.from_bytes(payload[2:4])]
                if message[4:8] != xid.to_bytes(4):
                    continue
                if lease := parse_reply(message, expected, sender, began, server):
                    return lease
        raise TimeoutError("no DHCP server answered; check the server and the VLAN")

    def _packet(
        self, xid: int, type_: int, source: str = _NO_ADDRESS, to: str = _EVERYONE, *, secs: int = 0, **options: Any
    ) -> bytes:
        """Return a DHCP message of this type inside its UDP and IP headers. Empty options are left out."""
        mac = self.socket.mac.hex(":")
        # Type 1 is an Ethernet address, and type 0 any other identifier (RFC 2132, section 9.14).
        client_id = {"type": 0, "key": self.client_id.encode()} if self.client_id else {"type": 1, "key": mac}
        options = {"message_type": type_, "client_id": client_id} | {
            key: value for key, value in options.items() if value
        }
        flags = _BROADCAST_FLAG if self.broadcast and source == _NO_ADDRESS else 0
        message = {"xid": xid, "secs": secs, "flags": flags, "ciaddr": source, "chaddr": mac, "options": options}
        body = _encode(message).ljust(_MIN_BYTES, b"\0")

        # The IP header up to its checksum: version 4 without options, no type of service, the length, no fragments,
        # a TTL of 64, and the protocol. The UDP header has 8 bytes; its checksum of 0 means that there is none.
        ip_start = struct.pack("!BBHIBB", 0x45, 0, _HEADER_BYTES + len(body), 0, 64, _UDP)
        addresses = socket.inet_aton(source) + socket.inet_aton(to)
        udp = struct.pack("!HHHH", _CLIENT_PORT, _SERVER_PORT, 8 + len(body), 0)
        return ip_start + checksum(ip_start + addresses) + addresses + udp + body


def parse_reply(data: bytes, expected: int, sender: bytes, began: float, server: str | None = None) -> Lease | None:
    """Return the lease in a message of the ``expected`` type; None if it is another, malformed, or not from ``server``.

    The lease's times count from ``began``. Raises ``LeaseRefused`` for a DHCPNAK in place of a DHCPACK.
    """
    try:
        options = _options(data)
        type_, replier = options[_TYPE][0], _address(options[_SERVER_ID])
        if server not in (None, replier):
            return None
        if type_ == _NAK and expected == _ACK:
            text = options.get(_MESSAGE, b"").rstrip(b"\0").decode(errors="replace")
            raise LeaseRefused(f"DHCP server {replier} refused the request: {text!r}")
        return _lease(_address(data[_YIADDR]), options, sender, began) if type_ == expected else None
    except ValueError, LookupError:
        return None


def _options(data: bytes) -> dict[int, bytes]:
    """Return the options of a reply by code. The parts of a split one are joined in the order of RFC 3396."""
    if data[:1] != _BOOTREPLY or data[_MAGIC] != _COOKIE:
        raise ValueError("not a DHCP reply")
    options: dict[int, bytes] = {}
    _read_field(data[_OPTIONS:], options)
    # The bits of the option "overload" say which of the fields "file" and "sname" hold further options.
    overload = int.from_bytes(options.get(_OVERLOAD, b"")[:1])
    for bit, part in ((1, _FILE), (2, _SNAME)):
        if overload & bit:
            _read_field(data[part], options)
    return options


def _read_field(data: bytes, options: dict[int, bytes]) -> None:
    """Add the options in one field of a message to ``options``."""
    # Each option is a byte with its code, a byte with its length, and the value.
    while data := data.lstrip(bytes([_PAD])):
        code = data[0]
        if code == _END:
            break
        end = 2 + data[1]
        if end > len(data):
            raise ValueError(f"option {code} is truncated")
        options[code] = options.get(code, b"") + data[2:end]
        data = data[end:]


def _address(value: bytes) -> str:
    """Return the first address of an option. Servers also repeat options that have a single value."""
    return str(ipaddress.IPv4Address(value[:4]))


def _seconds(value: bytes) -> int:
    if len(value) < 4:
        raise ValueError("a time has four bytes")
    return int.from_bytes(value[:4])


def _optional_seconds(options: dict[int, bytes], code: int) -> int:
    """Return the time in an option, or 0 if the server has left it out."""
    value = options.get(code)
    return _seconds(value) if value else 0


def _lease(ip: str, options: dict[int, bytes], sender: bytes, began: float) -> Lease | None:
    """Return the lease that a reply describes, or None if its address cannot be used."""
    mask = _address(options[_MASK]) if _MASK in options else "32"
    address = ipaddress.IPv4Interface(f"{ip}/{mask}")
    if address.ip.is_unspecified or address.ip.is_multicast or address.ip.is_loopback:
        return None

    # Times that the server leaves out or sets to 0 default to 7/8 and 1/2 of the lease (RFC 2131, section 4.4.5).
    seconds = max(_seconds(options[_LEASE_TIME]), _MIN_LEASE_SECONDS)
    latest_rebind = seconds * 7 / 8
    rebind = min(_optional_seconds(options, _REBINDING_TIME) or latest_rebind, latest_rebind)
    renew = min(_optional_seconds(options, _RENEWAL_TIME) or seconds / 2, rebind)

    # RFC 3442: classless routes replace the router option.
    routes = list(_classless_routes(options.get(_CLASSLESS_ROUTES, b"")))
    has_router = any(options.get(_ROUTER, b"")[:4])  # 0.0.0.0 is no router.
    if has_router and not routes:
        routes = [("0.0.0.0/0", _address(options[_ROUTER]))]

    return Lease(
        address=str(address),
        routes=routes,
        server=_address(options[_SERVER_ID]),
        server_mac=sender.hex(),
        renew_at=began + renew,
        rebind_at=began + rebind,
        expires_at=began + seconds,
    )


def _classless_routes(data: bytes) -> Iterator[tuple[str, str]]:
    """Yield the destination and the gateway of each route in the option of RFC 3442.

    A route is encoded as its prefix length, only the bytes of the destination that the prefix covers, and the gateway.
    """
    while data:
        end = 1 + (data[0] + 7) // 8
        network = ipaddress.IPv4Network((data[1:end].ljust(4, b"\0"), data[0]), strict=False)
        gateway = ipaddress.IPv4Address(data[end : end + 4])
        yield str(network), "" if gateway.is_unspecified else str(gateway)
        data = data[end + 4 :]


def _encode(content: dict[str, Any]) -> bytes:
    return bytes(dhcp4msg(content).encode().buf)
