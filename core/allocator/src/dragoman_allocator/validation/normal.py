"""Convert a decoded object of any API version to the shape of v1, and fill in the API server's defaults.

The validation rules see only this shape. The module also has the accessors with which they read it. A ``Reading`` is an
object's kind, its version, and its ``value`` as plain dicts and lists. Only v1beta1 has another shape than v1: a
device's fields are under ``basic``, and a request's fields are not under ``exactly``.
"""

from collections.abc import Iterator
from typing import Any, Final

from dragoman_allocator.conversion import REQUEST_MEMBERS
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation.instants import Instant
from dragoman_allocator.validation.reading import Reading

NOW: Final = Instant(0)
"""Stands for the time of the write in ``timeAdded``, so that nothing depends on a clock."""

LIMIT: Final = 100
"""The default ``spec.limit`` of a ResourcePoolStatusRequest."""


def internal(reading: Reading) -> JsonObject:
    """Return the object in v1 form with defaults. This modifies ``reading``."""
    value = reading.value
    is_v1beta1 = reading.version == "v1beta1"
    if reading.kind == "ResourceSlice":
        _slice(value, is_v1beta1=is_v1beta1)
    elif reading.kind == "ResourceClaim":
        _claim(value["spec"], is_v1beta1=is_v1beta1)
        _default_operators(results(value))
    elif reading.kind == "ResourceClaimTemplate":
        _claim(value["spec"]["spec"], is_v1beta1=is_v1beta1)
    elif reading.kind == "DeviceTaintRule":
        value["spec"]["taint"].setdefault("timeAdded", NOW)
    elif reading.kind == "ResourcePoolStatusRequest":
        value["spec"].setdefault("limit", LIMIT)
    return value


def results(claim: JsonObject) -> list[JsonObject]:
    """Return the allocation results of a claim."""
    allocation = claim["status"].get("allocation")
    return [] if allocation is None else allocation["devices"].get("results", [])


def devices(slice_: JsonObject) -> list[JsonObject]:
    """Return the devices of a slice."""
    slice_devices: list[JsonObject] = slice_["spec"].get("devices", [])
    return slice_devices


def requests(spec: JsonObject) -> list[JsonObject]:
    """Return the requests of a claim's spec."""
    claim_requests: list[JsonObject] = spec["devices"].get("requests", [])
    return claim_requests


def exact_and_subrequests(spec: JsonObject) -> Iterator[JsonObject]:
    """Yield the parts of a claim's requests that ask for devices: ``exactly``, and each entry of ``firstAvailable``."""
    for request in requests(spec):
        if "exactly" in request:
            yield request["exactly"]
        yield from request.get("firstAvailable", [])


def _slice(value: JsonObject, *, is_v1beta1: bool) -> None:
    spec = value["spec"]
    if is_v1beta1 and "devices" in spec:
        spec["devices"] = [_unwrapped(device) for device in devices(value)]
    for device in devices(value):
        for taint in device.get("taints", []):
            taint.setdefault("timeAdded", NOW)


def _unwrapped(device: JsonObject) -> JsonObject:
    """Return a v1beta1 device with the fields of ``basic`` moved up one level.

    The API server's conversion drops the fields in ``lost`` if they are empty, so they then count as missing.
    """
    basic: dict[str, Any] = device.pop("basic", {})
    lost = ("attributes", "capacity", "consumesCounters", "taints")
    return device | {key: value for key, value in basic.items() if value or key not in lost}


def _claim(spec: JsonObject, *, is_v1beta1: bool) -> None:
    for request in requests(spec):
        if is_v1beta1:
            _nested(request)
        if "exactly" in request:
            # In v1beta1, a request without a class may be one with subrequests, which has no mode of its own.
            may_have_subrequests = is_v1beta1 and "deviceClassName" not in request["exactly"]
            if not may_have_subrequests:
                _default_mode(request["exactly"])
        for subrequest in request.get("firstAvailable", []):
            _default_mode(subrequest)
    _default_operators(list(exact_and_subrequests(spec)))


def _default_mode(request: JsonObject) -> None:
    if request.setdefault("allocationMode", "ExactCount") == "ExactCount":
        request.setdefault("count", 1)


def _nested(request: JsonObject) -> None:
    """Move the fields of a v1beta1 request into ``exactly``, in place. ``exactly`` is added only if there are any."""
    exactly = {key: request.pop(key) for key in REQUEST_MEMBERS if key in request}
    if exactly:
        request["exactly"] = exactly


def _default_operators(owners: list[JsonObject]) -> None:
    for owner in owners:
        for toleration in owner.get("tolerations", []):
            toleration.setdefault("operator", "Equal")


def is_set(value: JsonObject, *names: str) -> bool:
    """Return whether any of the members is set, empty or not."""
    return any(name in value for name in names)


def has_items(value: JsonObject, *names: str) -> bool:
    """Return whether any of the members is a list or map that is not empty."""
    return any(value.get(name) for name in names)
