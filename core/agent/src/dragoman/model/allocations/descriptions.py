"""Builds the descriptions of a prepared device from its ledger rows: its metadata, CDI edits and claim status entry.

``reconcile.describe`` collects the plugins' contributions and writes the results.

*Edits* are what the runtime adds to a container, such as mounts. A device with ``device_nodes_only``, as under vfio,
has no link and is never attached.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

import msgspec

from dragoman.model.allocations import envelope
from dragoman.model.allocations.records import AllocationRow, AttachmentRow
from dragoman.model.claims.claim import Condition
from dragoman.model.claims.status import DeviceStatus
from dragoman.model.slices.attribute_json import attribute_json
from dragoman.model.slices.limits import ENTRIES_PER_DEVICE
from dragoman_hookspecs import (
    AttributeValue,
    ContainerEdits,
    InPlace,
    JsonObject,
    Metadata,
    MetadataClaim,
    MetadataDevice,
    NetworkData,
    Problem,
)
from dragoman_kit.claims import HolderReport
from dragoman_kit.json_access import text_at

_MAX_WARNINGS, _MAX_TEXT = 4, 400
"""How many warnings a status entry lists, and the most characters of each message and advice."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Findings:
    """What the agent has found out about a device, for its entry in the claim's status."""

    problem: str = ""
    """Why the device is not where it should be."""
    lost: bool = False
    """The device was in its pod, and has disappeared."""
    drifted: bool = False
    """Its settings were changed, and the repair has failed."""
    link_plugins: tuple[str, ...] = ()
    """The link plugins whose work is not in force on its link."""
    warnings: Sequence[Problem] = ()
    """What its manager finds wrong although it works."""
    holder: HolderReport | None = None
    """What a standby has learnt on the wire about the holder of its addresses."""


def metadata_claim(row: AllocationRow) -> MetadataClaim:
    """Return the row's claim as writers see it."""
    return MetadataClaim(
        uid=row.claim.uid,
        namespace=row.claim.namespace,
        name=row.claim.name,
        pod_claim_name=row.pod_claim_name,
        shared=len(row.reserved_for) > 1,
    )


def metadata_device(row: AllocationRow, attachment: AttachmentRow | None, metadata: Metadata) -> MetadataDevice:
    """Return the device as writers see it; ``metadata`` is its manager's."""
    published = {**row.device.attributes, "deviceManager": row.manager}
    if row.logical_pool is not None:
        published["pool"] = row.logical_pool
    attributes = {**published, **metadata.attributes}
    mtu = attachment.attached.mtu if attachment and attachment.attached else None
    if mtu and ("mtu" in attributes or len(attributes) < ENTRIES_PER_DEVICE):
        attributes["mtu"] = mtu
    return MetadataDevice(
        request=row.key.request,
        driver=row.key.driver,
        pool=row.key.pool,
        device=row.key.device,
        share_id=row.share_id or None,
        attributes={name: attribute_json(value) for name, value in attributes.items()},
        network_data=_network_json(_network_data(row, attachment, metadata)),
    )


def with_attributes(device: MetadataDevice, added: Mapping[str, AttributeValue]) -> MetadataDevice:
    """Add link plugins' attributes as far as the API's limit allows. Those that the device has stay."""
    attributes = dict(device.attributes)
    for name, value in added.items():
        if len(attributes) < ENTRIES_PER_DEVICE:
            attributes.setdefault(name, attribute_json(value))
    return replace(device, attributes=attributes)


def merged_edits(*parts: ContainerEdits) -> ContainerEdits:
    """Return edits with the effect of all parts. Of two variables with one name, the later counts."""
    return ContainerEdits(
        env={name: value for part in parts for name, value in part.env.items()},
        device_nodes=tuple(node for part in parts for node in part.device_nodes),
        mounts=tuple(mount for part in parts for mount in part.mounts),
    )


def network_name(row: AllocationRow) -> str:
    """Return the device's Network, or the name under which its class reports it, or ""."""
    return row.network_name or text_at(row.parameters, "reportAs", "name")


