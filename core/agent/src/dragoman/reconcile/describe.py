"""Describes prepared devices to others: CDI specs, metadata, the kubelet's answer and claim status.

A device has up to two CDI specs. Its own spec has its *edits*: the environment variables, device nodes and mounts that
a container gets. Its *guard* is written only once the device is in the pod, which makes containers wait until then.
With a *single spec*, the guard carries the edits too, and the device has no spec of its own.

A row's ``target`` is what gets attached. A *redundant port* is one of several ports of a link in the pod, such as a
bond, that works without it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from dragoman.model.allocations.descriptions import (
    Findings,
    device_status,
    is_available,
    merged_edits,
    metadata_claim,
    metadata_device,
    with_attributes,
)
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentRow
from dragoman.model.claims.claim import PreparedDevice, base_request
from dragoman.model.claims.status import ClaimStatus
from dragoman.plugins.hooks import PluginMissing
from dragoman.reconcile.links import link_steps
from dragoman.reconcile.shared.context import EngineContext
from dragoman_hookspecs import ContainerEdits, DeviceDescription, Link, Metadata, MetadataDevice, NetworkData, Record

_NO_EDITS = ContainerEdits()


@dataclass(frozen=True, slots=True)
class ManagerMetadata:
    """What ``device_metadata`` has returned for a device, and the ledger's entries that it was called with."""

    row: AllocationRow
    attachment: AttachmentRow | None
    metadata: Metadata


@dataclass(frozen=True, slots=True)
class Content:
    """What a claim's containers are to get."""

    devices: Sequence[MetadataDevice]
    """The metadata of each device."""
    edits: Mapping[AllocationKey, ContainerEdits]
    """Each device's changes to a container. Lost devices are left out: their device nodes may be another's by now."""
    of_managers: Mapping[AllocationKey, ManagerMetadata]
    """What ``device_metadata`` has returned."""


@dataclass(frozen=True, slots=True)
class Files:
    """The result of writing a claim's metadata and CDI specs."""

    writer_ids: Mapping[AllocationKey, Sequence[str]] = field(default_factory=dict)
    """The CDI ids of the writers' files, by the device that carries them."""
    writer_edits: Mapping[AllocationKey, ContainerEdits] = field(default_factory=dict)
    """The writers' edits, by the device that carries them."""
    guard_edits: Mapping[AllocationKey, ContainerEdits] = field(default_factory=dict)
    """The edits that each guard has to carry, if the claim's devices have no other spec."""
    of_managers: Mapping[AllocationKey, ManagerMetadata] = field(default_factory=dict)
    """What ``device_metadata`` has returned. The claim's status shows the same."""

    @property
    def network_data(self) -> dict[AllocationKey, NetworkData | None]:
        """The addresses and MAC that the manager of each device reports itself."""
        return {key: answer.metadata.network_data for key, answer in self.of_managers.items()}


async def collect(context: EngineContext, rows: Sequence[AllocationRow]) -> Content:
    """Ask the managers and link plugins about the devices of a claim."""
    devices, edits, of_managers = [], {}, {}
    descriptions = await link_steps.describe(context, [row for row in rows if not (row.admin_access or row.failure)])
    for row in rows:
        added = descriptions.get(row.key, DeviceDescription())  # the link plugins' variables and attributes
        attachment = context.ledger.attached(row.key)
        record = context.record(row, attachment)

        # Containers get nothing for admin access, nor for a redundant port that is not in the pod.
        if row.admin_access or (attachment is None and context.redundant_link(row)):
            edits[row.key] = _NO_EDITS
        elif not row.failure:  # ``failure`` says why the device is lost.
            manager_edits = await context.hooks.container_edits(row.manager, record)
            # Services are asked no earlier than needed, because the guard lets no container start before the attach.
            of_services = await context.hooks.container_variables(record) if is_available(row, attachment) else {}
            edits[row.key] = merged_edits(ContainerEdits(env={**of_services, **added.env}), manager_edits)

        metadata = await _metadata(context, row, record)
        of_managers[row.key] = ManagerMetadata(row, attachment, metadata)
        devices.append(with_attributes(metadata_device(row, attachment, metadata), added.attributes))
    return Content(devices, edits, of_managers)


