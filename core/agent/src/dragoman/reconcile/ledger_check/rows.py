"""Finds the ledger rows that the node's claims and pods contradict, and has them rebuilt from the claims' status.

A claim's *consumers* are the pods that it is reserved for.

The ledger is normally newer than a claim's status, and a status outlives its claim's rows. So a status that differs
does not prove the ledger wrong. The rows count as *outdated* only if, in addition, the claim has a running pod, or is
reserved for other pods than those in its rows.

The ``Engine`` is the agent's reconcile loop. It has one *worker* for each claim, which runs *passes* that bring the
claim's devices to their goal. A pass writes rows too, so this module waits for the running ones before it changes any.
"""

import asyncio
import contextlib
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace

from loguru import logger

from dragoman.model.allocations.plan import key_of
from dragoman.model.allocations.rebuild import rebuild_claim
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.model.claims.addresses import once_used
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.decide import Goal
from dragoman.reconcile.engine import Engine
from dragoman.reconcile.ledger_check.pods import hosts, namespace_of
from dragoman.reconcile.recovery import rebuild
from dragoman.reconcile.worker import Request
from dragoman_hookspecs import AssignedAddresses, DeviceError, Link


def has_other_consumers(claim: Claim, rows: Sequence[AllocationRow]) -> bool:
    """Return whether the claim's rows were prepared for other pods than those for which it is now reserved."""
    consumer_uids = {consumer.uid for consumer in claim.reserved_for}
    return bool(rows) and consumer_uids.isdisjoint(consumer.uid for consumer in rows[0].reserved_for)


