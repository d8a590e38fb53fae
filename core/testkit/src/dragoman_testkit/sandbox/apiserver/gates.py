"""Feature gates of the fake API server.

While a gate is off, its fields are dropped on write, unless the stored object already uses them.
"""

import copy
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from dragoman_hookspecs import JsonObject

_DEVICE = "spec.devices.[]"
GATED_FIELDS: Mapping[str, Sequence[str]] = {
    "DRADeviceTaints": (f"{_DEVICE}.taints",),
    "DRAConsumableCapacity": (f"{_DEVICE}.allowMultipleAllocations", f"{_DEVICE}.capacity.[].requestPolicy"),
    "DRAPartitionableDevices": (
        "spec.sharedCounters",
        "spec.perDeviceNodeSelection",
        f"{_DEVICE}.consumesCounters",
    ),
    "DRADeviceBindingConditions": (
        f"{_DEVICE}.bindsToNode",
        f"{_DEVICE}.bindingConditions",
        f"{_DEVICE}.bindingFailureConditions",
    ),
    "DRANodeAllocatableResources": (f"{_DEVICE}.nodeAllocatableResources",),
    "DRAPartitionableDevicesType": ("spec.partitionTypeAttribute",),
    "DRAOptionalNodeOperations": ("spec.skipNodeOperations",),
    "DRADeviceCompatibilityGroups": (f"{_DEVICE}.consumesCounters.[].compatibilityGroups",),
    "DRAListTypeAttributes": tuple(
        f"{_DEVICE}.attributes.[].{key}" for key in ("ints", "bools", "strings", "versions")
    ),
    "DRAResourceClaimDeviceStatus": ("status.devices",),
}
"""The fields behind each gate. ``[]`` stands for every element of a list and every value of a map."""


def drop_gated(obj: JsonObject, old: JsonObject | None, off: Iterable[str]) -> JsonObject:
    """Return the object without the fields of gates that are off and that the stored object does not use."""
    result = copy.deepcopy(obj)
    for gate in off:
        paths = [path.split(".") for path in GATED_FIELDS[gate]]
        # Removing a path from a copy shows whether the stored object has it.
        used = old is not None and any(_remove(copy.deepcopy(old), path) for path in paths)
        if not used:
            for path in paths:
                _remove(result, path)
    return result


def _remove(node: Any, path: Sequence[str]) -> bool:
    """Remove a path; return whether it existed."""
    step, *rest = path
    if step == "[]":
        children = list(node.values()) if isinstance(node, dict) else list(node or ())
        removed = [_remove(child, rest) for child in children]  # a list, so that `any` skips no child
        return any(removed)
    if not isinstance(node, dict) or node.get(step) is None:
        return False
    if rest:
        return _remove(node[step], rest)
    del node[step]
    return True
