"""Finds the pools of Multus definitions with host-local that have the same addresses on one wire.

host-local keeps an address space for each definition's name, so each such pool has a ``network`` of its own. That name
cannot change, because stable addresses belong to it. Instead, a pool draws no address that is in a block of its *other
networks*:

    pool   network  parent  range           other networks
    blue   blue     eth1    10.1.0.0/24     green
    green  green    eth1    10.1.0.128/25   blue
    red    red      eth2    10.1.0.0/24

A requested address, and one that a reservation already has, are assigned as before.
"""

import itertools
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

MOST_NETWORKS: Final = 64
"""The CRD's limit for ``status.otherNetworks``. One request lists the blocks of all of them."""


class WiredRange(NamedTuple):
    """A range of a pool on a wire."""

    wire: tuple[str, int]
    """The parent and the VLAN."""
    start: int
    stop: int
    pool: str
    network: str

    @classmethod
    def of(cls, pool: str, wire: tuple[str, int], addresses: range) -> WiredRange:
        """Return the record for addresses that encode their pool's network."""
        bare = on_network(addresses, "")
        return cls(wire, bare.start, bare.stop, pool, ipset.network_name(addresses.start))


def other_networks(ranges: Iterable[WiredRange]) -> dict[str, tuple[str, ...]]:
    """Return the other networks of each pool that has some, by the pool's name."""
    found = defaultdict[str, set[str]](set)
    for one, other in _overlapping(ranges):
        if one.network != other.network:
            found[one.pool].add(other.network)
            found[other.pool].add(one.network)
    return {pool: tuple(sorted(networks)[:MOST_NETWORKS]) for pool, networks in found.items()}


def _overlapping(ranges: Iterable[WiredRange]) -> Iterator[tuple[WiredRange, WiredRange]]:
    """Yield the pairs that overlap on one wire. Thousands of copies of one definition cost only linear time."""
    for _, on_wire in itertools.groupby(sorted(ranges), key=lambda each: each.wire):
        # Copies of a definition have one network and one range, so the first stands for all of them.
        copies = defaultdict[tuple[int, int, str], list[WiredRange]](list)
        for each in on_wire:
            copies[each.start, each.stop, each.network].append(each)

        unfinished: list[list[WiredRange]] = []
        for group in copies.values():
            unfinished = [earlier for earlier in unfinished if earlier[0].stop > group[0].start][:MOST_NETWORKS]
            for earlier in unfinished:
                yield from ((each, earlier[0]) for each in group)
                yield from ((each, group[0]) for each in earlier)
            unfinished.append(group)


def on_network(addresses: range, network: str) -> range:
    """Return the same IP addresses on another network."""
    start = ipset.on_network(addresses.start, network)
    return range(start, start + addresses.stop - addresses.start)


def also_on(addresses: IpSet, networks: Iterable[str]) -> IpSet:
    """Return the addresses, and the same IP addresses on each of these networks."""
    copies = [on_network(interval, network) for network in networks for interval in addresses.intervals]
    return IpSet((*addresses.intervals, *copies)) if copies else addresses
