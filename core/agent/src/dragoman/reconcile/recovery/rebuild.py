"""Rebuilds a lost ledger from the status of this node's claims and from the links in their pods.

This only restores the ledger's *rows*, one for each device, and their *attachments* to pods. The reconcile loop then
verifies them like any others. Until the rebuild has finished, new claims are served, calls for earlier claims wait, and
nothing that looks unclaimed is removed.

``ledger.rebuilt`` is True while the rebuild is still needed, not once it is done.

A device whose status was not written yet, or was too large, cannot be rebuilt. Its pod keeps its links and addresses,
and the ledger check reports the pod as ``DeviceNotRecorded``.
"""

import asyncio
from collections.abc import Iterator, Sequence
from dataclasses import replace

from loguru import logger

from dragoman.aio.backoff import Backoff, jittered
from dragoman.aio.clock import finished
from dragoman.aio.locks import Changes
from dragoman.aio.retries import caller_retries
from dragoman.aio.wakeup import LogOnce
from dragoman.model.allocations.rebuild import RebuiltDevice, rebuild_claim
from dragoman.model.allocations.records import NOT_RECOVERED, AllocationRow, AttachmentRow
from dragoman.model.allocations.states import AttachmentState
from dragoman.model.claims.claim import Claim, ClaimRef
from dragoman.model.errors import Unavailable
from dragoman.reconcile.addresses.address_log import AddressLog
from dragoman.reconcile.recovery.restart import NodeRecovery
from dragoman.reconcile.runtime_events.sandboxes import SandboxService
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import Attached, DragomanError, ForeignLink, JsonObject, Link

FIRST_RETRY, LAST_RETRY = 1.0, 30.0
RUNTIME_TIMEOUT = 30.0
"""Seconds to wait for the runtime's sandboxes. Without them, a device is looked for only in the pod that its claim's
status names."""
CALL_TIMEOUT = 10.0
"""Seconds that a kubelet call waits for its claim to be restored. It is short, because a handover to another agent has
to wait for all running calls."""
REASON = "the ledger was lost, or a part of it, and is being rebuilt"


