"""Sets of IP addresses as sorted intervals, so that an IPv6 /64 costs no more than a /24.

An address is an integer. IPv4 addresses are numbered above all IPv6 addresses, so both families fit in one set.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Iterator

_IPV4 = 1 << 129


def parse(cidr: str) -> range:
    """Return the addresses of a network, or the one address without a prefix length. Raises ``ValueError``."""
    network = ipaddress.ip_network(cidr)
    start = int(network.network_address) + (_IPV4 if network.version == 4 else 0)
    return range(start, start + network.num_addresses)


def number(address: str) -> int:
    """Return the number of an address, ignoring its prefix length. Raises ``ValueError``."""
    return parse(address.partition("/")[0]).start


def family(address: int) -> int:
    """Return 4 or 6."""
    return 4 if address >= _IPV4 else 6


def ip(address: int) -> ipaddress.IPv4Address | ipaddress.IPv6Address:
    """Return the address with that number."""
    return ipaddress.IPv4Address(address - _IPV4) if address >= _IPV4 else ipaddress.IPv6Address(address)


def prefix_length(network: range) -> int:
    """Return the prefix length of a network."""
    return (32 if network.start >= _IPV4 else 128) - (network.stop - network.start - 1).bit_length()


def cidr(network: range) -> str:
    """Format a network; the inverse of ``parse``."""
    return f"{ip(network.start)}/{prefix_length(network)}"


def enclosing(address: int, size: int) -> range:
    """Return the network of ``size`` addresses (a power of two) that contains the address."""
    start = address - address % size
    return range(start, start + size)


def overlap(first: range, second: range) -> bool:
    """Return whether two intervals share an address."""
    return first.start < second.stop and second.start < first.stop


class IpSet:
    """An immutable set of addresses. ``size`` replaces ``len``, which cannot count a /64."""

    def __init__(self, intervals: Iterable[range] = ()) -> None:
        merged: list[range] = []
        for each in sorted(filter(None, intervals), key=lambda each: each.start):
            if merged and each.start <= merged[-1].stop:
                merged[-1] = range(merged[-1].start, max(merged[-1].stop, each.stop))
            else:
                merged.append(each)
        self.intervals = tuple(merged)
        self.size = sum(each.stop - each.start for each in merged)

    def __bool__(self) -> bool:
        return bool(self.intervals)

    def __contains__(self, address: int) -> bool:
        return any(address in each for each in self.intervals)

    def __sub__(self, other: IpSet) -> IpSet:
        return IpSet(piece for each in self.intervals for piece in other._gaps(each))

    def within(self, network: range) -> IpSet:
        """Return the addresses that are also in ``network``."""
        return IpSet(range(max(each.start, network.start), min(each.stop, network.stop)) for each in self.intervals)

    def nth(self, index: int) -> int:
        """Return the address at a position, counted from 0. Raises ``IndexError``."""
        for each in self.intervals:
            if each.start + index < each.stop:
                return each.start + index
            index -= each.stop - each.start
        raise IndexError(index)

    def networks(self, size: int) -> Iterator[range]:
        """Yield every network of ``size`` addresses (a power of two) that lies completely in the set."""
        for each in self.intervals:
            for start in range(each.start + -each.start % size, each.stop - size + 1, size):
                yield range(start, start + size)

    def _gaps(self, outer: range) -> Iterator[range]:
        start = outer.start
        for each in self.intervals:
            if overlap(each, outer):
                yield range(start, each.start)
                start = each.stop
        yield range(start, outer.stop)
