"""Counts the used, free and reserved addresses of each AddressPool, for its status.

A pool's ``Tally`` keeps a count for each segment (see ``_segments``), so that a change of one address recounts one.

An address is *unclaimed* if it is neither reserved (see ``status``) nor in a block. The addresses of LoadBalancer
Services count like reserved ones, but are not listed, since a pod may ask for one.

A pool may share its ranges with the IPAM plugin whereabouts, which lists the addresses in use in IPPool objects.
"""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from operator import attrgetter

from dragoman_addresses.controller._segments import Segment, Segments, segment_of
from dragoman_addresses.controller._watches import BlockRecord
from dragoman_addresses.controller.status import Counts, Occupancy
from dragoman_addresses.model import _shared_wires
from dragoman_addresses.model.blocks import SEGMENT, whole_segments
from dragoman_addresses.model.spec import Pool
from dragoman_addresses.model.whereabouts._ip_pools import IpPool, plain_subnets
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

_COUNTED = attrgetter("whereabouts", "subnets", "usable", "fixed_addresses", "service_addresses", "other_networks")


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """The counts of a pool in one segment."""

    counts: Counts
    reserved: list[int]
    """The addresses that nodes, or claims with another source, have."""
    spare: tuple[str, ...]
    """The names of the nodes' blocks that have a free address."""
    unshared: tuple[str, ...]
    """The names of the nodes' blocks that have a used address of which whereabouts does not know."""
    links: frozenset[tuple[str, int]]
    """The parents and VLANs of the devices that have addresses from the pool."""


@dataclass(slots=True)
class Tally:
    """A pool, and its parts by segment key. A segment needs no part if nothing but Services has its addresses."""

    pool: Pool
    parts: dict[int, Part] = field(default_factory=dict)

    def counts(self) -> dict[int, Counts]:
        """Return the sums by IP family."""
        sums = {}
        with_parts = IpSet(range(key, key + SEGMENT) for key in self.parts).on_network(self.pool.network)
        of_services = self.pool.service_addresses - with_parts
        for family, usable in self.pool.usable.items():
            counted = [part.counts for key, part in self.parts.items() if ipset.family(key) == family]
            # The addresses of segments without a part are all free and unclaimed, unless Services have them.
            untouched = usable.size - sum(counts.size for counts in counted) - (usable & of_services).size
            sums[family] = Counts(
                size=usable.size,
                used=sum(counts.used for counts in counted),
                free=untouched + sum(counts.free for counts in counted),
                unclaimed=untouched + sum(counts.unclaimed for counts in counted),
            )
        return sums

    def links(self) -> set[tuple[str, int]]:
        """Return the parents and VLANs on which the pool is used."""
        return {link for part in self.parts.values() for link in part.links}

    def reserved(self) -> list[int]:
        """Return the reserved addresses in ascending order."""
        return sorted(address for part in self.parts.values() for address in part.reserved)


class Tallies:
    """The tallies of all valid pools. Not thread-safe.

    ``ip_pools`` returns the IPPools of a pool that is shared with whereabouts.
    """

    def __init__(self, segments: Segments, ip_pools: Callable[[Pool], list[IpPool] | None]) -> None:
        self._segments = segments
        self._ip_pools = ip_pools
        self.by_pool: dict[str, Tally] = {}

    def update(self, pools: Mapping[str, Pool], changed: set[int]) -> set[str]:
        """Count new and edited pools, and the ``changed`` segments of the others. Returns the pools that it counted."""
        # Keep the tallies of the pools that are unchanged. The others start empty.
        known = {name: tally for name, tally in self.by_pool.items() if _counts_alike(tally.pool, pools.get(name))}
        self.by_pool = {name: known.get(name) or Tally(pool) for name, pool in pools.items()}

        # A new or edited pool is counted in all occupied segments, and any other only in the changed ones.
        changed_keys = IpSet.of(changed)
        has_new_pools = len(known) < len(pools)
        occupied_keys = IpSet.of(self._segments.occupied()) if has_new_pools else IpSet()
        due: defaultdict[int, list[str]] = defaultdict(list)  # by segment key: the pools to recount there
        ip_pools_by_pool = {}  # has exactly the pools that are counted
        for name, pool in pools.items():
            if name in known:
                keys = _keys_within(pool, changed_keys)
                if not keys:
                    continue
                ip_pools_by_pool[name] = self._ip_pools(pool)
            else:
                keys = _keys_within(pool, occupied_keys)
                ip_pools_by_pool[name] = self._ip_pools(pool)
                # A segment may be occupied by nothing but the entries of whereabouts.
                for ip_pool in ip_pools_by_pool[name] or ():
                    keys.update(map(segment_of, ip_pool.entries))
            for key in keys:
                due[key].append(name)

        # Read each due segment once, for all pools that have addresses in it.
        for key, names in due.items():
            with self._segments.read(key) as segment:
                occupancy = _occupancy(segment)
                for name in names:
                    tally = self.by_pool[name]
                    seen = _with_other_networks(segment, tally.pool)
                    own_occupancy = occupancy if seen is segment else _occupancy(seen)
                    _recount(tally, key, seen, own_occupancy, ip_pools_by_pool[name])
        return set(ip_pools_by_pool)


