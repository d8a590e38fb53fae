"""Finds the claims that a pod uses although the ledger does not have them reserved for it.

The kubelet prepares a claim once, for its first pod. Later pods, and all members of a PodGroup, arrive as sandboxes
only. The pod object names every claim, and the kubelet has checked the reservation before it starts a sandbox. The
pod-resources socket is only a fallback: it omits claims that no regular container references.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress

from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.model.errors import Unavailable
from dragoman.model.placement import RunningSandbox
from dragoman.model.records import AllocationRow
from dragoman.model.sandboxes import Sandbox
from dragoman.reconcile.context import EngineContext
from dragoman_hookspecs import DragomanError


class PodLookup:
    """Looks each sandbox's pod up once, in the background, and calls ``found`` if it names further claims."""

    def __init__(self, context: EngineContext, found: Callable[[Sandbox], object]) -> None:
        self._context = context
        self._found = found
        self._lookups: dict[str, tuple[asyncio.Task[None], asyncio.Task[bool]]] = {}

    def candidates(self, sandbox: Sandbox) -> Iterator[AllocationRow]:
        """Return the rows that the pod could be using without the ledger knowing."""
        ledger = self._context.ledger
        # By name, which also leaves out a leftover claim that one of the pod's own has replaced.
        own = {row.claim.name for row in ledger.of_pod(sandbox.pod_uid)}
        rows = (row for row in ledger.allocations() if row.claim.namespace == sandbox.pod_namespace)
        return (row for row in rows if row.claim.name not in own and row.serves_pods)

    def start(self, running: RunningSandbox) -> None:
        """Start a lookup, unless its result cannot matter."""
        self.cancel(running.sandbox)
        if any(self.candidates(running.sandbox)):
            first = asyncio.create_task(self._attempt(running, "WARNING"))
            self._lookups[running.sandbox.id] = asyncio.create_task(self._retry(running, first)), first

    def pending(self, sandbox: Sandbox) -> list[asyncio.Task[bool]]:
        """Return the first attempt while it runs. Containers do not wait for retries: most pods have no device."""
        lookup = self._lookups.get(sandbox.id)
        return [lookup[1]] if lookup and not lookup[1].done() else []

    def cancel(self, sandbox: Sandbox) -> None:
        """End the lookup of a sandbox, if any."""
        for task in self._lookups.pop(sandbox.id, ()):
            task.cancel()

    async def _retry(self, running: RunningSandbox, first: asyncio.Task[bool]) -> None:
        done, backoff = await first, Backoff(0.5, 30.0)
        while not done:
            await self._context.clock.sleep(backoff.next())
            done = await self._attempt(running, "DEBUG")

    async def _attempt(self, running: RunningSandbox, level: str) -> bool:
        context, sandbox = self._context, running.sandbox
        try:
            names, answered = await context.node_claims.of_pod(sandbox), True
        except DragomanError as error:
            logger.bind(pod=sandbox.label).log(level, "cannot read the claims of {}, will retry: {}", sandbox, error)
            names, answered = None, False
        if names is None:
            with suppress(Unavailable):
                devices = await context.pod_resources.devices_of(sandbox.pod_namespace, sandbox.pod_name)
                names = {device.claim_name for device in devices}
        self._add(running, names or ())
        return answered

    def _add(self, running: RunningSandbox, names: Collection[str]) -> None:
        if uids := {row.claim.uid for row in self.candidates(running.sandbox) if row.claim.name in names}:
            running.claims |= uids
            self._found(running.sandbox)
