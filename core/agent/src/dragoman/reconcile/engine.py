"""Assembles the reconcile loop: the claims' workers, and the services that give them work.

An ``Engine`` belongs to one open ledger, so it exists only while this agent is the node's active one. During an
upgrade two agents run side by side, and the old one hands over to the new one.

Each claim has a *worker*, which brings the claim's devices to the desired state in reconcile *passes*.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from dragoman.aio.tasks import Work
from dragoman.model.allocations.records import AllocationKey
from dragoman.model.claims.claim import ClaimRef, PrepareAnswer
from dragoman.model.claims.sandboxes import Container, Sandbox
from dragoman.model.errors import Unavailable
from dragoman.reconcile.claims import ClaimService
from dragoman.reconcile.context import EngineContext
from dragoman.reconcile.rebuild import LedgerRebuild
from dragoman.reconcile.recovery import NodeRecovery
from dragoman.reconcile.sandboxes import SandboxService
from dragoman.reconcile.status_check import StatusCheck
from dragoman.reconcile.sweep import Sweeper
from dragoman.reconcile.verifier import Verifier
from dragoman.reconcile.worker import Workers
from dragoman_hookspecs import Link


class Engine:
    """The claims' workers, connected to everything that can request a reconcile pass."""

    def __init__(self, context: EngineContext, *, orphan_grace: float) -> None:
        self.context = context
        self.workers = Workers(context)
        self.sandboxes = SandboxService(context, self.workers)
        self.verifier = Verifier(context, self.workers)
        self.recovery = NodeRecovery(context, self.workers, self.verifier)
        self.rebuild = LedgerRebuild(context, self.sandboxes, self.recovery)
        self.claims = ClaimService(context, self.workers, self.rebuild)
        self.status_check = StatusCheck(context.status, context.claims, context.clock)
        self.sweeper = Sweeper(context, self.workers, orphan_grace)

    def background(self) -> Sequence[Work]:
        """Return the tasks to run while the agent is active."""
        periodic = self.verifier.run, self.sweeper.run, self.recovery.run, self.sandboxes.resync_missed
        return self.watch_links, self.sandboxes.lookup.run, self.rebuild.run, self.status_check.run, *periodic

    async def watch_links(self) -> None:
        """Reconcile the claims whose links the kernel removes from pods, until cancelled."""
        await self.context.links.watch(self._link_removed)

    def _link_removed(self, matches: Callable[[str], bool]) -> None:
        """Have each attached link looked for in its pod, if ``matches`` accepts its identity."""
        for row in self.context.ledger.allocations():
            is_match = isinstance(row.target, Link) and matches(row.target.identity)
            if is_match and self.context.ledger.attachment(row.key):
                worker = self.workers[row.claim.uid]
                worker.observer.invalidate_links(row.key)
                worker.request()

    def problems(self) -> dict[AllocationKey, str]:
        """Return why devices are not where they should be."""
        return {key: problem for worker in self.workers.values() for key, problem in worker.reporter.problems.items()}

    async def drain(self) -> None:
        """Wait for the queued passes and start no others, before a handover. ``recovery.recover`` undoes this."""
        await self.recovery.cancel()
        for sandbox in self.sandboxes.running():
            self.sandboxes.lookup.cancel(sandbox)
        await self.workers.drain()
        self.context.sandboxes.clear()
        self.context.links.held_namespaces.release_all()


class CurrentEngine:
    """Forwards the kubelet's and the runtime's calls to the current engine. Raises ``Unavailable`` without one.

    The servers for those calls live longer than an engine, which ends with each handover.
    """

    def __init__(self) -> None:
        self._engine: Engine | None = None

    @property
    def engine(self) -> Engine:
        """The current engine."""
        if self._engine is None:
            raise Unavailable("this agent has not opened the ledger; it is starting or another agent is active")
        return self._engine

    def set(self, engine: Engine | None) -> None:
        """Use another engine from now on."""
        self._engine = engine

    def retry_now(self) -> None:
        """Verify the devices and skip the back-off of lost ones, because the inventory has changed."""
        if self._engine is None or self._engine.workers.draining:
            return
        self._engine.verifier.wakeup.set()
        workers = self._engine.workers
        workers.request(uid for uid, worker in workers.items() if worker.retry and worker.reporter.unhealthy)

    async def prepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, PrepareAnswer]:
        """Prepare a batch."""
        return await self.engine.claims.prepare(claims)

    async def unprepare(self, claims: Sequence[ClaimRef]) -> Mapping[str, str]:
        """Unprepare a batch."""
        return await self.engine.claims.unprepare(claims)

    async def synchronize(self, sandboxes: Sequence[Sandbox]) -> None:
        """Learn all running sandboxes."""
        await self.engine.sandboxes.synchronize(sandboxes)

    async def run_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Attach the pod's devices."""
        await self.engine.sandboxes.run_sandbox(sandbox, budget)

    async def stop_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Detach the devices of the sandbox."""
        await self.engine.sandboxes.stop_sandbox(sandbox, budget)

    async def remove_sandbox(self, sandbox: Sandbox, budget: float) -> None:
        """Forget the sandbox."""
        await self.engine.sandboxes.remove_sandbox(sandbox, budget)

    async def create_container(self, sandbox: Sandbox, container: Container) -> str | None:
        """Return why the container must not be created yet, or None."""
        return await self.engine.sandboxes.create_container(sandbox, container)
