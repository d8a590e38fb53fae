"""Rebuilds the rows of a lost ledger from the copies in the claims' status (see ``envelope``).

This is the part without I/O. ``reconcile.recovery.rebuild`` reads the claims and looks for the links in their pods.

A *result* is one device in the claim's allocation, and an *entry* is that device's item in ``status.devices``.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from dragoman.model.allocations import envelope
from dragoman.model.allocations.envelope import BadEnvelope, Envelope
from dragoman.model.allocations.plan import Known, with_numbered_names
from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.claims.claim import AllocationResult, Claim, StatusEntry
from dragoman.model.claims.parameters import Kind, applicable, merge
from dragoman_hookspecs import Device, InvalidConfig, JsonObject, Link, Prepared
from dragoman_kit import titles


@dataclass(frozen=True, slots=True, kw_only=True)
class RebuiltDevice:
    """A device as the previous run prepared it, and its last known attachment."""

    row: AllocationRow
    attachment: AttachmentRow | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class RebuiltClaim:
    """The restored devices of a claim, and a message for each that cannot be restored."""

    devices: tuple[RebuiltDevice, ...] = ()
    problems: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Node:
    """The node whose ledger was lost."""

    driver: str
    pool: str
    boot_id: str
    find: Callable[[str], Known | None]
    """Looks up a device that the node has now, by its name."""
    kind: Callable[[str], Kind | None]
    """Returns the parameters that a manager takes, or None if it is not loaded."""


def own_entries(claim: Claim, driver: str) -> Sequence[StatusEntry]:
    """Return the driver's entries: a claim that has some was prepared before, here or on another node."""
    return [entry for entry in claim.entries_of(driver) if entry.data is not None]


def shows_other_prepare(claim: Claim, rows: Sequence[AllocationRow]) -> bool:
    """Return whether the claim's status is of another prepare than its rows, as when the ledger is from a backup."""
    digests = {(row.key.device, row.key.share_id): row.allocation_digest for row in rows}
    for entry in own_entries(claim, rows[0].key.driver):
        if entry.pool == rows[0].key.pool and isinstance(entry.data, dict):
            digest = digests.get((entry.device, str(entry.data.get("shareID", ""))))
            if digest is None or (digest and entry.data.get("allocationDigest", digest) != digest):
                return True
    return False


def rebuild_claim(claim: Claim, node: Node) -> RebuiltClaim:
    """Return the devices of a claim that this node had prepared. A bad entry is the problem of its device alone.

    A device without an entry is left out: either it was never prepared, or the agent died before it wrote the status.
    """
    devices, problems = [], []
    links = claim.links_of(node.driver)
    for position, result in enumerate(claim.results_of(node.driver)):
        if result.pool != node.pool or result not in links:
            continue
        entry = _entry(claim, result)
        if entry is None:
            title = titles.devices([(result.device, result.network_name)])
            problems.append(f"{title} of {claim.ref} has no status entry that records how it was prepared")
            continue
        try:
            devices.append(_rebuild_device(claim, result, position, entry, node))
        except BadEnvelope as error:
            problems.append(f"{claim.ref}: {error}")

    # Parameters that were taken from the claim may still have a placeholder for a number in ``podIfName``.
    rows = with_numbered_names([device.row for device in devices], beside=())
    devices = [replace(device, row=row) for device, row in zip(devices, rows, strict=True)]
    return RebuiltClaim(devices=tuple(devices), problems=tuple(problems))


def _entry(claim: Claim, result: AllocationResult) -> StatusEntry | None:
    key = result.driver, result.pool, result.device, result.share_id
    entries = own_entries(claim, result.driver)
    return next((entry for entry in entries if (entry.driver, entry.pool, entry.device, entry.share_id) == key), None)


def _rebuild_device(
    claim: Claim, result: AllocationResult, position: int, entry: StatusEntry, node: Node
) -> RebuiltDevice:
    stored = envelope.decode(entry.data, claim, result, position)
    row = stored.row

    # The agent cuts the parameters ("config") or the published properties ("advertised") from an entry that is too
    # large. They are then approximated from the claim, and from the device that the node has now.
    if "config" in stored.cut:
        row = replace(row, parameters=_parameters(claim, result, node.kind(row.manager)))
        # The claim's podIfName may have a placeholder for a number. The attachment has the name that the link got.
        if row.parameters.get("podIfName") and stored.attachment and stored.attachment.interface:
            row = replace(row, parameters=row.parameters | {"podIfName": stored.attachment.interface})
    if "advertised" in stored.cut:
        row = replace(row, device=_device(row.device, node.find(result.device)))

    # Nothing is set up for admin access. The entry may belong to another request of the claim, which holds the same
    # device, so its state must not be copied.
    if result.admin_access:
        return RebuiltDevice(row=replace(row, parameters={}, plan={}, prepared=Prepared(), addresses=None))
    return RebuiltDevice(row=row, attachment=_attachment(stored, node.boot_id))


def _parameters(claim: Claim, result: AllocationResult, kind: Kind | None) -> JsonObject:
    try:
        return applicable(merge(claim.config, result.driver, result.request), kind)
    except InvalidConfig:
        return {}


def _device(stored: Device, known: Known | None) -> Device:
    """Complete a stored device from the one that the node has now, if that is the same device."""
    if known is None or known.device.identity != stored.identity:
        return stored
    return replace(known.device, link=stored.link, link_source=stored.link_source, private=stored.private)


def _attachment(stored: Envelope, boot_id: str) -> AttachmentRow | None:
    """Return the attachment, unless the host has rebooted since or its snapshot is of another link."""
    attachment, target = stored.attachment, stored.row.target
    if attachment is None or stored.boot_id != boot_id:
        return None
    snapshot = attachment.snapshot
    if isinstance(target, Link) and snapshot is not None and snapshot.get("identity") != target.identity:
        return None
    return attachment
