"""The reconcile loop itself: each claim has a worker that brings its devices to the desired state.

In one *pass*, the worker observes the claim, has ``decide`` choose a step, and runs that step, until none is left.
Then it reports the result. A pass with failed steps is repeated with backoff. The passes of one claim run one at a
time, and those of different claims run concurrently.

*Drift* is a difference between a device's actual settings and its parameters.

A row's ``target`` is what gets attached, such as a link. The claim's *files* are its CDI specs and its metadata. The
``Observer`` remembers what steps have found: ``record_*`` stores a result, and ``invalidate_*`` makes a later step look
or write again.
"""

import asyncio
from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from dragoman.aio.backoff import Backoff
from dragoman.model.allocations import reallocation
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow
from dragoman.model.allocations.states import AllocationState
from dragoman.model.claims.claim import Claim
from dragoman.model.claims.sandboxes import DeviceUse
from dragoman.model.errors import ClaimInUse, Failure
from dragoman.reconcile import access, allocation_steps, attachment_steps, describe
from dragoman.reconcile.addresses.address_log import AddressLog
from dragoman.reconcile.addresses.early_probes import EarlyProbes
from dragoman.reconcile.addresses.taken_addresses import TakenAddresses
from dragoman.reconcile.decide import Action, ClaimState, Goal, Presence, Step, next_step
from dragoman.reconcile.links import carrier_wait, link_steps
from dragoman.reconcile.observe import Observer
from dragoman.reconcile.report import Reporter, drift_place
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import AttachPending, DeviceError, DragomanError, LinkMissing

FIRST_RETRY, LAST_RETRY = 0.5, 10.0
"""Seconds until a pass with failed steps is repeated; the delay doubles from the first to the last."""
PENDING_RETRY = 1.0
"""Seconds until an attach that waits for the network is continued."""
REPORT_TIMEOUT = 2.0
"""Seconds that a pass waits for the plugins' ``report_pod`` hooks. After that, a later pass opens the guard."""


@dataclass(frozen=True, slots=True)
class Request:
    """A request for one pass."""

    goal: Goal = Goal.KEEP
    claim: Claim | None = None
    """The claim as the API server has it. ``Goal.PREPARE`` needs it."""
    manual: bool = False
    """Whether to free rows even if their plugin is missing."""


@dataclass(slots=True)
class Outcome:
    """What a pass did, and the claim's rows and files at its end."""

    done: set[Step] = field(default_factory=set)
    failed: dict[Step, Failure] = field(default_factory=dict)
    taken: list[DeviceUse] = field(default_factory=list)
    """The devices that running pods still used when the pass began to free the claim."""
    rows: tuple[AllocationRow, ...] = ()
    files: describe.Files | None = None


KEEP = Request()


