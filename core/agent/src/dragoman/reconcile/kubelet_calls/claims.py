"""Serves the kubelet's prepare and unprepare calls, and the command ``dragoman allocations release``.

Each claim has a *worker*, which brings its devices to the desired state in reconcile *passes* (see ``worker``). Each
call here requests a pass, waits for it, and turns its outcome into the caller's answer.

If the ledger was lost, a *rebuild* restores the rows from the claims' status on the API server, and calls for such a
claim wait for it.

A prepare waits for these things, in this order, and for each only if it concerns the claim. Before the pass:

 1. The API server, for the claim. If it is unavailable, the ledger answers for a claim that is prepared.
 2. The other nodes, after a restore of etcd (``continuity``): they must first get back the addresses that they use.
 3. The rebuild of a lost ledger (``rebuild``): the claim may have been prepared before.
 4. The ledger check after a start (``ledger_check``): an old ledger would assign the addresses of running pods.
 5. The labels of the claim's namespace (``access``), if its class selects by them. A claim that passes to a further
    pod waits up to a second for those and for its Network's record.
 6. The claim's earlier pods (``holders``): if it was allocated anew, they may still use its previous devices.

In the pass, which begins when the claim's earlier passes have ended (``allocation_steps.prepare``):

 7. The next scan (``inventory``): only it shows whether the settings still select a device that was just freed.
 8. The fragment of a new Network: on a device that is published already, pods can arrive before it.
 9. The cluster's address ranges (``cluster_networks``): some routes are made from them.
10. A recovery of the manager's devices, which removes those without a row, and the plans of its other claims.
11. The plugins' hooks: the address provider, the manager, the link plugins and the writers. If a writer is not loaded,
    the prepare does not wait for it, but fails before wait 8.

After the pass:

12. Another claim that holds one of the devices and is about to be freed (``holders``). The pass is then repeated.
    This wait and wait 6 share ``DEVICE_TIMEOUT``.
13. The probes of a Network's links, their carrier, and their parent's limit on ARP (``early_probes``).
"""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from loguru import logger

from dragoman.model.allocations import reallocation
from dragoman.model.allocations.plan import DeviceHeld, allocated_keys
from dragoman.model.allocations.rebuild import own_entries
from dragoman.model.allocations.records import AllocationRow, are_prepared
from dragoman.model.claims.claim import Claim, ClaimRef, PrepareAnswer
from dragoman.model.claims.status import ClaimStatus
from dragoman.model.errors import Failure, Unavailable, summarize
from dragoman.reconcile import access, describe
from dragoman.reconcile.decide import Action, Goal, Step
from dragoman.reconcile.kubelet_calls import leftovers
from dragoman.reconcile.kubelet_calls.failed_prepares import FailedPrepares
from dragoman.reconcile.kubelet_calls.holders import Holders
from dragoman.reconcile.recovery.rebuild import LedgerRebuild
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.worker import Outcome, Request, Workers
from dragoman_hookspecs import DeviceError, DragomanError

DEVICE_TIMEOUT = 40.0
"""Seconds to wait for a device that is being freed. The kubelet gives up after 45 s and retries 60 to 90 s later."""
PROBE_TIMEOUT = 25.0
"""Seconds from the start of a prepare after which its probes are left to the attach. One may take 8 s more."""


class AmbiguousClaim(DragomanError):
    """The ledger has several claims of that name."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Taken:
    """A device that a release took from a running pod."""

    device: str
    pod: str
    """The pod, as ``namespace/name``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Released:
    """The result of releasing a claim by hand."""

    claim: str = ""
    """The claim as ``namespace/name``, or "" if the ledger does not have it."""
    devices: tuple[str, ...] = ()
    """The names of the freed devices."""
    taken: tuple[Taken, ...] = ()
    """The devices that running pods were still using."""
    left: tuple[str, ...] = ()
    """What stays on the node, because the plugin that would remove it is not running."""


