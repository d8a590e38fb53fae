"""Stores a copy of each device's ledger rows in its claim's status, so that a lost ledger can be rebuilt.

This copy, the *envelope*, is the value of ``status.devices[].data``. ``codec`` converts a row to JSON with its own
field names, which is called a *document* here. The *entry* is the envelope as it is written. It differs from the
document in two ways: its keys are those that the status publishes, and what the claim itself says is left out. The
tables below map the one to the other. Decoding ignores unknown keys, and refuses another ``apiVersion``.

A row's ``target`` is what gets attached to the pod: a link, or an interface that the pod already has (``inPlace``).

Only the rebuild decodes the envelope here. Other code reads it with ``dragoman_kit.claims.StatusData``.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

import msgspec

from dragoman.model.allocations import codec
from dragoman.model.allocations.plan import key_of
from dragoman.model.allocations.records import AllocationRow, AttachmentKey, AttachmentRow
from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman.model.claims.claim import AllocationResult, Claim
from dragoman.model.slices.attribute_json import attribute_json, attribute_of_json
from dragoman_hookspecs import Device, DragomanError, JsonObject, json_key
from dragoman_kit.claims import StatusData

VERSION = StatusData.VERSION
"""``apiVersion`` of the envelope."""

DISPENSABLE = ("config", "advertised", "snapshot")
"""Parts to drop, in this order, if the entry is too large.

A rebuild can approximate them from the claim, the inventory and the kernel, respectively.
"""

CUT = "truncated"
"""Key that lists the parts that were cut."""

# From the codec's field names to the entry's keys.
_ROW = {
    "manager": "manager",
    "distribution": "distribution",
    "plugin_version": "pluginVersion",
    "plan": "plan",
    "parameters": "config",
}
_ROW_IF_SET = {"addresses": "addresses", "logical_pool": "pool", "single_spec": "singleCdiSpec"}
"""Fields of the row that the entry has only if they are set."""
_DEVICE = {"identity": "identity", "link": "hostLink"}
_UNPUBLISHED = {
    name: json_key(name)
    for name in ("link_source", "takes_over", "depends_on", "private", "selected_by_name", "pool_attributes")
}
"""Fields of the device that no ResourceSlice has. They are never cut, because hooks and ``host_links`` need them."""
_ADVERTISED = {
    name: json_key(name)
    for name in (
        "capacity",
        "allow_multiple_allocations",
        "counters",
        "taints",
        "node_allocatable",
        "binding_conditions",
        "binding_failure_conditions",
    )
}
"""Fields of the device that its ResourceSlice has too. The entry has them under ``advertised``."""
_LINK = {"name": "link"} | {
    name: json_key(name) for name in ("identity", "companions", "created_in_pod", "redundant_ports")
}
_ATTACHMENT = {
    "pod_uid": "podUID",
    "pod_namespace": "podNamespace",
    "pod_name": "podName",
    "netns_path": "netns",
    "netns_cookie": "netnsCookie",
    "attached": "attached",
}


class BadEnvelope(DragomanError):
    """A status entry cannot be decoded."""


class UnknownVersion(BadEnvelope):
    """A status entry has a format version that this release does not know."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Envelope:
    """A decoded status entry: the rows that it was written for."""

    row: AllocationRow
    attachment: AttachmentRow | None = None
    boot_id: str = ""
    """The node's boot in which the device was attached."""
    cut: frozenset[str] = frozenset()
    """The dispensable parts that were dropped because the entry was too large."""


def encode(row: AllocationRow, attachment: AttachmentRow | None = None, boot_id: str = "") -> JsonObject:
    """Return the envelope of a row. ``attachment`` is given if the device is in a pod."""
    document = msgspec.json.decode(codec.dump(row))
    device = document["device"]
    attributes = {name: attribute_json(value) for name, value in row.device.attributes.items()}
    data = {"apiVersion": VERSION, **_to_entry(document, _ROW), **_to_entry(device, _DEVICE)}
    data |= {key: value for key, value in _to_entry(document, _ROW_IF_SET).items() if value not in (None, False)}
    data |= _if_set(_to_entry(device, _UNPUBLISHED))
    advertised = _without_empty(_to_entry(device, _ADVERTISED))
    data["advertised"] = _if_set({"attributes": attributes, **advertised})

    if prepared := document["prepared"]:
        data |= {"device": prepared["state"], "target": _flat_target(prepared["target"])}
    if row.key.share_id:
        data |= {"shareID": row.key.share_id, "consumedCapacity": document["consumed_capacity"]}

    if attachment is not None:
        attachment_document = msgspec.json.decode(codec.dump(attachment, without=("snapshot",)))
        fields = _to_entry(attachment_document, _ATTACHMENT)
        data["attachment"] = {"bootID": boot_id, "sandbox": attachment.key.sandbox_id, **fields}
        if attachment.link_plans:
            data["attachment"]["linkPlugins"] = msgspec.to_builtins(list(attachment.link_plans))
        if attachment.snapshot is not None:
            data["snapshot"] = attachment.snapshot
    return data


