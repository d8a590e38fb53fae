"""Reads and writes a pod's table of tracked connections (conntrack) through netlink. All calls raise ``OSError``.

A link's network policy rules treat a connection as ingress or egress by the direction of its conntrack entry. This
module lets the plugin correct the entries of connections that were open before the pod got its first rules.
"""

import contextlib
import socket
import struct
from collections.abc import Container
from ipaddress import IPv4Address, IPv6Address, ip_address
from pathlib import Path
from typing import Final, NamedTuple

from dragoman_hookspecs import Netns
from dragoman_kit import netns
from dragoman_kit.netlink import NLM_F_ACK, NLM_F_CREATE, NLM_F_DUMP, NLM_F_EXCL, Rtnl, nfnetlink
from dragoman_kit.netlink.nfnetlink import descend, nested
from dragoman_kit.netlink.nlattr import pack

UNKNOWN_DIRECTION: Final = 100
"""The conntrack label, a bit's number, for a connection that was open before it was tracked.

A label is used instead of the packet mark, because the mark belongs to the pod's own programs.
"""

# Message types and attribute types, from linux/netfilter/nfnetlink_conntrack.h.
_CTNETLINK: Final = 1 << 8  # the high byte of a message type is its subsystem
_NEW, _GET, _DELETE = _CTNETLINK | 0, _CTNETLINK | 1, _CTNETLINK | 2
# The attributes of an entry (CTA_*).
_ORIGINAL, _REPLY, _STATUS, _PROTOINFO, _TIMEOUT, _LABELS, _FILTER = 1, 2, 3, 4, 7, 22, 25
# The two parts of a tuple, which is the value of _ORIGINAL or _REPLY.
_ADDRESSES, _PORTS = 1, 2
_ADDRESS_KEYS: Final = {4: (1, 2), 6: (3, 4)}
"""The attribute types of the source and the destination address, by IP version."""
# Inside _PORTS.
_PROTOCOL, _SOURCE_PORT, _DESTINATION_PORT = 1, 2, 3
# _TCP is inside _PROTOINFO, and the others are inside _TCP.
_TCP, _TCP_STATE, _TCP_FLAGS_ORIGINAL, _TCP_FLAGS_REPLY = 1, 1, 4, 5
# Inside _FILTER, with the flag that makes a dump compare the protocol.
_FILTER_ORIGINAL, _BY_PROTOCOL = 1, 1 << 3

_ANSWERED_ASSURED_CONFIRMED: Final = 0b1110
"""The status bits IPS_SEEN_REPLY, IPS_ASSURED and IPS_CONFIRMED, which an established connection has."""
_WITH_PORTS: Final = (socket.IPPROTO_TCP, socket.IPPROTO_UDP, socket.IPPROTO_SCTP)
_TCP_ESTABLISHED: Final = 3
_BE_LIBERAL: Final = 0x08
"""Sequence numbers are not checked. The kernel sets this for a connection whose handshake it has missed."""
_TIMEOUT_SECONDS: Final[dict[int, int]] = {socket.IPPROTO_TCP: 432000, socket.IPPROTO_UDP: 120}
"""The kernel's defaults for an idle connection."""


class Flow(NamedTuple):
    """One direction of a connection."""

    protocol: int
    source: IPv4Address | IPv6Address
    source_port: int
    destination: IPv4Address | IPv6Address
    destination_port: int

    @property
    def reply(self) -> Flow:
        """The other direction."""
        return Flow(self.protocol, self.destination, self.destination_port, self.source, self.source_port)


class Entry(NamedTuple):
    """A tracked connection."""

    original: Flow
    """The direction of the first packet that was tracked."""
    is_translated: bool
    """Whether NAT applies to it."""
    missed_handshake: bool
    """Whether it is a TCP connection whose handshake the kernel has not seen."""
    has_unknown_direction: bool
    """Whether the rules have given it the label ``UNKNOWN_DIRECTION``."""


