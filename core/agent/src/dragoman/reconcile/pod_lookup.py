"""Finds the claims that a pod uses although the ledger does not have them reserved for it.

The kubelet prepares a claim once, for its first pod. Of later pods that share the claim, and of all members of a
PodGroup, the agent learns only when the runtime starts their sandboxes. It then reads the Pod object, which names every
claim. That can be trusted, because the kubelet has checked the claims' reservations before it starts a sandbox. The
kubelet's pod-resources socket is only a fallback, because it omits claims that no regular container references.

A *row* is the ledger's entry for one device of a claim. It ``expects_more_pods`` if its claim is not meant for one pod
alone. The claims that are found are added to the sandbox's ``RunningSandbox.claims``.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from typing import NamedTuple

from loguru import logger

from dragoman.aio.backoff import Backoff, jittered
from dragoman.aio.retries import caller_retries
from dragoman.aio.wakeup import Wakeup
from dragoman.model.allocations.placement import RunningSandbox
from dragoman.model.allocations.records import AllocationRow
from dragoman.model.claims.sandboxes import Container, Sandbox
from dragoman.model.errors import Unavailable
from dragoman.reconcile.context import EngineContext
from dragoman_hookspecs import DragomanError

_FIRST_RETRY_SECONDS = 0.5
_LAST_RETRY_SECONDS = 30.0


class _Lookup(NamedTuple):
    """The tasks of one sandbox's lookup."""

    retries: asyncio.Task[None]
    first_attempt: asyncio.Task[bool]


class PodLookup:
    """Looks each sandbox's pod up once, in the background, and calls ``on_new_claims`` if it names further claims."""

    def __init__(self, context: EngineContext, on_new_claims: Callable[[Sandbox], object]) -> None:
        self._context = context
        self._on_new_claims = on_new_claims
        self._lookups: dict[str, _Lookup] = {}
        """By sandbox id."""
        self._started = Wakeup()
        """Set whenever a sandbox arrives."""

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
        return any(row.expects_more_pods for row in self.candidates(sandbox))

    def add_referenced(self, running: RunningSandbox, container: Container) -> None:
        """Add the claims that a container's mounts reveal, which needs no request to the API server.

        Each attached device has a CDI spec, its guard, that mounts a known path into the containers that use it.
        """
        rows, cdi = self.candidates(running.sandbox), self._context.cdi
        self._add(running, {row.claim.name for row in rows if cdi.guard_mount(row.key) in container.mounts})

    def candidates(self, sandbox: Sandbox) -> Iterator[AllocationRow]:
        """Return the rows that the pod could be using without the ledger knowing."""
        ledger = self._context.ledger
        # Compare names, not UIDs. That also leaves out an old claim that the pod's own claim of that name has replaced.
        own_claims = {row.claim.name for row in ledger.of_pod(sandbox.pod_uid)}
        rows = (row for row in ledger.allocations() if row.claim.namespace == sandbox.pod_namespace)
        return (row for row in rows if row.claim.name not in own_claims and row.serves_pods)

    def start(self, running: RunningSandbox) -> None:
        """Start a lookup, unless its result cannot matter."""
        self.cancel(running.sandbox)
        self._started.set()
        if any(self.candidates(running.sandbox)):
            first = asyncio.create_task(self._attempt(running, level="WARNING"))
            retries = asyncio.create_task(self._retry(running, first))
            self._lookups[running.sandbox.id] = _Lookup(retries, first)

    def pending(self, sandbox: Sandbox) -> list[asyncio.Task[bool]]:
        """Return the lookup's first attempt while the pod must wait for it.

        No pod waits for the retries, because most pods have no device.
        """
        if sandbox.id not in self._lookups:
            return []
        first_attempt = self._lookups[sandbox.id].first_attempt
        return [first_attempt] if not first_attempt.done() and self.may_be_consumer(sandbox) else []

    def cancel(self, sandbox: Sandbox) -> None:
        """End the lookup of a sandbox, if any."""
        for task in self._lookups.pop(sandbox.id, ()):
            task.cancel()

    async def _retry(self, running: RunningSandbox, first: asyncio.Task[bool]) -> None:
        done = await first
        backoff = Backoff(_FIRST_RETRY_SECONDS, _LAST_RETRY_SECONDS)
        while not done:
            await self._context.clock.sleep(jittered(backoff.next()))
            with caller_retries():  # The API client need not retry, because this loop does.
                done = await self._attempt(running, level="DEBUG")

    async def _attempt(self, running: RunningSandbox, level: str) -> bool:
        """Look the pod's claims up, and return whether the API server answered. A failure is logged at ``level``."""
        context, sandbox = self._context, running.sandbox
        try:
            names, answered = await context.node_claims.of_pod(sandbox), True
        except DragomanError as error:
            logger.bind(pod=sandbox.label).log(level, "cannot read the claims of {}, will retry: {}", sandbox, error)
            names, answered = None, False

        if names is None:  # The API server has failed, or does not have the pod.
            with suppress(Unavailable):
                devices = await context.pod_resources.devices_of(sandbox.pod_namespace, sandbox.pod_name)
                names = {device.claim_name for device in devices}

        self._add(running, names or ())
        return answered

    def _add(self, running: RunningSandbox, names: Collection[str]) -> None:
        named_uids = {row.claim.uid for row in self.candidates(running.sandbox) if row.claim.name in names}
        if new_uids := named_uids - running.claims:
            running.claims |= new_uids
            self._on_new_claims(running.sandbox)
