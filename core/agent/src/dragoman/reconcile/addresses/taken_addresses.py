"""Attaches a link, and decides what follows if a machine on the wire has one of its addresses.

A probe finds that out, at the end of the prepare (see ``early_probes``) or else during the attach. In the second case
the link plugins have worked with the taken address, so the link is detached first. Its provider then assigns again, and
the attach starts over. The first tries are one step, because the runtime refuses the pod's containers if it gets its
answer earlier.

A pod that keeps its address, as it does with a fixed one, waits: its attach fails, and is retried like any other. Its
row remembers the conflict, because a pod that probes again and again would take the address at the first miss. The
address counts as free only after ``SILENT_PROBES`` long probes in a row, for which the link needs carrier.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import partial
from ipaddress import ip_interface
from typing import Final, Protocol

from loguru import logger

from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow
from dragoman.model.allocations.safeguards import probe_attempt
from dragoman.model.claims.addresses import may_be_elsewhere
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.claims.status import Event
from dragoman.reconcile.addresses import assignment
from dragoman.reconcile.addresses.early_probes import EarlyProbes
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import (
    AddressConflict,
    AttachPending,
    ContainerEdits,
    DeviceError,
    DragomanError,
    Link,
    LinkMissing,
    ProbeAttempt,
    ProbeUnfinished,
)
from dragoman_kit.json_access import text_at
from dragoman_kit.pools import kinds

MAX_REPLACEMENTS: Final = 3
PAUSE_SECONDS: Final = 300.0
"""How long a device that has had ``MAX_REPLACEMENTS`` tries only one address at each retry."""
SILENT_PROBES: Final = 3
PROBE_INTERVAL: Final = 5.0
"""The least seconds between two probes for an address in conflict, so that one short outage cannot hide its machine."""

_NO_OTHER = "and the pod gets no other"


class AttachmentSteps(Protocol):
    """The loop's module ``attachment_steps``, which imports this package."""

    async def attach(
        self, context: EngineContext, row: AllocationRow, sandbox: Sandbox, probe: ProbeAttempt, *, check_names: bool
    ) -> None:
        """Attach a device to a sandbox."""

    async def detach(
        self, context: EngineContext, row: AllocationRow, attachment: AttachmentRow, writer_edits: ContainerEdits
    ) -> None:
        """Return a device to the host."""


@dataclass(slots=True)
class _Progress:
    """The probes of one device in this run of the agent."""

    replaced_at: list[float] = field(default_factory=list)
    next_probe_at: float = 0.0
    silent_probes: int = 0
    problem: str = ""
    """Why the pod waits, as of the last probe."""
    early_conflict: AddressConflict | None = None
    """What the probe during the prepare has found, until the attach deals with it."""


