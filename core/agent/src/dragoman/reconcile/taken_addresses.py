"""Gives a Network's pod another address if a machine on the wire has the one that it was assigned.

The manager's probe finds that out during the attach. The link plugins have worked with the taken address by then. So
the link is detached, its provider assigns again, and the attach starts over. All of that is one step, because the
runtime refuses the pod's containers if it gets its answer earlier.

A pod that keeps its address, as it does with a stable one, waits: its attach fails, and is retried like any other.
"""

from typing import Final

from loguru import logger

from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.model.claims.status import Event
from dragoman.reconcile import allocation_steps, attachment_steps
from dragoman.reconcile.context import EngineContext
from dragoman_hookspecs import AddressConflict, ContainerEdits, DeviceError, DragomanError

MAX_REPLACEMENTS: Final = 3
PAUSE_SECONDS: Final = 300.0
"""How long a device that has had ``MAX_REPLACEMENTS`` tries only one address at each retry."""


class TakenAddresses:
    """Attaches the devices of one claim, and counts how often each has had its addresses replaced."""

    def __init__(self, context: EngineContext) -> None:
        self._context = context
        self._replaced_at: dict[AllocationKey, list[float]] = {}

    async def attach(self, row: AllocationRow, sandbox: Sandbox, edits: ContainerEdits, *, check_names: bool) -> None:
        """Like ``attachment_steps.attach``. ``edits`` are the ``writer_edits`` of a detach."""
        context, ledger = self._context, self._context.ledger
        while True:
            try:
                await attachment_steps.attach(context, row, sandbox, check_names=check_names)
            except AddressConflict as conflict:
                if not (row.safeguards and row.safeguards.probe):
                    raise
                if attachment := ledger.attachment(row.key):
                    await attachment_steps.detach(context, row, attachment, edits)
                row = await self._replace(ledger.allocation(row.key) or row, sandbox, conflict)
            else:
                return

    async def _replace(self, row: AllocationRow, sandbox: Sandbox, conflict: AddressConflict) -> AllocationRow:
        """Store and return the row with other addresses. Raises ``DeviceError`` with the reason if it keeps its own."""
        context, taken = self._context, conflict.holders
        is_assigned = taken.keys() <= _assigned(row) and taken.keys().isdisjoint(_requested(row))
        if not is_assigned:
            raise DeviceError(f"{conflict}; the pod waits until that address is free; or ask for another")
        exclude = f"exclude the addresses of other machines from {_source(row)}"
        other = f"to get another, exclude it from {_source(row)} or change its fixed address, and recreate the pod"
        waits = DeviceError(f"{conflict}; the pod waits until that address is free; {other}")
        if not context.hooks.addresses.replaces_taken(context.record(row)):
            raise waits

        now = context.clock.monotonic()
        recent = [time for time in self._replaced_at.get(row.key, ()) if now - time < PAUSE_SECONDS]
        try:
            # The class as it was allocated decides whether the pool still goes with this link.
            claim = await context.claims.read(row.claim)
            replaced = await allocation_steps.assign_addresses(context, claim, row, taken)
        except DragomanError as error:
            raise DeviceError(f"{conflict}, and the pod gets no other: {error}") from error
        if replaced.addresses == row.addresses:
            raise waits

        # The provider has released the former addresses, so nothing may come between its answer and this.
        context.ledger.put_allocations([replaced])
        self._replaced_at[row.key] = [*recent, now]
        await context.ledger.flush()
        if len(recent) >= MAX_REPLACEMENTS:
            raise DeviceError(
                f"{conflict}, and {MAX_REPLACEMENTS} others were taken too; {exclude}, and recreate the pod"
            )

        message = f"{conflict}; trying {' and '.join(sorted(_assigned(replaced)))} instead; {exclude}"
        logger.bind(claim=row.claim.label, device=row.key.device, pod=sandbox.label).warning("{}", message)
        context.events.enqueue(Event.on_pod(sandbox, "AddressReplaced", message))
        return replaced


def _assigned(row: AllocationRow) -> set[str]:
    return {address.partition("/")[0] for address in row.addresses.addresses} if row.addresses else set()


def _requested(row: AllocationRow) -> list[str]:
    return list(row.parameters.get("requestedAddresses", ()))


def _source(row: AllocationRow) -> str:
    """Return where the user has written the device's range."""
    ((provider, source),) = row.parameters["addressFrom"].items()
    return f"network {source}" if source == row.device_class else f"{provider} {source}"
