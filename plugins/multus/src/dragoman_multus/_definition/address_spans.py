"""Sets of IP addresses as intervals, because a range can have 2**64 of them.

The controller uses them for two checks of a Multus network. Its addresses must be in the subnets that the administrator
allows for its namespace (the setting ``multus.rules``), and they must not collide with those of other networks.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network
from typing import NamedTuple

from dragoman_multus._definition import addressing
from dragoman_multus._definition.network import Network, Range
from dragoman_multus._json.go_json import Cidr, Ip, Subnet, parse_cidr


class Span(NamedTuple):
    """The addresses from ``first`` to ``last``, both included."""

    version: int
    first: int
    last: int

    def __str__(self) -> str:
        address = IPv4Address if self.version == 4 else IPv6Address
        return "-".join(str(address(bound)) for bound in sorted({self.first, self.last}))


def span(addresses: Ip | Subnet) -> Span:
    """Return the span of one address or a whole subnet."""
    if isinstance(addresses, IPv4Address | IPv6Address):
        return Span(addresses.version, int(addresses), int(addresses))
    return Span(addresses.version, int(addresses[0]), int(addresses[-1]))


def enclosing(addresses: Span) -> Subnet:
    """Return the smallest subnet that has all of a span."""
    first = IPv4Network(addresses.first) if addresses.version == 4 else IPv6Network(addresses.first)
    return first.supernet((addresses.first ^ addresses.last).bit_length())


def without(spans: Iterable[Span], removed: Iterable[Span]) -> Iterator[Span]:
    """Yield the parts of ``spans`` that are in none of ``removed``."""
    holes = sorted(removed)
    for version, start, last in spans:
        first = start
        for hole in holes:
            if hole.version == version and hole.first <= last and hole.last >= first:
                if first < hole.first:
                    yield Span(version, first, hole.first - 1)
                first = hole.last + 1
        if first <= last:
            yield Span(version, first, last)


def overlap(one: Iterable[Span], other: Iterable[Span]) -> bool:
    """Return whether two sets have an address in common."""
    # Sweep over the spans in order. For each set, ``reach`` has the IP version and the highest address so far.
    reach = [(0, -1), (0, -1)]
    for part, side in sorted([*((part, 0) for part in one), *((part, 1) for part in other)]):
        if (part.version, part.first) <= reach[1 - side]:
            return True
        reach[side] = max(reach[side], (part.version, part.last))
    return False


def pooled(network: Network, source: Range) -> list[Span]:
    """Return the addresses that the network's AddressPool can assign from one of its ranges."""
    version, first, last = span(source.subnet)
    first, last = first + 1, last - (version == 4)  # without the network address, and IPv4's broadcast address
    bounded = Span(version, max(first, int(source.start or first)), min(last, int(source.end or last)))
    skipped = [*map(span, (*source.exclude, *addressing.routers(network))), *pool_gateways(network), *static(network)]
    return list(without([bounded], skipped))


def pool_gateways(network: Network) -> list[Span]:
    """Return the gateways that the network's AddressPool lists, and that all pools of its address space skip."""
    return [
        span(source.gateway) for source in network.ipam.ranges if source.gateway and source.gateway in source.subnet
    ]


def static(network: Network) -> list[Span]:
    """Return the addresses that the definition gives to each of its pods."""
    return [span(entry.address.ip) for entry in network.ipam.addresses]


def on_node(network: Network) -> list[Cidr]:
    """Return the gateway addresses that the node's bridge gets."""
    return list(map(parse_cidr, addressing.parameters(network).get("gatewayAddresses", ())))
