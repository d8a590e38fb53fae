"""Describes prepared devices to others: CDI specs, metadata, the kubelet's answer and claim status."""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence

from dragoman.hooks import PluginMissing
from dragoman.model.claims import PreparedDevice, base_request
from dragoman.model.descriptions import device_status, metadata_claim, metadata_device
from dragoman.model.records import AllocationKey, AllocationRow
from dragoman.model.status import ClaimStatus
from dragoman.reconcile.context import EngineContext
from dragoman_hookspecs import ContainerEdits, Metadata, Record


async def write_files(context: EngineContext, rows: Sequence[AllocationRow]) -> Mapping[str, tuple[str, ...]]:
    """Write a claim's device specs and metadata, and return the metadata's CDI ids by request. Idempotent."""
    claim, devices = metadata_claim(rows[0]), []
    for row in rows:
        attachment, edits = context.ledger.attached(row.key), ContainerEdits()
        record = context.record(row, attachment)
        if not row.admin_access:
            edits = await context.hooks.container_edits(row.manager, record)
        await context.cdi.write_device(row.key, edits)
        if claim.shared:  # what one pod of a shared claim sees is not for the others
            attachment, record = None, context.record(row)
        devices.append(metadata_device(row, attachment, await _metadata(context, row, record)))
    ids: dict[str, tuple[str, ...]] = {}
    for written in await context.hooks.write_metadata(claim, devices):
        for request, names in written.cdi_devices.items():
            ids[request] = (*ids.get(request, ()), *names)
    return ids


def answer(
    context: EngineContext, rows: Sequence[AllocationRow], metadata: Mapping[str, tuple[str, ...]]
) -> tuple[PreparedDevice, ...]:
    """Return the answer to prepare. A device's own CDI id comes first, because the kubelet shows health under it."""
    unused = dict(metadata)
    return tuple(
        PreparedDevice(
            requests=(base_request(row.key.request),),
            pool=row.key.pool,
            device=row.key.device,
            cdi_device_ids=(
                context.cdi.device_id(row.key),
                *([context.cdi.guard_id(row.key)] if row.target else []),
                *unused.pop(base_request(row.key.request), ()),
            ),
            share_id=row.key.share_id or None,
        )
        for row in rows
    )


async def status(
    context: EngineContext,
    rows: Sequence[AllocationRow],
    problems: Mapping[AllocationKey, str],
    lost: Container[AllocationKey],
) -> ClaimStatus:
    """Return the status entries of a claim."""
    devices, boot_id = [], context.ledger.boot_id
    for row in rows:
        attachment, problem = context.ledger.attached(row.key), problems.get(row.key, "")
        metadata = await _metadata(context, row, context.record(row, attachment)) if attachment else Metadata()
        devices.append(device_status(row, attachment, metadata, boot_id, problem=problem, lost=row.key in lost))
    return ClaimStatus(claim=rows[0].claim, devices=tuple(devices))


async def _metadata(context: EngineContext, row: AllocationRow, record: Record) -> Metadata:
    if row.admin_access:
        return Metadata()
    try:
        return await context.hooks.device_metadata(row.manager, record)
    except PluginMissing:
        return Metadata()