class Worker:
    """Runs the passes of one claim, one at a time. An idle worker has no task and no timer."""

    def __init__(self, context: EngineContext, uid: str, pool: Workers) -> None:
        self._context = context
        self._uid = uid
        self._pool = pool
        """All workers, from which this one removes itself."""
        self.lock = asyncio.Lock()
        """Held during a pass, and by whoever else changes the claim's rows."""
        self._joinable: tuple[Request, asyncio.Task[Outcome]] | None = None
        """The last request and its task, which an equal request joins."""
        self._backoff = Backoff(FIRST_RETRY, LAST_RETRY)
        self._taken_addresses = TakenAddresses(context, pool.early_probes, attachment_steps, allocation_steps.set_up)
        self.retry: asyncio.Task[None] | None = None
        """The timer that repeats a failed pass."""
        self.passes: dict[asyncio.Task[Outcome], Goal] = {}
        """The running pass and the queued ones, each with its goal."""
        self.observer = observer = Observer(context, uid)
        self.reporter = Reporter(context, uid, pool.publish_lost, lambda: observer.files)

    def request(self, request: Request = KEEP) -> asyncio.Task[Outcome]:
        """Queue a pass, or join the last one if it is the same. Callers must not cancel the task."""
        if self._joinable is not None:
            last_request, last_task = self._joinable
            if last_request == request:
                return last_task

        task = asyncio.create_task(self._run(request))
        self.passes[task] = request.goal
        self._joinable = request, task
        return task

    async def probe_early(self, deadline: float) -> None:
        """Probe for all links of a claim that has just been prepared. No probe waits for its turn past the deadline."""
        context = self._context

        def gives_up() -> bool:
            # A queued pass may be an attach for which the runtime waits, or an unprepare.
            is_needed = any(goal is not Goal.KEEP for goal in self.passes.values()) or context.sandboxes.users(rows)
            return bool(is_needed) or self._pool.draining or context.clock.monotonic() >= deadline

        async with self.lock:
            rows = context.ledger.of_claim(self._uid)
            if not gives_up() and not any(context.ledger.attachment(row.key) for row in rows):
                await asyncio.gather(*(self._taken_addresses.probe_early(row, gives_up) for row in rows))

    async def _run(self, request: Request) -> Outcome:
        # A request that joins this pass while it runs is not missed: there is no await between the pass's last
        # observation and its end, so the pass either sees the request's cause or is no longer joinable.
        outcome = Outcome()
        task = asyncio.current_task()
        assert task is not None
        try:
            async with self.lock:
                await self._reconcile(request, outcome)
                self._schedule_retry(outcome)
        finally:
            del self.passes[task]
            if not self.passes:
                self._joinable = None

        if not self.passes and not outcome.rows:
            del self._pool[self._uid]
        return outcome

    async def _reconcile(self, request: Request, outcome: Outcome) -> None:
        """Run one pass, and fill in ``outcome``. A step that fails is not tried again in this pass."""
        context = self._context
        while True:
            files = self.observer.files
            self._pool.address_log.update(self._uid, files.network_data if files else None)
            state = self.observer.observe(request.goal, request.claim)
            step = next_step(state, outcome.failed)
            if step is None:
                break

            try:
                # These locks keep out a recovery of all devices of a manager, which removes those that have no row.
                async with context.managers.shared(row.manager for row in context.ledger.of_claim(self._uid)):
                    if step.device is None:
                        await self._claim_step(step.action, state, request, outcome)
                    else:
                        await self._device_step(step.action, step.device, outcome)
                await context.ledger.flush()
                outcome.done.add(step)
            except Exception as error:  # noqa: BLE001 - a bug in one step must not end the retries
                outcome.failed[step] = Failure(error, step.device.device if step.device else "")

        outcome.rows = tuple(context.ledger.of_claim(self._uid))
        outcome.files = self.observer.files
        lost_by_guests = {device.key for device in state.devices if device.presence is Presence.GUEST_LINK_GONE}
        self.reporter.report(self.observer.sandbox, outcome.failed, self.observer.drifted, lost_by_guests)
        context.agent.listener.claim_reconciled(self._uid)

    async def _claim_step(self, action: Action, state: ClaimState, request: Request, outcome: Outcome) -> None:
        """Run an action on the whole claim. ``Action`` describes each."""
        context, ledger = self._context, self._context.ledger
        rows = ledger.of_claim(self._uid)
        used_keys = {device.key for device in state.devices if device.in_use}
        in_use = [
            DeviceUse(row.key.device, sandbox) for row in rows if row.key in used_keys for sandbox in context.users(row)
        ]

        match action:
            case Action.REFUSE:
                raise ClaimInUse(rows[0].claim, in_use, reallocated=request.goal is Goal.PREPARE)
            case Action.MARK_FREEING:
                ledger.put_allocations([replace(row, state=AllocationState.FREEING) for row in rows])
                context.agent.listener.rows_changed()
                context.status.forget(self._uid)
                for row in rows:
                    self.observer.record_drift(row.key, drift=())
                outcome.taken = in_use
            case Action.FREE:
                await allocation_steps.free(context, rows, manual=request.manual)
            case Action.PREPARE:
                assert request.claim is not None
                self.observer.invalidate_guards()
                self.observer.record_files(await allocation_steps.prepare(context, request.claim))
            case Action.UPDATE_CONSUMERS:
                assert request.claim is not None
                ledger.put_allocations([access.with_consumers(row, request.claim) for row in rows])
                self.observer.invalidate_files()
            case Action.UPDATE_SHARES:
                assert request.claim is not None
                ledger.put_allocations(reallocation.with_present_shares(request.claim, rows))
                self.observer.invalidate_files()
            case Action.WRITE_FILES:
                content = await describe.collect(context, rows)
                self.observer.record_files(await describe.write_files(context, rows, content))

    async def _device_step(self, action: Action, key: AllocationKey, outcome: Outcome) -> None:
        """Run an action on one device. ``Action`` describes each."""
        context, observer = self._context, self.observer
        row, attachment = context.ledger.allocation(key), context.ledger.attachment(key)
        assert row is not None

        match action, attachment:
            case Action.ATTACH, _:
                await self._attach(row, outcome)
            case Action.DETACH, AttachmentRow():
                # If the device is one of several ports of a bond that works without it, containers may still start.
                if not context.redundant_link(row):
                    observer.record_guard(key, is_open=False)
                observer.record_link_drift(key, drift={})
                await attachment_steps.detach(context, row, attachment, observer.writer_edits(key))
            case Action.VERIFY, AttachmentRow():
                await self._verify(row, attachment)
            case Action.CHECK, _:
                await self._check(key)
            case Action.RESTORE, _:
                await self._restore(row)
            case Action.REPAIR, _:
                await self._repair(row)
            case Action.OPEN_GUARD, _:
                # A port that its bond works without is not attached itself, so it uses the bond's attachment.
                await self._open_guard(key, context.ledger.attached(key) or context.redundant_link(row))
            case Action.CLOSE_GUARD, _:
                await self._close_guard(row)

    async def _close_guard(self, row: AllocationRow) -> None:
        if row.target:
            await self._context.cdi.close_guard(row.key)
        else:  # A device with nothing to attach has no separate guard: its own CDI spec serves as one.
            await self._context.cdi.remove_device(row.key)
        self.observer.record_guard(row.key, is_open=False)

    async def _open_guard(self, key: AllocationKey, attachment: AttachmentRow | None) -> None:
        """Let the device's containers start, once nothing else holds the pod back."""
        context = self._context
        assert attachment is not None
        await carrier_wait.wait(context, attachment)
        # Plugins may have to report the pod first. If that is slow, answer the runtime's call without waiting for it.
        await context.runtime_calls.release_if_slow(attachment.sandbox, context.agent.pod_reports.container_blockers)
        if blockers := await context.agent.pod_reports.container_blockers(attachment.sandbox, REPORT_TIMEOUT):
            raise AttachPending(f"{attachment.sandbox} waits for {blockers[0]}")

        running = context.sandboxes.running.get(attachment.key.sandbox_id)
        edits = self.observer.guard_edits(key)
        if context.links.has_user_namespace(attachment.netns):
            # Such a pod needs a guard of another form, which names the process of its sandbox.
            pid = running.sandbox.pid if running else None
            await context.cdi.open_mappable_guard(key, attachment.netns, pid, edits)
        else:
            await context.cdi.open_guard(key, attachment.netns, edits)
        self.observer.record_guard(key, is_open=True)

        # The runtime is no longer waiting for this sandbox, so it may already have failed to create containers.
        if running is not None and not running.runtime_waits:
            context.agent.listener.attached_late([key.device])

    async def _attach(self, row: AllocationRow, outcome: Outcome) -> None:
        """Attach a device, or continue its pending attachment."""
        context, observer = self._context, self.observer
        assert observer.sandbox is not None
        # All links of the claim count, or a refused pod would keep one of them from the pod that may have them.
        if not context.ledger.attachment(row.key) and (running := context.sandboxes.running.get(observer.sandbox.id)):
            await access.admit(context, context.ledger.of_claim(self._uid), running)
            row = context.ledger.latest(row)

        # Record this before the step, so that a link event during the step can still invalidate the record.
        observer.record_link(row.key, Presence.PRESENT)
        observer.record_pending(row.key, pending=False)
        # The first attach of a pass checks the interface names of the whole claim.
        names_checked = any(step.action is Action.ATTACH for step in outcome.done)

        try:
            edits = observer.writer_edits(row.key)
            # This is ``attachment_steps.attach``, repeated if another machine has the link's address.
            await self._taken_addresses.attach(row, observer.sandbox, edits, check_names=not names_checked)
        except AttachPending:
            observer.record_pending(row.key, pending=True)
            raise
        except LinkMissing:
            # The next step restores the device, and the attach is repeated. It fails only if that has not helped.
            observer.record_missing(row.key, missing=True)
            if Step(Action.RESTORE, row.key) in outcome.done:
                raise
        else:
            observer.invalidate_files()
            self._suspect_upper_links(row)

    def _suspect_upper_links(self, row: AllocationRow) -> None:
        """Have the claim's other links that were created in the pod verified, because they may build on this device.

        A bond, for example, then gets the device back as its port in this pass.
        """
        ledger = self._context.ledger
        for other in ledger.of_claim(self._uid):
            if other.created_in_pod and other.key != row.key and ledger.attached(other.key):
                self.observer.mark_suspect(other.key)

    async def _verify(self, row: AllocationRow, attachment: AttachmentRow) -> None:
        """Look for an attached link in its pod, and report it if it is gone."""
        observer = self.observer
        # Record this before looking, so that a link event in the meantime can still invalidate the record.
        observer.record_link(row.key, Presence.PRESENT)
        try:
            presence = await attachment_steps.presence(self._context, row, attachment)
        except Exception:
            observer.invalidate_links(row.key)
            raise
        if presence is Presence.PRESENT:
            return

        observer.record_link(row.key, presence)
        reason = f"interface {attachment.interface} disappeared from {attachment.sandbox}"
        if presence is Presence.GUEST_LINK_GONE:
            self.reporter.lost_by_guest(row, reason)
        else:
            self.reporter.lost(row, reason)

    async def _check(self, key: AllocationKey) -> None:
        """Have the manager and the link plugins verify a device, and record and report what they find."""
        observer, row = self.observer, self._context.ledger.allocation(key)
        assert row is not None
        observer.record_check_started(key)
        try:
            result = await allocation_steps.verify(self._context, row)
        except DragomanError:
            # Still verify the link plugins' work: a pod's protection must not depend on a working manager.
            await self._check_link(row)
            raise

        known_drift = observer.drift.get(key, ())
        drift = () if result.lost else result.drift
        observer.record_drift(key, drift)
        if result.lost:
            observer.record_link(key, Presence.LINK_GONE)
            self.reporter.lost(row, result.lost)
        elif drift and drift != known_drift:
            self.reporter.drifted(row, "; ".join(drift))

        # The manager has reported changes to the attached link, such as new addresses, which the metadata shows.
        if result.attached is not None:
            observer.invalidate_files()
        if not result.lost:
            await self._check_link(row)

    async def _check_link(self, row: AllocationRow) -> None:
        """Have the link plugins verify their work on a device, and report the differences that are new."""
        known_drift = self.observer.link_drift(row.key)
        drift = await link_steps.verify(self._context, row)
        self.observer.record_link_drift(row.key, drift)
        for type_, difference in drift.items():
            # A plugin that has not run for this link yet has not drifted. The repair runs it without a report.
            if difference not in (known_drift.get(type_), link_steps.NOT_APPLIED):
                self.reporter.link_drifted(row, type_, difference)

    async def _restore(self, row: AllocationRow) -> None:
        await allocation_steps.restore(self._context, row)
        self.observer.record_missing(row.key, missing=False)
        self.observer.invalidate_files()
        if row.device_nodes_only:
            # The device has nothing to attach, so its own spec is its guard. Writing the files is about to open that.
            self.observer.invalidate_guards(row.key)

    async def _repair(self, row: AllocationRow) -> None:
        """Have the manager and the link plugins undo a device's drift. Raises ``DeviceError`` if some remains."""
        observer = self.observer
        try:
            if row.key in observer.drift:
                await self._restore(row)
        finally:
            await link_steps.repair(self._context, row, observer.link_drift(row.key))

        await self._check(row.key)
        if drift := observer.drift.get(row.key):
            raise DeviceError(f"{'; '.join(drift)}; correct that {drift_place(row)}, or recreate the pod")
        link_drift = observer.link_drift(row.key)
        if remaining := "; ".join(f"link plugin {type_}: {difference}" for type_, difference in link_drift.items()):
            raise DeviceError(f"{remaining}; the plugin cannot repair that, so recreate the pod")

    def _schedule_retry(self, outcome: Outcome) -> None:
        """Start the timer that repeats a failed pass: soon if an attach waits for the network, else with backoff."""
        if self.retry is not None:
            self.retry.cancel()

        if not outcome.failed or not outcome.rows or self._pool.draining:
            self.retry = None
            self._backoff.reset()
            return

        waiting_steps = [step for step, failure in outcome.failed.items() if isinstance(failure.error, AttachPending)]
        pending = {step.device for step in waiting_steps}
        has_real_failure = len(waiting_steps) < len(outcome.failed)
        if has_real_failure:
            # A link that is created in the pod may be waiting for another device of the claim, which has failed.
            # Keep the backoff then instead of retrying quickly, because each attempt resets that hardware.
            pending -= {row.key for row in outcome.rows if row.created_in_pod}
        self.retry = asyncio.create_task(self._retry_later(pending=bool(pending)))

    async def _retry_later(self, *, pending: bool) -> None:
        await self._context.clock.sleep(PENDING_RETRY if pending else self._backoff.next())
        self.request()