class RowCorrector:
    """Corrects the ledger's rows. Its methods raise ``DragomanError`` if the ledger cannot be written."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._context = engine.context
        self._ledger = engine.context.ledger

    def sandboxes_of(self, claim: Claim) -> list[Sandbox]:
        """Return the running sandboxes of the pods that the claim is reserved for."""
        pod_uids = {consumer.uid for consumer in claim.reserved_for}
        return [sandbox for sandbox in self._engine.sandboxes.running() if sandbox.pod_uid in pod_uids]

    async def replace_outdated(self, claims: Iterable[Claim]) -> bool:
        """Restore the claims whose rows are missing or outdated, and return whether there were any."""
        outdated = [claim for claim in claims if await self._is_outdated(claim)]
        for claim in outdated:
            logger.bind(claim=claim.ref.label).warning("the ledger is out of date: it does not match {}", claim.ref)
            rows = self._ledger.of_claim(claim.uid)
            if has_other_consumers(claim, rows) and any(self._ledger.attached(row.key) for row in rows):
                # The outdated rows were prepared for an earlier pod, and have just been attached. Undo that first.
                await asyncio.shield(self._engine.workers[claim.uid].request(Request(Goal.FREE)))

        if outdated:
            await self._rebuild({claim.uid for claim in outdated})
            self._take_addresses_from_pods(row for claim in outdated for row in self._ledger.of_claim(claim.uid))
        return bool(outdated)

    async def add_device_classes(self, claim: Claim) -> None:
        """Complete the rows of release 0.1.1 and earlier, so that link plugins know their network."""
        classes = {key_of(claim, result): result.device_class for result in claim.results or ()}
        if any(not row.device_class and classes.get(row.key) for row in self._ledger.of_claim(claim.uid)):
            await self._wait_for_passes([claim.uid])  # a step would write its own copy of the row back
            rows = self._ledger.of_claim(claim.uid)
            self._ledger.put_allocations([replace(row, device_class=classes.get(row.key, "")) for row in rows])

    async def drop_displaced(self) -> None:
        """Drop the row of an unshared device if another claim has that device in a running pod.

        Freeing the row in the ordinary way would reset the device in that pod.
        """
        exclusive = [row for row in self._context.owning_rows() if not row.key.share_id]
        in_use = {row.key for row in exclusive if self._is_in_use(row)}
        devices = {key.device for key in in_use}
        if displaced := {row.key for row in exclusive if row.key.device in devices} - in_use:
            await self._rebuild({key.claim_uid for key in displaced}, only=displaced)

    def _is_in_use(self, row: AllocationRow) -> bool:
        return any(sandbox.id in self._context.sandboxes.running for sandbox in self._context.users(row))

    async def _is_outdated(self, claim: Claim) -> bool:
        """Return whether the claim's status, or a link in one of its pods, contradicts the ledger."""
        context, ledger = self._context, self._ledger
        node = context.node_for_rebuild()
        # The rows that a rebuild would derive from the claim's status.
        reported = [device.row for device in rebuild_claim(claim, node).devices]
        rows = ledger.of_claim(claim.uid)
        sandboxes = self.sandboxes_of(claim)
        has_new_pods = has_other_consumers(claim, rows)

        for reported_row in reported:
            row = ledger.allocation(reported_row.key)
            if row is None:
                if sandboxes or has_new_pods:
                    return True
            elif has_new_pods and _comparable(row) != _comparable(reported_row):
                return True

        return any([await self._has_unrecorded_link(sandbox, row) for sandbox in sandboxes for row in rows])

    async def _has_unrecorded_link(self, sandbox: Sandbox, row: AllocationRow) -> bool:
        """Return whether the device's link is in the sandbox although the ledger has no attachment for that."""

        def is_recorded() -> bool:
            return any(attachment.key.allocation == row.key for attachment in self._ledger.attachments_in(sandbox.id))

        with contextlib.suppress(DeviceError):
            namespace = namespace_of(self._context, sandbox)
            if namespace and isinstance(row.target, Link) and not is_recorded():
                link = await self._context.links.find_inside(row.target, namespace)
                # It may have been attached, or the pod may have stopped, while the kernel was asked.
                return link is not None and not is_recorded() and sandbox.id in self._context.sandboxes.running
        return False

    async def _wait_for_passes(self, uids: Collection[str]) -> None:
        workers = self._engine.workers
        while passes := [task for uid in uids if uid in workers for task in workers[uid].passes]:
            await asyncio.wait(passes)

    async def _rebuild(self, uids: Collection[str], only: Collection[AllocationKey] = ()) -> None:
        """Drop the rows of these claims, or ``only`` some of them, and run the ledger's rebuild."""
        engine, context = self._engine, self._context
        await self._wait_for_passes(uids)
        keys = list(only) or [row.key for uid in uids for row in self._ledger.of_claim(uid)]
        self._ledger.begin_rebuild(keys)
        engine.rebuild.reason = rebuild.REASON

        # Discard what the agent remembers about the dropped rows.
        context.hooks.addresses.forget_releases()
        for uid in uids:
            context.status.forget(uid)
        await asyncio.wait(engine.workers.request(uids))  # a worker without rows ends, and its cache with it

        await engine.rebuild.run()

    def _take_addresses_from_pods(self, rows: Iterable[AllocationRow]) -> None:
        """Replace the assigned addresses in restored rows with those that their links have in the pods.

        The status from which a row was restored can be wrong too, if this agent has written it from the outdated row.
        """
        for row in rows:
            attachment = self._ledger.attached(row.key)
            if row.addresses is None or attachment is None or attachment.attached is None:
                continue

            # Ignore the addresses that the parameters set. ``hosts`` drops prefix lengths, and returns a set.
            static = hosts(row.parameters.get("addresses", ()))
            in_pod = tuple(address for address in attachment.attached.ips if not hosts([address]) <= static)
            recorded_but_absent = hosts(row.addresses.addresses) - hosts(in_pod)
            if in_pod and recorded_but_absent:
                self._ledger.put_allocations([replace(row, addresses=replace(row.addresses, addresses=in_pod))])
                self._engine.workers.request([row.claim.uid])


def _comparable(row: AllocationRow) -> AssignedAddresses | None:
    """Return a row's addresses without the marks that a claim's status may lag in."""
    return once_used(row.addresses) if row.addresses else None
