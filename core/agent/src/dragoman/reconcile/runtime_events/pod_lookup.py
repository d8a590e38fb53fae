"""Finds the claims that a pod uses although the ledger does not have them reserved for it.

The kubelet prepares a claim once, for its first pod. Of later pods that share the claim, and of all members of a
PodGroup, the agent learns only when the runtime starts their sandboxes. It then reads the Pod object, which names every
claim. That can be trusted, because the kubelet has checked the claims' reservations before it starts a sandbox. The
kubelet's pod-resources socket is only a fallback, because it omits claims that no regular container references.

Such a claim may have been allocated anew since its prepare (see ``model.allocations.reallocation``), so it is read
before it passes to the pod. If that fails, the pod gets the devices, and a difference is reported once the read works.
"""

import asyncio
from collections.abc import Callable, Collection, Iterator
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import dataclass, field

from loguru import logger

from dragoman.aio.backoff import Backoff, jittered
from dragoman.aio.clock import wait_for
from dragoman.aio.retries import caller_retries
from dragoman.aio.wakeup import Wakeup
from dragoman.model.allocations import reallocation
from dragoman.model.allocations.placement import RunningSandbox
from dragoman.model.allocations.rebuild import shows_other_prepare
from dragoman.model.allocations.records import AllocationRow, are_prepared
from dragoman.model.claims.claim import ClaimRef
from dragoman.model.claims.sandboxes import Container, Sandbox
from dragoman.model.claims.status import Event
from dragoman.model.errors import ClaimNotFound, ClaimReplaced, Unavailable
from dragoman.reconcile.decide import Action, Step
from dragoman.reconcile.shared import reallocated
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.worker import Request, Workers
from dragoman_hookspecs import DragomanError

_FIRST_RETRY_SECONDS = 0.5
_LAST_RETRY_SECONDS = 30.0
_READ_TIMEOUT = 5.0
"""Seconds that a pod waits for a claim to be read. After that, the API server counts as away."""


@dataclass(slots=True)
class _Lookup:
    """One sandbox's lookup."""

    retries: asyncio.Task[None]
    first_attempt: asyncio.Task[bool]
    referenced: frozenset[str]
    """The names of the claims that its containers have revealed."""
    reported: set[str] = field(default_factory=set)
    """The messages about reallocated claims that its pod has got as events."""


