"""Validate a device's ``nodeAllocatableResources``: how much of the node's cpu or memory it takes (KEP-5517).

A *mapping* is an amount that the device stands for, and an *overhead* is an extra cost per pod or per container. The
device is plain JSON in which each quantity is already parsed, and has a ``sign`` and a ``text``.

Kubernetes has some rules twice: as handwritten code, like those here, and generated from tags on its API types.
``covered`` marks an error that is dropped if the generated rule reports it too. The *origin* is that rule's name.
"""

from typing import Final

from dragoman_allocator import names
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation import formats
from dragoman_allocator.validation.errors import Errors, covered, invalid, not_found, required

DEPENDENT: Final = "dependentRequired"
"""The origin of errors about a field that another field requires."""


def resources(device: JsonObject, path: str, features: Features = Features()) -> Errors:
    """Check ``nodeAllocatableResources`` of a device."""
    errors: Errors = []
    for resource, value in device.get("nodeAllocatableResources", {}).items():
        at = f"{path}.nodeAllocatableResources[{resource}]"
        if not names.node_allocatable(resource):
            errors.append(invalid(at, resource, "must be a node allocatable resource name"))
        if "mapping" not in value and "overhead" not in value:
            errors.append(required(at, "at least one of mapping or overhead must be set"))
        if "mapping" in value:
            errors += _mapping(value["mapping"], device.get("capacity", {}), f"{at}.mapping", features)
        if "overhead" in value:
            errors += _overhead(value["overhead"], f"{at}.overhead")
    return errors


def _mapping(value: JsonObject, capacities: JsonObject, path: str, features: Features) -> Errors:
    errors: Errors = []
    if "capacityKey" in value:
        errors += _capacity_key(value["capacityKey"], capacities, f"{path}.capacityKey", features)
        if "capacityMultiplier" not in value:
            text = "capacityMultiplier is required when capacityKey is set"
            errors += covered([required(f"{path}.capacityMultiplier", text)], DEPENDENT)
        elif value["capacityMultiplier"].sign <= 0:
            shown = value["capacityMultiplier"].text
            errors.append(invalid(f"{path}.capacityMultiplier", shown, "must be positive"))
    if "deviceMultiplier" in value and value["deviceMultiplier"].sign <= 0:
        errors.append(invalid(f"{path}.deviceMultiplier", value["deviceMultiplier"].text, "must be positive"))
    if "capacityMultiplier" in value and "capacityKey" not in value:
        text = "capacityKey is required when capacityMultiplier is set"
        errors += covered([required(f"{path}.capacityKey", text)], DEPENDENT)
    return errors


def _capacity_key(key: str, capacities: JsonObject, path: str, features: Features) -> Errors:
    if not key:
        return [invalid(path, "", "capacityKey must not be an empty string")]
    if features.since("1.38"):
        errors = formats.qualified(key, path, features)
        if errors:
            return errors
    return [] if key in capacities else [not_found(path, key)]


def _overhead(value: JsonObject, path: str) -> Errors:
    if "perPod" not in value and "perContainer" not in value:
        return [invalid(path, "", "at least one of perPod or perContainer must be set")]
    return [
        invalid(f"{path}.{name}", value[name].text, "must be non-negative")
        for name in ("perPod", "perContainer")
        if name in value and value[name].sign < 0
    ]
