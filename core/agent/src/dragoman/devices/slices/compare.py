"""Compares a desired ResourceSlice with a stored one, and reports the fields that the API server dropped.

Both are first converted to a *comparable form*. It has parsed quantities. It omits nulls, empty
lists and maps, a false sharing flag, and the timestamps of taints.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

from dragoman.model.slices.limits import SliceWarning, WarningKind
from dragoman_allocator.quantity import InvalidQuantity, parse
from dragoman_hookspecs import JsonObject

_HEAD = ("driver", "nodeName", "pool")
"""The keys of a slice's spec that say whose it is. All others are its *content*."""


def comparable(spec: Mapping[str, Any]) -> JsonObject:
    """Return the comparable form of a slice's content."""
    result = {key: value for key, value in spec.items() if key not in _HEAD}
    result["devices"] = [_device(device) for device in spec.get("devices") or ()]
    result["sharedCounters"] = [_counted(counter_set) for counter_set in spec.get("sharedCounters") or ()]
    comparable_form: JsonObject = _without_empty(result)
    return comparable_form


def within(part: Any, whole: Any) -> bool:
    """Whether ``part`` is ``whole`` with some members of objects left out."""
    if isinstance(part, dict) and isinstance(whole, dict):
        return all(key in whole and within(value, whole[key]) for key, value in part.items())
    if isinstance(part, list) and isinstance(whole, list):
        return len(part) == len(whole) and all(map(within, part, whole, strict=True))
    return bool(part == whole)


def _device(device: JsonObject) -> JsonObject:
    """Return a device's comparable form, apart from the removal of empty values."""
    result = dict(device)
    result["taints"] = [_without(taint, "timeAdded") for taint in device.get("taints") or ()]
    result["consumesCounters"] = [_counted(taken) for taken in device.get("consumesCounters") or ()]
    result["capacity"] = {name: _capacity(value) for name, value in (device.get("capacity") or {}).items()}
    resources = device.get("nodeAllocatableResources") or {}
    result["nodeAllocatableResources"] = {name: _allocatable(value) for name, value in resources.items()}
    if not device.get("allowMultipleAllocations"):
        result.pop("allowMultipleAllocations", None)
    return result


def _capacity(capacity: JsonObject) -> JsonObject:
    policy = dict(capacity.get("requestPolicy") or {})
    policy["validValues"] = [_value(text) for text in policy.get("validValues") or ()]
    policy["validRange"] = {name: _value(text) for name, text in (policy.get("validRange") or {}).items()}
    policy["default"] = _value(policy.get("default"))
    return {**capacity, "value": _value(capacity.get("value")), "requestPolicy": policy}


def _counted(entry: JsonObject) -> JsonObject:
    """Parse the quantities of a counter set, or of what a device consumes from one."""
    counters = entry.get("counters") or {}
    return {
        **entry,
        "counters": {name: {**counter, "value": _value(counter.get("value"))} for name, counter in counters.items()},
    }


def _allocatable(entry: JsonObject) -> JsonObject:
    """Parse the quantities of an entry in ``nodeAllocatableResources``. Only ``capacityKey`` is a name instead."""
    return {
        part: {name: text if name == "capacityKey" else _value(text) for name, text in (members or {}).items()}
        for part, members in entry.items()
    }


def _value(text: Any) -> Any:
    """Parse a quantity, so that different spellings compare equal. Anything else is returned unchanged."""
    if text is None:
        return None
    try:
        return parse(text)
    except InvalidQuantity:
        return text


def _without(entry: JsonObject, name: str) -> JsonObject:
    return {key: value for key, value in entry.items() if key != name}


def _without_empty(value: Any) -> Any:
    if isinstance(value, dict):
        items = ((key, _without_empty(member)) for key, member in value.items())
        return {key: member for key, member in items if member not in (None, [], {})}
    if isinstance(value, list):
        return [_without_empty(member) for member in value]
    return value


type _Count = Callable[[JsonObject], int]
"""Returns how many items of one field a device has. If the stored device has fewer, the server has dropped some."""


def _length(name: str) -> _Count:
    return lambda device: len(device.get(name) or ())


def _policies(device: JsonObject) -> int:
    capacities = (device.get("capacity") or {}).values()
    return len([capacity for capacity in capacities if "requestPolicy" in capacity])


def _sharing_flags(device: JsonObject) -> int:
    return 1 if "allowMultipleAllocations" in device else 0


_GATED: Sequence[tuple[str, str, _Count]] = (
    ("taints", "DRADeviceTaints", _length("taints")),
    ("consumesCounters", "DRAPartitionableDevices", _length("consumesCounters")),
    ("bindingConditions", "DRADeviceBindingConditions", _length("bindingConditions")),
    ("bindingFailureConditions", "DRADeviceBindingConditions", _length("bindingFailureConditions")),
    ("allowMultipleAllocations", "DRAConsumableCapacity", _sharing_flags),
    ("requestPolicy", "DRAConsumableCapacity", _policies),
    ("nodeAllocatableResources", "DRANodeAllocatableResources", _length("nodeAllocatableResources")),
)
"""Each field of a device that needs a feature gate, as (field, gate, function that counts the field's items)."""


def dropped(wanted: JsonObject, stored: JsonObject) -> Iterator[SliceWarning]:
    """Yield a warning for each dropped field, given the comparable forms of what was sent and what was stored."""
    for field, gate in (
        ("sharedCounters", "DRAPartitionableDevices"),
        ("partitionTypeAttribute", "DRAPartitionableDevicesType"),
    ):
        if field in wanted and field not in stored:
            yield _dropped("", f"{field}: feature gate {gate} is off there")

    stored_devices = {device["name"]: device for device in stored.get("devices") or ()}
    for device in wanted.get("devices") or ():
        stored_device = stored_devices.get(device["name"])
        if stored_device is None:
            yield _dropped(device["name"], "it")
            continue
        for field, gate, count in _GATED:
            if count(stored_device) < count(device):
                yield _dropped(device["name"], f"{field}: feature gate {gate} is off there")


def _dropped(device: str, what: str) -> SliceWarning:
    return SliceWarning(device=device, why=f"the API server dropped {what}", kind=WarningKind.DROPPED_BY_SERVER)
