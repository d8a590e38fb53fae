"""Reports the result of a pass: log, pod events, claim status and device health. Each change is reported once."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from loguru import logger

from dragoman.model.errors import Failure, summarize
from dragoman.model.records import AllocationKey, AllocationRow, AttachmentRow, are_prepared
from dragoman.model.sandboxes import Sandbox
from dragoman.model.status import ClaimStatus, Event, Subject
from dragoman.reconcile import describe
from dragoman.reconcile.context import EngineContext
from dragoman.reconcile.decide import Action, Step
from dragoman.reconcile.status_queue import DETACH_DELAY, WRITE_DELAY


class Reporter:
    """Reports on one claim."""

    def __init__(self, context: EngineContext, uid: str, health_changed: Callable[[], None]) -> None:
        self._context = context
        self._uid = uid
        self._health_changed = health_changed
        self._lost: dict[AllocationKey, str] = {}
        self._logged: set[str] = set()
        self._status: tuple[object, object, object] = (None, None, None)
        self._inherited = context.ledger.of_claim(uid)
        self.problems: dict[AllocationKey, str] = {}
        """Why a device is not where it should be."""
        self.waiting: dict[str, str] = {}
        """Why a sandbox lacks devices of the claim, by sandbox id."""
        self.unhealthy: dict[str, str] = {}

    def link_lost(self, row: AllocationRow, attachment: AttachmentRow) -> None:
        """Report a lost link at once, since restoring it may take long."""
        reason = f"interface {attachment.interface} disappeared from {attachment.sandbox}"
        self._lost[row.key] = self.problems[row.key] = reason
        logger.bind(claim=row.claim.label, device=row.key.device).warning("{}; restoring it", reason)
        self._emit(attachment.sandbox, "DeviceLost", f"device {row.key.device}: {reason}; restoring it")
        self._publish(self._context.ledger.of_claim(self._uid))

    def report(self, sandbox: Sandbox | None, failed: Mapping[Step, Failure]) -> None:
        """Report the end of a pass. ``sandbox`` is the one that should have the devices."""
        ledger = self._context.ledger
        rows = ledger.of_claim(self._uid)
        self._log(rows, failed)
        failed = {step: each for step, each in failed.items() if step.action not in (Action.REFUSE, Action.PREPARE)}
        absent = {row.key for row in rows if sandbox is not None and ledger.attached(row.key) is None}
        self._lost = {key: reason for key, reason in self._lost.items() if key in absent}
        self.problems = {}
        for row in rows:
            reasons = [each.reason for step, each in failed.items() if step.device in (row.key, None)]
            if problem := "; ".join(filter(None, [self._lost.get(row.key), *reasons])):
                self.problems[row.key] = problem
        self._report_waiting(rows, sandbox, summarize(failed.values()))
        self._publish(rows)

    def _log(self, rows: Sequence[AllocationRow], failed: Mapping[Step, Failure]) -> None:
        messages = {
            f"cannot {step.action}: {failure}": failure
            for step, failure in failed.items()
            if failure.is_bug or step.action not in (Action.REFUSE, Action.PREPARE)  # their callers log these
        }
        for message, failure in messages.items():
            if message not in self._logged:
                log = logger.bind(claim=rows[0].claim.label if rows else self._uid, device=failure.device)
                log.opt(exception=failure.error if failure.is_bug else None).error("{}", message)
        self._logged = set(messages)

    def _report_waiting(self, rows: Sequence[AllocationRow], chosen: Sandbox | None, problem: str) -> None:
        before, self.waiting = self.waiting, {}
        for user in self._context.sandboxes.users(rows):
            sandbox, reason = user.sandbox, problem
            if chosen is None or (sandbox.id != chosen.id and sandbox.pod_uid == chosen.pod_uid):
                continue
            if sandbox.id != chosen.id:
                devices = ", ".join(row.key.device for row in rows if row.target)
                reason = (
                    f"device {devices} of {rows[0].claim} is attached to {chosen}; {sandbox} follows when that pod ends"
                )
            if reason:
                self.waiting[sandbox.id] = reason
                if reason != before.get(sandbox.id):
                    self._emit(sandbox, "DeviceNotAttached", reason)

    def _publish(self, rows: Sequence[AllocationRow]) -> None:
        # What one pod does to its share must not taint the device for all others, unless the manager confirms it.
        lost = [row for row in rows if row.failure or (row.key in self._lost and not row.key.share_id)]
        unhealthy = {row.key.device: self.problems.get(row.key, row.failure) for row in lost if are_prepared(rows)}
        if unhealthy != self.unhealthy:
            self.unhealthy = unhealthy
            self._health_changed()
        attached = [each for row in rows if (each := self._context.ledger.attached(row.key))]
        before, self._status = self._status, (rows, attached, dict(self.problems))
        if before != self._status and are_prepared(rows):
            # A status that the previous run has probably written is not urgent either.
            detached = (before[1] or rows == self._inherited) and not attached and not self.problems
            self._context.status.report(self._uid, self._build_status, after=DETACH_DELAY if detached else WRITE_DELAY)

    async def _build_status(self) -> ClaimStatus | None:
        rows = self._context.ledger.of_claim(self._uid)
        return await describe.status(self._context, rows, self.problems, self._lost) if are_prepared(rows) else None

    def _emit(self, sandbox: Sandbox, reason: str, message: str) -> None:
        subject = Subject(kind="Pod", namespace=sandbox.pod_namespace, name=sandbox.pod_name, uid=sandbox.pod_uid)
        self._context.events.enqueue(Event(subject=subject, reason=reason, message=message))
