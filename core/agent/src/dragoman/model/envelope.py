"""Ledger rows as ``status.devices[].data`` of their claim, from which a lost ledger is rebuilt.

Unknown keys are ignored; another ``apiVersion`` is refused.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, fields
from functools import cache
from typing import Any, get_type_hints

import msgspec

from dragoman.model.attribute_json import attribute_json, attribute_of_json
from dragoman.model.claims import AllocationResult, Claim
from dragoman.model.plan import key_of
from dragoman.model.records import AllocationRow, AttachmentKey, AttachmentRow
from dragoman.model.states import AllocationState, AttachmentState
from dragoman_hookspecs import (
    AssignedAddresses,
    Attached,
    Companion,
    Device,
    DragomanError,
    InPlace,
    JsonObject,
    Link,
    Prepared,
    Target,
    json_key,
)

VERSION = "status.dragoman.dev/v1"
"""``apiVersion`` of the envelope."""

DISPENSABLE = ("config", "advertised", "snapshot")
"""Parts to drop, in this order, if the entry is too large.

The claim, the inventory and the kernel can supply approximations.
"""

CUT = "truncated"
"""Key that lists the parts that were cut."""

_ADVERTISED = (
    "capacity",
    "allow_multiple_allocations",
    "counters",
    "taints",
    "node_allocatable",
    "binding_conditions",
    "binding_failure_conditions",
)
_UNPUBLISHED = ("link_source", "takes_over", "depends_on", "private")
"""Fields of the device that its hooks and the host-link rule need, so they are never cut."""

_ATTACHMENT_KEYS = {
    "pod_uid": "podUID",
    "pod_namespace": "podNamespace",
    "pod_name": "podName",
    "netns_path": "netns",
    "netns_cookie": "netnsCookie",
}


class BadEnvelope(DragomanError):
    """A status entry cannot be decoded."""


class UnknownVersion(BadEnvelope):
    """A status entry has a format version that this release does not know."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Envelope:
    """The rows that an entry was written for. ``cut`` names the dispensable parts that it lost."""

    row: AllocationRow
    attachment: AttachmentRow | None = None
    boot_id: str = ""
    cut: frozenset[str] = frozenset()


def encode(row: AllocationRow, attachment: AttachmentRow | None = None, boot_id: str = "") -> JsonObject:
    """Return the data of a row's entry, with the attachment in which its device is."""
    device = row.device
    data: JsonObject = {
        "apiVersion": VERSION,
        "manager": row.manager,
        "distribution": row.distribution,
        "pluginVersion": row.plugin_version,
        "identity": device.identity,
        "hostLink": device.link,
        "advertised": _advertised(device),
        "plan": row.plan,
        "config": row.parameters,
    }
    data |= {json_key(name): _plain(value) for name in _UNPUBLISHED if (value := getattr(device, name))}
    if row.prepared is not None:
        data |= {"device": dict(row.prepared.state), "target": _target_json(row.prepared.target)}
    if row.addresses is not None:
        data["addresses"] = _plain(row.addresses)
    if row.logical_pool is not None:
        data["pool"] = row.logical_pool
    if row.key.share_id:
        data |= {"shareID": row.key.share_id, "consumedCapacity": dict(row.consumed_capacity)}
    if attachment is not None:
        data["attachment"] = _attachment_json(attachment, boot_id)
        if attachment.snapshot is not None:
            data["snapshot"] = attachment.snapshot
    return data


def decode(data: object, claim: Claim, result: AllocationResult, position: int) -> Envelope:
    """Decode the entry of one allocation result.

    Raises ``UnknownVersion``, or ``BadEnvelope`` if it is malformed, or lacks a part that nothing else can supply.
    """
    device = result.device
    try:
        return _decode(_of(data, JsonObject), claim, result, position)
    except (msgspec.ValidationError, KeyError, TypeError, ValueError) as error:
        why = f"{error} is missing" if isinstance(error, KeyError) else error
        raise BadEnvelope(f"the status entry of device {device} is malformed: {why}") from error


