"""Keeps the status and the metrics of each AddressPool up to date: its size, and how many addresses are used or free.

Changes of claims, blocks and pools are collected, and counted at most once a second. ``_tallies`` does the counting,
and ``status`` builds the status, which a second queue writes. A pool that is invalid, or overlaps an older one, is
reported as a problem.
"""

import time
from collections.abc import Iterator
from http import HTTPStatus

from prometheus_client import Metric
from prometheus_client.core import GaugeMetricFamily

from dragoman_addresses.controller._block_requests import BlockRequests
from dragoman_addresses.controller._segments import Segments
from dragoman_addresses.controller._tallies import Tallies, Tally
from dragoman_addresses.controller._watches import BATCH_SECONDS, PoolRecord, Watches
from dragoman_addresses.controller._whereabouts import IpPoolCache
from dragoman_addresses.controller.status import Counts, is_low, links_status, pool_status, unlisted
from dragoman_addresses.model.spec import API_VERSION, POOLS, Pool, RefusedPool, StoredPool, compare_pools
from dragoman_hookspecs import ApiRefused, Cluster, Context, JsonObject, Problem, api_path
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.controllers import RepairLimiter, WorkQueue
from dragoman_kit.timestamps import format_time

_GAUGES = {
    "size": "Addresses that the pool can assign.",
    "used": "Addresses of the pool that claims hold.",
    "free": "Addresses of the pool that are neither used nor reserved.",
    "unclaimed": "Addresses of the pool that are neither in a block nor reserved.",
}

_POOLS_PER_BATCH = 100
"""If one count changes the status of more pools than this, the pause before the next count grows in proportion."""


