"""Waits for a device that an earlier allocation still holds, and frees it once no pod uses it.

A pod that is deleted without a grace period gives its devices back to the scheduler while its containers still run.
The successor's prepare then arrives a few seconds too early, and after a failure the kubelet would wait over a minute.
"""

import asyncio

from loguru import logger

from dragoman.model.allocations import reallocation
from dragoman.model.allocations.plan import DeviceHeld
from dragoman.model.allocations.records import AllocationRow, are_prepared
from dragoman.model.allocations.states import AllocationState
from dragoman.model.claims.claim import Claim
from dragoman.model.errors import Unavailable
from dragoman.reconcile.decide import Goal
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.worker import Request, Workers
from dragoman_hookspecs import DeviceError, DragomanError

POLL_INTERVAL = 0.5
"""Seconds between looks at a held device. They need no request, and the kubelet's unprepare ends the wait at once."""
READ_RETRY = 2.0
"""Seconds until the holder's claim is read again after a failure."""


class Holders:
    """Makes a prepare wait for the claims that hold its devices. Deadlines are on the monotonic clock."""

    def __init__(self, context: EngineContext, workers: Workers) -> None:
        self._context = context
        self._workers = workers

    async def wait_for_other_claim(self, held: DeviceHeld, namespace: str, deadline: float) -> None:
        """Return once the holder's row is gone. ``namespace`` is that of the claim that waits.

        Raises ``held`` at once if the holder's claim still has the device, and ``DeviceError`` at the deadline.
        """
        context, clock = self._context, self._context.clock
        is_given_up = False
        obstacle = ""
        while holder := context.ledger.allocation(held.holder.key):
            if clock.monotonic() >= deadline:
                raise DeviceError(f"{held}{obstacle}")

            pause = POLL_INTERVAL
            # The claim is read once to learn whether waiting helps, and again right before its devices are freed.
            if not self._is_being_freed(holder) and (not is_given_up or self._can_free(holder)):
                try:
                    claim = await context.read_claim(holder.claim)
                except DragomanError as error:
                    obstacle, pause = f"; {error}", READ_RETRY
                else:
                    if claim and reallocation.has_device(claim, holder):
                        raise held
                    is_given_up, obstacle = True, self._used_by(holder, namespace)
                    await self._free_if_unused(holder, claim)

            if context.ledger.allocation(holder.key):
                await context.freed.wait(clock, min(pause, deadline - clock.monotonic()))

    async def wait_for_earlier_pods(self, claim: Claim, deadline: float) -> None:
        """Wait while pods that have lost the claim still use the devices of its earlier allocation.

        Raises ``Unavailable`` if it is still unknown at the deadline which pods use them.
        """
        context, clock = self._context, self._context.clock
        consumers = {consumer.uid for consumer in claim.reserved_for}
        while are_prepared(rows := context.ledger.of_claim(claim.uid)) and reallocation.difference(claim, rows):
            pods = {sandbox.pod_uid for row in rows for sandbox in context.users(row)}
            is_unknown = context.sandboxes.may_have_unknown_users(rows)
            if pods & consumers or not (pods or is_unknown):
                return
            if clock.monotonic() >= deadline:
                if pods:
                    return  # The pass refuses, and names them.
                raise Unavailable(
                    f"{claim.ref} was allocated anew, and it is not known yet whether a pod uses its earlier devices"
                )
            await clock.sleep(POLL_INTERVAL)

    def _is_being_freed(self, holder: AllocationRow) -> bool:
        is_unpreparing = Goal.FREE in self._workers[holder.claim.uid].passes.values()
        return is_unpreparing or holder.state is AllocationState.FREEING

    def _can_free(self, holder: AllocationRow) -> bool:
        context, ledger = self._context, self._context.ledger
        if ledger.rebuilt or not context.agent.ledger_check.is_done() or self._workers.draining:
            return False
        # A queued pass could prepare the claim anew, and those rows must not be freed.
        if ledger.allocation(holder.key) != holder or self._workers[holder.claim.uid].passes:
            return False
        return context.is_unused(ledger.of_claim(holder.claim.uid))

    def _used_by(self, holder: AllocationRow, namespace: str) -> str:
        rows = self._context.ledger.of_claim(holder.claim.uid)
        pods = sorted({str(sandbox) for row in rows for sandbox in self._context.users(row)})
        if pods and holder.claim.namespace != namespace:
            pods = ["its pod"]
        return f"; it no longer has the device, but {', '.join(pods)} has not ended yet" if pods else ""

    async def _free_if_unused(self, holder: AllocationRow, claim: Claim | None) -> None:
        """Free the holder's devices without the kubelet, which never unprepares a claim that it has forgotten."""
        if not self._can_free(holder):
            return
        if claim and holder.expects_more_pods:  # The kubelet may still pass it to a pod, which has to be told.
            rows = self._context.ledger.of_claim(claim.uid)
            self._context.reallocated.record(claim.ref, reallocation.difference(claim, rows))
        outcome = await asyncio.shield(self._workers[holder.claim.uid].request(Request(Goal.FREE_IF_UNUSED)))
        if not outcome.rows:
            bound = logger.bind(claim=holder.claim.label)
            bound.info("{} no longer has device {}, and has been freed", holder.claim, holder.key.device)
