"""Encodes and decodes ResourceClaims in protobuf for the fake API server.

Only what a driver writes, the entries of ``status.devices``, is real protobuf. The rest of the claim travels as JSON in
fields that the driver's messages do not declare, which a driver must send back unchanged.
"""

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
"""Kubernetes sends this prefix, and then an envelope of the type ``Unknown`` with the object in its field ``raw``."""
_REST, _ALLOCATION = 2, 1
"""The numbers of the fields that carry JSON. In the real API they are the claim's spec and the status's allocation."""
_STRING_FIELDS = ("driver", "pool", "device", "shareID")
"""The fields of an entry of ``status.devices`` that are strings."""
_LENGTH_DELIMITED = 2
"""The wire type of a field of bytes."""


def encode(claim: JsonObject) -> bytes:
    """Return a stored claim in protobuf."""
    metadata = claim["metadata"]
    status = dict(claim.get("status") or {})
    entries = status.pop("devices", None) or ()
    allocation = status.pop("allocation", None)
    message = pb.ResourceClaim(
        metadata=pb.ObjectMeta(uid=metadata["uid"], resourceVersion=metadata["resourceVersion"]),
        status=pb.ResourceClaimStatus(devices=map(_encode_entry, entries)),
    )
    message.status.MergeFromString(_encode_json_field(_ALLOCATION, allocation))
    message.MergeFromString(_encode_json_field(_REST, {**claim, "status": status}))
    return _MAGIC + pb.Unknown(raw=message.SerializeToString()).SerializeToString()


def decode(content: bytes) -> JsonObject:
    """Return the claim that was sent. Raises ``StatusError`` 400."""
    try:
        envelope = pb.Unknown.FromString(content.removeprefix(_MAGIC))
        message = pb.ResourceClaim.FromString(envelope.raw)
        claim = _decode_json_field(message, _REST)
        allocation = _decode_json_field(message.status, _ALLOCATION)
    except (DecodeError, ValueError, LookupError) as error:
        raise bad_request(f"the body is not a protobuf claim: {error}") from error

    metadata = {"uid": message.metadata.uid, "resourceVersion": message.metadata.resourceVersion}
    status = claim["status"] | {"allocation": allocation, "devices": list(map(_decode_entry, message.status.devices))}
    return claim | {"metadata": claim["metadata"] | metadata, "status": status}


def failure(fault: StatusError) -> bytes:
    """Return the body of an error response in protobuf, which a client cannot read as JSON."""
    return _MAGIC + pb.Unknown(raw=fault.message.encode()).SerializeToString()


def _encode_json_field(number: int, value: object) -> bytes:
    """Encode a value as JSON in a length-delimited field: the tag, the length, and the content."""
    content = json.dumps(value).encode()
    tag = number << 3 | _LENGTH_DELIMITED
    return bytes([tag]) + _varint(len(content)) + content


def _varint(number: int) -> bytes:
    """Encode a number in groups of seven bits, the lowest first. A byte's top bit says that another follows."""
    encoded = b""
    while number > 0x7F:
        encoded += bytes([number & 0x7F | 0x80])
        number >>= 7
    return encoded + bytes([number])


def _decode_json_field(message: Message, number: int) -> JsonObject:
    """Decode the JSON in one of the message's undeclared fields."""
    fields: Any = UnknownFieldSet(message)  # its stubs do not say that it can be iterated over
    value: JsonObject = json.loads({field.field_number: field.data for field in fields}[number])
    return value


def _encode_entry(entry: JsonObject) -> pb.AllocatedDeviceStatus:
    unconverted = {key: entry[key] for key in (*_STRING_FIELDS, "networkData") if key in entry}
    message = pb.AllocatedDeviceStatus(**unconverted)
    for condition in entry.get("conditions") or ():
        since = dt.datetime.fromisoformat(condition["lastTransitionTime"]).timestamp()
        message.conditions.add(**condition | {"lastTransitionTime": pb.Time(seconds=int(since))})
    if "data" in entry:
        message.data.raw = json.dumps(entry["data"]).encode()
    return message


def _decode_entry(message: pb.AllocatedDeviceStatus) -> JsonObject:
    entry: JsonObject = {key: getattr(message, key) for key in _STRING_FIELDS if message.HasField(key)}
    if message.conditions:
        entry["conditions"] = [_decode_condition(condition) for condition in message.conditions]
    if message.HasField("data"):
        entry["data"] = json.loads(message.data.raw)
    if message.HasField("networkData"):
        entry["networkData"] = {
            field.name: list(value) if field.name == "ips" else value
            for field, value in message.networkData.ListFields()
        }
    return entry


def _decode_condition(message: pb.Condition) -> JsonObject:
    plain = {name: getattr(message, name) for name in ("type", "status", "reason", "message")}
    return plain | {"lastTransitionTime": format_time(message.lastTransitionTime.seconds)}