class LedgerRebuild:
    """The background task that restores the rows of a lost ledger."""

    def __init__(
        self, context: EngineContext, sandboxes: SandboxService, recovery: NodeRecovery, address_log: AddressLog
    ) -> None:
        self._context = context
        self._address_log = address_log
        self._sandboxes = sandboxes
        self._recovery = recovery
        self._problems = LogOnce(logger.error)
        self._progress = Changes()
        self.reason = REASON if context.ledger.rebuilt else ""
        """Why the rebuild has not finished, or "" once it has."""

    async def done(self) -> None:
        """Wait until the rebuild has finished."""
        while self.reason:
            await self._progress.wait(self._context.clock, LAST_RETRY)

    async def wait_for(self, ref: ClaimRef) -> None:
        """Wait until it is known whether the claim was prepared before. Raises ``Unavailable``."""
        ledger, clock = self._context.ledger, self._context.clock
        deadline = clock.monotonic() + CALL_TIMEOUT
        while ledger.rebuilt and not ledger.knows(ref.uid):
            if not await self._progress.wait(clock, deadline - clock.monotonic()):
                raise Unavailable(
                    f"{ref} may have been prepared before the ledger of this node was lost, and the ledger is still "
                    "being rebuilt; 'dragoman agent status' shows what that waits for"
                )

    async def run(self) -> None:
        """Retry until the ledger is complete."""
        clock, backoff = self._context.clock, Backoff(FIRST_RETRY, LAST_RETRY)
        listed = asyncio.ensure_future(self._sandboxes.synchronized.wait())
        try:
            if self.reason and not await finished(clock, RUNTIME_TIMEOUT, listed):
                logger.warning("the runtime has not listed its sandboxes; the ledger is rebuilt without them")
        finally:
            listed.cancel()

        while self.reason:
            try:
                with caller_retries():  # The API client need not retry, because this loop does.
                    await self._rebuild()
            except DragomanError as error:
                reason = f"{REASON}: {error}"
                if self.reason != reason:
                    logger.error("{}", reason)
                self.reason = reason
                await clock.sleep(jittered(backoff.next()))

    async def _rebuild(self) -> None:
        """Restore the rows unless an earlier attempt has done so, then recover the node from the complete ledger."""
        context = self._context
        if context.ledger.rebuilt:
            node_claims = await context.node_claims.of_node()
            await self._restore(node_claims.claims)
            if node_claims.unreadable:
                raise Unavailable("; ".join(node_claims.unreadable))
            context.ledger.finish_rebuild()

        for running in context.sandboxes.running.values():
            self._sandboxes.lookup.start(running)
        await self._recovery.recover()

        self.reason = ""
        self._progress.notify()
        logger.info("the ledger is rebuilt")

    async def _restore(self, claims: Sequence[Claim]) -> None:
        """Write the rows of those claims that the ledger does not know."""
        context, ledger = self._context, self._context.ledger
        node = context.node_for_rebuild()
        rebuilt = [rebuild_claim(claim, node) for claim in claims if not ledger.knows(claim.uid)]
        self._problems.update([f"cannot be restored: {problem}" for claim in rebuilt for problem in claim.problems])

        devices = [device for claim in rebuilt for device in claim.devices if ledger.allocation(device.row.key) is None]
        attachments = [attachment for device in devices if (attachment := await self._locate(device))]
        # Device nodes can change with a reboot, and claim status records the boot only for attached devices. So a
        # device that has only device nodes counts as lost until its manager has recovered it.
        rows = [
            replace(device.row, failure=NOT_RECOVERED) if device.row.device_nodes_only else device.row
            for device in devices
        ]

        ledger.restore(rows, attachments)
        self._address_log.restored(rows)
        context.agent.listener.rows_changed()
        self._progress.notify()
        for row in rows:
            logger.bind(claim=row.claim.label).info("device {} of {} is restored", row.key.device, row.claim)

    async def _locate(self, device: RebuiltDevice) -> AttachmentRow | None:
        """Return the attachment that the device is in, or has to be returned from."""
        row = device.row
        reported = device.attachment  # the attachment according to the claim's status
        if row.prepared is None or not isinstance(row.target, Link):
            # There is no link to look for, so trust the status if the device has anything to attach.
            return reported if row.target else None

        for candidate in filter(None, (reported, *self._candidates(row))):
            try:
                inside = await self._context.links.find_inside(row.target, candidate.netns)
            except ForeignLink as error:
                logger.error("link {} cannot be identified: {}", row.target.name, error)
                continue
            if inside is not None:
                snapshot, attached = inside
                return self._found_in(candidate, device, snapshot, attached)

        # The link is in none of the pods. Keep the reported attachment only if a detach has something to undo: a link's
        # configuration on the host, the work of link plugins, or a link that was created in the pod.
        if reported is None:
            return None
        needs_detach = bool(reported.snapshot or reported.link_plans or row.created_in_pod)
        return reported if needs_detach else None

    def _found_in(
        self, candidate: AttachmentRow, device: RebuiltDevice, snapshot: JsonObject, attached: Attached
    ) -> AttachmentRow:
        """Return the finished attachment of a link that was found in the candidate's pod.

        ``snapshot`` is what the link still shows of its configuration on the host, and ``attached`` is how the pod sees
        it. If the claim's status has a snapshot or the manager's state, those are preferred.
        """
        row, reported = device.row, device.attachment
        assert row.prepared is not None
        if reported and reported.snapshot:
            snapshot = reported.snapshot
        manager_state = reported.attached.state if reported and reported.attached else row.prepared.state

        # Only link plugins need the pod's labels.
        running = self._context.sandboxes.running.get(candidate.key.sandbox_id)
        pod_labels = running.sandbox.labels if running and candidate.link_plans else {}

        return replace(
            candidate,
            state=AttachmentState.ATTACHED,
            snapshot=None if row.created_in_pod else snapshot,  # Such a link was never on the host.
            pod_labels=pod_labels,
            attached=replace(attached, state=manager_state),
        )

    def _candidates(self, row: AllocationRow) -> Iterator[AttachmentRow]:
        """Yield a possible attachment for each running pod that the claim is reserved for.

        If the claim is reserved for a group of pods, every pod in its namespace counts. Other pods are not searched,
        because a pod could give a link of its own the identity of this one.
        """
        pod_uids = {consumer.uid for consumer in row.reserved_for}
        is_for_group = any(consumer.resource != "pods" for consumer in row.reserved_for)
        for sandbox in self._sandboxes.running():
            entitled = sandbox.pod_uid in pod_uids or (is_for_group and sandbox.pod_namespace == row.claim.namespace)
            if entitled and sandbox.netns_path and (netns := self._context.links.find_netns(sandbox.netns_path)):
                yield AttachmentRow.of(row.key, sandbox, netns)
