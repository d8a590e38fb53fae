"""Converts devices and counter sets to the JSON of a ResourceSlice, and names the slices.

Attribute names without a domain stay that way: the driver's domain is implied.
"""

import hashlib
from collections.abc import Mapping
from typing import Any

from dragoman.model.slices.attribute_json import attribute_json
from dragoman.model.slices.slice import SliceSpec
from dragoman_hookspecs import (
    Capacity,
    CounterSet,
    Device,
    JsonObject,
    NodeAllocatable,
    RequestPolicy,
    Taint,
)

LIST_MEMBERS = ("bools", "ints", "strings", "versions")
"""Members of an attribute that hold lists (gate DRAListTypeAttributes)."""


def content_json(spec: SliceSpec) -> JsonObject:
    """Return ``spec`` of a slice without driver, node and pool."""
    content: JsonObject = {}
    if spec.counter_sets:
        content["sharedCounters"] = [_counter_set(counter_set) for counter_set in spec.counter_sets]
    if spec.devices or not spec.counter_sets:
        content["devices"] = [device_json(device) for device in spec.devices]
    if spec.partition_type_attribute:
        content["partitionTypeAttribute"] = spec.partition_type_attribute
    return content


def device_json(device: Device) -> JsonObject:
    """Return one device of a slice."""
    return {"name": device.name, **_device(device)}


def slice_name(driver: str, node: str, index: int, attempt: int = 0) -> str:
    """Return the object name of a slice.

    The name starts with the index, as in Kubernetes' library for DRA drivers in Go. It is deterministic, so a create
    whose response was lost is recognised. The hash tells driver "a" on node "b-c" from driver "a-b" on node "c".
    Another ``attempt`` yields another name, for when the first is taken.
    """
    digest = hashlib.sha256(f"{driver}\0{node}\0{attempt}".encode()).hexdigest()[:8]
    # The cut keeps the name below the limit of 253 characters, and must not leave a separator at its end.
    readable = f"{index:05x}-{driver}-{node}".lower()[:200].rstrip("-.")
    return f"{readable}-{digest}"


def index_of(name: str) -> int | None:
    """Return the index at the start of a slice's name, which is five or more hexadecimal digits, or None."""
    prefix, dash, _ = name.partition("-")
    hexadecimal = len(prefix) >= 5 and all(character in "0123456789abcdef" for character in prefix)
    return int(prefix, 16) if dash and hexadecimal else None


def _device(device: Device) -> JsonObject:
    parts: JsonObject = {
        "attributes": {name: attribute_json(value) for name, value in device.attributes.items()},
        "capacity": {name: _capacity(capacity) for name, capacity in device.capacity.items()},
        "consumesCounters": [
            {"counterSet": taken.counter_set, "counters": _counters(taken.counters)} for taken in device.counters
        ],
        "taints": [_taint(taint) for taint in device.taints],
        "bindingConditions": list(device.binding_conditions),
        "bindingFailureConditions": list(device.binding_failure_conditions),
        "nodeAllocatableResources": {name: _node_allocatable(entry) for name, entry in device.node_allocatable.items()},
    }
    shareable: JsonObject = {"allowMultipleAllocations": True} if device.allow_multiple_allocations else {}
    return {key: value for key, value in parts.items() if value} | shareable


def _capacity(capacity: Capacity) -> JsonObject:
    policy = {"requestPolicy": _policy(capacity.policy)} if capacity.policy else {}
    return {"value": capacity.value} | policy


def _policy(policy: RequestPolicy) -> JsonObject:
    bounds = _without_none(min=policy.minimum, max=policy.maximum, step=policy.step)
    values = list(policy.valid_values)
    return _without_none(default=policy.default, validValues=values or None, validRange=bounds or None)


def _counter_set(counter_set: CounterSet) -> JsonObject:
    return {"name": counter_set.name, "counters": _counters(counter_set.counters)}


def _counters(counters: Mapping[str, str]) -> JsonObject:
    return {name: {"value": value} for name, value in counters.items()}


def _taint(taint: Taint) -> JsonObject:
    return {"key": taint.key, "effect": taint.effect} | ({"value": taint.value} if taint.value else {})


def _node_allocatable(entry: NodeAllocatable) -> JsonObject:
    mapping, overhead = entry.mapping, entry.overhead
    result: JsonObject = {}
    if mapping is not None:
        result["mapping"] = _without_none(
            capacityKey=mapping.capacity_key,
            capacityMultiplier=mapping.capacity_multiplier,
            deviceMultiplier=mapping.device_multiplier,
        )
    if overhead is not None:
        result["overhead"] = _without_none(perPod=overhead.per_pod, perContainer=overhead.per_container)
    return result


def _without_none(**members: Any) -> JsonObject:
    return {key: value for key, value in members.items() if value is not None}