def suits_single_spec(rows: Sequence[AllocationRow], content: Content) -> bool:
    """Return whether each device can do with one CDI spec, its guard's. That needs all of them to be plain links.

    Two cases need a separate spec. One is a device with device nodes or mounts, as ``WriteMetadata.accepts_edits``
    documents for writers. The other is a redundant port, which has to lose its edits while its guard stays open.
    """
    are_links = all(isinstance(row.target, Link) and not row.target.redundant_ports for row in rows)
    return are_links and not any(edits.device_nodes or edits.mounts for edits in content.edits.values())


async def write_files(context: EngineContext, rows: Sequence[AllocationRow], content: Content) -> Files:
    """Write a claim's metadata and device specs. Idempotent."""
    single_spec = all(row.single_spec for row in rows)
    # Each writer returns, by request, the CDI ids of specs of its own, or edits for the agent's specs to carry.
    written = await context.hooks.write_metadata(metadata_claim(rows[0]), content.devices, accepts_edits=single_spec)

    writer_ids, writer_edits, guard_edits, seen_requests = {}, {}, {}, set()
    for row in rows:
        key = row.key
        results = () if key.request in seen_requests else written  # Only a request's first device carries its files.
        seen_requests.add(key.request)
        writer_ids[key] = [name for result in results for name in _for_request(result.cdi_devices, key, ())]
        writer_edits[key] = merged_edits(*(_for_request(result.edits, key, _NO_EDITS) for result in results))
        edits = merged_edits(content.edits.get(key, _NO_EDITS), writer_edits[key])

        if single_spec:
            guard_edits[key] = edits
            await context.cdi.mark_prepared(key)
        elif key in content.edits:
            # After the metadata, because this spec lets containers start if its device has nothing to attach.
            await context.cdi.write_device(key, edits)
    return Files(writer_ids, writer_edits, guard_edits, content.of_managers)


def _for_request[T](by_request: Mapping[str, T], key: AllocationKey, default: T) -> T:
    """Return a writer's entry for a device's request, which the writer may name ``net`` or ``net/subrequest``."""
    return by_request.get(base_request(key.request), by_request.get(key.request, default))


def answer(context: EngineContext, rows: Sequence[AllocationRow], files: Files) -> tuple[PreparedDevice, ...]:
    """Return the answer to prepare. A device's own CDI id comes first, because the kubelet shows health under it."""
    return tuple(
        PreparedDevice(
            requests=(base_request(row.key.request), *row.joined_requests),
            pool=row.key.pool,
            device=row.key.device,
            cdi_device_ids=_cdi_ids(context, row, files),
            share_id=row.share_id or None,
        )
        for row in rows
    )


def _cdi_ids(context: EngineContext, row: AllocationRow, files: Files) -> tuple[str, ...]:
    ids = []
    if not row.single_spec:
        ids.append(context.cdi.device_id(row.key))
    if row.target:
        ids.append(context.cdi.guard_id(row.key))
    return (*ids, *files.writer_ids.get(row.key, ()))


async def status(
    context: EngineContext,
    rows: Sequence[AllocationRow],
    findings: Mapping[AllocationKey, Findings],
    files: Files | None,
) -> ClaimStatus:
    """Return the status entries of a claim.

    ``findings`` is what is wrong with each device, such as a failed attach. ``files`` can save a call of a manager.
    """
    of_managers = files.of_managers if files else {}
    devices = []
    boot_id = context.ledger.boot_id
    for row in rows:
        attachment = context.ledger.attached(row.key)
        known = of_managers.get(row.key)
        if not is_available(row, attachment):
            metadata = Metadata()
        # The ledger can change before the files count as out of date, as it does in a recovery.
        elif known and (known.row, known.attachment) == (row, attachment):
            metadata = known.metadata
        else:
            metadata = await _metadata(context, row, context.record(row, attachment))
        found = replace(findings.get(row.key, Findings()), holder=context.holder_reports.get(row.key))
        devices.append(device_status(row, attachment, metadata, boot_id, found))
    return ClaimStatus(claim=rows[0].claim, devices=tuple(devices))


async def _metadata(context: EngineContext, row: AllocationRow, record: Record) -> Metadata:
    """Return the manager's metadata. There is none for admin access, a lost device in no pod, or a missing manager."""
    if row.admin_access or (row.failure and record.attached is None):
        return Metadata()
    try:
        return await context.hooks.device_metadata(row.manager, record)
    except PluginMissing:
        return Metadata()
