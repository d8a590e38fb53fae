"""Indexes the addresses of claims, Nodes and blocks by segment, so that a change costs the same in any size of cluster.

A *segment* is 256 IP addresses, on all layer 2 networks together. Its key is its first IP address, as an integer.

The controller counts the pools' addresses, and searches for duplicates. Each of these parts keeps its results by
segment, and recomputes only the segments that its ``Changes`` name.

A result depends only on what is in the segment, with one exception. A segment is *mixed* if it has addresses of several
networks, or from no pool. Whether those collide depends on the ``Wiring``, which infers from all claims which links
lead to which networks. So a claim in one segment can change the result of a mixed segment elsewhere.
"""

import contextlib
import threading
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

from dragoman_addresses.controller._watches import BlockRecord, ClaimRecord, NodeRecord, PoolRecord, Watches
from dragoman_addresses.model._conflicts import Conflicts
from dragoman_addresses.model._reservations import FIXED, Reservation
from dragoman_addresses.model._wiring import Wiring
from dragoman_addresses.model.blocks import SEGMENT
from dragoman_addresses.model.claims import Usage, with_standings
from dragoman_addresses.model.spec import Pool
from dragoman_kit.controllers import Index
from dragoman_kit.pools import ipset


def segment_of(address: int) -> int:
    """Return the key of an address's segment."""
    return ipset.enclosing(ipset.on_network(address, ""), SEGMENT).start


class Changes:
    """The changed segments that one part of the controller has yet to look at. Thread-safe."""

    def __init__(self, notify: Callable[[], None]) -> None:
        self._notify = notify
        self._keys: set[int] = set()

    def add(self, addresses: Iterable[int]) -> None:
        """Note the segments of these addresses."""
        if keys := set(map(segment_of, addresses)):
            self._keys.update(keys)
            self._notify()

    def take(self) -> set[int]:
        """Return and forget the keys. The caller reads the segments only after this, so that it misses no change."""
        keys = self._keys.copy()
        self._keys.difference_update(keys)
        return keys


@dataclass(frozen=True, slots=True)
class Segment:
    """The claims' addresses and the blocks in one segment, and the comparison of those addresses."""

    usages: list[Usage]
    blocks: list[BlockRecord]
    conflicts: Conflicts


class Segments:
    """The index of all segments. Thread-safe. Create it before the informers start."""

    def __init__(self, watches: Watches) -> None:
        self._lock = threading.Lock()
        self._find_reservation = watches.reservation_body
        self._followers: list[Changes] = []
        self._wiring = Wiring()
        self._pools: dict[str, Pool] = {}
        """The valid pools."""
        self._mixed: dict[int, set[str]] = {}
        """The segments that were mixed when last read, each with the nodes that have addresses from no pool in it."""

        self._claims = Index[int, ClaimRecord](lambda _, claim: (segment_of(usage.address) for usage in claim.usages))
        self._by_pool = Index[str, ClaimRecord](lambda _, claim: (usage.pool for usage in claim.usages))
        self._blocks = Index[int, BlockRecord](lambda _, block: [segment_of(block.network.start)])
        self._nodes = Index[int, NodeRecord](lambda _, node: map(segment_of, node.addresses))

        for index in (self._claims, self._blocks, self._nodes):
            index.listeners.append(lambda key: self._changed([key]))
        watches.subscribe(watches.claims, self._claim_changed)
        watches.subscribe(watches.blocks, self._blocks.update)
        watches.subscribe(watches.nodes, self._nodes.update)
        watches.subscribe(watches.pools, self._pool_changed)
        watches.subscribe(watches.reservations, self._reservation_changed)

    def follow(self, notify: Callable[[], None]) -> Changes:
        """Collect the segments that change from now on, and call ``notify`` for each change."""
        self._followers.append(Changes(notify))
        return self._followers[-1]

    def occupied(self) -> set[int]:
        """Return the keys of all segments that are not empty."""
        return {*self._claims.snapshot(), *self._blocks.snapshot(), *self._nodes.snapshot()}

    @contextlib.contextmanager
    def read(self, key: int) -> Iterator[Segment]:
        """Yield a segment. Changes of claims wait meanwhile, because its conflicts refer to the wiring."""
        with self._lock:
            reported = (usage for claim in self._claims.get(key) for usage in claim.usages)
            in_segment = (usage for usage in reported if segment_of(usage.address) == key)
            usages = with_standings(in_segment, self._find_reservation)
            nodes = {
                node.name: [address for address in node.addresses if segment_of(address) == key]
                for node in self._nodes.get(key)
            }

            conflicts = Conflicts(usages, nodes, self._pools, self._wiring)
            unpooled_on = {usage.node for usage in usages if not usage.pool}
            unpooled_on.update(usage.node for orphans in conflicts.orphans.values() for usage in orphans)
            networks = {ipset.network_name(usage.address) for usage in usages}
            if unpooled_on or len(networks) > 1:
                self._mixed[key] = unpooled_on
            else:
                self._mixed.pop(key, None)

            yield Segment(usages, self._blocks.get(key), conflicts)

    def _claim_changed(self, name: str, old: ClaimRecord | None, new: ClaimRecord | None) -> None:
        with self._lock:
            self._claims.update(name, old, new)
            self._by_pool.update(name, old, new)

            # Update the wiring. Add the new version before removing the old one, so that a fact which both versions
            # show never vanishes in between.
            added = new.usages if new else ()
            removed = old.usages if old else ()
            concerns_all_nodes = False
            for usage in added:
                concerns_all_nodes |= self._wiring.count(usage, step=1)
            for usage in removed:
                concerns_all_nodes |= self._wiring.count(usage, step=-1)

            # Mark the mixed segments whose results that may change. A pooled address shows where its own node's link
            # leads, which matters for the addresses from no pool on that node.
            nodes = {usage.node for usage in (*added, *removed) if usage.pool}
            affected = [key for key, unpooled_on in self._mixed.items() if concerns_all_nodes or unpooled_on & nodes]
            self._changed(affected)

    def _pool_changed(self, name: str, _old: PoolRecord | None, new: PoolRecord | None) -> None:
        """Mark the segments of a pool's addresses as changed if it has another network or ranges, or is retired."""
        with self._lock:
            before = self._pools.pop(name, None)
            if new and isinstance(new.stored.pool, Pool):
                self._pools[name] = new.stored.pool
            after = self._pools.get(name)
            # The usable addresses encode the network.
            earlier, now = (pool and (pool.usable, pool.fixed_addresses, pool.retired) for pool in (before, after))
            if earlier != now:
                claims = self._by_pool.get(name)
                self._changed([usage.address for claim in claims for usage in claim.usages])

    def _reservation_changed(self, _name: str, old: Reservation | None, new: Reservation | None) -> None:
        """Mark the segments of a fixed address as changed, since its reservation decides which claims are displaced."""
        fixed = (each for each in (old, new) if each and each.owner.kind == FIXED)
        self._changed([address for reservation in fixed for address in reservation.addresses])

    def _changed(self, addresses: list[int]) -> None:
        for changes in self._followers:
            changes.add(addresses)
