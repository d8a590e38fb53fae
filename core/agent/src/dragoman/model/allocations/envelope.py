"""Stores a copy of each device's ledger rows in its claim's status, so that a lost ledger can be rebuilt.

The copy for one device is its *entry*: the JSON object in ``status.devices[].data``, and the parameter ``data`` here.
``encode`` builds an entry from the rows. ``decode`` returns the rows again, in an ``Envelope``. A shortened entry, with
the source of each part::

    manager: host-device                        # the row's fields: _ROW, _ROW_IF_SET, _ROW_IF_ANY
    config: {podIfName: net1}
    podNetwork: {kind: ..., name: lan}          # row.network
    identity: "mac:02:00:00:00:00:01"           # row.device: _DEVICE, _UNPUBLISHED
    hostLink: eth1
    advertised: {attributes: {...}}             # row.device, as in its ResourceSlice: _ADVERTISED
    device: {...}                               # row.prepared.state, the manager's own state; not row.device
    target: {link: eth1, identity: ...}         # row.prepared.target: _LINK
    attachment: {podName: web, bootID: ...}     # the attachment row, while the device is in a pod: _ATTACHMENT
    snapshot: {name: eth1, mtu: 1500}           # from that row too: the link's state before it left the host

The ``target`` is what gets attached to the pod: a link, or an interface that the pod already has (``inPlace``).

Both directions pass through a *document*: a row as JSON with its Python field names, which ``codec`` writes and reads.
Each table below maps a document's field names to the entry's keys. An entry's size is limited, so it omits most empty
values, which decode to their defaults. It also omits what the claim says itself, such as the device's name and class.

Decoding ignores unknown keys, and refuses another ``apiVersion``. Only the rebuild of the ledger uses ``decode``. Other
code reads entries with ``dragoman_kit.claims.StatusData``.
"""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

import msgspec

from dragoman.model.allocations import admitted_pods, codec, reallocation
from dragoman.model.allocations.plan import key_of
from dragoman.model.allocations.records import AllocationKey, AllocationRow, AttachmentKey, AttachmentRow
from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman.model.claims.claim import AllocationResult, Claim
from dragoman.model.slices.attribute_json import attribute_json, attribute_of_json
from dragoman_hookspecs import AllocatedNetwork, Device, DragomanError, JsonObject, json_key
from dragoman_kit.allocated_networks import pod_network
from dragoman_kit.claims import StatusData, reported_network

VERSION = StatusData.VERSION
"""``apiVersion`` of an entry."""

DISPENSABLE = ("config", "advertised", "snapshot")
"""The keys that ``status_json.bounded_data`` cuts, in this order, from an entry that is too large for the API server.

A rebuild can approximate them from the claim, the inventory and the kernel, respectively.
"""

CUT = "truncated"
"""The key under which ``bounded_data`` lists the keys that it has cut."""

_ROW = {
    "manager": "manager",
    "distribution": "distribution",
    "plugin_version": "pluginVersion",
    "plan": "plan",
    "parameters": "config",
}
"""Fields of the row that ``encode`` always writes, at the entry's top level."""
_ROW_IF_SET = {
    "addresses": "addresses",
    "logical_pool": "pool",
    "single_spec": "singleCdiSpec",
    "safeguards": "safeguards",
    "admitted_pods": admitted_pods.STATUS_KEY,
}
"""Fields of the row that are at the top level unless they are None or False."""
_ROW_IF_ANY = {"allocation_digest": "allocationDigest", "joined_requests": "joinedRequests", "conflicts": "conflicts"}
"""Fields of the row that are at the top level unless they are empty."""
_DEVICE = {"identity": "identity", "link": "hostLink"}
"""Fields of ``row.device`` that are always at the top level."""
_UNPUBLISHED = {
    name: json_key(name)
    for name in ("link_source", "takes_over", "depends_on", "private", "selected_by_name", "pool_attributes")
}
"""Fields of ``row.device`` that no ResourceSlice has. They are at the top level if they are set.

They stay outside ``advertised``, which may be cut, because hooks and ``host_links`` need them.
"""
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
"""Fields of ``row.device`` that its ResourceSlice has too. They are under ``advertised`` if they are set."""
_LINK = {"name": "link"} | {
    name: json_key(name) for name in ("identity", "companions", "created_in_pod", "redundant_ports")
}
"""Fields of a target that is a link. They are under ``target``."""
_ATTACHMENT = {
    "pod_uid": "podUID",
    "pod_namespace": "podNamespace",
    "pod_name": "podName",
    "netns_path": "netns",
    "netns_cookie": "netnsCookie",
    "attached": "attached",
}
"""Fields of the attachment row. They are under ``attachment``."""


