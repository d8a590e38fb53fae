"""Keeps whereabouts from assigning the addresses of reservations, also while no pod and no node has them."""

from __future__ import annotations

import time

from dragoman_addresses.controller._watches import BATCH_SECONDS, PoolRecord, Watches
from dragoman_addresses.pool import _whereabouts
from dragoman_addresses.pool._reservations import RESERVATIONS, Reservation
from dragoman_addresses.spec import Pool
from dragoman_hookspecs import Cluster, Context
from dragoman_kit.controllers import WorkQueue

_KEY = "the stable addresses in the IPPools of whereabouts"
_RECHECK_SECONDS = 30.0


class KeptEntries:
    """A part of the controller. It does for these addresses what an agent does for those of its node."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches) -> None:
        self._cluster = cluster
        self._context = context
        self._watches = watches
        self._entries = _whereabouts.Whereabouts(cluster, _whereabouts.KEPT, context.driver_name, time.monotonic)
        self._their_watches = _whereabouts.Watches(cluster, self._entries, self._update_soon)
        self._queue: WorkQueue[str] = WorkQueue(self._update, context.logger)
        self.queues = (self._queue,)
        watches.on_any_change(self._update_soon, watches.reservations)
        watches.subscribe(watches.pools, self._pool_changed)

    def close(self) -> None:
        """Stop watching."""
        self._their_watches.close()

    def _pool_changed(self, _name: str, old: PoolRecord | None, new: PoolRecord | None) -> None:
        if not (old and new and old.stored == new.stored):
            self._update_soon()

    def _update_soon(self) -> None:
        self._queue.add(_KEY, after=BATCH_SECONDS)

    def _update(self, _key: str) -> None:
        watches = self._watches
        if not watches.reservations.synced:
            return
        cached = {address for each in watches.reservations.snapshot().values() for address in each.addresses}
        pools = (each.stored.pool for each in watches.pools.snapshot().values())
        shared = [each for each in pools if isinstance(each, Pool) and each.whereabouts]
        using = [pool for pool in shared if any(map(pool.assigns, cached))]
        self._context.report_problems(self._entries.update(using, lambda _: cached, self._stored))
        self._their_watches.update()
        if using or self._entries.has_entries:
            self._queue.add(_KEY, after=_RECHECK_SECONDS)

    def _stored(self) -> set[int]:
        """A node stores an address in the reservation before it adds the entry, but the cache may lag."""
        return {address for each in self._cluster.list(RESERVATIONS) for address in Reservation(each).addresses}