def decode(data: object, claim: Claim, result: AllocationResult, position: int) -> Envelope:
    """Decode the entry of one allocation result. ``position`` is the device's place among those of the claim.

    Raises ``UnknownVersion``, or ``BadEnvelope`` if it is malformed, or lacks a part that nothing else can supply.
    """
    device = result.device
    try:
        return _decode(_checked(data, JsonObject), claim, result, position)
    except (msgspec.ValidationError, KeyError, TypeError, ValueError) as error:
        reason = f"{error} is missing" if isinstance(error, KeyError) else error
        raise BadEnvelope(f"the status entry of device {device} is malformed: {reason}") from error


def _decode(data: JsonObject, claim: Claim, result: AllocationResult, position: int) -> Envelope:
    device = result.device
    if data.get("apiVersion") != VERSION:
        raise UnknownVersion(
            f"the status entry of device {device} has version {data.get('apiVersion')}, and this release knows "
            f"{VERSION}: start the release that wrote it"
        )
    cut = frozenset(_checked(data.get(CUT, []), list[str]))
    if lost := cut.difference(DISPENSABLE):
        raise BadEnvelope(f"the status entry of device {device} was too large and lost {', '.join(sorted(lost))}")

    # ``codec.load`` decodes the document, and takes the keyword arguments as further fields that are already decoded.
    prepared = {"state": data["device"], "target": _nested_target(_checked(data["target"], JsonObject | None))}
    document = _from_entry(data, _ROW | _ROW_IF_SET, required=("manager", "distribution", "pluginVersion", "plan"))
    row = codec.load(
        AllocationRow,
        document | {"prepared": prepared},
        key=key_of(claim, result),
        claim=claim.ref,
        position=position,
        state=AllocationState.PREPARED,
        consumed_capacity=result.consumed_capacity,
        admin_access=result.admin_access,
        device_class=result.device_class,
        reserved_for=claim.reserved_for,
        pod_claim_name=claim.pod_claim_name,
        device=_device(data, device),
    )

    if (stored := _checked(data.get("attachment"), JsonObject | None)) is None:
        return Envelope(row=row, cut=cut)
    attachment = codec.load(
        AttachmentRow,
        {
            **_from_entry(stored, _ATTACHMENT, required=_ATTACHMENT.values()),
            "snapshot": data.get("snapshot"),
            "link_plans": stored.get("linkPlugins", ()),
        },
        key=AttachmentKey(allocation=row.key, sandbox_id=_checked(stored["sandbox"], str)),
        state=AttachmentState.ATTACHED,
    )
    return Envelope(row=row, attachment=attachment, boot_id=_checked(stored["bootID"], str), cut=cut)


def _device(data: JsonObject, name: str) -> Device:
    advertised = _checked(data.get("advertised", {}), JsonObject)
    attributes = _checked(advertised.get("attributes", {}), dict[str, JsonObject])
    document = _from_entry(data, _DEVICE | _UNPUBLISHED, required=_DEVICE.values())
    document |= _from_entry(advertised, _ADVERTISED)
    return codec.load(
        Device, document, name=name, attributes={key: attribute_of_json(item) for key, item in attributes.items()}
    )


def _checked(value: object, type_: Any) -> Any:
    """Return the value if it has this type. Raises ``msgspec.ValidationError``."""
    return msgspec.convert(value, type_)


def _to_entry(document: JsonObject, keys: Mapping[str, str]) -> JsonObject:
    """Rename a document's fields to the entry's keys."""
    return {key: document[name] for name, key in keys.items()}


def _from_entry(entry: JsonObject, keys: Mapping[str, str], *, required: Collection[str] = ()) -> JsonObject:
    """Rename an entry's keys to the document's fields. Raises ``KeyError`` if a ``required`` key is missing."""
    return {name: entry[key] for name, key in keys.items() if key in entry or key in required}


def _flat_target(target: JsonObject | None) -> JsonObject | None:
    """Return a target as the entry has it. The document nests its fields under its kind, ``link`` or ``inPlace``."""
    if target is None:
        return None
    link = target.get("link")
    return _flat_link(link) if link else {"inPlace": target["inPlace"]["name"]}


def _flat_link(link: JsonObject) -> JsonObject:
    return {key: value for key, value in _without_empty(_to_entry(link, _LINK)).items() if value is not False}


def _nested_target(target: JsonObject | None) -> JsonObject | None:
    """Undo ``_flat_target``."""
    if target is None:
        return None
    if "inPlace" in target:
        return {"inPlace": {"name": target["inPlace"]}}
    return {"link": _from_entry(target, _LINK, required=("link", "identity"))}


def _if_set(values: JsonObject) -> JsonObject:
    return {key: value for key, value in values.items() if value}


def _without_empty(item: Any) -> Any:
    """Remove the keys whose value is None or an empty list, at any depth."""
    if isinstance(item, dict):
        return {key: _without_empty(value) for key, value in item.items() if value not in (None, [])}
    return [_without_empty(value) for value in item] if isinstance(item, list) else item
