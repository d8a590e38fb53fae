"""Encodes and decodes ResourceClaims in protobuf for the fake API server.

Only what a driver writes, the entries of ``status.devices``, is real protobuf. The rest of the claim travels as JSON in
fields that the driver's messages do not declare, which a driver must send back unchanged.
"""

from __future__ import annotations

import datetime as dt
import json
from typing import Any

from google.protobuf.message import DecodeError, Message
from google.protobuf.unknown_fields import UnknownFieldSet

from dragoman.kube._proto import claim_pb2 as pb
from dragoman_hookspecs import JsonObject
from dragoman_kit.timestamps import format_time
from dragoman_testkit.sandbox.apiserver.errors import StatusError, bad_request

TYPE = "application/vnd.kubernetes.protobuf"
_MAGIC = b"k8s\x00"
_REST, _ALLOCATION = 2, 1
"""The numbers of the fields that carry JSON. In the real API they are the claim's spec and the status's allocation."""


def encode(claim: JsonObject) -> bytes:
    """Return a stored claim in protobuf."""
    metadata, status = claim["metadata"], dict(claim.get("status") or {})
    entries, allocation = status.pop("devices", None) or (), status.pop("allocation", None)
    message = pb.ResourceClaim(
        metadata=pb.ObjectMeta(uid=metadata["uid"], resourceVersion=metadata["resourceVersion"]),
        status=pb.ResourceClaimStatus(devices=map(_message, entries)),
    )
    message.status.MergeFromString(_field(_ALLOCATION, allocation))
    message.MergeFromString(_field(_REST, {**claim, "status": status}))
    return _MAGIC + pb.Unknown(raw=message.SerializeToString()).SerializeToString()


def decode(content: bytes) -> JsonObject:
    """Return the claim that was sent. Raises ``StatusError`` 400."""
    try:
        envelope = pb.Unknown.FromString(content.removeprefix(_MAGIC))
        message = pb.ResourceClaim.FromString(envelope.raw)
        claim, allocation = _kept(message, _REST), _kept(message.status, _ALLOCATION)
    except (DecodeError, ValueError, LookupError) as error:
        raise bad_request(f"the body is not a protobuf claim: {error}") from error

    metadata = {"uid": message.metadata.uid, "resourceVersion": message.metadata.resourceVersion}
    status = claim["status"] | {"allocation": allocation, "devices": list(map(_entry, message.status.devices))}
    return claim | {"metadata": claim["metadata"] | metadata, "status": status}


def failure(fault: StatusError) -> bytes:
    """Return the body of an error response in protobuf, which a client cannot read as JSON."""
    return _MAGIC + pb.Unknown(raw=fault.message.encode()).SerializeToString()


def _field(number: int, value: object) -> bytes:
    """Encode a value as JSON in a length-delimited field: the tag, the length as a varint, and the content."""
    content, length = json.dumps(value).encode(), b""
    size = len(content)
    while size > 127:
        length, size = length + bytes([size & 127 | 128]), size >> 7
    return bytes([number << 3 | 2]) + length + bytes([size]) + content


def _kept(message: Message, number: int) -> JsonObject:
    """Decode the JSON in one of the message's undeclared fields."""
    fields: Any = UnknownFieldSet(message)  # its stubs do not say that it can be iterated over
    value: JsonObject = json.loads({field.field_number: field.data for field in fields}[number])
    return value


def _message(entry: JsonObject) -> pb.AllocatedDeviceStatus:
    message = pb.AllocatedDeviceStatus(**{key: entry[key] for key in _PLAIN if key in entry})
    for condition in entry.get("conditions") or ():
        since = dt.datetime.fromisoformat(condition["lastTransitionTime"]).timestamp()
        message.conditions.add(**condition | {"lastTransitionTime": pb.Time(seconds=int(since))})
    if "data" in entry:
        message.data.raw = json.dumps(entry["data"]).encode()
    return message


def _entry(message: pb.AllocatedDeviceStatus) -> JsonObject:
    entry: JsonObject = {key: getattr(message, key) for key in _PLAIN[:4] if message.HasField(key)}
    if message.conditions:
        entry["conditions"] = [_condition(condition) for condition in message.conditions]
    if message.HasField("data"):
        entry["data"] = json.loads(message.data.raw)
    if message.HasField("networkData"):
        entry["networkData"] = {
            field.name: list(value) if field.name == "ips" else value
            for field, value in message.networkData.ListFields()
        }
    return entry


def _condition(message: pb.Condition) -> JsonObject:
    plain = {name: getattr(message, name) for name in ("type", "status", "reason", "message")}
    return plain | {"lastTransitionTime": format_time(message.lastTransitionTime.seconds)}


_PLAIN = ("driver", "pool", "device", "shareID", "networkData")
"""The fields of an entry that protobuf takes without conversion. The first four are strings."""
