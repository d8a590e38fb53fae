"""Finds the AddressPools that overlap an older one and are therefore refused, without comparing all pairs.

The pools are first grouped by the spans of their ranges. Only within a group are their usable addresses compared.
A range's *span* reaches from its first usable address to its last. Addresses are integers, and an ``IpSet`` is a set of
them as sorted intervals.
"""

import bisect
import functools
import itertools
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

__all__ = ["Footprint", "overlaps", "refusal"]


class Footprint(NamedTuple):
    """What the comparison needs to know of a pool."""

    name: str
    ranges: tuple[IpSet, ...]
    """The usable addresses of each range that has some, and the fixed addresses if there are any."""
    shared: bool
    """Whether it sets ``allowOverlap``."""
    of_network: bool = False
    """Whether it is generated from the Network of its name."""
    retired: bool = False
    """Whether it is only kept for the claims that use it."""
    fixed: IpSet = IpSet()
    """The fixed addresses alone."""

    @property
    def has_released(self) -> bool:
        """Whether its Network has given up the ranges. The blocks of its pods keep others from their addresses."""
        return self.of_network and self.retired


class _Piece(NamedTuple):
    """An interval of addresses, and the oldest pool that has them."""

    start: int
    stop: int
    owner: Footprint


def overlaps(pools: Sequence[Footprint]) -> dict[str, str]:
    """Return why pools are refused, by name.

    ``pools`` come oldest first. A pool that is itself refused is no reason to refuse a newer one.
    """
    refusals: dict[str, str] = {}
    for group in _groups([pool for pool in pools if not pool.has_released]):
        if len(group) > 1:
            refusals.update(_refusals(tuple(group)))
    return refusals


def refusal(pool: Footprint, other: Footprint) -> str:
    """Return why a pool cannot be used beside another that is in force, or ""."""
    if other.has_released or (pool.shared and other.shared):
        return ""
    for usable, theirs in itertools.product(pool.ranges, other.ranges):
        if ipset.overlap(usable.span, theirs.span) and (common := usable & theirs):
            return _message(pool, other, common)
    return ""


def _groups(pools: Sequence[Footprint]) -> Iterable[list[Footprint]]:
    """Group the pools whose ranges reach into each other, directly or through others. The order is kept."""
    # A union-find forest over the pools' indexes.
    parents = list(range(len(pools)))

    def root(index: int) -> int:
        while parents[index] != index:
            parents[index] = parents[parents[index]]
            index = parents[index]
        return index

    # Sweep the spans in ascending order. ``reach`` is the highest end so far, and ``farthest`` the pool that has it.
    spans = ((usable.span.start, usable.span.stop, index) for index, pool in enumerate(pools) for usable in pool.ranges)
    reach, farthest = 0, 0
    for start, stop, index in sorted(spans):
        if start < reach:
            parents[root(index)] = root(farthest)
        if stop >= reach:
            reach, farthest = stop, index

    groups = defaultdict(list)
    for index, pool in enumerate(pools):
        groups[root(index)].append(pool)
    return groups.values()


@functools.lru_cache(maxsize=1024)
def _refusals(group: tuple[Footprint, ...]) -> Mapping[str, str]:
    """Return why pools of one group are refused. It is cached, so that a change compares only its own group again."""
    refusals: dict[str, str] = {}
    pieces: list[_Piece] = []  # the oldest pool of every address, in ascending order
    for pool in group:
        if why := _conflict(pool, pieces):
            refusals[pool.name] = why
            continue

        # The pool is accepted. It becomes the owner of those of its addresses that no older pool has.
        for usable in pool.ranges:
            around = _around(usable, pieces)
            older = pieces[around]
            new = usable - IpSet(range(piece.start, piece.stop) for piece in older)
            added = (_Piece(interval.start, interval.stop, pool) for interval in new.intervals)
            pieces[around] = sorted((*older, *added), key=ipset.START)
    return refusals


def _conflict(pool: Footprint, pieces: list[_Piece]) -> str:
    """Return the message for a pool's first forbidden overlap with an older one, or ""."""
    for usable in pool.ranges:
        for start, stop, owner in pieces[_around(usable, pieces)]:
            if pool.shared and owner.shared:
                continue
            if common := usable.within(range(start, stop)):
                return _message(pool, owner, common)
    return ""


def _message(pool: Footprint, owner: Footprint, common: IpSet) -> str:
    first = ipset.ip(common.nth(0))
    change = "change a range"
    if any(common.nth(0) in each.fixed for each in (pool, owner)):
        change += " or that fixed address"
    if pool.of_network:
        where = f"it overlaps {'network' if owner.of_network else 'AddressPool'} {owner.name} at {first}"
        return f"{where}; {change}, or set addressPool.network if the two are on separate wires"
    where = f"it overlaps the older {'network' if owner.of_network else 'pool'} {owner.name} at {first}"
    return f"{where}; {change}, name another network, or set allowOverlap in both"


def _around(usable: IpSet, pieces: list[_Piece]) -> slice:
    """Return the slice of the sorted pieces that reach into the span of these addresses."""
    first = bisect.bisect_right(pieces, usable.span.start, key=ipset.STOP)
    return slice(first, bisect.bisect_left(pieces, usable.span.stop, first, key=ipset.START))