def _decode(data: JsonObject, claim: Claim, result: AllocationResult, position: int) -> Envelope:
    device = result.device
    if data.get("apiVersion") != VERSION:
        raise UnknownVersion(
            f"the status entry of device {device} has version {data.get('apiVersion')}, and this release knows "
            f"{VERSION}: start the release that wrote it"
        )
    cut = frozenset(_of(data.get(CUT, []), list[str]))
    if lost := cut.difference(DISPENSABLE):
        raise BadEnvelope(f"the status entry of device {device} was too large and lost {', '.join(sorted(lost))}")
    row = AllocationRow(
        key=key_of(claim, result),
        claim=claim.ref,
        position=position,
        state=AllocationState.PREPARED,
        consumed_capacity=result.consumed_capacity,
        admin_access=result.admin_access,
        reserved_for=claim.reserved_for,
        pod_claim_name=claim.pod_claim_name,
        manager=_of(data["manager"], str),
        distribution=_of(data["distribution"], str),
        plugin_version=_of(data["pluginVersion"], str),
        device=_device(data, device),
        prepared=Prepared(state=_of(data["device"], JsonObject), target=_target(data["target"])),
        plan=_of(data["plan"], JsonObject),
        parameters=_of(data.get("config", {}), JsonObject),
        logical_pool=_of(data.get("pool"), str | None),
        addresses=_of(data.get("addresses"), AssignedAddresses | None),
    )
    if (stored := _of(data.get("attachment"), JsonObject | None)) is None:
        return Envelope(row=row, cut=cut)
    attachment = AttachmentRow(
        key=AttachmentKey(allocation=row.key, sandbox_id=_of(stored["sandbox"], str)),
        state=AttachmentState.ATTACHED,
        snapshot=_of(data.get("snapshot"), JsonObject | None),
        attached=_of(stored["attached"], Attached | None),
        **{name: _of(stored[key], str) for name, key in _ATTACHMENT_KEYS.items()},
    )
    return Envelope(row=row, attachment=attachment, boot_id=_of(stored["bootID"], str), cut=cut)


def _of(value: object, type_: Any) -> Any:
    return msgspec.convert(value, type_)


def _target_json(target: Target) -> JsonObject | None:
    match target:
        case Link():
            companions = {"companions": _plain(target.companions)} if target.companions else {}
            return {"link": target.name, "identity": target.identity, **companions}
        case InPlace():
            return {"inPlace": target.name}
    return None


def _target(item: Any) -> Target:
    if item is None:
        return None
    if "inPlace" in item:
        return InPlace(name=_of(item["inPlace"], str))
    companions = _of(_of(item, JsonObject).get("companions", ()), tuple[Companion, ...])
    return Link(name=_of(item["link"], str), identity=_of(item["identity"], str), companions=companions)


def _advertised(device: Device) -> JsonObject:
    stored = {json_key(name): _short(getattr(device, name)) for name in _ADVERTISED}
    attributes = {name: attribute_json(value) for name, value in device.attributes.items()}
    return {name: value for name, value in {"attributes": attributes, **stored}.items() if value}


def _plain(value: object) -> Any:
    return msgspec.json.decode(msgspec.json.encode(value))


def _short(value: object) -> Any:
    """Return a value as JSON without what is its default anyway."""
    return _without_empty(msgspec.to_builtins(value))


def _without_empty(item: Any) -> Any:
    if isinstance(item, Mapping):
        return {key: _without_empty(value) for key, value in item.items() if value not in (None, [], ())}
    return [_without_empty(value) for value in item] if isinstance(item, list | tuple) else item


@cache
def _hints() -> Mapping[str, Any]:
    hints = get_type_hints(Device)
    return {each.name: hints[each.name] for each in fields(Device)}


def _device(data: JsonObject, name: str) -> Device:
    stored = _of(data.get("advertised", {}), JsonObject)
    known = {each: _of(stored[json_key(each)], _hints()[each]) for each in _ADVERTISED if json_key(each) in stored}
    known |= {each: _of(data[json_key(each)], _hints()[each]) for each in _UNPUBLISHED if json_key(each) in data}
    attributes = _of(stored.get("attributes", {}), dict[str, JsonObject])
    return Device(
        name=name,
        identity=_of(data["identity"], str),
        link=_of(data["hostLink"], str | None),
        attributes={key: attribute_of_json(item) for key, item in attributes.items()},
        **known,
    )


def _attachment_json(row: AttachmentRow, boot_id: str) -> JsonObject:
    return {
        "bootID": boot_id,
        "sandbox": row.key.sandbox_id,
        **{key: getattr(row, name) for name, key in _ATTACHMENT_KEYS.items()},
        "attached": None if row.attached is None else msgspec.to_builtins(row.attached),
    }
