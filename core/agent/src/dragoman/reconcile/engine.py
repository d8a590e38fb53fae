"""Assembles the reconcile loop: the claims' workers, and the services that give them work.

An ``Engine`` belongs to one open ledger, so it exists only while this agent is the node's active one. During an
upgrade two agents run side by side, and the old one hands over to the new one.

Each claim has a *worker*, which brings the claim's devices to the desired state in reconcile *passes*.
"""

from collections.abc import Callable, Sequence

from dragoman.aio.tasks import Work
from dragoman.model.allocations.descriptions import is_available
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.addresses.address_log import AddressLog
from dragoman.reconcile.addresses.early_probes import EarlyProbes
from dragoman.reconcile.addresses.holder_watcher import HolderWatcher
from dragoman.reconcile.addresses.migration_targets import MigrationTargets
from dragoman.reconcile.addresses.roles.service import AddressRoles
from dragoman.reconcile.kubelet_calls.claims import ClaimService
from dragoman.reconcile.periodic.status_check import StatusCheck
from dragoman.reconcile.periodic.sweep import Sweeper
from dragoman.reconcile.periodic.verifier import Verifier
from dragoman.reconcile.recovery.rebuild import LedgerRebuild
from dragoman.reconcile.recovery.restart import NodeRecovery
from dragoman.reconcile.runtime_events.sandboxes import SandboxService
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.worker import Workers
from dragoman_hookspecs import Link


class Engine:
    """The claims' workers, connected to everything that can request a reconcile pass."""

    def __init__(self, context: EngineContext, *, orphan_grace: float) -> None:
        self.context = context
        self.address_log = AddressLog(context.ledger, self._known_users)
        self.workers = Workers(context, self.address_log, EarlyProbes(context.clock))
        self.sandboxes = SandboxService(context, self.workers)
        self.verifier = Verifier(context, self.workers, MigrationTargets(context, self.address_log))
        self.roles = AddressRoles(context, self.workers, self.address_log)
        self.holders = HolderWatcher(context, self._holder_report_changed)
        self.recovery = NodeRecovery(context, self.workers, self.verifier, self.address_log)
        self.rebuild = LedgerRebuild(context, self.sandboxes, self.recovery, self.address_log)
        self.claims = ClaimService(context, self.workers, self.rebuild)
        self.status_check = StatusCheck(context.status, context.claims, context.clock, context.agent.pod_reports)
        self.sweeper = Sweeper(context, self.workers, orphan_grace)

    def background(self) -> Sequence[Work]:
        """Return the tasks to run while the agent is active."""
        periodic = self.verifier.run, self.roles.run, self.sweeper.run, self.recovery.run
        watches = self.watch_links, self.holders.run
        sandboxes = self.sandboxes.lookup.run, self.sandboxes.resync_missed, self.sandboxes.forget_ended
        return *watches, *sandboxes, self.rebuild.run, self.status_check.run, *periodic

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

    def _known_users(self, row: AllocationRow) -> list[Sandbox] | None:
        return self.context.users(row) if self.context.sandboxes.complete else None

    def _holder_report_changed(self, claim_uid: str, is_silent: bool) -> None:
        self.workers[claim_uid].reporter.write_status(at_once=is_silent)

    def retry_now(self) -> None:
        """Verify the devices and skip the back-off of lost ones, because the inventory has changed."""
        if self.workers.draining:
            return
        self.verifier.wakeup.set()
        workers = self.workers.items()
        self.workers.request(uid for uid, worker in workers if worker.retry and worker.reporter.has_lost_device)

    def users(self, device: str) -> list[tuple[Sandbox, str]]:
        """Return the pod sandboxes that have the device now, each with what messages call it there."""
        ledger = self.context.ledger
        users = []
        for row in ledger.allocations():
            if row.key.device == device and is_available(row, ledger.attached(row.key)):
                users += [(sandbox, row.title) for sandbox in self.context.users(row)]
        return users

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


type CurrentEngine = Callable[[], Engine]
"""Returns the engine, for the parts that outlive it. Raises ``Unavailable`` while this agent has none."""
