"""Periodically reconciles every claim, to catch what no event announces: orphans, lost status and kernel events.

A claim is *orphaned* if its devices are still prepared although the kubelet will never unprepare it. Each claim has a
*worker*, which reconciles it in *passes*.
"""

import asyncio
from collections.abc import Sequence
from contextlib import suppress

from loguru import logger

from dragoman.model.allocations import reallocation
from dragoman.model.allocations.records import AllocationRow, are_prepared
from dragoman.model.claims.claim import Claim
from dragoman.model.errors import Unavailable
from dragoman.reconcile.decide import Goal
from dragoman.reconcile.shared.context import EngineContext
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
        for ref in dict.fromkeys(row.claim for row in ledger.allocations()):
            worker = self._workers[ref.uid]
            if worker.passes:  # It is busy anyway.
                continue

            worker.observer.invalidate_links()
            rows = (await asyncio.shield(worker.request())).rows
            if not self._needs_read(rows):
                continue
            try:
                claim = await self._context.read_claim(ref)
                if claim and reallocation.has_repeated_share(rows):
                    rows = (await asyncio.shield(worker.request(Request(claim=claim)))).rows
                if claim and reallocation.lacks_entries(claim, rows):
                    self._context.status.repeat(ref.uid)
                if not await self._is_orphan(rows, claim):
                    continue
            except Unavailable:
                continue
            has_changed_meanwhile = bool(worker.passes) or tuple(ledger.of_claim(ref.uid)) != rows
            if has_changed_meanwhile:
                continue

            since = before.get(ref.uid, clock.monotonic())
            self._orphaned_since[ref.uid] = since
            if at_once or clock.monotonic() - since >= self._grace:
                await self._free(rows, claim)

        await self._forget_reallocations()

    def _needs_read(self, rows: Sequence[AllocationRow]) -> bool:
        """Return whether the claim may be orphaned, or its status may be overwritten or refused."""
        if not are_prepared(rows):
            return False
        if reallocation.has_repeated_share(rows):
            return True
        write = self._context.status.written.get(rows[0].claim.uid)
        return not self._is_in_use(rows) or (write is not None and write.has_other_drivers)

    def _is_in_use(self, rows: Sequence[AllocationRow]) -> bool:
        context = self._context
        return any(context.users(row) if row.device_nodes_only else context.ledger.attached(row.key) for row in rows)

    async def _is_orphan(self, rows: Sequence[AllocationRow], claim: Claim | None) -> bool:
        if self._is_in_use(rows) or (claim and any(reallocation.has_device(claim, row) for row in rows)):
            return False
        return not await self._kubelet_has(rows[0])

    async def _free(self, rows: Sequence[AllocationRow], claim: Claim | None) -> None:
        ref = rows[0].claim
        if claim and claim.results and rows[0].expects_more_pods:
            self._context.reallocated.record(ref, reallocation.difference(claim, rows))
        outcome = await asyncio.shield(self._workers[ref.uid].request(Request(Goal.FREE_IF_UNUSED)))
        if not outcome.rows:
            logger.bind(claim=ref.label).warning("{} was orphaned and has been freed", ref)

    async def _forget_reallocations(self) -> None:
        """Forget the reallocated claims that have left the node, for which a kubelet without its state never calls."""
        context = self._context
        named = {uid for running in context.sandboxes.running.values() for uid in running.named_claims}
        for ref in (entry.claim for entry in context.reallocated):
            if ref.uid in named or context.ledger.of_claim(ref.uid):
                continue
            with suppress(Unavailable):
                claim = await context.read_claim(ref)
                if not claim or all(result.pool != context.pool for result in claim.results_of(context.driver)):
                    context.reallocated.record(ref, "")

    async def _kubelet_has(self, row: AllocationRow) -> bool:
        wanted = row.claim.name, row.key.driver, row.key.device
        for consumer in row.reserved_for:
            devices = await self._context.pod_resources.devices_of(row.claim.namespace, consumer.name)
            if any((device.claim_name, device.driver, device.device) == wanted for device in devices):
                return True
        return False
