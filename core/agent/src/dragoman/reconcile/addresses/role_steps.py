"""What a prepare and an attach do for a link with an ``AddressRole``, and the events about its role.

The package ``roles`` changes the role while the pod runs.
"""

from collections.abc import Mapping
from dataclasses import replace

from loguru import logger

from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.claims.status import Event
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import AddressRole, Link


async def muting_obstacle(context: EngineContext, row: AllocationRow) -> str:
    """Return why a device cannot be muted, or "". Whether it is a link shows only once it has been set up."""
    if row.prepared and not isinstance(row.target, Link):
        return "its device is no link of the pod's kernel, as under vfio, and so cannot be muted"
    if row.parameters.get("dhcp"):
        return "its link uses DHCP, and so cannot be muted"
    return await context.links.muting_obstacle()


def with_role(row: AllocationRow, role: AddressRole | None, *, is_unfinished: bool = False) -> AllocationRow:
    """Return the row of a link with another role. An unfinished takeover is stored as ``shared``, as in 0.1.10."""
    assert row.addresses is not None
    return replace(row, addresses=replace(row.addresses, role=role, shared=is_unfinished))


def is_probe_off(row: AllocationRow) -> bool:
    """Return whether a link's parameters or the source of its addresses turn the probe off."""
    assert row.addresses is not None
    written = row.parameters.get("detectConflicts")
    return not (written or row.addresses.detect_conflicts) and (written is False or row.addresses.skips_probe)


async def before_attach(context: EngineContext, row: AllocationRow) -> AllocationRow:
    """Store and return the row of a link that is about to be attached. An active one may have lost its addresses."""
    if row.addresses is None or row.role is not AddressRole.ACTIVE or row.key in context.just_assigned:
        return row
    # A link that has never had its addresses must probe as any other, so that it can still get different ones.
    awaits_first_probe = row.addresses.is_mac_unproven and row.safeguards and row.safeguards.probe
    if row.conflicts or awaits_first_probe:
        return row
    row = with_role(row, AddressRole.UNCONFIRMED)
    context.ledger.put_allocations([row])
    await context.ledger.flush()
    return row


def after_attach(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> None:
    """Wake ``AddressRoles`` for a link that has a role, and report a standby."""
    context.just_assigned.discard(row.key)
    if row.role:
        context.hooks.addresses.roles_changed.set()
    if row.role is AddressRole.STANDBY:
        report_standby(context, row, attachment, was_active=False)


def report_standby(context: EngineContext, row: AllocationRow, attachment: AttachmentRow, *, was_active: bool) -> None:
    """Report that a pod's link is a standby."""
    addresses, link = _addresses(row), row.interface
    if was_active:
        message = f"{addresses} moves to another pod, so this pod stands by; {link} is muted until it takes over"
    else:
        message = f"{addresses} is in use by another pod, so this pod stands by; {link} is muted until it takes over"
    _report(context, row, attachment, "StandingBy", message)


def report_active(context: EngineContext, row: AllocationRow, attachment: AttachmentRow, *, is_takeover: bool) -> None:
    """Report that a pod's link has been unmuted."""
    if not is_takeover:
        _report(context, row, attachment, "AddressConfirmed", f"{row.interface} answers for {_addresses(row)} again")
    else:
        _report(context, row, attachment, "AddressTakenOver", f"{row.interface} answers for {_addresses(row)} now")


def report_unmuted(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> None:
    """Report that the rules of a muted link were changed. After the repair, only this shows that it happened."""
    message = (
        f"{row.title}: the nftables rules that mute {row.interface} were changed in the pod; repairing them; "
        "if this recurs, stop the program that makes the change"
    )
    logger.bind(claim=row.claim.label, device=row.key.device, pod=attachment.sandbox.label).warning("{}", message)
    context.events.enqueue(Event.on_pod(attachment.sandbox, "DeviceDrifted", message))


def still_answered(row: AllocationRow, attachment: AttachmentRow, answers: Mapping[str, str]) -> Event:
    """Return the event for a probe that was answered. ``answers`` has the MACs by address."""
    address, mac = next(iter(answers.items()))
    message = (
        f"{row.title}: {row.interface} stays muted while {mac} answers for {address}; "
        "if that is a pod on a node that is cut off, shut that node down"
    )
    return Event.on_pod(attachment.sandbox, "AddressStillAnswered", message)


def _addresses(row: AllocationRow) -> str:
    assert row.addresses is not None
    return " with ".join(address.partition("/")[0] for address in row.addresses.addresses)


def _report(context: EngineContext, row: AllocationRow, attachment: AttachmentRow, reason: str, message: str) -> None:
    logger.bind(claim=row.claim.label, device=row.key.device, pod=attachment.sandbox.label).info("{}", message)
    event = Event.on_pod(attachment.sandbox, reason, f"{row.title}: {message}")
    context.events.enqueue(replace(event, warning=False))