class Workers(dict[str, Worker]):
    """The workers by claim UID. One is created on first use and removes itself when its claim has no rows."""

    def __init__(self, context: EngineContext, address_log: AddressLog, early_probes: EarlyProbes) -> None:
        super().__init__()
        self._context = context
        self.address_log = address_log
        self.early_probes = early_probes
        self.draining = False
        """Whether the agent is stopping or handing over to another one, so that failed passes are not repeated."""

    def __missing__(self, uid: str) -> Worker:
        return self.setdefault(uid, Worker(self._context, uid, self))

    def request(self, uids: Iterable[str]) -> list[asyncio.Task[Outcome]]:
        """Request a pass for each claim."""
        return [self[uid].request() for uid in dict.fromkeys(uids)]

    def publish_lost(self) -> None:
        """Pass the lost devices of all claims to the agent's listener."""
        self._context.agent.listener.lost_changed(
            {name: reason for worker in self.values() for name, reason in worker.reporter.unhealthy.items()}
        )

    async def drain(self) -> None:
        """Stop retrying and wait for the passes that are queued. After a handover, the next agent finishes the rest."""
        self.draining = True
        for worker in self.values():
            if worker.retry is not None:
                worker.retry.cancel()
        while passes := [task for worker in self.values() for task in worker.passes]:
            await asyncio.wait(passes)