class Accounting:
    """The part of the controller that counts the pools' addresses, and publishes the counts."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches, segments: Segments) -> None:
        self._cluster = RepairLimiter(cluster)
        self._watches = watches
        self._report_problems = context.report_problems
        self._count_queue: WorkQueue[str] = WorkQueue(self._count, context.logger)
        self._status_queue: WorkQueue[str] = WorkQueue(self._write_status, context.logger, workers=2)
        self._requests = BlockRequests(cluster, context.logger, watches)
        self.queues = (self._count_queue, self._status_queue, self._requests.queue)

        self._counts: dict[str, dict[int, Counts]] = {}
        """By pool and IP family."""
        self._statuses: dict[str, tuple[JsonObject, JsonObject]] = {}
        """Each pool as it was counted, and the status that it should have."""
        self._problems: dict[str, Problem] = {}
        self._pause = BATCH_SECONDS
        """The seconds between a change and the count that follows it."""

        self._changes = segments.follow(self._count_soon)
        self._of_whereabouts = IpPoolCache(cluster, self._changes.add)
        self._tallies = Tallies(segments, self._of_whereabouts.of)
        watches.subscribe(watches.pools, self._pool_changed)

    def close(self) -> None:
        """Stop watching."""
        self._of_whereabouts.close()

    def collect(self) -> Iterator[Metric]:
        """Yield one gauge for each count."""
        for name, text in _GAUGES.items():
            gauge = GaugeMetricFamily(f"dragoman_address_pool_{name}", text, labels=["pool", "family"])
            for pool, families in self._counts.copy().items():
                for family, counts in families.items():
                    gauge.add_metric([pool, f"IPv{family}"], getattr(counts, name))
            yield gauge

    def _count_soon(self) -> None:
        self._count_queue.add("address usage", after=self._pause)

    def _pool_changed(self, name: str, old: PoolRecord | None, new: PoolRecord | None) -> None:
        # Ignore the echo of a status that was written here. Each count compares all pools, so recounting after every
        # write would make the cost quadratic.
        _, written_status = self._statuses.get(name, (None, None))
        if old and new and _counted_parts(old) == _counted_parts(new) and new.body.get("status", {}) == written_status:
            return
        self._count_soon()

    def _count(self, _key: str) -> None:
        """Recount what has changed, and enqueue the pools whose status must be written."""
        records = self._watches.pools.snapshot()
        pools = compare_pools(record.stored for record in records.values())
        valid = {name: pool for name, pool in pools.items() if isinstance(pool, Pool)}
        recounted = self._tallies.update(valid, self._changes.take())
        for name in self._statuses.keys() - valid.keys():
            self._forget(name)

        # Build a new status for each pool that is refused, was recounted, or whose object has changed.
        writes = 0
        now = format_time(time.time())
        for name, pool in pools.items():
            body = records[name].body
            if isinstance(pool, RefusedPool):
                self._problems[name] = _refusal(records[name].stored, pool)
                status = pool_status(body, pool, reserved=(), now=now)
            elif name in recounted or self._has_new_object(name, body):
                status = self._sum_up(records[name], self._tallies.by_pool[name], now)
            else:
                continue
            self._statuses[name] = body, status
            if status != body.get("status"):
                self._status_queue.add(name)
                writes += 1

        # A steady stream of changes in many pools must not write them all every second.
        self._pause = BATCH_SECONDS * max(1, writes / _POOLS_PER_BATCH)
        self._report_problems([self._problems[name] for name in pools if name in self._problems])

    def _has_new_object(self, name: str, body: JsonObject) -> bool:
        counted_body, _ = self._statuses[name]
        return body is not counted_body

    def _sum_up(self, record: PoolRecord, tally: Tally, now: str) -> JsonObject:
        """Return a pool's status from its ``tally`` of addresses, and update its metrics and its problem.

        This also updates the requests to nodes, such as to return their free addresses if the pool is running low.
        """
        name = tally.pool.name
        reserved = tally.reserved()  # the addresses that hosts, or claims with another source, already use
        counts = tally.counts()
        self._counts[name] = counts
        self._requests.update(tally, is_low=is_low(counts.values()))

        self._problems.pop(name, None)
        if problem := unlisted(record.body, reserved):  # The status has no room for all reserved addresses.
            self._problems[name] = problem
        # The tally may have an earlier version of the pool, which has the same addresses.
        refusal = record.stored.pool.refusal if isinstance(record.stored.pool, Pool) else None
        if refusal:
            self._problems[name] = _refusal(record.stored, refusal)
        status = pool_status(record.body, counts.values(), reserved, now, _other_gateways(tally.pool), refusal)
        if tally.pool.other_networks:
            status["otherNetworks"] = list(tally.pool.other_networks)
        return status | links_status(record.body, tally.links())

    def _forget(self, name: str) -> None:
        self._requests.forget(name)
        for by_pool in (self._counts, self._statuses, self._problems):
            by_pool.pop(name, None)

    def _write_status(self, name: str) -> None:
        body, status = self._statuses.get(name, (None, None))
        if body is None or body.get("status") == status:
            return

        changed = body | {"apiVersion": API_VERSION, "kind": "AddressPool", "status": status}
        try:
            self._cluster.update(api_path(POOLS, name, "status"), changed)
        except ApiRefused as error:
            if error.status not in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):  # else the watch brings the change
                raise


def _counted_parts(record: PoolRecord) -> tuple[object, ...]:
    """Return the parts of an AddressPool on which its status depends."""
    annotations = PoolAnnotations(record.body)
    return record.body.get("spec"), annotations.is_retired, annotations.link, annotations.record.service_addresses


def _other_gateways(pool: Pool) -> Iterator[int]:
    """Yield the gateways of other pools that lie in this pool's ranges.

    ``compare_pools`` has removed them from ``pool.usable``, but not from the ``usable`` of each subnet.
    """
    for subnet in pool.subnets:
        for interval in (subnet.usable - pool.usable[subnet.family]).intervals:
            yield from interval


def _refusal(stored: StoredPool, refused: RefusedPool) -> Problem:
    advice = "correct or delete the Network" if stored.of_network else "correct or delete it"
    return Problem(reason="AddressPoolRefused", message=f"{stored.title} is refused: {refused.message}", advice=advice)
