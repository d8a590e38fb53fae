"""Wraps the services that the kubelet and the runtime call, to record the duration and errors of each call."""

import contextlib
import time
from collections.abc import Mapping, Sequence

from loguru import logger

from dragoman.model.allocations.records import AttachmentRow
from dragoman.model.claims.claim import ClaimRef, PrepareAnswer
from dragoman.model.claims.sandboxes import Container, Sandbox
from dragoman.model.errors import Unavailable
from dragoman.model.services import Claims, Sandboxes
from dragoman.reconcile.engine import CurrentEngine
from dragoman.status.monitoring.metrics import AgentMetrics


class MeasuredClaims:
    """Measures the kubelet's calls to ``Claims``.

    A call that raises, or that the kubelet cancels, counts as one error for each of its claims.
    """

    def __init__(self, inner: Claims, metrics: AgentMetrics) -> None:
        self._inner = inner
        self._metrics = metrics

    async def prepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, PrepareAnswer]:
        """Prepare the claims, and record that as the operation ``prepare``."""
        started, errors = time.monotonic(), len(claims)
        try:
            answers = await self._inner.prepare(claims)
            errors = sum(bool(answer.error) for answer in answers.values())
            return answers
        finally:
            self._metrics.observe("prepare", time.monotonic() - started, errors)

    async def unprepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, str]:
        """Unprepare the claims, and record that as the operation ``unprepare``."""
        started, errors = time.monotonic(), len(claims)
        try:
            answers = await self._inner.unprepare(claims)
            errors = sum(map(bool, answers.values()))
            return answers
        finally:
            self._metrics.observe("unprepare", time.monotonic() - started, errors)


class MeasuredSandboxes:
    """Measures the runtime's calls to ``Sandboxes``.

    Pods without devices are not measured: they would hide the latency of the others.
    """

    def __init__(self, inner: Sandboxes, engine: CurrentEngine, metrics: AgentMetrics) -> None:
        self._inner = inner
        self._engine = engine
        self._metrics = metrics

    async def run_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Attach the sandbox's devices, and record that as the operation ``attach``."""
        started = time.monotonic()
        await self._inner.run_sandbox(sandbox, budget)

        with logger.catch(message="cannot measure an attach"), contextlib.suppress(Unavailable):
            engine = self._engine()
            ledger = engine.context.ledger
            # The attach has failed if one of the pod's devices is not attached and the engine has a problem with it.
            missing = {row.key for row in ledger.of_pod(sandbox.pod_uid) if not ledger.attached(row.key)}
            failed = bool(missing and missing & engine.problems().keys())
            if failed or self._attachments(sandbox):
                self._metrics.observe("attach", time.monotonic() - started, failed)

    async def stop_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Detach the sandbox's devices, and record that as the operation ``detach``."""
        started, had_devices = time.monotonic(), bool(self._attachments(sandbox))
        await self._inner.stop_sandbox(sandbox, budget)
        if had_devices:
            failed = any(row.failure for row in self._attachments(sandbox))
            self._metrics.observe("detach", time.monotonic() - started, failed)

    async def synchronize(self, sandboxes: Sequence[Sandbox]) -> None:
        """Delegate without measuring."""
        await self._inner.synchronize(sandboxes)

    async def remove_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Delegate without measuring."""
        await self._inner.remove_sandbox(sandbox, budget)

    async def create_container(self, sandbox: Sandbox, container: Container) -> str | None:
        """Delegate without measuring."""
        return await self._inner.create_container(sandbox, container)

    def _attachments(self, sandbox: Sandbox) -> Sequence[AttachmentRow]:
        """Return the ledger's attachments of the sandbox, or none if they cannot be read."""
        with logger.catch(message="cannot measure a call"), contextlib.suppress(Unavailable):
            return self._engine().context.ledger.attachments_in(sandbox.id)
        return ()  # reached if the block above has swallowed an error