class ClaimService:
    """Prepares, unprepares and releases claims.

    Every claim of a batch gets its own answer. A caller that goes away does not interrupt the pass.
    """

    def __init__(self, context: EngineContext, workers: Workers, rebuild: LedgerRebuild) -> None:
        self._context = context
        self._workers = workers
        self._rebuild = rebuild
        self._holders = Holders(context, workers)
        self.failed = FailedPrepares(context.clock)
        self._preparing: dict[object, str] = {}
        """The claim UID of each running prepare, by a token for that call. An unprepare removes its claim's entries."""

    async def prepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, PrepareAnswer]:
        """Prepare the claims concurrently, and return one answer for each UID."""
        refs = {ref.uid: ref for ref in claims}
        return dict(zip(refs, await asyncio.gather(*map(self._prepare, refs.values())), strict=True))

    async def unprepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, str]:
        """Free the claims concurrently, and return an error text for each UID, "" for success."""
        refs = {ref.uid: ref for ref in claims}
        return dict(zip(refs, await asyncio.gather(*map(self._unprepare, refs.values())), strict=True))

    async def release(self, name: str, *, from_pods: bool = False) -> Released:
        """Free the claim with this UID or ``namespace/name``, even if its plugin is gone.

        Raises ``AmbiguousClaim``, ``DeviceError``, or ``ClaimInUse`` unless devices may be taken ``from_pods``.
        """
        ledger = self._context.ledger
        rows = ledger.of_claim(name) or [row for row in ledger.allocations() if row.claim.path == name]
        if not rows:
            return Released()
        uids = sorted({row.claim.uid for row in rows})
        if len(uids) > 1:
            raise AmbiguousClaim(
                f"claim {name} is prepared under {len(uids)} UIDs on this node; name one: {', '.join(uids)}"
            )

        claim = rows[0].claim
        attachments = [ledger.attachment(row.key) for row in rows]
        outcome = await self._free(claim, Request(Goal.FREE if from_pods else Goal.FREE_IF_UNUSED, manual=True))

        async def no_devices() -> ClaimStatus:
            return ClaimStatus(claim=claim, devices=())

        # Kubernetes clears status entries on deallocation, but this claim may stay allocated.
        self._context.status.report(claim.uid, no_devices)
        taken = tuple(Taken(device=use.device, pod=use.sandbox.label) for use in outcome.taken)
        left = []
        for row, attachment in zip(rows, attachments, strict=True):
            left += await leftovers.of_device(self._context, row, attachment)
        return Released(claim=claim.path, devices=tuple(row.key.device for row in rows), taken=taken, left=tuple(left))

    async def _prepare(self, ref: ClaimRef) -> PrepareAnswer:
        claim = None
        call = object()
        self._preparing[call] = ref.uid
        probe_deadline = self._context.clock.monotonic() + PROBE_TIMEOUT
        try:
            claim = await self._admit(ref)
            outcome = await self._until_prepared(ref, claim)
            if Step(Action.PREPARE) in outcome.done and any(row.safeguards for row in outcome.rows):
                await asyncio.shield(self._workers[ref.uid].probe_early(probe_deadline))
            devices = describe.answer(self._context, outcome.rows, outcome.files or describe.Files())
        except Exception as error:  # noqa: BLE001 - one claim must not fail the batch
            # If an unprepare has overtaken this call, no later call would clear a reported failure.
            if call in self._preparing:
                self.failed.record(ref, claim, Failure(error))
            return PrepareAnswer(error=_log_failure(ref, "prepared", error))
        finally:
            self._preparing.pop(call, None)

        self.failed.forget(ref)
        names = ", ".join(device.device for device in devices)
        logger.bind(claim=ref.label).info("{} is prepared: {}", ref, names or "no devices")
        return PrepareAnswer(devices=devices)

    async def _admit(self, ref: ClaimRef) -> Claim | None:
        """Return the claim once it may be prepared, or None if the API server is away and the ledger can answer."""
        try:
            claim = await self._context.claims.read(ref)
        except Unavailable:
            rows = self._context.ledger.of_claim(ref.uid)
            if are_prepared(rows) and not any(map(self._may_have_lost_addresses, rows)):
                return None
            raise

        allocated_keys(claim, self._context.driver)  # refuses a claim that is not allocated
        await self._wait_for_node(claim)
        await access.check_prepare(self._context, claim)
        return claim

    async def _wait_for_node(self, claim: Claim) -> None:
        """Wait until the node can trust what it knows of the claim: waits 2 to 4 of this module's list."""
        context = self._context
        if not are_prepared(context.ledger.of_claim(claim.uid)):
            await context.agent.continuity.wait_settled()
        # Status entries of this driver show that the claim was prepared before, so a lost ledger may have had its rows.
        if own_entries(claim, context.driver):
            await self._rebuild.wait_for(claim.ref)
        await context.agent.ledger_check.before_prepare(claim)

    def _may_have_lost_addresses(self, row: AllocationRow) -> bool:
        """Return whether the row's addresses may no longer be its own, so that the ledger alone cannot answer.

        While the node was off, the claim's pod may have been replaced, and its addresses given to another node. That is
        ruled out if the device is attached, or if the claim cannot pass to another pod.
        """
        if row.addresses is None or not row.expects_more_pods:
            return False
        return self._context.ledger.attached(row.key) is None

    async def _until_prepared(self, ref: ClaimRef, claim: Claim | None) -> Outcome:
        """Request passes until the claim is prepared, waiting for devices that other claims are about to free."""
        context, clock = self._context, self._context.clock
        deadline = clock.monotonic() + DEVICE_TIMEOUT
        request = Request()  # Without the claim, as when the API server is away, the files are written from the ledger.
        if claim:
            await self._holders.wait_for_earlier_pods(claim, deadline)
            request = Request(Goal.KEEP if self._is_kept(claim) else Goal.PREPARE, claim)

        while True:
            worker = self._workers[ref.uid]
            worker.observer.invalidate_files()
            outcome = await asyncio.shield(worker.request(request))
            failure = outcome.failed.get(Step(Action.PREPARE))
            if failure is None:
                break
            if not isinstance(failure.error, DeviceHeld) or clock.monotonic() >= deadline:
                raise DeviceError(failure.reason)
            await self._holders.wait_for_other_claim(failure.error, ref.namespace, deadline)

        # A device that cannot be attached does not fail the prepare, because its guard (a CDI spec that is written
        # only after the attach) holds the containers back.
        has_claim_wide_failure = any(step.device is None for step in outcome.failed)
        if has_claim_wide_failure or (outcome.failed and not are_prepared(outcome.rows)):
            raise DeviceError(summarize(outcome.failed.values()))
        if claim is None and not outcome.rows:
            raise Unavailable(f"{ref} was unprepared meanwhile, and cannot be read now")
        await context.ledger.flush()

        if claim:
            if difference := reallocation.difference(claim, outcome.rows):
                context.reallocated.record(ref, difference)
            else:
                context.reallocated.forget(ref)
            if reallocation.lacks_entries(claim, outcome.rows):
                context.status.repeat(ref.uid)
        return outcome

    def _is_kept(self, claim: Claim) -> bool:
        """Return whether the claim was allocated anew for a pod that has got its earlier devices, and keeps them."""
        rows = self._context.ledger.of_claim(claim.uid)
        if not are_prepared(rows) or not reallocation.difference(claim, rows):
            return False
        successors = {consumer.uid for consumer in claim.reserved_for if consumer not in rows[0].reserved_for}
        return any(sandbox.pod_uid in successors for row in rows for sandbox in self._context.users(row))

    async def _unprepare(self, ref: ClaimRef) -> str:
        self._preparing = {call: uid for call, uid in self._preparing.items() if uid != ref.uid}
        self.failed.forget(ref)
        try:
            await self._rebuild.wait_for(ref)
            await self._free(ref, Request(Goal.FREE))
            self._context.reallocated.forget(ref)
        except Exception as error:  # noqa: BLE001 - one claim must not fail the batch
            return _log_failure(ref, "unprepared", error)
        logger.bind(claim=ref.label).info("{} is unprepared", ref)
        return ""

    async def _free(self, ref: ClaimRef, request: Request) -> Outcome:
        """Run a pass that frees the claim, and raise if it is refused or a step fails."""
        outcome = await asyncio.shield(self._workers[ref.uid].request(request))
        if refusal := outcome.failed.get(Step(Action.REFUSE)):
            raise refusal.error
        if outcome.failed:
            raise DeviceError(summarize(outcome.failed.values()))
        return outcome


def _log_failure(ref: ClaimRef, what: str, error: Exception) -> str:
    failure = Failure(error)
    logger.bind(claim=ref.label).opt(exception=error if failure.is_bug else None).error(
        "{} is not {}: {}", ref, what, failure
    )
    return failure.reason