def _counts_alike(old: Pool, new: Pool | None) -> bool:
    """Return whether two versions of a pool have the same counts.

    Writing the status also changes a ``Pool``, and must not cause another count.
    """
    return new is not None and _COUNTED(old) == _COUNTED(new)


def _keys_within(pool: Pool, keys: IpSet) -> set[int]:
    """Return those of the segments' keys whose segments overlap the pool's subnets."""
    # Subnet by subnet, because the keys of nearly all other pools lie between a pool's IPv6 and IPv4 ranges.
    inside = (keys.within(whole_segments(subnet)) for subnet in plain_subnets(pool))
    # Keys are 256 apart, so each interval is a single key.
    return {interval.start for of_subnet in inside for interval in of_subnet.intervals}


def _with_other_networks(segment: Segment, pool: Pool) -> Segment:
    """Return a segment in which the addresses and blocks of the pool's other networks are on its own."""
    if not pool.other_networks:
        return segment

    networks = {pool.network, *pool.other_networks}
    usages = [
        replace(usage, address=ipset.on_network(usage.address, pool.network))
        for usage in segment.usages
        if ipset.network_name(usage.address) in networks
    ]
    blocks = [
        replace(block, network=_shared_wires.on_network(block.network, pool.network))
        for block in segment.blocks
        if ipset.network_name(block.network.start) in networks
    ]
    return replace(segment, usages=usages, blocks=blocks)


def _occupancy(segment: Segment) -> Occupancy:
    return Occupancy(
        used=IpSet.of(usage.address for usage in segment.usages if usage.pool),
        blocks=IpSet(block.network for block in segment.blocks),
        kept=IpSet(block.network for block in segment.blocks if not block.node),  # the blocks of stable addresses
    )


def _recount(tally: Tally, key: int, segment: Segment, occupancy: Occupancy, ip_pools: Sequence[IpPool] | None) -> None:
    """Replace a pool's part for one segment."""
    pool, family = tally.pool, ipset.family(key)
    span = ipset.enclosing(ipset.on_network(key, pool.network), SEGMENT)
    usable = pool.usable.get(family, IpSet()).within(span)

    # ``recorded`` are all addresses in whereabouts' IPPools. It has assigned some itself, and our nodes the rest.
    of_whereabouts, recorded = [], []
    for ip_pool in ip_pools or ():
        for bare_address in filter(ip_pool.entries.__contains__, range(key, key + SEGMENT)):
            address = ipset.on_network(bare_address, pool.network)
            recorded.append(address)
            if ip_pool.is_theirs(bare_address):
                of_whereabouts.append(address)

    reserved = segment.conflicts.reserved(pool, stable=occupancy.kept)
    pool_in_segment = replace(pool, usable={family: usable})
    skipped = IpSet((*IpSet.of(reserved).intervals, *pool.service_addresses.within(span).intervals))
    by_family = occupancy.counts(pool_in_segment, skipped, foreign=IpSet.of(of_whereabouts).intervals)
    counts = by_family[family]
    is_untouched = counts.free == counts.size and counts.unclaimed == counts.size
    links = frozenset((use.link.parent, use.link.vlan) for use in segment.usages if use.pool == pool.name and use.link)
    if is_untouched and not (reserved or links):  # Those may be of fixed addresses, which are not counted.
        tally.parts.pop(key, None)
        return

    # Note which of the nodes' blocks have free addresses, and which have used ones that whereabouts does not list.
    blocks = [block for block in segment.blocks if block.node and block.network.start in span]
    unrecorded = IpSet() if ip_pools is None else (usable & occupancy.used) - IpSet.of(recorded)
    tally.parts[key] = Part(
        counts=counts,
        reserved=reserved,
        spare=_blocks_with(usable - occupancy.used, blocks),
        unshared=_blocks_with(unrecorded, blocks),
        links=links,
    )


def _blocks_with(addresses: IpSet, blocks: Sequence[BlockRecord]) -> tuple[str, ...]:
    return tuple(block.name for block in blocks if addresses.within(block.network))
