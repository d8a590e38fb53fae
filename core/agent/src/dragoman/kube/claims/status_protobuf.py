"""Writes device status by GET and PUT in protobuf, leaving every other byte of the claim as it was.

This is the fallback for a claim that server-side apply cannot write. Apply normalises whitespace and key order in
opaque parameters, which the server then rejects as a change of the immutable allocation (seen with 1.37). A JSON GET or
patch normalises them too; protobuf carries them as raw bytes.
"""

import datetime as dt
from collections.abc import Sequence
from http import HTTPStatus
from typing import Any

import msgspec
from google.protobuf.message import DecodeError

from dragoman.kube._proto import claim_pb2
from dragoman.kube.claims.decoding import ClaimObject
from dragoman.kube.claims.reader import claim_path
from dragoman.kube.client.errors import ApiError, ServerUnavailable, replacement
from dragoman.kube.client.rest import KubeClient, decode
from dragoman.model.claims.claim import ClaimRef
from dragoman_hookspecs import JsonObject

PROTOBUF = "application/vnd.kubernetes.protobuf"
_MAGIC = b"k8s\x00"
"""The prefix of every Kubernetes object in protobuf. An envelope (``Unknown``) with the object's bytes follows it."""
_TRIES = 5
"""How often a PUT is attempted while it conflicts with other writers."""
_CLAIMS = 1024
"""How many claims ``FallbackClaims`` remembers. The oldest is forgotten first."""
_ESCAPED = "<>&\u2028\u2029"
"""Characters that Go escapes in JSON although JSON does not require it."""


def is_allocation_change(error: ApiError) -> bool:
    """Return whether the server rejected a status write as a change of the allocation."""
    return any(cause.field == "status.allocation" for cause in error.causes)


class FallbackClaims:
    """A bounded set of the UIDs of claims that server-side apply cannot write.

    A claim that was evicted from it costs one more rejected request.
    """

    def __init__(self) -> None:
        self._uids: dict[str, None] = {}

    def __contains__(self, uid: str) -> bool:
        return uid in self._uids

    def add(self, uid: str) -> None:
        """Remember a claim."""
        self._uids[uid] = None
        if len(self._uids) > _CLAIMS:
            del self._uids[next(iter(self._uids))]


async def put_status(client: KubeClient, claim: ClaimRef, driver: str, entries: Sequence[JsonObject]) -> ClaimObject:
    """Replace the driver's entries and nothing else.

    Raises ``ApiError`` (reason ``Replaced`` if the claim was recreated), or ``ServerUnavailable``, also after repeated
    conflicts.
    """
    path = claim_path(claim)
    for _ in range(_TRIES):
        body = replaced(await _read(client, path), claim, driver, entries)
        try:
            answer = await client.request("PUT", f"{path}/status", body=body, content_type=PROTOBUF)
        except ApiError as error:
            if error.status != HTTPStatus.CONFLICT:
                raise
        else:
            return decode(path, answer, ClaimObject)
    raise ServerUnavailable(f"{claim} was changed by another client during each of {_TRIES} attempts", status=409)


async def _read(client: KubeClient, path: str) -> bytes:
    try:
        return await client.request("GET", path, accept=PROTOBUF)
    except ApiError as error:
        # The error body is protobuf too. Repeat the request in JSON to raise it with its reason.
        await client.get(path)
        raise ServerUnavailable(
            f"{path} was rejected as protobuf but not as JSON: {error}", status=error.status
        ) from error


def replaced(content: bytes, claim: ClaimRef, driver: str, entries: Sequence[JsonObject]) -> bytes:
    """Return a protobuf claim with the driver's entries replaced.

    Raises ``ApiError`` if it has another UID, and ``ServerUnavailable`` if it cannot be parsed.
    """
    envelope, stored = claim_pb2.Unknown(), claim_pb2.ResourceClaim()
    try:
        envelope.ParseFromString(content.removeprefix(_MAGIC))
        stored.ParseFromString(envelope.raw)
    except DecodeError as error:
        raise ServerUnavailable(f"{claim} cannot be read as protobuf: {error}") from error
    if stored.metadata.uid != claim.uid:
        raise replacement(claim)

    others = [entry for entry in stored.status.devices if entry.driver != driver]
    del stored.status.devices[:]
    stored.status.devices.extend([*others, *map(_entry, entries)])
    envelope.raw = stored.SerializeToString()
    return _MAGIC + envelope.SerializeToString()


def _entry(entry: JsonObject) -> claim_pb2.AllocatedDeviceStatus:
    message = claim_pb2.AllocatedDeviceStatus(
        driver=entry["driver"],
        pool=entry["pool"],
        device=entry["device"],
        shareID=entry.get("shareID"),
        conditions=[_condition(condition) for condition in entry["conditions"]],
    )
    if "data" in entry:
        message.data.raw = _canonical(entry["data"])
    if "networkData" in entry:
        message.networkData.CopyFrom(claim_pb2.NetworkDeviceData(**entry["networkData"]))
    return message


def _canonical(data: JsonObject) -> bytes:
    """Encode as the server does; otherwise the next apply of another driver would count as a change of this entry."""
    text = msgspec.json.encode(data, order="sorted").decode()
    return "".join(f"\\u{ord(letter):04x}" if letter in _ESCAPED else letter for letter in text).encode()


def _condition(condition: JsonObject) -> claim_pb2.Condition:
    since = dt.datetime.fromisoformat(condition["lastTransitionTime"])
    time = claim_pb2.Time(seconds=int(since.timestamp()))
    fields: dict[str, Any] = condition | {"lastTransitionTime": time}
    return claim_pb2.Condition(**fields)
