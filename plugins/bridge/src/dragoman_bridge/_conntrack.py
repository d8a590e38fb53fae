"""Reads from the kernel's connection tracking which connections the node masquerades (nfnetlink_conntrack.h)."""

import socket
from collections.abc import Iterable, Iterator
from ipaddress import IPv4Address, IPv6Address, ip_address
from typing import NamedTuple

from dragoman_kit.netlink import Rtnl, nfnetlink

type Address = IPv4Address | IPv6Address

_GET = 0x101  # IPCTNL_MSG_CT_GET, in the subsystem ctnetlink
_ORIGINAL, _REPLY, _STATUS, _STATUS_MASK = 1, 2, 3, 26  # the attribute types of an entry
_ADDRESSES = 1  # the attribute of a direction that has its source and destination address
_SNAT, _DNAT = 0x10, 0x20  # bits of an entry's status


class Flow(NamedTuple):
    """One direction of a connection."""

    source: Address
    destination: Address


def masqueraded(netlink: Rtnl, addresses: Iterable[Address]) -> Iterator[Flow]:
    """Yield the connections of these addresses of which only the source address is rewritten. Raises ``OSError``."""
    wanted = [address.packed for address in addresses]
    # Ask only for connections with SNAT and without DNAT. Before Linux 5.15 the kernel ignores this filter.
    only_snat = nfnetlink.number(_STATUS, _SNAT), nfnetlink.number(_STATUS_MASK, _SNAT | _DNAT)
    for entry in netlink.stream(_GET, nfnetlink.message(socket.AF_UNSPEC, *only_snat)):
        if any(address in entry for address in wanted):  # Decoding is slow, and most entries are of other pods.
            original, reply = _flow(entry, _ORIGINAL), _flow(entry, _REPLY)
            # Without NAT, the reply's addresses mirror those of the original direction.
            source_rewritten = reply.destination != original.source
            destination_rewritten = reply.source != original.destination
            if source_rewritten and not destination_rewritten:
                yield original


def _flow(entry: bytes, direction: int) -> Flow:
    addresses = nfnetlink.descend(nfnetlink.attributes(entry), direction, _ADDRESSES)
    # The attribute type of the source is lower than that of the destination, for both IP versions.
    return Flow(*(ip_address(addresses[type_]) for type_ in sorted(addresses)))