class BadEnvelope(DragomanError):
    """An entry cannot be decoded."""


class UnknownVersion(BadEnvelope):
    """An entry has a format version that this release does not know."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Envelope:
    """The result of ``decode``: the rows that an entry was written for."""

    row: AllocationRow
    attachment: AttachmentRow | None = None
    boot_id: str = ""
    """The node's boot in which the device was attached."""
    cut: frozenset[str] = frozenset()
    """The keys of ``DISPENSABLE`` that were cut because the entry was too large."""


def encode(row: AllocationRow, attachment: AttachmentRow | None = None, boot_id: str = "") -> JsonObject:
    """Return the entry of a row. ``attachment`` is given if the device is in a pod."""
    row_document = msgspec.json.decode(codec.dump(row))
    device_document = row_document["device"]
    attributes = {name: attribute_json(value) for name, value in row.device.attributes.items()}
    entry = {"apiVersion": VERSION, **_to_entry(row_document, _ROW), **_to_entry(device_document, _DEVICE)}
    entry |= {key: value for key, value in _to_entry(row_document, _ROW_IF_SET).items() if value not in (None, False)}
    entry |= _if_set(_to_entry(row_document, _ROW_IF_ANY) | _to_entry(device_document, _UNPUBLISHED))
    advertised = _without_empty(_to_entry(device_document, _ADVERTISED))
    entry["advertised"] = _if_set({"attributes": attributes, **advertised})
    if network := row.network:
        entry["podNetwork"] = pod_network(network)

    # ``decode`` requires these two keys. The agent writes a claim's status only once all of its rows are prepared.
    if prepared := row_document["prepared"]:
        entry |= {"device": prepared["state"], "target": _flat_target(prepared["target"])}
    # This is the ID at prepare, from which tags and CDI names come. The claim may have another one by now.
    if row.key.share_id:
        entry |= {"shareID": row.key.share_id, "consumedCapacity": row_document["consumed_capacity"]}

    if attachment is not None:
        attachment_document = msgspec.json.decode(codec.dump(attachment, without=("snapshot",)))
        fields = _to_entry(attachment_document, _ATTACHMENT)
        entry["attachment"] = {"bootID": boot_id, "sandbox": attachment.key.sandbox_id, **fields}
        if attachment.lacks_carrier:
            entry["attachment"]["lacksCarrier"] = True
        if attachment.link_plans:
            entry["attachment"]["linkPlugins"] = msgspec.to_builtins(list(attachment.link_plans))
        # The snapshot is at the top level, because only keys of that level can be cut.
        if attachment.snapshot is not None:
            entry["snapshot"] = attachment.snapshot
    return entry


def decode(data: object, claim: Claim, result: AllocationResult, position: int) -> Envelope:
    """Decode ``data``, the entry of one allocation result. ``position`` is the device's place in the claim.

    Raises ``UnknownVersion``, or ``BadEnvelope`` if it is malformed, or lacks a part that nothing else can supply.
    """
    device_name = result.device
    try:
        return _decode(_checked(data, JsonObject), claim, result, position)
    except (msgspec.ValidationError, KeyError, TypeError, ValueError) as error:
        reason = f"{error} is missing" if isinstance(error, KeyError) else error
        raise BadEnvelope(f"the status entry of device {device_name} is malformed: {reason}") from error