class TakenAddresses:
    """Attaches the devices of one claim."""

    def __init__(
        self, context: EngineContext, early_probes: EarlyProbes, steps: AttachmentSteps, set_up: assignment.SetUp
    ) -> None:
        self._context = context
        self._early_probes = early_probes
        self._steps = steps
        self._set_up = set_up
        self._progress: dict[AllocationKey, _Progress] = {}

    async def probe_early(self, row: AllocationRow, gives_up: Callable[[], bool]) -> None:
        """Probe for a newly prepared device. If that fails, or the caller ``gives_up``, its attach does."""
        context, ledger = self._context, self._context.ledger
        if not (isinstance(row.target, Link) and row.addresses and _may_probe_early(row)):
            return

        progress = self._progress[row.key] = _Progress()
        parameters = context.record(row).allocation.parameters
        probe = partial(context.links.probe_early, row.target, parameters, probe_attempt(row), row.addresses.gateways)
        try:
            await self._early_probes.run(row, probe, gives_up)
        except AddressConflict as conflict:
            progress.early_conflict = conflict
            ledger.put_allocations([replace(ledger.latest(row), conflicts=conflict.holders)])
            await ledger.flush()
        except DeviceError as error:
            logger.bind(claim=row.claim.label, device=row.key.device).info("the attach probes again: {}", error)

    async def attach(self, row: AllocationRow, sandbox: Sandbox, edits: ContainerEdits, *, check_names: bool) -> None:
        """Attach a device, or continue an attach that is pending. ``edits`` are the ``writer_edits`` of a detach."""
        context, ledger = self._context, self._context.ledger
        progress = self._progress.setdefault(row.key, _Progress())
        if row.conflicts and not progress.early_conflict and not ledger.attachment(row.key):
            row = await self._reassign_if_edited(row)

        while True:
            try:
                await self._attach_once(row, sandbox, progress, check_names=check_names)
            except AddressConflict as conflict:
                if not (row.safeguards and row.safeguards.probe):
                    raise
                # Stored first, so that no kill or failure below makes the agent forget it.
                row = replace(ledger.latest(row), conflicts={**row.conflicts, **conflict.holders})
                ledger.put_allocations([row])
                progress.silent_probes = 0
                if attachment := ledger.attachment(row.key):
                    await self._steps.detach(context, row, attachment, edits)
                row = await self._replace(ledger.latest(row), sandbox, conflict, progress)
            else:
                return

    async def _attach_once(
        self, row: AllocationRow, sandbox: Sandbox, progress: _Progress, *, check_names: bool
    ) -> None:
        """Attach a device with its present addresses. Raises ``AddressConflict``."""
        if conflict := progress.early_conflict:
            progress.early_conflict = None
            raise conflict

        if row.conflicts:
            await self._attach_after_conflict(row, sandbox, progress, check_names=check_names)
        else:
            attempt = replace(probe_attempt(row), early=self._early_probes.result(row))
            await self._steps.attach(self._context, row, sandbox, attempt, check_names=check_names)
        self._early_probes.attached(row)

    async def _attach_after_conflict(
        self, row: AllocationRow, sandbox: Sandbox, progress: _Progress, *, check_names: bool
    ) -> None:
        """Make the next long probe if it is due. The last one attaches the device."""
        context, ledger = self._context, self._context.ledger
        address, mac = next(iter(row.conflicts.items()))
        was_used = f"address {address} is already used by {mac}, or was at an earlier probe"

        running = context.sandboxes.running.get(sandbox.id)
        runtime_waits = running is not None and running.runtime_waits  # It starts no other pod meanwhile.
        if runtime_waits or context.clock.monotonic() < progress.next_probe_at:
            raise DeviceError(progress.problem or f"{was_used}; the pod waits until that address is free")

        attempt = replace(probe_attempt(row), is_long=True, is_last=progress.silent_probes + 1 >= SILENT_PROBES)
        try:
            await self._steps.attach(context, row, sandbox, attempt, check_names=check_names)
        except ProbeUnfinished as error:
            progress.silent_probes += 1
            problem = f"{was_used}; the pod starts once {SILENT_PROBES} probes in a row get no answer"
            raise self._postpone(progress, problem) from error
        except AddressConflict, AttachPending, LinkMissing:
            raise
        except DeviceError as error:
            progress.silent_probes = 0
            raise self._postpone(
                progress, f"{was_used}, and the pod waits until it can probe again: {error}"
            ) from error
        ledger.put_allocations([replace(ledger.latest(row), conflicts={})])

    def _postpone(self, progress: _Progress, problem: str) -> DeviceError:
        """Put off the next probe, and return the error of the attaches until then."""
        progress.problem = problem
        progress.next_probe_at = self._context.clock.monotonic() + PROBE_INTERVAL
        return DeviceError(problem)

    async def _reassign_if_edited(self, row: AllocationRow) -> AllocationRow:
        """Return the row with the addresses that its provider assigns now, as after a fixed one was corrected."""
        if row.addresses is None:
            return row
        try:
            return await self._assign(row, taken={})
        except DragomanError as error:
            if _ips(row.addresses.drawn).intersection(row.conflicts):
                address, mac = next(iter(row.conflicts.items()))
                raise DeviceError(f"address {address} is already used by {mac}, {_NO_OTHER}: {error}") from error
            if isinstance(error, AttachPending):  # Its corrected address is not free yet.
                raise DeviceError(str(error)) from error
            return row  # The pod need not wait for the API server, or for an edit that it cannot follow.

    async def _replace(
        self, row: AllocationRow, sandbox: Sandbox, conflict: AddressConflict, progress: _Progress
    ) -> AllocationRow:
        """Store and return the row with other addresses. Raises ``DeviceError`` if the pod has to wait."""
        context, taken = self._context, conflict.holders
        waits = f"{conflict}; the pod waits until that address is free"
        is_providers_choice = taken.keys() <= _assigned(row) and taken.keys().isdisjoint(_requested(row))
        if not is_providers_choice:
            raise self._postpone(progress, f"{waits}; or ask for another")

        waits += f"; to get another, {_how_to_change(row, taken)}"
        try:
            replaced = await self._assign(row, taken)
        except DragomanError as error:
            raise self._postpone(progress, f"{conflict}, {_NO_OTHER}: {error}") from error
        if replaced.conflicts:
            raise self._postpone(progress, waits)

        now = context.clock.monotonic()
        recent = [time for time in progress.replaced_at if now - time < PAUSE_SECONDS]
        progress.replaced_at = [*recent, now]
        exclude = f"exclude the addresses of other machines from {_source(row)}"
        if len(progress.replaced_at) > MAX_REPLACEMENTS:
            others = f"{MAX_REPLACEMENTS} or more others were taken too"
            raise DeviceError(f"{conflict}, and {others}; the pod tries another every few seconds; {exclude}")

        message = f"{conflict}; trying {' and '.join(sorted(_assigned(replaced)))} instead; {exclude}"
        logger.bind(claim=row.claim.label, device=row.key.device, pod=sandbox.label).warning("{}", message)
        context.events.enqueue(Event.on_pod(sandbox, "AddressReplaced", message))
        return replaced

    async def _assign(self, row: AllocationRow, taken: Mapping[str, str]) -> AllocationRow:
        """Have the provider assign again, and store the row without the conflicts of the addresses that it has lost."""
        context = self._context
        # The class as it was allocated decides whether the pool still goes with this link.
        claim = await context.claims.read(row.claim)
        assigned = await assignment.assign(context, claim, row, self._set_up, taken)
        if assigned.addresses == row.addresses:
            return row

        lost = _assigned(row) - _assigned(assigned)
        conflicts = {address: mac for address, mac in row.conflicts.items() if address not in lost}
        assigned = replace(assigned, conflicts=conflicts)
        # The provider has released the former addresses, so nothing may come between its answer and this.
        context.ledger.put_allocations([assigned])
        await context.ledger.flush()
        return assigned


