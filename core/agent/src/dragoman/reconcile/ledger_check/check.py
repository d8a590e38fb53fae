"""Checks at start that the ledger is not out of date, so that no address of a running pod is assigned again.

The ledger can be older than the node's pods, for example if the state folder was restored from a backup. The check
waits for the runtime's sandboxes, reads the claims of the node's pods, and replaces the ledger's rows that they
contradict. It then reads the addresses in the pods, and *recovers* the address providers: it shows them every address
in use. Prepare calls that depend on the result wait for it.

A claim's *consumers* are the pods for which it is reserved. The ``Engine`` is the agent's reconcile loop, with one
worker for each claim; its ``context`` has the ledger, the plugins' hooks and the running sandboxes.

Early releases did not store the name of a device's DeviceClass, which network policies need. Since the check reads the
claims anyway, it also adds that name to the rows that lack it.
"""

import asyncio
import contextlib
from collections.abc import Awaitable, Callable, Container, Iterable, Sequence

from loguru import logger

from dragoman.aio.backoff import Backoff, jittered
from dragoman.aio.clock import wait_for
from dragoman.aio.retries import caller_retries
from dragoman.aio.wakeup import LogOnce
from dragoman.model.allocations.rebuild import own_entries
from dragoman.model.allocations.records import AllocationRow, joined_requests
from dragoman.model.claims.claim import Claim, NodeClaimsRead
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.claims.status import Event
from dragoman.model.errors import Refused, Unavailable
from dragoman.reconcile.decide import Goal
from dragoman.reconcile.engine import Engine
from dragoman.reconcile.ledger_check.pods import ReadAddresses, UnrecordedAddresses
from dragoman.reconcile.ledger_check.rows import RowCorrector, has_other_consumers
from dragoman.reconcile.recovery.rebuild import CALL_TIMEOUT
from dragoman.reconcile.worker import Request
from dragoman_hookspecs import DragomanError
from dragoman_kit import titles
from dragoman_kit.reports import Facts, ReportedProblem
from dragoman_kit.wording import some

type ReadClaims = Callable[[Container[tuple[str, str]]], Awaitable[NodeClaimsRead]]
"""Reads the claims of the node's pods, except those with the given namespaces and names."""

_FIRST_RETRY = 0.5
_LAST_RETRY = 4.0
"""Seconds between attempts. They are short, because a pod whose prepare times out waits a minute for the next one."""
_LAST_CLASS_RETRY = 30.0
"""The most seconds between the attempts of ``retry_device_classes``."""
_SWEEP_TIMEOUT = 5.0
"""Seconds to wait for the sweep that frees the claims which no pod needs any more."""
_REASON = "DeviceNotRecorded"
_ADVICE = "recreate the pod; until then its addresses stay reserved"


