"""What an attach does for a link's addresses. ``attachment_steps`` calls these functions in the order of this file."""

from dataclasses import replace

from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.claims.addresses import may_be_elsewhere, once_used
from dragoman.model.claims.sandboxes import Sandbox
from dragoman.reconcile.addresses import migration_targets, role_steps, routers
from dragoman.reconcile.links import returning
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import AddressRole, ProbeAttempt, Record


async def before_attach(
    context: EngineContext, row: AllocationRow, sandbox: Sandbox
) -> tuple[AllocationRow, routers.Router | None]:
    """Return the row with the role in which its link enters the pod, and the router if that pod is one."""
    router = await routers.of_pod(context, row, sandbox)
    return await role_steps.before_attach(context, row), router


async def before_move(
    context: EngineContext, row: AllocationRow, attachment: AttachmentRow, router: routers.Router | None
) -> None:
    """Add the rules that a router or a migration's target needs before the link's first packet."""
    if router:
        await routers.close_cluster(context, row, attachment, router)
    await migration_targets.mute(context, row, attachment)


def with_safeguards(
    context: EngineContext, row: AllocationRow, sandbox: Sandbox, record: Record, probe: ProbeAttempt
) -> Record:
    """Return the record for ``attach_device``, which says whether the link probes and whether it starts muted."""
    record = _with_probe(record, probe) if _may_probe(context, row, sandbox) else _without_probe(record)
    if row.is_muted:
        return replace(record, safeguards=replace(record.safeguards, muted=True))
    return record


async def after_move(context: EngineContext, row: AllocationRow, attachment: AttachmentRow, interface: str) -> None:
    """Mute a link before its containers start, in case its manager has ignored ``Safeguards.muted``."""
    if row.is_muted:
        await context.links.mute(attachment.netns, interface, stands_by=row.role is AddressRole.STANDBY)


def after_attach(context: EngineContext, row: AllocationRow, attachment: AttachmentRow) -> None:
    """Note that the link's addresses are in use, and start to follow its role."""
    record_first_use(context, row)
    role_steps.after_attach(context, row, attachment)


def record_first_use(context: EngineContext, row: AllocationRow) -> None:
    """Store that a link has had addresses that outlast its pod. That costs one fsync in the life of those addresses."""
    row = context.ledger.latest(row)
    if row.addresses and row.addresses.is_mac_unproven:
        context.ledger.put_allocations([replace(row, addresses=once_used(row.addresses))])


def _may_probe(context: EngineContext, row: AllocationRow, sandbox: Sandbox) -> bool:
    """Return False for a link that has its addresses already, in a running pod or a migrating guest."""
    if row.safeguards is None:
        return True
    return not (may_be_elsewhere(row.addresses) or returning.has_had(context, row, sandbox.id))


def _with_probe(record: Record, attempt: ProbeAttempt) -> Record:
    if not record.safeguards.probe:
        return record
    return replace(record, safeguards=replace(record.safeguards, attempt=attempt))


def _without_probe(record: Record) -> Record:
    allocation = replace(record.allocation, parameters=replace(record.allocation.parameters, detect_conflicts=False))
    return replace(record, allocation=allocation, safeguards=replace(record.safeguards, probe=False))
