"""Reports how a claim's devices are doing: in the log, as pod events, in the claim's status and as device health.

A claim's worker calls its ``Reporter`` at the end of each reconcile pass, and at once for a lost or changed device.
The reporter remembers what it has reported, so each change is reported once.

A device has *drifted* if its settings differ from its parameters. A device is *lost* if it has disappeared and has yet
to be restored.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from loguru import logger

from dragoman.model.allocations.descriptions import Findings, is_available
from dragoman.model.allocations.records import AllocationKey, AllocationRow, are_prepared
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.claims.status import ClaimStatus, Event
from dragoman.model.errors import Failure, summarize
from dragoman.reconcile import describe
from dragoman.reconcile.decide import Action, Step
from dragoman.reconcile.shared.context import EngineContext
from dragoman.reconcile.shared.status_queue import UNATTACHED_DELAY, WRITE_DELAY
from dragoman_hookspecs import AttachPending, Problem
from dragoman_kit.networks import shares_vlans

_REPAIRING = "repairing it; if this recurs, stop the program that makes the change"


def _with_advice(problem: Problem) -> str:
    return "; ".join(filter(None, (problem.message, problem.advice)))


def _title(row: AllocationRow) -> str:
    """Return the device's name for messages.

    For a Network or a Multus definition that is the interface and the network, because the device's name is generated.
    """
    match row.parameters:
        case {"reportAs": {"name": str(network)}} if row.interface:
            return f"{row.interface} of network {network}"
    return f"{row.interface or row.key.device} of network {row.network_name}" if row.network else row.key.device


def drift_place(row: AllocationRow) -> str:
    """Return where the settings are that the device's manager verifies."""
    return "in the pod" if row.created_in_pod else "on the host"