def is_available(row: AllocationRow, attachment: AttachmentRow | None) -> bool:
    """Return whether a pod can use the device now. ``attachment`` is the finished one, if any."""
    return attachment is not None or (row.device_nodes_only and not row.failure)


def device_status(
    row: AllocationRow, attachment: AttachmentRow | None, metadata: Metadata, boot_id: str, findings: Findings
) -> DeviceStatus:
    """Return the device's entry in its claim's ``status.devices``."""
    conditions = [_ready(row, findings)]
    if not row.admin_access:
        conditions.append(_network_ready(row, attachment, findings))
    is_unrepaired = findings.drifted and findings.link_plugins
    unrepaired = {"unrepairedLinkPlugins": list(findings.link_plugins)} if is_unrepaired else {}
    data: JsonObject = envelope.encode(row, attachment, boot_id) | unrepaired | _warnings(findings)
    if attachment and findings.holder:
        data["attachment"]["holder"] = msgspec.to_builtins(findings.holder)
    return DeviceStatus(
        driver=row.key.driver,
        pool=row.key.pool,
        device=row.key.device,
        share_id=row.share_id or None,
        conditions=tuple(conditions),
        data=data,
        network_data=_network_data(row, attachment, metadata) if is_available(row, attachment) else None,
    )


def _warnings(findings: Findings) -> JsonObject:
    """Return the warnings as a part of the entry's ``data``.

    They are not written as conditions, because Dragoman's commands would show such conditions as failures.
    """
    listed = [
        {"reason": warning.reason, "message": warning.message[:_MAX_TEXT], "advice": warning.advice[:_MAX_TEXT]}
        for warning in findings.warnings[:_MAX_WARNINGS]
    ]
    return {"warnings": listed} if listed else {}


def _ready(row: AllocationRow, findings: Findings) -> Condition:
    """Return the condition ``Ready``: whether the device is prepared and still as its parameters say."""
    if row.failure:
        return Condition(type="Ready", status="False", reason="Failed", message=row.failure)
    if findings.drifted:
        return Condition(type="Ready", status="False", reason="Drifted", message=findings.problem)
    return Condition(type="Ready", status="True", reason="Prepared", message="the device is prepared")


def _network_ready(row: AllocationRow, attachment: AttachmentRow | None, findings: Findings) -> Condition:
    """Return the condition ``NetworkReady``: whether the pod can use the device."""
    problem = findings.problem
    if row.device_nodes_only and row.failure:
        return Condition(type="NetworkReady", status="False", reason="DeviceLost", message=row.failure)
    if row.device_nodes_only:
        return Condition(type="NetworkReady", status="True", reason="Available", message="containers can open it")
    if attachment is not None and not findings.lost:
        message = f"attached to {attachment.sandbox}"
        return Condition(type="NetworkReady", status="True", reason="Attached", message=message)

    if findings.lost:
        reason = "LinkLost"
    elif problem:
        reason = "AttachFailed"
    else:
        reason = "NotAttached"
    return Condition(type="NetworkReady", status="False", reason=reason, message=problem or "the device is in no pod")


def _network_data(row: AllocationRow, attachment: AttachmentRow | None, metadata: Metadata) -> NetworkData | None:
    """Return what the pod sees. Before the attach only the configured name is known."""
    if metadata.network_data is not None:
        return metadata.network_data
    seen = attachment.attached if attachment is not None else None
    if seen is not None and seen.interface:
        return NetworkData(interface_name=seen.interface, hardware_address=seen.mac, ips=seen.ips)
    name = row.interface if isinstance(row.target, InPlace) else row.parameters.get("podIfName")
    return NetworkData(interface_name=name) if name else None


def _network_json(network: NetworkData | None) -> JsonObject | None:
    if network is None:
        return None
    values = {
        "interfaceName": network.interface_name,
        "hardwareAddress": network.hardware_address,
        "ips": list(network.ips),
    }
    return {key: value for key, value in values.items() if value}
