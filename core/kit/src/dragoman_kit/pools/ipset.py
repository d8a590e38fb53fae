"""Sets of IP addresses as sorted intervals, so that an IPv6 /64 costs no more than a /24.

An address is an integer, its *number*. Bits 0 to 127 hold the IP address, bit 129 marks IPv4, and the bits from 130 up
hold the bytes of the name of the address's network. So all families and networks fit in one set, and equal numbers mean
a conflict. A subnet is a ``range`` of numbers.

A *network* here is an AddressPool's ``spec.network``: the name of a layer 2 network, which lets separate networks use
the same IP addresses. The default network has the empty name, so ``on_network(address, "")`` is the bare IP address.
"""

import bisect
import ipaddress
from collections.abc import Iterable, Iterator
from operator import attrgetter

__all__ = [
    "START",
    "STOP",
    "IpSet",
    "cidr",
    "enclosing",
    "family",
    "ip",
    "label",
    "network_name",
    "number",
    "on_network",
    "overlap",
    "parse",
    "prefix_length",
    "span_text",
]

_IPV4 = 1 << 129
"""The bit that marks an IPv4 address. It leaves a gap after the last IPv6 address, so the families never touch."""
_NETWORK = 1 << 130
"""The lowest bit of the network's name."""
START, STOP = attrgetter("start"), attrgetter("stop")


def parse(text: str, network: str = "") -> range:
    """Return the addresses of a subnet, of one address, or of ``FIRST-LAST``. Raises ``ValueError``.

    They belong to ``network``, or to the one that follows an ``@`` in the text.
    """
    text, _, named = text.partition("@")
    network = named or network
    if "/" in text:
        subnet = ipaddress.ip_network(text)
        start = _number(subnet.network_address, network)
        return range(start, start + subnet.num_addresses)
    first, dash, last = text.partition("-")
    start = number(first, network)
    end = number(last, network) if dash else start
    if family(start) != family(end) or end < start:
        raise ValueError(f"{last} does not follow {first}")
    return range(start, end + 1)


def number(address: str, network: str = "") -> int:
    """Return the number of an address on a network, ignoring its prefix length. Raises ``ValueError``."""
    return _number(ipaddress.ip_address(address.partition("/")[0]), network)


def _number(address: ipaddress.IPv4Address | ipaddress.IPv6Address, network: str) -> int:
    return on_network(int(address) + (_IPV4 if address.version == 4 else 0), network)


def on_network(address: int, network: str) -> int:
    """Return the same IP address on another network."""
    # Keep the bits below ``_NETWORK``, and put the bytes of the name above them.
    return address % _NETWORK + int.from_bytes(network.encode()) * _NETWORK