def _may_probe_early(row: AllocationRow) -> bool:
    """Return whether a device is to probe, and no other pod can take its addresses before its attach.

    A pool sees to that, and so must a Network's provider. Two pods with one static address, or with one of host-local
    on two nodes, would both find it free.
    """
    if not (row.wants_sandbox and row.safeguards and row.safeguards.probe and row.addresses) or row.created_in_pod:
        return False
    if not (row.network or kinds.PROVIDER in row.parameters["addressFrom"]):
        return False
    return bool(row.addresses.addresses) and not (may_be_elsewhere(row.addresses) or row.parameters.get("addresses"))


def _ips(addresses: Iterable[str]) -> set[str]:
    return {str(ip_interface(address).ip) for address in addresses}


def _assigned(row: AllocationRow) -> set[str]:
    return _ips(row.addresses.addresses) if row.addresses else set()


def _requested(row: AllocationRow) -> set[str]:
    return _ips(row.parameters.get("requestedAddresses", ()))


def _how_to_change(row: AllocationRow, taken: Iterable[str]) -> str:
    """Return the edit that gives the pod another address. Excluding a fixed one would do nothing."""
    state = row.addresses.state if row.addresses else {}
    if any(kinds.address_kind(state, address) == kinds.FIXED for address in taken):
        return f"change its fixed address in {_source(row)}"
    return f"exclude it from {_source(row)} and recreate the pod"


def _source(row: AllocationRow) -> str:
    """Return where the user has written the device's range."""
    ((provider, source),) = row.parameters["addressFrom"].items()
    if source == row.network_name:
        return f"network {source}"
    # The pool of a Multus definition has a generated name, and its class is named after the definition.
    definition = text_at(row.parameters, "reportAs", "name")
    if definition and row.device_class.endswith(f".{definition.replace('/', '.')}"):
        return f"network {definition}"
    return f"{provider} {source}"
