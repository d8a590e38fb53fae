"""Counts the addresses of all pools at most once a second, and writes their status and metrics."""

from __future__ import annotations

import time
from collections.abc import Iterator
from http import HTTPStatus

from prometheus_client import Metric
from prometheus_client.core import GaugeMetricFamily

from dragoman_addresses.controller._conflicts import Conflicts
from dragoman_addresses.controller._watches import BATCH_SECONDS, PoolRecord, Watches, networks
from dragoman_addresses.controller.status import Counts, Occupancy, pool_status
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.pool._whereabouts import TheirAddresses
from dragoman_addresses.spec import API_VERSION, POOLS, RefusedPool, compare_pools
from dragoman_hookspecs import ApiRefused, Cluster, Context, JsonObject, Problem, api_path
from dragoman_kit.controllers import WorkQueue
from dragoman_kit.timestamps import format_time

_GAUGES = {
    "size": "Addresses that the pool can assign.",
    "used": "Addresses of the pool that claims hold.",
    "free": "Addresses of the pool that are neither used nor reserved.",
    "unclaimed": "Addresses of the pool that are neither in a block nor reserved.",
}

_POOLS_PER_BATCH = 100


class Accounting:
    """A part of the controller."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches) -> None:
        self._cluster = cluster
        self._watches = watches
        self._report_problems = context.report_problems
        self._count_queue: WorkQueue[str] = WorkQueue(self._count, context.logger)
        self._status_queue: WorkQueue[str] = WorkQueue(self._write_status, context.logger, workers=2)
        self.queues = (self._count_queue, self._status_queue)
        self._counts: dict[str, dict[int, Counts]] = {}
        self._outdated: dict[str, JsonObject] = {}
        """Pools with the status that they should have."""
        self._statuses: dict[str, JsonObject] = {}
        self._of_whereabouts = TheirAddresses(cluster, self._count_soon)
        watches.subscribe(watches.pools, self._pool_changed)
        watches.on_any_change(self._count_soon, watches.blocks, watches.claims, watches.nodes)

    def close(self) -> None:
        """Stop watching."""
        self._of_whereabouts.close()

    def collect(self) -> Iterator[Metric]:
        """Yield one gauge for each count."""
        for name, text in _GAUGES.items():
            gauge = GaugeMetricFamily(f"dragoman_address_pool_{name}", text, labels=["pool", "family"])
            for pool, families in self._counts.items():
                for family, counts in families.items():
                    gauge.add_metric([pool, f"IPv{family}"], getattr(counts, name))
            yield gauge

    def _count_soon(self) -> None:
        # A count covers all pools, so a steady stream of changes must not repeat it every second when they are many.
        self._count_queue.add("address usage", after=BATCH_SECONDS * max(1, len(self._statuses) / _POOLS_PER_BATCH))

    def _pool_changed(self, name: str, old: PoolRecord | None, new: PoolRecord | None) -> None:
        # Counting all pools again for each status written here would make the cost quadratic.
        same_spec = old and new and old.body.get("spec") == new.body.get("spec")
        if not (same_spec and new and new.body.get("status", {}) == self._statuses.get(name)):
            self._count_soon()

    def _count(self, _key: str) -> None:
        records, usages = self._watches.pools.snapshot(), self._watches.usages()
        blocks = self._watches.blocks.snapshot().values()
        conflicts = Conflicts(usages, self._watches.node_addresses(), networks(records))
        occupancy = Occupancy(
            used=IpSet.of(each.address for each in usages if each.pool),
            blocks=IpSet(each.network for each in blocks),
            kept=IpSet(each.network for each in blocks if not each.node),
        )
        counts, statuses, outdated, problems, now = {}, {}, {}, [], format_time(time.time())
        for name, pool in compare_pools(each.stored for each in records.values()).items():
            body = records[name].body
            if isinstance(pool, RefusedPool):
                problems.append(_refusal(name, pool))
                status = pool_status(body, pool, (), now)
            else:
                reserved = conflicts.reserved(pool)
                counts[name] = occupancy.counts(pool, IpSet.of(reserved), self._of_whereabouts.of(pool).intervals)
                status = pool_status(body, counts[name].values(), reserved, now)
            statuses[name] = status
            if status != body.get("status"):
                outdated[name] = body | {"apiVersion": API_VERSION, "kind": "AddressPool", "status": status}
        self._counts, self._statuses, self._outdated = counts, statuses, outdated
        self._report_problems(problems)
        for name in outdated:
            self._status_queue.add(name)

    def _write_status(self, name: str) -> None:
        if (body := self._outdated.get(name)) is None:
            return
        try:
            self._cluster.update(api_path(POOLS, name, "status"), body)
        except ApiRefused as error:
            if error.status not in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):  # else the watch brings the change
                raise


def _refusal(name: str, pool: RefusedPool) -> Problem:
    message = f"AddressPool {name} is refused: {pool.message}"
    return Problem(reason="AddressPoolRefused", message=message, advice="correct or delete it")
