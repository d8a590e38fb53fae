"""Sets of IP addresses as intervals, because a range can have 2**64 of them.

The controller uses them for two checks of a ``Network``, which is a translated Multus definition. Its addresses must be
in the subnets that the administrator allows for its namespace, and they must not collide with those of other networks.

The first functions are interval arithmetic. The last four return the addresses that a network uses: those that pods
get from the AddressPool that is generated for its IPAM ranges, its gateways, and its static addresses.
"""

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
    # The host bits are those from the highest bit in which the two bounds differ.
    host_bits = (addresses.first ^ addresses.last).bit_length()
    return first.supernet(prefixlen_diff=host_bits)


def without(spans: Iterable[Span], removed: Iterable[Span]) -> Iterator[Span]:
    """Yield the parts of ``spans`` that are in none of ``removed``."""
    holes = sorted(removed)
    for version, start, last in spans:
        first = start
        for hole in holes:
            overlaps = hole.first <= last and hole.last >= first
            if hole.version == version and overlaps:
                if first < hole.first:
                    yield Span(version, first, hole.first - 1)
                first = hole.last + 1
        if first <= last:
            yield Span(version, first, last)


def overlap(one: Iterable[Span], other: Iterable[Span]) -> bool:
    """Return whether two sets have an address in common."""
    # Sweep over the spans of both sets, which are the sides 0 and 1, in the order of their first addresses.
    sided = [(part, 0) for part in one] + [(part, 1) for part in other]
    # For each side: the IP version and the highest address so far. It starts below every address.
    reach = [(0, -1), (0, -1)]
    for part, side in sorted(sided):
        other_side = 1 - side
        if (part.version, part.first) <= reach[other_side]:
            return True
        reach[side] = max(reach[side], (part.version, part.last))
    return False


def pooled(network: Network, source: Range) -> list[Span]:
    """Return the addresses that pods can get from ``source``, which is one of the network's IPAM ranges."""
    version, first, last = span(source.subnet)
    first += 1  # the network address
    if version == 4:
        last -= 1  # the broadcast address
    bounded = Span(version, max(first, int(source.start or first)), min(last, int(source.end or last)))

    excluded = [span(subnet) for subnet in source.exclude]
    next_hops = [span(router) for router in addressing.routers(network)]
    return list(without([bounded], [*excluded, *next_hops, *pool_gateways(network), *static(network)]))


def pool_gateways(network: Network) -> list[Span]:
    """Return the gateway of each IPAM range that has one inside its own subnet. The AddressPool lists these."""
    return [
        span(source.gateway) for source in network.ipam.ranges if source.gateway and source.gateway in source.subnet
    ]


def static(network: Network) -> list[Span]:
    """Return the addresses that the definition gives to each of its pods."""
    return [span(entry.address.ip) for entry in network.ipam.addresses]


def bridge_gateways(network: Network) -> list[Cidr]:
    """Return the addresses, with prefix lengths, that the node's bridge gets if it acts as the pods' gateway."""
    return list(map(parse_cidr, addressing.parameters(network).get("gatewayAddresses", ())))
