"""Describes prepared devices to others: CDI specs, metadata, the kubelet's answer and claim status."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from dragoman.hooks import PluginMissing
from dragoman.model.allocations.descriptions import (
    Findings,
    device_status,
    is_available,
    metadata_claim,
    metadata_device,
    with_attributes,
)
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.model.claims.claim import PreparedDevice, base_request
from dragoman.model.claims.status import ClaimStatus
from dragoman.reconcile import link_steps
from dragoman.reconcile.context import EngineContext
from dragoman_hookspecs import ContainerEdits, DeviceDescription, Metadata, Record


async def write_files(context: EngineContext, rows: Sequence[AllocationRow]) -> Mapping[str, tuple[str, ...]]:
    """Write a claim's metadata and device specs, and return the metadata's CDI ids by request. Idempotent."""
    devices, specs = [], {}
    descriptions = await link_steps.describe(context, [row for row in rows if not (row.admin_access or row.failure)])
    for row in rows:
        added = descriptions.get(row.key, DeviceDescription())
        attachment = context.ledger.attached(row.key)
        record = context.record(row, attachment)
        if row.admin_access or (attachment is None and context.redundant_link(row)):
            specs[row.key] = ContainerEdits()
        elif not row.failure:  # the device nodes of a lost device may be another device's by now
            edits = await context.hooks.container_edits(row.manager, record)
            specs[row.key] = replace(edits, env={**added.env, **edits.env})
        device = metadata_device(row, attachment, await _metadata(context, row, record))
        devices.append(with_attributes(device, added.attributes))
    ids: dict[str, tuple[str, ...]] = {}
    for written in await context.hooks.write_metadata(metadata_claim(rows[0]), devices):
        for request, names in written.cdi_devices.items():
            ids[request] = (*ids.get(request, ()), *names)
    # Last, because a spec lets containers start if its device has nothing to attach.
    for key, edits in specs.items():
        await context.cdi.write_device(key, edits)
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
    context: EngineContext, rows: Sequence[AllocationRow], findings: Mapping[AllocationKey, Findings]
) -> ClaimStatus:
    """Return the status entries of a claim."""
    devices, boot_id = [], context.ledger.boot_id
    for row in rows:
        attachment, metadata = context.ledger.attached(row.key), Metadata()
        if is_available(row, attachment):
            metadata = await _metadata(context, row, context.record(row, attachment))
        devices.append(device_status(row, attachment, metadata, boot_id, findings.get(row.key, Findings())))
    return ClaimStatus(claim=rows[0].claim, devices=tuple(devices))


async def _metadata(context: EngineContext, row: AllocationRow, record: Record) -> Metadata:
    if row.admin_access or (row.failure and record.attached is None):
        return Metadata()
    try:
        return await context.hooks.device_metadata(row.manager, record)
    except PluginMissing:
        return Metadata()