class LedgerCheck:
    """One run of the check. Create it after the agent has recovered its devices, and before it handles sandboxes."""

    def __init__(self, engine: Engine, read_claims: ReadClaims, read_addresses: ReadAddresses) -> None:
        self._engine = engine
        self._context = context = engine.context
        self._read_claims = read_claims
        self._rows = RowCorrector(engine)
        self._addresses = UnrecordedAddresses(context, read_addresses)
        self._attached = list(context.ledger.attachments())
        """The attachments that the ledger had before this agent changed any."""
        self._reallocated = {entry.claim.uid for entry in context.reallocated}
        """The claims that are known to have other devices than their rows, which their pods are told."""
        self._inherited: set[str] = set()
        """The claims whose addresses an earlier run has assigned."""
        self._was_outdated = context.ledger.rebuilt
        """Whether the ledger had lost rows, or had rows that the claims contradict."""
        self._has_unreadable = False
        """Whether some claim could not be read in the last attempt."""
        self._unrecorded: dict[str, Sandbox] = {}
        """By id, the sandboxes that have a device which nothing records."""
        self._waits_for = "the runtime to list its sandboxes"
        self._done = asyncio.Event()

    async def run(self) -> None:
        """Retry until the ledger is checked, then recover the address providers."""
        context = self._context
        await self._engine.sandboxes.synchronized.wait()
        while not context.sandboxes.complete:  # the list is incomplete again after a handover that was called off
            await context.clock.sleep(_FIRST_RETRY)
        self._waits_for = "the claims of the node's pods"
        await self._engine.rebuild.done()  # a ledger that was lost is first rebuilt from the claims

        backoff = Backoff(_FIRST_RETRY, _LAST_RETRY)
        errors = LogOnce(logger.warning)
        while True:
            try:
                with caller_retries():
                    await self._compare()
                break
            except DragomanError as error:
                errors.update([f"no address is assigned until the ledger is compared with the node's pods: {error}"])
                await context.clock.sleep(jittered(backoff.next()))

        # Show the providers the addresses in use: those in pods that no row has, and then those in the rows.
        await self._addresses.scan(self._engine.sandboxes.running())
        context.hooks.addresses.unrecorded = self._addresses.current
        rows = [row for row in context.owning_rows() if "addressFrom" in row.parameters]
        self._inherited = {row.claim.uid for row in rows}
        # Let prepare calls go on before all providers are recovered: each assignment waits for its own provider anyway.
        self._done.set()
        await context.hooks.addresses.recover([context.record(row) for row in rows], complete=True)

    def is_done(self) -> bool:
        """Return whether the ledger has been compared with the node's claims and pods."""
        return self._done.is_set()

    async def retry_device_classes(self) -> None:
        """Read the claims that ``run`` could not, while a device lacks the class that a network policy needs."""
        context, backoff = self._context, Backoff(_FIRST_RETRY, _LAST_CLASS_RETRY)
        while self._has_unreadable and not all(row.device_class for row in context.owning_rows()):
            await context.clock.sleep(jittered(backoff.next()))
            with caller_retries(), contextlib.suppress(DragomanError):  # the first failure has been logged
                node_claims = await self._read_claims(_claims_with_class(context.owning_rows()))
                for claim in node_claims.claims:
                    await self._rows.add_device_classes(claim)
                self._has_unreadable = bool(node_claims.unreadable)

    async def before_prepare(self, claim: Claim) -> None:
        """Hold a claim's prepare back until the check has ended, if the check can change what is to be done for it.

        Raises ``Unavailable`` if the claim needs addresses and the check takes too long.
        """
        context = self._context
        needs_addresses = any(
            entry.driver == context.driver and "addressFrom" in entry.parameters for entry in claim.config
        )
        if not self._done.is_set() and self._depends_on_check(claim, needs_addresses=needs_addresses):
            with contextlib.suppress(TimeoutError):
                await wait_for(context.clock, CALL_TIMEOUT, self._done.wait())
            if needs_addresses and not self._done.is_set():
                raise Unavailable(
                    f"no address is assigned until the ledger is compared with the node's pods, which waits for "
                    f"{self._waits_for}; the kubelet will retry"
                )

        if claim.uid not in self._inherited:
            return
        if self._was_outdated or has_other_consumers(claim, context.ledger.of_claim(claim.uid)):
            # The claim may have been freed since its rows were written, and another pod may have its addresses. So free
            # it unless a pod uses it, and let the prepare assign addresses anew.
            self._inherited.remove(claim.uid)
            await asyncio.shield(self._engine.workers[claim.uid].request(Request(Goal.FREE_IF_UNUSED)))

    def _depends_on_check(self, claim: Claim, *, needs_addresses: bool) -> bool:
        ledger = self._context.ledger
        rows = ledger.of_claim(claim.uid)
        has_fitting_rows = bool(rows) and not has_other_consumers(claim, rows)
        if has_fitting_rows and any(ledger.attached(row.key) for row in rows):
            return False  # its devices are already in the pod for which it is reserved

        # The check may restore the claim's rows from this driver's entries in its status.
        may_be_restored = not has_fitting_rows and bool(own_entries(claim, self._context.driver))
        return needs_addresses or may_be_restored

    def problem(self) -> ReportedProblem | None:
        """Return the running pods whose devices could not be restored."""
        running = [sandbox for id_, sandbox in self._unrecorded.items() if id_ in self._context.sandboxes.running]
        pods = sorted(sandbox.label for sandbox in running)
        facts = Facts(pod_uids=tuple(sorted({sandbox.pod_uid for sandbox in running})))
        message = f"neither the ledger nor a claim's status records the devices of pod {some(pods)}"
        return ReportedProblem(reason=_REASON, message=message, advice=_ADVICE, facts=facts) if pods else None

    async def _compare(self) -> None:
        """Replace the rows that the claims contradict, add missing classes, and report devices without a row."""
        claims = await self._unconfirmed_claims()
        if await self._rows.replace_outdated(claims):
            self._was_outdated = True
        if self._was_outdated:
            await self._rows.drop_displaced()
            with contextlib.suppress(TimeoutError):
                await wait_for(self._context.clock, _SWEEP_TIMEOUT, self._engine.sweeper.sweep(at_once=True))

        for claim in claims:
            await self._rows.add_device_classes(claim)
            if claim.uid not in self._reallocated:
                self._report_unrecorded(claim)

    async def _unconfirmed_claims(self) -> Sequence[Claim]:
        """Read the claims of the node's pods that need a comparison.

        A claim needs none if the ledger already had it attached to a sandbox that still runs, and knows its class.
        """
        ledger, running = self._context.ledger, self._context.sandboxes.running
        rows = (
            ledger.allocation(attachment.key.allocation)
            for attachment in self._attached
            if attachment.key.sandbox_id in running
        )
        try:
            node_claims = await self._read_claims(_claims_with_class(filter(None, rows)))
        except Refused as error:
            node_claims = NodeClaimsRead(unreadable=(str(error),))

        # An unreadable claim must not stop all others. Its addresses are still found on the links in its pod.
        for reason in node_claims.unreadable:
            logger.warning("the ledger is compared with the pods' links only: {}", reason)
        self._has_unreadable = bool(node_claims.unreadable)
        return node_claims.claims

    def _report_unrecorded(self, claim: Claim) -> None:
        """Warn a claim's running pods about those of its devices on this node that still have no row."""
        context = self._context
        rows = context.ledger.of_claim(claim.uid)
        joined = joined_requests(rows)
        on_node = [result for result in claim.results_of(context.driver) if result.pool == context.pool]
        links = (result for result in on_node if not (result.admin_access or result.request in joined))
        recorded = {row.key.device for row in rows}
        if missing := titles.devices(
            {(link.device, link.network_name) for link in links if link.device not in recorded}
        ):
            for sandbox in self._rows.sandboxes_of(claim):
                self._unrecorded[sandbox.id] = sandbox
                message = f"neither the ledger nor the status of {claim.ref} records {missing}; {_ADVICE}"
                logger.bind(pod=sandbox.label).warning("{}: {}", sandbox, message)
                context.events.enqueue(Event.on_pod(sandbox, _REASON, message))


def _claims_with_class(rows: Iterable[AllocationRow]) -> set[tuple[str, str]]:
    return {(row.claim.namespace, row.claim.name) for row in rows if row.device_class}
