"""Periodically reconciles every claim, to catch what no event announces: orphaned claims and missed kernel events.

A claim is *orphaned* if its devices are still prepared although the kubelet will never unprepare it. A *row* is the
ledger's entry for one device of a claim. Each claim has a *worker*, which reconciles it in *passes*.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence

from loguru import logger

from dragoman.model.allocations.plan import key_of
from dragoman.model.allocations.records import AllocationRow, are_prepared
from dragoman.model.errors import ClaimNotFound, ClaimReplaced, Unavailable
from dragoman.reconcile.context import EngineContext
from dragoman.reconcile.decide import Goal
from dragoman.reconcile.worker import Request, Workers

MIN_INTERVAL, MAX_INTERVAL = 1.0, 300.0
"""The seconds between two sweeps are the orphans' grace time, but within these limits."""


class Sweeper:
    """Runs the sweeps and frees orphaned claims.

    A claim is freed once it has been deallocated, in no sandbox, and unknown to the kubelet for ``grace`` seconds.
    """

    def __init__(self, context: EngineContext, workers: Workers, grace: float) -> None:
        self._context = context
        self._workers = workers
        self._grace = grace
        self._orphaned_since: dict[str, float] = {}

    async def run(self) -> None:
        """Sweep until cancelled."""
        while True:
            await self._context.clock.sleep(min(MAX_INTERVAL, max(self._grace, MIN_INTERVAL)))
            await self.sweep()

    async def sweep(self, *, at_once: bool = False) -> None:
        """Reconcile every idle claim, and free the orphans; ``at_once`` without the grace time."""
        ledger, clock = self._context.ledger, self._context.clock
        self._context.hooks.link_plugins.request_sweeps()

        before, self._orphaned_since = self._orphaned_since, {}
        for claim in dict.fromkeys(row.claim for row in ledger.allocations()):
            worker = self._workers[claim.uid]
            if worker.passes:  # It is busy anyway.
                continue

            worker.observer.invalidate_links()
            rows = (await asyncio.shield(worker.request())).rows
            if not await self._is_orphan(rows):
                continue
            has_changed_meanwhile = bool(worker.passes) or tuple(ledger.of_claim(claim.uid)) != rows
            if has_changed_meanwhile:
                continue

            since = before.get(claim.uid, clock.monotonic())
            self._orphaned_since[claim.uid] = since
            if at_once or clock.monotonic() - since >= self._grace:
                outcome = await asyncio.shield(self._workers[claim.uid].request(Request(Goal.FREE_IF_UNUSED)))
                if not outcome.rows:
                    bound = logger.bind(claim=claim.label)
                    bound.warning("{} was orphaned and has been freed", claim)

    async def _is_orphan(self, rows: Sequence[AllocationRow]) -> bool:
        if not are_prepared(rows) or any(self._context.ledger.attached(row.key) for row in rows):
            return False
        try:
            return await self._is_deallocated(rows) and not await self._kubelet_has(rows[0])
        except Unavailable:
            return False

    async def _is_deallocated(self, rows: Sequence[AllocationRow]) -> bool:
        try:
            claim = await self._context.claims.read(rows[0].claim)
        except (ClaimNotFound, ClaimReplaced):
            return True
        return {key_of(claim, result) for result in claim.results or ()}.isdisjoint(row.key for row in rows)

    async def _kubelet_has(self, row: AllocationRow) -> bool:
        wanted = row.claim.name, row.key.driver, row.key.device
        for consumer in row.reserved_for:
            devices = await self._context.pod_resources.devices_of(row.claim.namespace, consumer.name)
            if any((device.claim_name, device.driver, device.device) == wanted for device in devices):
                return True
        return False