def _decode(data: JsonObject, claim: Claim, result: AllocationResult, position: int) -> Envelope:
    device_name = result.device
    if data.get("apiVersion") != VERSION:
        raise UnknownVersion(
            f"the status entry of device {device_name} has version {data.get('apiVersion')}, and this release knows "
            f"{VERSION}: start the release that wrote it"
        )
    cut = frozenset(_checked(data.get(CUT, []), list[str]))
    if lost := cut.difference(DISPENSABLE):
        raise BadEnvelope(f"the status entry of device {device_name} was too large and lost {', '.join(sorted(lost))}")

    prepared = {"state": data["device"], "target": _nested_target(_checked(data["target"], JsonObject | None))}
    required = "manager", "distribution", "pluginVersion", "plan"
    row_document = _from_entry(data, _ROW | _ROW_IF_SET | _ROW_IF_ANY, required=required)
    key = _key(data, claim, result)
    # If the claim has changed since, its present pods are not those that the device was prepared for.
    is_reallocated = data.get("allocationDigest") not in (None, reallocation.digest(claim, result.driver))
    # ``codec.load`` decodes the document, and takes the keyword arguments as further fields that are already decoded.
    row = codec.load(
        AllocationRow,
        row_document | {"prepared": prepared},
        key=key,
        new_share_id="" if key == key_of(claim, result) else result.share_id,
        claim=claim.ref,
        position=position,
        state=AllocationState.PREPARED,
        consumed_capacity=result.consumed_capacity,
        admin_access=result.admin_access,
        device_class=result.device_class,
        allocated_network=_network(data, result),
        reserved_for=() if is_reallocated else claim.reserved_for,
        pod_claim_name=claim.pod_claim_name,
        device=_device(data, device_name),
    )

    if (stored := _checked(data.get("attachment"), JsonObject | None)) is None:
        return Envelope(row=row, cut=cut)
    attachment = codec.load(
        AttachmentRow,
        {
            **_from_entry(stored, _ATTACHMENT, required=_ATTACHMENT.values()),
            "snapshot": data.get("snapshot"),
            "link_plans": stored.get("linkPlugins", ()),
            "lacks_carrier": stored.get("lacksCarrier", False),
        },
        key=AttachmentKey(allocation=row.key, sandbox_id=_checked(stored["sandbox"], str)),
        state=AttachmentState.ATTACHED,
    )
    return Envelope(row=row, attachment=attachment, boot_id=_checked(stored["bootID"], str), cut=cut)


def _network(data: object, result: AllocationResult) -> AllocatedNetwork | None:
    """Return the Network of the device that has this entry."""
    status = None if result.admin_access else StatusData.decode(data)
    return reported_network(status, result.device_class, result.network_record) if status else None


def _key(data: JsonObject, claim: Claim, result: AllocationResult) -> AllocationKey:
    """Return the row's key, with the share ID under which the device was prepared."""
    key = key_of(claim, result)
    if not (key.share_id and "shareID" in data):
        return key
    share_id = _checked(data["shareID"], str)
    if not re.fullmatch("[A-Za-z0-9-]+", share_id):  # It becomes part of file names.
        raise ValueError(f"{share_id!r} is not a share ID")
    return msgspec.structs.replace(key, share_id=share_id)


def _device(data: JsonObject, name: str) -> Device:
    """Rebuild ``row.device`` from the entry's top level and its ``advertised``."""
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
    """Return the ``target`` of a link, without the fields that are None, an empty list or False."""
    return {key: value for key, value in _without_empty(_to_entry(link, _LINK)).items() if value is not False}


def _nested_target(target: JsonObject | None) -> JsonObject | None:
    """Undo ``_flat_target``."""
    if target is None:
        return None
    if "inPlace" in target:
        return {"inPlace": {"name": target["inPlace"]}}
    return {"link": _from_entry(target, _LINK, required=("link", "identity"))}


def _if_set(values: JsonObject) -> JsonObject:
    """Remove the keys with any false value, from the top level only: deeper down, a 0 or False may be a real value."""
    return {key: value for key, value in values.items() if value}


def _without_empty(item: Any) -> Any:
    """Remove the keys whose value is None or an empty list, at any depth."""
    if isinstance(item, dict):
        return {key: _without_empty(value) for key, value in item.items() if value not in (None, [])}
    return [_without_empty(value) for value in item] if isinstance(item, list) else item
