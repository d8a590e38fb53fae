"""Convert the JSON of older versions of ``resource.k8s.io`` to v1, before ``decode`` reads it.

v1beta2 has the shape of v1. In v1beta1, a device's fields are nested under ``basic``, and a request has no ``exactly``.
v1alpha3 is converted to v1beta1 first. The helpers' argument ``at`` is the path of their value, for error messages.
"""

from collections.abc import Callable, Mapping
from typing import Any, Final

from dragoman_allocator.errors import InvalidMember
from dragoman_allocator.objects import ResourceClaim, ResourceClaimTemplate, ResourceSlice, Struct
from dragoman_allocator.objects.meta import JsonObject

GROUP: Final = "resource.k8s.io"
OLD_SHAPE: Final = f"{GROUP}/v1beta1"
ALPHA: Final = f"{GROUP}/v1alpha3"
CONVERTED: Final = (OLD_SHAPE, ALPHA)
VERSIONS: Final = frozenset({f"{GROUP}/{version}" for version in ("v1", "v1beta2", "v1beta1", "v1alpha3")})

REQUEST_MEMBERS: Final = (
    "deviceClassName",
    "selectors",
    "allocationMode",
    "count",
    "adminAccess",
    "tolerations",
    "capacity",
    "derivedAttributes",
)
"""Fields that a v1beta1 request has at its top level, and a v1 request in ``exactly``."""

_UNSET: Final[Mapping[str, Any]] = {
    "nodeName": "",
    "allNodes": False,
    "deviceClassName": "",
    "allocationMode": "",
    "count": 0,
}
"""Zero values of v1beta1's non-pointer fields, which mean "not set"."""


def from_version(version: str | None, kind: type[Struct], json: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the v1 form of an object of one of ``VERSIONS``. Raises ``InvalidMember``."""
    if version == ALPHA:
        json = to_v1beta1(kind.__name__, json)
    return to_v1(kind, json) if version in CONVERTED else json


def to_v1beta1(kind: str, json: Mapping[str, Any]) -> JsonObject:
    """Return the v1beta1 form of a v1alpha3 object (1.31 to 1.33), in which a capacity is a bare quantity.

    Raises ``InvalidMember``, also for a claim that a driver's controller allocates instead of the scheduler.
    """
    match kind, json:
        case "ResourceSlice", {"spec": {"devices": list(devices)} as spec}:
            json = {**json, "spec": {**spec, "devices": list(map(_wrap_capacities, devices))}}
        # A claim has the field at ``spec.controller``, and a template at ``spec.spec.controller``.
        case _, {"spec": {"controller": name} | {"spec": {"controller": name}}} if name:
            raise InvalidMember(f"{ALPHA} claims with a controller were removed in Kubernetes 1.32", "spec")
    return {**json, "apiVersion": OLD_SHAPE}


def check_device_shape(json: Mapping[str, Any]) -> None:
    """Raise ``InvalidMember`` for a slice with devices in another version's shape, which decode as empty devices."""
    match json:
        case {"apiVersion": version, "spec": {"devices": list(devices)}}:
            has_old_shape = version in CONVERTED
            misplaced = ("attributes", "capacity", "taints") if has_old_shape else ("basic",)
            fix = "move it under basic" if has_old_shape else "move its content up one level"
            for index, device in enumerate(devices):
                for field in misplaced:
                    if isinstance(device, Mapping) and field in device:
                        raise InvalidMember(f"{version} has no such field: {fix}", f"spec.devices[{index}].{field}")


def _wrap_capacities(device: Any) -> Any:
    match device:
        case {"basic": {"capacity": {**amounts}} as basic}:
            capacity = {name: raw if isinstance(raw, Mapping) else {"value": raw} for name, raw in amounts.items()}
            return {**device, "basic": {**basic, "capacity": capacity}}
    return device


def to_v1(kind: type[Struct], json: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the v1 form of an object in v1beta1 form; kinds that have the same form are returned as they are.

    Raises ``InvalidMember`` if a part that has to be moved is not an object or a list.
    """
    convert = _CONVERSIONS.get(kind)
    return json if convert is None else convert(json)


def _slice(json: Mapping[str, Any]) -> JsonObject:
    return _changed(json, "spec", _slice_spec, at="")


def _slice_spec(spec: Any, at: str) -> JsonObject:
    set_fields = {name: value for name, value in _object(spec, at).items() if _is_set(name, value)}
    return _changed(set_fields, "devices", _devices, at)


def _devices(devices: Any, at: str) -> list[Any]:
    return _each(devices, at, _device)


def _device(device: Mapping[str, Any], at: str) -> JsonObject:
    """Move the content of ``basic`` up one level."""
    return {**_object(device.get("basic"), f"{at}.basic"), "name": device.get("name", "")}


def _claim(json: Mapping[str, Any]) -> JsonObject:
    return _changed(json, "spec", _claim_spec, at="")


def _template(json: Mapping[str, Any]) -> JsonObject:
    return _changed(json, "spec", _template_spec, at="")


def _template_spec(spec: Any, at: str) -> JsonObject:
    return _changed(_object(spec, at), "spec", _claim_spec, at)


def _claim_spec(spec: Any, at: str) -> JsonObject:
    return _changed(_object(spec, at), "devices", _claim_devices, at)


def _claim_devices(devices: Any, at: str) -> JsonObject:
    return _changed(_object(devices, at), "requests", _requests, at)


def _requests(requests: Any, at: str) -> list[Any]:
    return _each(requests, at, _request)


def _request(request: Mapping[str, Any], at: str) -> JsonObject:
    """Move the fields of a v1beta1 request into ``exactly``, unless none of them is set."""
    kept = {name: value for name, value in request.items() if name in ("name", "firstAvailable")}
    exactly = {name: value for name, value in request.items() if name in REQUEST_MEMBERS}
    return {**kept, "exactly": exactly} if any(_is_set(*member) for member in exactly.items()) else kept


def _is_set(name: str, value: Any) -> bool:
    # A zero of another type counts as set, so that decoding rejects it.
    zero = _UNSET.get(name)
    return value is not None and not (type(value) is type(zero) and value == zero)


def _changed(json: Mapping[str, Any], name: str, change: Callable[[Any, str], Any], at: str) -> JsonObject:
    """Return a copy of the object in which ``change`` is applied to the field ``name``, unless that is unset."""
    if json.get(name) is None:
        return dict(json)
    return {**json, name: change(json[name], f"{at}.{name}" if at else name)}


def _each(items: Any, at: str, change: Callable[[Mapping[str, Any], str], Any]) -> list[Any]:
    if not isinstance(items, list):
        raise InvalidMember(f"expected a list, not {type(items).__name__}", at)
    return [change(_object(item, f"{at}[{index}]"), f"{at}[{index}]") for index, item in enumerate(items)]


def _object(json: Any, at: str) -> Mapping[str, Any]:
    if json is None:
        return {}
    if not isinstance(json, Mapping):
        raise InvalidMember(f"expected an object, not {type(json).__name__}", at)
    return json


_CONVERSIONS: Final[Mapping[type[Struct], Callable[[Mapping[str, Any]], JsonObject]]] = {
    ResourceSlice: _slice,
    ResourceClaim: _claim,
    ResourceClaimTemplate: _template,
}