class PodLookup:
    """Looks each sandbox's pod up once, in the background, and calls ``on_new_claims`` if it gets further claims."""

    def __init__(self, context: EngineContext, workers: Workers, on_new_claims: Callable[[Sandbox], object]) -> None:
        self._context = context
        self._workers = workers
        self._on_new_claims = on_new_claims
        self._lookups: dict[str, _Lookup] = {}
        """By sandbox id."""
        self._started = Wakeup()
        """Set whenever a sandbox arrives."""
        context.reallocated.on_change(self._reallocation_changed)

    async def run(self) -> None:
        """Watch the node's pods until cancelled, so that lookups need no request.

        The watch starts only once a sandbox arrives while the node has a claim that further pods may use.
        """
        while not any(row.expects_more_pods for row in self._context.ledger.allocations()):
            await self._started.wait(self._context.clock)
        await self._context.node_claims.watch_pods()

    def may_be_consumer(self, sandbox: Sandbox) -> bool:
        """Return whether the pod must wait for its lookup, because a prepared claim may be shared with it.

        A claim that was generated from a template is meant for the pod that it was generated for.
        A pod that names one anyway is found by ``add_referenced``, or attached late.
        """
        return any(row.expects_more_pods for row in self.candidates(sandbox)) or any(self._reallocated(sandbox))

    def add_referenced(self, running: RunningSandbox, container: Container) -> None:
        """Look up the claims that a container's mounts reveal, which are then found even without the API server.

        Each attached device has a CDI spec, its guard, that mounts a known path into the containers that use it.
        """
        rows, cdi = self.candidates(running.sandbox), self._context.cdi
        mounted = (row.claim for row in rows if cdi.guard_mount(row.key) in container.mounts)
        names = frozenset(claim.name for claim in mounted if claim.uid not in running.named_claims)
        lookup = self._lookups.get(running.sandbox.id)
        referenced = lookup.referenced if lookup else frozenset()
        if not names <= referenced:
            self.start(running, referenced | names)

    def candidates(self, sandbox: Sandbox) -> Iterator[AllocationRow]:
        """Return the rows that the pod could be using without the ledger knowing."""
        if sandbox.is_static:
            return iter(())

        ledger = self._context.ledger
        # Compare names, not UIDs. That also leaves out an old claim that the pod's own claim of that name has replaced.
        own_claims = {row.claim.name for row in ledger.of_pod(sandbox.pod_uid)}
        rows = (row for row in ledger.allocations() if row.claim.namespace == sandbox.pod_namespace)
        return (row for row in rows if row.claim.name not in own_claims and row.serves_pods)

    def start(self, running: RunningSandbox, referenced: frozenset[str] = frozenset()) -> None:
        """Start a lookup, unless its result cannot matter."""
        self.cancel(running.sandbox)
        self._started.set()
        running.has_unknown_claims = any(self.candidates(running.sandbox)) or any(self._reallocated(running.sandbox))
        if running.has_unknown_claims:
            first = asyncio.create_task(self._attempt(running, referenced, is_retry=False))
            retries = asyncio.create_task(self._retry(running, referenced, first))
            self._lookups[running.sandbox.id] = _Lookup(retries, first, referenced)

    def pending(self, sandbox: Sandbox) -> list[asyncio.Task[bool]]:
        """Return the lookup's first attempt while the pod must wait for it.

        No pod waits for the retries, because most pods have no device.
        """
        lookup = self._lookups.get(sandbox.id)
        if lookup is None or lookup.first_attempt.done():
            return []
        return [lookup.first_attempt] if lookup.referenced or self.may_be_consumer(sandbox) else []

    def cancel(self, sandbox: Sandbox) -> None:
        """End the lookup of a sandbox, if any."""
        if lookup := self._lookups.pop(sandbox.id, None):
            lookup.retries.cancel()
            lookup.first_attempt.cancel()

    def reallocations(self, running: RunningSandbox) -> list[reallocated.Reallocation]:
        """Return the pod's claims that were allocated anew, whether it is refused their devices or keeps them."""
        return list(filter(None, map(self._context.reallocated.get, sorted(running.named_claims))))

    def refusal(self, running: RunningSandbox) -> str:
        """Return why the pod does not get the devices of a claim, or ""."""
        refused = (entry for entry in self.reallocations(running) if entry.claim.uid not in running.claims)
        return next((f"{entry.message(running.sandbox.pod_uid)}; {reallocated.ADVICE}" for entry in refused), "")

    def _reallocated(self, sandbox: Sandbox) -> Iterator[ClaimRef]:
        """Return the reallocated claims that the pod could name. Their rows may be gone."""
        if sandbox.is_static:
            return iter(())

        own_claims = {row.claim.name for row in self._context.ledger.of_pod(sandbox.pod_uid)}
        claims = (entry.claim for entry in self._context.reallocated)
        return (claim for claim in claims if claim.namespace == sandbox.pod_namespace and claim.name not in own_claims)

    async def _retry(self, running: RunningSandbox, referenced: Collection[str], first: asyncio.Task[bool]) -> None:
        done = await first
        backoff = Backoff(_FIRST_RETRY_SECONDS, _LAST_RETRY_SECONDS)
        while not done:
            await self._context.clock.sleep(jittered(backoff.next()))
            done = await self._attempt(running, referenced, is_retry=True)

    async def _attempt(self, running: RunningSandbox, referenced: Collection[str], *, is_retry: bool) -> bool:
        """Look the pod's claims up, and return whether the API server answered."""
        context, sandbox = self._context, running.sandbox
        errors: list[Exception] = []
        names = None
        try:
            with _retries(is_retry=is_retry):
                names = await context.node_claims.of_pod(sandbox.pod)
        except DragomanError as error:
            errors.append(error)

        is_pod_known = names is not None
        if names is None:  # The API server has failed, or does not have the pod.
            with suppress(Unavailable):
                devices = await context.pod_resources.devices_of(sandbox.pod_namespace, sandbox.pod_name)
                names = {device.claim_name for device in devices}

        possible = [*(row.claim for row in self.candidates(sandbox)), *self._reallocated(sandbox)]
        claims = {claim for claim in possible if claim.name in {*(names or ()), *referenced}}
        # After one timeout, the pod does not wait for a second.
        if not any(isinstance(error, Unavailable) for error in errors):
            for claim in list(claims):
                try:
                    await wait_for(context.clock, _READ_TIMEOUT, self._compare(claim, is_retry=is_retry))
                except ClaimNotFound, ClaimReplaced:
                    # The pod is being deleted, or names a newer claim of that name.
                    if not self._has_devices(running, claim.uid):
                        claims.remove(claim)
                except (DragomanError, TimeoutError) as error:
                    errors.append(error)

        running.named_claims |= {claim.uid for claim in claims}
        running.has_unknown_claims = not is_pod_known
        self._assign(running)
        if errors:
            log, level = logger.bind(pod=sandbox.label), "DEBUG" if is_retry else "WARNING"
            log.log(level, "cannot read the claims of {}, will retry: {}", sandbox, errors[0])
        return not errors

    async def _compare(self, ref: ClaimRef, *, is_retry: bool) -> None:
        """Read a claim, and store how it differs from its rows. Raises as ``ClaimSource.read`` does."""
        context = self._context
        before = [(row.key, row.allocation_digest) for row in context.ledger.of_claim(ref.uid)]
        with _retries(is_retry=is_retry):
            claim = await context.claims.read(ref)

        rows = context.ledger.of_claim(ref.uid)
        is_prepared_anew = before != [(row.key, row.allocation_digest) for row in rows]
        # Rows that are older than the claim's status are replaced by the ledger check.
        if not are_prepared(rows) or is_prepared_anew or shows_other_prepare(claim, rows):
            return

        context.reallocated.record(ref, reallocation.difference(claim, rows))
        if reallocation.with_present_shares(claim, rows) != list(rows):
            outcome = await asyncio.shield(self._workers[ref.uid].request(Request(claim=claim)))
            # The worker's own retries lack the claim, so the lookup has to be repeated.
            if failure := outcome.failed.get(Step(Action.UPDATE_SHARES)):
                raise Unavailable(f"the new share of {ref} cannot be stored: {failure}")
        if reallocation.lacks_entries(claim, rows):  # Kubernetes removes them with each allocation.
            context.status.repeat(ref.uid)

    def _reallocation_changed(self, uid: str) -> None:
        for running in self._context.sandboxes.running.values():
            if uid in running.named_claims:
                self._assign(running)

    def _assign(self, running: RunningSandbox) -> None:
        """Decide which of the claims that a pod names it may have, and report those that were allocated anew."""
        context, pod_uid = self._context, running.sandbox.pod_uid
        for entry in self.reallocations(running):
            if self._has_devices(running, entry.claim.uid):
                context.reallocated.keep(entry.claim.uid, pod_uid)

        entries = self.reallocations(running)
        before = running.claims
        running.claims = running.named_claims - {entry.claim.uid for entry in entries if pod_uid not in entry.kept_by}
        for entry in entries:
            self._report(running, entry)

        self._workers.request(before - running.claims)
        if running.claims - before:
            self._on_new_claims(running.sandbox)

    def _has_devices(self, running: RunningSandbox, uid: str) -> bool:
        """Return whether a device of the claim is in the pod, or the pod's containers have started with it."""
        ledger = self._context.ledger
        for row in ledger.of_claim(uid):
            if any(attachment.pod_uid == running.sandbox.pod_uid for attachment in ledger.attachments_of(row.key)):
                return True
            # A link that is being restored is in no pod for the moment.
            was_given = row.device_nodes_only or (bool(row.failure) and uid in running.claims)
            if running.has_containers and was_given:
                return True
        return False

    def _report(self, running: RunningSandbox, entry: reallocated.Reallocation) -> None:
        sandbox, lookup = running.sandbox, self._lookups.get(running.sandbox.id)
        message = f"{entry.message(sandbox.pod_uid)}; {reallocated.ADVICE}"
        if lookup and message not in lookup.reported:
            lookup.reported.add(message)
            logger.bind(pod=sandbox.label, claim=entry.claim.label).warning("{}: {}", sandbox, message)
            reason = reallocated.REASON if entry.claim.uid in running.claims else "DeviceNotAttached"
            self._context.events.enqueue(Event.on_pod(sandbox, reason, message))


def _retries(*, is_retry: bool) -> AbstractContextManager[None]:
    """Keep the API client from repeating the requests of a retry, because the lookup's own loop does that."""
    return caller_retries() if is_retry else nullcontext()
