"""The controller's work for pools that share their ranges with the IPAM plugin whereabouts.

whereabouts lists the addresses in use as *entries* of its IPPool objects. The controller watches those, so that a
pool's counts include what whereabouts has assigned. It also keeps an entry there for each *stable* address, one that a
reservation keeps for a pod across restarts, so that whereabouts does not assign it while no node holds it.
"""

import time
from collections.abc import Callable, Iterable

from dragoman_addresses.controller._watches import BATCH_SECONDS, PoolRecord, Watches
from dragoman_addresses.model._reservations import RESERVATIONS, Reservation
from dragoman_addresses.model.spec import ANY_REFUSAL, Pool
from dragoman_addresses.model.whereabouts._ip_pools import IP_POOLS, IpPool, IpPoolReader, container_id
from dragoman_addresses.model.whereabouts._records import KEPT, Whereabouts
from dragoman_hookspecs import Cluster, Context
from dragoman_kit.controllers import Informer, WorkQueue

_KEY = "the stable addresses in the IPPools of whereabouts"
"""The only key of the work queue, whose every pass covers all stable addresses."""
_RECHECK_SECONDS = 30.0
_FIRST_LIST_SECONDS = 2.0
_ABSENT_SECONDS = 60.0
"""The time between two attempts to watch IPPools while the API server refuses that, as it does without whereabouts."""


class IpPoolCache:
    """A cache of whereabouts' IPPools, which are watched from the first question about a shared pool.

    ``changed`` is called with the addresses to recount.
    """

    def __init__(self, cluster: Cluster, changed: Callable[[Iterable[int]], None]) -> None:
        self._is_started = False
        self._changed = changed
        self._uncounted: set[str] = set()
        """The keys of the cached IPPools that are left out of the counts, because the watch has been refused since."""
        self._informer: Informer[IpPool] = Informer(
            cluster,
            IP_POOLS,
            transform=IpPool.of,
            on_change=self._ip_pool_changed,
            tolerate=ANY_REFUSAL,
            on_refusal=lambda _: self._refused(),
            retry_seconds=_ABSENT_SECONDS,
            optional=True,
        )

    def of(self, pool: Pool) -> list[IpPool] | None:
        """Return the IPPools of a pool's ranges. None if it is not shared, or whereabouts is not installed."""
        if pool.whereabouts is None:
            return None
        if not self._is_started:
            self._is_started = True
            self._informer.start()
            self._informer.wait(_FIRST_LIST_SECONDS)  # so that a restart does not publish a count without them
        if self._informer.refusal:
            return None
        return [ip_pool for ip_pool in self._informer.snapshot().values() if ip_pool.is_for(pool)]

    def close(self) -> None:
        """Stop watching."""
        self._informer.stop()

    def _ip_pool_changed(self, key: str, old: IpPool | None, new: IpPool | None) -> None:
        # Have the addresses recounted whose entries differ. An IPPool that was left out of the counts is wholly new.
        before = old.entries if old and key not in self._uncounted else {}
        self._uncounted.discard(key)
        after = new.entries if new else {}
        self._changed(address for address in {*before, *after} if before.get(address) != after.get(address))

    def _refused(self) -> None:
        """Have all cached entries recounted, because ``of`` returns no IPPools while the watch is refused."""
        for key, ip_pool in self._informer.snapshot().items():
            self._uncounted.add(key)
            self._changed(ip_pool.entries)


class KeptEntries:
    """The part of the controller that records stable addresses in whereabouts, as an agent does those of its node."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches) -> None:
        self._cluster = cluster
        self._context = context
        self._watches = watches
        # These entries belong to no node, so ``KEPT`` takes the place of a node's name. Nodes add such entries too, so
        # one can appear in any IPPool, and the reader must exclude none.
        reader = IpPoolReader(cluster, container_id(context.driver_name, KEPT), max_excluded=0)
        self._entries = Whereabouts(
            cluster,
            node=KEPT,
            driver=context.driver_name,
            clock=time.monotonic,
            reader=reader,
            changed=self._update_soon,
        )
        self._queue: WorkQueue[str] = WorkQueue(self._update, context.logger)
        self.queues = (self._queue,)
        watches.on_any_change(self._update_soon, watches.reservations)
        watches.subscribe(watches.pools, self._pool_changed)

    def close(self) -> None:
        """Stop watching."""
        self._entries.close()

    def _pool_changed(self, _name: str, old: PoolRecord | None, new: PoolRecord | None) -> None:
        if not (old and new and old.stored == new.stored):
            self._update_soon()

    def _update_soon(self) -> None:
        self._queue.add(_KEY, after=BATCH_SECONDS)

    def _update(self, _key: str) -> None:
        """Add the entries that stable addresses lack, and remove those of addresses that no reservation has."""
        watches = self._watches
        if not watches.reservations.synced:
            return

        cached = {
            address for reservation in watches.reservations.snapshot().values() for address in reservation.addresses
        }
        pools = (record.stored.pool for record in watches.pools.snapshot().values())
        shared = [pool for pool in pools if isinstance(pool, Pool) and pool.whereabouts]
        using = [pool for pool in shared if any(map(pool.assigns, cached))]

        # ``update`` adds and removes entries. It removes none of an address that ``confirmed`` returns.
        problems = self._entries.update(using, used=lambda _network: cached, confirmed=self._stored)
        self._context.report_problems(problems)
        if using or self._entries.has_entries:
            self._queue.add(_KEY, after=_RECHECK_SECONDS)

    def _stored(self) -> set[int]:
        """Read all stable addresses from the API server.

        A node stores an address in the reservation before it adds the entry, but the cache may lag.
        """
        return {address for body in self._cluster.list(RESERVATIONS) for address in Reservation(body).addresses}