class Reporter:
    """Reports on one claim. ``files`` returns the result of writing its files, or None if they may be out of date."""

    def __init__(
        self,
        context: EngineContext,
        uid: str,
        health_changed: Callable[[], None],
        files: Callable[[], describe.Files | None],
    ) -> None:
        self._context = context
        self._uid = uid
        self._health_changed = health_changed
        self._files = files
        self._lost: dict[AllocationKey, str] = {}
        """Why each lost device is lost."""
        self._drifted: Mapping[AllocationKey, tuple[str, ...]] = {}
        """The devices that need a repair, each with the link plugins that have work to do on it."""
        self._logged: set[str] = set()
        """The failures of the previous pass, which are not logged again while they last."""
        self._status: tuple[object, ...] = ()
        """The inputs of the status that was last queued."""
        self.problems: dict[AllocationKey, str] = {}
        """Why a device is not where it should be."""
        self.waiting: dict[str, str] = {}
        """Why a sandbox lacks devices of the claim, by sandbox id."""
        self.unhealthy: dict[str, str] = {}
        """Why a device is unhealthy, by its name."""
        self.has_lost_device = False
        """Whether a device is lost or broken, also one that stays healthy for the pods of other VLANs."""
        self.warnings: dict[AllocationKey, Sequence[Problem]] = {}
        """What managers find wrong with devices that work."""
        self._announced: dict[AllocationKey, Sequence[Problem]] = {}
        """The warnings that have already been sent to a pod as events."""

    def lost(self, row: AllocationRow, reason: str) -> None:
        """Report a lost device at once, since restoring it may take long."""
        self._lost[row.key] = reason
        self.problems[row.key] = reason
        advice = "; containers that had it open get it again when they restart" if row.device_nodes_only else ""
        self._warn(row, "DeviceLost", f"{reason}; restoring it{advice}")
        self._publish(self._context.ledger.of_claim(self._uid))

    def lost_by_guest(self, row: AllocationRow, reason: str) -> None:
        """Report a lost link that is not restored, because the pod's virtual machine (the guest) had taken it."""
        reason += "; its virtual machine cannot take a new link, so migrate or restart the machine"
        if self._lost.get(row.key) != reason:
            self._lost[row.key] = reason
            self.problems[row.key] = reason
            self._warn(row, "DeviceLost", reason)

    def drifted(self, row: AllocationRow, differences: str) -> None:
        """Report that settings were changed. After a quick repair, only this shows that it happened."""
        self._warn(row, "DeviceDrifted", f"it was changed {drift_place(row)} ({differences}); {_REPAIRING}")

    def link_drifted(self, row: AllocationRow, plugin: str, difference: str) -> None:
        """Report that the work of a link plugin was changed."""
        self._warn(row, "DeviceDrifted", f"link plugin {plugin} found a change ({difference}); {_REPAIRING}")

    def verified(self, row: AllocationRow, problems: Sequence[Problem]) -> None:
        """Store the problems that the device's manager finds now, and report those that are new."""
        before = self.warnings.get(row.key, ())
        for problem in problems:
            if problem not in before:
                self._log_warning(row, _with_advice(problem))
        self.warnings[row.key] = problems
        self._announce_warnings(row)
        if list(problems) != list(before):
            self.write_status(at_once=False)

    def write_status(self, *, at_once: bool) -> None:
        """Queue a write of the claim's status, for a change that needs no pass."""
        self._context.status.report(self._uid, self._build_status, after=0.0 if at_once else WRITE_DELAY)

    def report(
        self,
        sandbox: Sandbox | None,
        failed: Mapping[Step, Failure],
        drifted: Mapping[AllocationKey, tuple[str, ...]],
        gone: Collection[AllocationKey],
    ) -> None:
        """Report the end of a pass. ``sandbox`` is the one that should have the devices.

        ``failed`` has the pass's failed steps. ``drifted`` has the devices that need a repair, each with the link
        plugins concerned. ``gone`` are the devices whose link is lost although the ledger has them as attached.
        """
        ledger = self._context.ledger
        rows = ledger.of_claim(self._uid)
        self._log(rows, failed)

        # The failure of a refused request or of a prepare goes to whoever asked. It is no problem of a device.
        failed = {
            step: failure for step, failure in failed.items() if step.action not in (Action.REFUSE, Action.PREPARE)
        }
        self._drifted = drifted
        # A device counts as lost until it is back in the sandbox, or no sandbox needs it any more.
        absent = {row.key for row in rows if sandbox is not None and not is_available(row, ledger.attached(row.key))}
        self._lost = {key: reason for key, reason in self._lost.items() if key in absent or key in gone}
        self.problems = {row.key: problem for row in rows if (problem := self._problem(row, failed))}
        self.warnings = {row.key: self.warnings.get(row.key, ()) for row in rows if row.serves_pods}

        for row in rows:
            self._announce_warnings(row)
        self._report_waiting(rows, sandbox, summarize(self._blocking_failures(rows, absent, failed)))
        self._publish(rows)

    def _problem(self, row: AllocationRow, failed: Mapping[Step, Failure]) -> str:
        """Return why a device is not where it should be, or "". A step without a device concerns all."""
        reasons = [failure.reason for step, failure in failed.items() if step.device in (row.key, None)]
        return "; ".join(filter(None, [self._lost.get(row.key), *reasons]))

    def _blocking_failures(
        self, rows: Sequence[AllocationRow], absent: Collection[AllocationKey], failed: Mapping[Step, Failure]
    ) -> Iterator[Failure]:
        """Yield the failures that hold containers back, with their devices named as the user knows them."""
        # A pod does not wait for a port of a bond that works without that port, nor for a check or a repair.
        redundant = {row.key for row in rows if row.key in absent and self._context.redundant_link(row)}
        titles = {row.key: _title(row) for row in rows}
        for step, failure in failed.items():
            if step.action in (Action.CHECK, Action.REPAIR) or step.device in redundant:
                continue
            if failure.device and step.device in titles:
                yield replace(failure, device=titles[step.device])
            else:
                yield failure

    def _log(self, rows: Sequence[AllocationRow], failed: Mapping[Step, Failure]) -> None:
        messages = {
            f"cannot {step.action}: {failure}": failure
            for step, failure in failed.items()
            if failure.is_bug or step.action not in (Action.REFUSE, Action.PREPARE)  # their callers log these
        }
        for message, failure in messages.items():
            if message not in self._logged:
                log = logger.bind(claim=rows[0].claim.label if rows else self._uid, device=failure.device)
                level = "INFO" if isinstance(failure.error, AttachPending) else "ERROR"
                log.opt(exception=failure.error if failure.is_bug else None).log(level, "{}", message)
        self._logged = set(messages)

    def _report_waiting(self, rows: Sequence[AllocationRow], chosen: Sandbox | None, problem: str) -> None:
        """Note why each sandbox that uses the claim lacks its devices, and send an event when that changes.

        ``chosen`` is the sandbox that should have the devices, and ``problem`` says why it does not, or is "".
        """
        before, self.waiting = self.waiting, {}
        if chosen is None:
            return

        for user in self._context.sandboxes.users(rows):
            sandbox = user.sandbox
            reason = problem
            if sandbox.id != chosen.id:
                if sandbox.pod_uid == chosen.pod_uid:
                    continue  # The pod has replaced this sandbox with the chosen one.
                # Another pod has to wait for its turn.
                if devices := ", ".join(_title(row) for row in rows if row.target):
                    in_use = f"device {devices} of {rows[0].claim} is attached to {chosen}"
                    reason = f"{in_use}; {sandbox} follows when that pod ends"
            if reason:
                self.waiting[sandbox.id] = reason
                if reason != before.get(sandbox.id):
                    self._emit(sandbox, "DeviceNotAttached", reason)

    def _publish(self, rows: Sequence[AllocationRow]) -> None:
        """Pass on the devices' health and queue a write of the claim's status, each only if it has changed."""
        # A pod can break its own share of a shared device. That must not make the device unhealthy for all other
        # pods, so a share counts only if the manager has confirmed the loss (``row.failure``).
        faulty = {*self._lost, *self._drifted}
        unhealthy_rows = [row for row in rows if row.failure or (row.key in faulty and not row.key.share_id)]
        self.has_lost_device = bool(unhealthy_rows) and are_prepared(rows)
        # The cause may lie in one Network's VLAN, so its loss is no reason to stop those of the other VLANs.
        unhealthy = {
            row.key.device: self.problems.get(row.key, row.failure)
            for row in unhealthy_rows
            if self.has_lost_device and not shares_vlans(row.device)
        }
        if unhealthy != self.unhealthy:
            self.unhealthy = unhealthy
            self._health_changed()

        attached = [attachment for row in rows if (attachment := self._context.ledger.attached(row.key))]
        inputs = (rows, attached, dict(self.problems), self._drifted)
        has_changed = inputs != self._status
        self._status = inputs
        if has_changed and are_prepared(rows):
            # A status that only says "not attached yet" can wait, because the attach usually follows and replaces it.
            only_awaits_attach = not attached and not self.problems and all(row.target for row in rows)
            after = UNATTACHED_DELAY if only_awaits_attach else WRITE_DELAY
            self._context.status.report(self._uid, self._build_status, after=after)

    async def _build_status(self) -> ClaimStatus | None:
        rows = self._context.ledger.of_claim(self._uid)
        findings = {
            key: Findings(
                problem=self.problems.get(key, ""),
                lost=key in self._lost,
                drifted=key in self._drifted and key in self.problems,
                link_plugins=self._drifted.get(key, ()),
                warnings=self.warnings.get(key, ()),
            )
            for key in {*self.problems, *self.warnings}
        }
        return await describe.status(self._context, rows, findings, self._files()) if are_prepared(rows) else None

    def _announce_warnings(self, row: AllocationRow) -> None:
        """Turn new warnings into events. A warning that is found before the pod has a sandbox waits for one."""
        warnings = self.warnings.get(row.key, ())
        # Forget the warnings that have ended, so that they are announced again if they return.
        announced = [old for old in self._announced.get(row.key, ()) if old in warnings]
        self._announced[row.key] = announced
        new = [warning for warning in warnings if warning not in announced]
        if not new:
            return

        # Tell the sandboxes that have the device, or else those that wait for it.
        sandboxes = self._context.users(row) or [user.sandbox for user in self._context.sandboxes.users([row])]
        for sandbox in sandboxes:
            for warning in new:
                self._emit(sandbox, warning.reason, f"{row.title}: {_with_advice(warning)}")
        if sandboxes:
            self._announced[row.key] = warnings

    def _log_warning(self, row: AllocationRow, message: str) -> None:
        logger.bind(claim=row.claim.label, device=row.key.device).warning("{}", message)

    def _warn(self, row: AllocationRow, reason: str, message: str) -> None:
        self._log_warning(row, message)
        for sandbox in self._context.users(row):
            self._emit(sandbox, reason, f"{row.title}: {message}")

    def _emit(self, sandbox: Sandbox, reason: str, message: str) -> None:
        self._context.events.enqueue(Event.on_pod(sandbox, reason, message))