def network_name(address: int) -> str:
    """Return the name of the address's network; empty for the default network."""
    name = address // _NETWORK
    return name.to_bytes((name.bit_length() + 7) // 8).decode()


def family(address: int) -> int:
    """Return 4 or 6."""
    return 4 if address & _IPV4 else 6


def ip(address: int) -> ipaddress.IPv4Address | ipaddress.IPv6Address:
    """Return the IP address with that number, without its network."""
    address_type = ipaddress.IPv4Address if address & _IPV4 else ipaddress.IPv6Address
    return address_type(address % _IPV4)


def label(address: int) -> str:
    """Format an address for people: ``192.0.2.7``, or ``192.0.2.7@blue`` on a named network."""
    return f"{ip(address)}{_suffix(address)}"


def prefix_length(subnet: range) -> int:
    """Return the prefix length of a subnet."""
    address_bits = 32 if subnet.start & _IPV4 else 128
    host_bits = (subnet.stop - subnet.start - 1).bit_length()
    return address_bits - host_bits


def cidr(subnet: range) -> str:
    """Format a subnet; the inverse of ``parse``."""
    return f"{ip(subnet.start)}/{prefix_length(subnet)}{_suffix(subnet.start)}"


def span_text(span: range) -> str:
    """Format an interval as one address or as ``FIRST-LAST``, without its network."""
    first, last = ip(span.start), ip(span.stop - 1)
    return str(first) if first == last else f"{first}-{last}"


def _suffix(address: int) -> str:
    return f"@{network_name(address)}" if address >= _NETWORK else ""


def enclosing(address: int, size: int) -> range:
    """Return the subnet of ``size`` addresses (a power of two) that contains the address."""
    start = address - address % size
    return range(start, start + size)


def overlap(first: range, second: range) -> bool:
    """Return whether two intervals share an address."""
    return first.start < second.stop and second.start < first.stop


class IpSet:
    """An immutable set of addresses. ``size`` replaces ``len``, which cannot count a /64."""

    def __init__(self, intervals: Iterable[range] = ()) -> None:
        merged: list[range] = []
        for interval in sorted(filter(None, intervals), key=START):
            if merged and interval.start <= merged[-1].stop:
                merged[-1] = range(merged[-1].start, max(merged[-1].stop, interval.stop))
            else:
                merged.append(interval)
        self.intervals = tuple(merged)
        self.size = sum(interval.stop - interval.start for interval in merged)

    @classmethod
    def of(cls, addresses: Iterable[int]) -> IpSet:
        """Return the set of single addresses."""
        return cls(range(address, address + 1) for address in addresses)

    @property
    def span(self) -> range:
        """The interval from the first address to the last."""
        return range(self.intervals[0].start, self.intervals[-1].stop) if self else range(0)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, IpSet) and self.intervals == other.intervals

    def __hash__(self) -> int:
        return hash((self.span, self.size))  # Unlike a hash of all intervals, this costs the same for any set.

    def __bool__(self) -> bool:
        return bool(self.intervals)

    def __contains__(self, address: int) -> bool:
        return bool(self._touching(range(address, address + 1)))

    def __sub__(self, other: IpSet) -> IpSet:
        return IpSet(piece for interval in self.intervals for piece in other._gaps(interval))

    def __and__(self, other: IpSet) -> IpSet:
        """Return the intersection. Its cost grows with the part of ``other`` that this set spans."""
        return IpSet(piece for interval in other._touching(self.span) for piece in self.within(interval).intervals)

    def within(self, outer: range) -> IpSet:
        """Return the addresses that are also in ``outer``."""
        touching = self._touching(outer)
        return IpSet(range(max(part.start, outer.start), min(part.stop, outer.stop)) for part in touching)

    def on_network(self, network: str) -> IpSet:
        """Return the same IP addresses on another network."""
        return IpSet(range(on_network(each[0], network), on_network(each[-1], network) + 1) for each in self.intervals)

    def nth(self, index: int) -> int:
        """Return the address at a position, counted from 0. Raises ``IndexError``."""
        for interval in self.intervals:
            if interval.start + index < interval.stop:
                return interval.start + index
            index -= interval.stop - interval.start
        raise IndexError(index)

    def networks(self, size: int) -> Iterator[range]:
        """Yield every subnet of ``size`` addresses (a power of two) that lies completely in the set."""
        for interval in self.intervals:
            first = interval.start + -interval.start % size  # rounded up to a multiple of ``size``
            for start in range(first, interval.stop - size + 1, size):
                yield range(start, start + size)

    def _touching(self, outer: range) -> tuple[range, ...]:
        """Return the intervals that share an address with ``outer``."""
        first = bisect.bisect_right(self.intervals, outer.start, key=STOP)
        stop = bisect.bisect_left(self.intervals, outer.stop, lo=first, key=START)
        return self.intervals[first:stop]

    def _gaps(self, outer: range) -> Iterator[range]:
        """Yield the parts of ``outer`` that are not in the set. Some may be empty."""
        start = outer.start
        for interval in self._touching(outer):
            yield range(start, interval.start)
            start = interval.stop
        yield range(start, outer.stop)