class Conntrack:
    """The conntrack table of one network namespace. ``netlink`` is a netfilter socket in that namespace."""

    def __init__(self, netlink: Rtnl) -> None:
        self._netlink = netlink

    def get(self, flow: Flow) -> Entry | None:
        """Return the entry that has this flow in either direction."""
        try:
            return _entry(nfnetlink.attributes(self._netlink.exchange(_about(_GET, flow))[0]))
        except FileNotFoundError:
            return None

    def entries(self) -> list[Entry]:
        """Return the entries of TCP, UDP and SCTP."""
        return self._dump(nfnetlink.message(socket.AF_UNSPEC), _WITH_PORTS)

    def udp_entries(self) -> list[Entry]:
        """Return the entries of UDP. From Linux 5.8, the kernel itself leaves out the others, which may be many."""
        udp = nested(_ORIGINAL, nested(_PORTS, pack(_PROTOCOL, bytes([socket.IPPROTO_UDP]))))
        by_protocol = nested(_FILTER, pack(_FILTER_ORIGINAL, struct.pack("=I", _BY_PROTOCOL)))
        requests = (nfnetlink.message(family, udp, by_protocol) for family in (socket.AF_INET, socket.AF_INET6))
        return [entry for request in requests for entry in self._dump(request, [socket.IPPROTO_UDP])]

    def delete(self, flow: Flow) -> None:
        """Remove the entry that has this flow, if there is one."""
        with contextlib.suppress(FileNotFoundError):
            self._netlink.exchange(_about(_DELETE, flow))

    def create(self, original: Flow, *, replace: bool) -> None:
        """Track an open connection. Raises ``FileExistsError`` or ``FileNotFoundError`` if a packet was quicker."""
        attributes = [
            _tuple(_REPLY, original.reply),
            pack(_STATUS, _ANSWERED_ASSURED_CONFIRMED.to_bytes(4)),
            pack(_TIMEOUT, _TIMEOUT_SECONDS[original.protocol].to_bytes(4)),
        ]
        if original.protocol == socket.IPPROTO_TCP:
            # Each value is the flags, and the mask of the flags to set.
            flags = (pack(key, bytes([_BE_LIBERAL, _BE_LIBERAL])) for key in (_TCP_FLAGS_ORIGINAL, _TCP_FLAGS_REPLY))
            attributes.append(nested(_PROTOINFO, nested(_TCP, pack(_TCP_STATE, bytes([_TCP_ESTABLISHED])), *flags)))

        creation = _about(_NEW, original, *attributes, flags=NLM_F_CREATE | NLM_F_EXCL)
        if replace:
            # Both requests go in one datagram, because a packet between them would create its own entry.
            self._netlink.exchange(_about(_DELETE, original), creation)
        else:
            self._netlink.exchange(creation)

    def _dump(self, request: bytes, protocols: Container[int]) -> list[Entry]:
        replies = map(nfnetlink.attributes, self._netlink.exchange((_GET, NLM_F_DUMP, request)))
        return [_entry(reply) for reply in replies if descend(reply, _ORIGINAL, _PORTS)[_PROTOCOL][0] in protocols]


def table_use(namespace: Netns) -> tuple[int, int]:
    """Return the number of a pod's entries, and the limit."""
    with netns.opened(namespace) as handle, netns.entered(handle):
        count, limit = (Path(f"/proc/sys/net/netfilter/nf_conntrack_{name}").read_text() for name in ("count", "max"))
    return int(count), int(limit)


def _about(type_: int, flow: Flow, *attributes: bytes, flags: int = 0) -> tuple[int, int, bytes]:
    """Return the type, flags and payload of a netlink request about the entry of one flow."""
    family = socket.AF_INET if flow.source.version == 4 else socket.AF_INET6
    return type_, NLM_F_ACK | flags, nfnetlink.message(family, _tuple(_ORIGINAL, flow), *attributes)


def _tuple(type_: int, flow: Flow) -> bytes:
    """Encode a flow as a conntrack tuple."""
    source, destination = _ADDRESS_KEYS[flow.source.version]
    return nested(
        type_,
        nested(_ADDRESSES, pack(source, flow.source.packed), pack(destination, flow.destination.packed)),
        nested(
            _PORTS,
            pack(_PROTOCOL, bytes([flow.protocol])),
            pack(_SOURCE_PORT, flow.source_port.to_bytes(2)),
            pack(_DESTINATION_PORT, flow.destination_port.to_bytes(2)),
        ),
    )


def _entry(attributes: dict[int, bytes]) -> Entry:
    original = _flow(attributes, _ORIGINAL)
    flags = descend(attributes, _PROTOINFO, _TCP).get(_TCP_FLAGS_ORIGINAL, b"\0")[0]
    # The labels are a bitmap of 128 bits, in the machine's unsigned longs.
    label_words = [value for (value,) in struct.iter_unpack("@L", attributes.get(_LABELS, bytes(16)))]
    word, bit = divmod(UNKNOWN_DIRECTION, 8 * struct.calcsize("@L"))
    return Entry(
        original,
        is_translated=_flow(attributes, _REPLY) != original.reply,
        missed_handshake=bool(flags & _BE_LIBERAL),
        has_unknown_direction=bool(label_words[word] & (1 << bit)),
    )


def _flow(attributes: dict[int, bytes], direction: int) -> Flow:
    addresses, ports = (descend(attributes, direction, key) for key in (_ADDRESSES, _PORTS))
    # In both IP versions, the source address has the lower attribute type.
    source, destination = (ip_address(addresses[key]) for key in sorted(addresses))
    source_port, destination_port = (int.from_bytes(ports[key]) for key in (_SOURCE_PORT, _DESTINATION_PORT))
    return Flow(ports[_PROTOCOL][0], source, source_port, destination, destination_port)
