"""Drop the fields of disabled feature gates before validation, unless the stored object already uses them.

The API server does this too, so a disabled field causes no error. Each ``Row`` describes one feature in one kind of
object. Callers pass a kind's rows, such as ``SLICE``, to ``drop``.

Objects are plain JSON values. ``is_set`` tests whether one of the named fields is present, and ``has_items`` whether
one is a list or map that is not empty. Helpers come in pairs, such as ``_partitions``, which tests for a use of the
feature, and ``_drop_partitions``, which removes its fields.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Final

from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation.normal import devices, exact_and_subrequests, has_items, is_set, requests, results

_LISTS: Final = ("ints", "bools", "strings", "versions")
_BINDING: Final = ("bindingConditions", "bindingFailureConditions")
_SCOPE: Final = ("nodeName", "nodeSelector", "allNodes")


@dataclass(frozen=True, slots=True)
class Row:
    """The fields that belong to one feature."""

    gates: tuple[str, ...]
    """The feature gates, which must all be on."""
    used: Callable[[JsonObject], bool]
    """Returns whether an object uses the feature."""
    drop: Callable[[JsonObject], None]
    """Removes the feature's fields from an object, in place."""


def drop(rows: tuple[Row, ...], new: JsonObject, old: JsonObject | None, features: Features) -> None:
    """Take out of ``new`` what the gates do not allow. ``old`` is the stored object, None on create."""
    for row in rows:
        if all(map(features.on, row.gates)):
            continue
        if old is None or not row.used(old):
            row.drop(new)


def _without(values: Iterable[JsonObject], *names: str) -> None:
    """Remove the named fields from each object, in place."""
    for value in values:
        for name in names:
            value.pop(name, None)


def _attributes(slice_: JsonObject) -> Iterator[JsonObject]:
    for device in devices(slice_):
        yield from device.get("attributes", {}).values()


def _capacities(slice_: JsonObject) -> Iterator[JsonObject]:
    for device in devices(slice_):
        yield from device.get("capacity", {}).values()


def _consumptions(slice_: JsonObject) -> Iterator[JsonObject]:
    for device in devices(slice_):
        yield from device.get("consumesCounters", [])


def _drop_partitions(slice_: JsonObject) -> None:
    _without([slice_["spec"]], "sharedCounters", "perDeviceNodeSelection")
    _without(devices(slice_), "consumesCounters", *_SCOPE)


def _partitions(slice_: JsonObject) -> bool:
    spec = slice_["spec"]
    return (
        has_items(spec, "sharedCounters")
        or is_set(spec, "perDeviceNodeSelection")
        or any(has_items(device, "consumesCounters") or is_set(device, *_SCOPE) for device in devices(slice_))
    )


def _drop_consumable(slice_: JsonObject) -> None:
    _without(devices(slice_), "allowMultipleAllocations")
    _without(_capacities(slice_), "requestPolicy")


def _consumable(slice_: JsonObject) -> bool:
    if any(is_set(device, "allowMultipleAllocations") for device in devices(slice_)):
        return True
    return any(is_set(capacity, "requestPolicy") for capacity in _capacities(slice_))


def _of_devices(gates: tuple[str, ...], *names: str) -> Row:
    """Return the row for lists or maps of a slice's devices. An empty one is not a use of the feature."""
    return Row(
        gates,
        lambda slice_: any(has_items(device, *names) for device in devices(slice_)),
        lambda slice_: _without(devices(slice_), *names),
    )


def _counters(slice_: JsonObject) -> Iterator[JsonObject]:
    for holder in (*slice_["spec"].get("sharedCounters", []), *_consumptions(slice_)):
        yield from holder.get("counters", {}).values()


def _alpha(gate: str, holders: Callable[[JsonObject], Iterable[JsonObject]], *names: str) -> Row:
    """Return the row for an alpha gate of 1.38. The library does not know the gate, so it is always off.

    ``holders`` returns the parts of an object in which the fields ``names`` can occur.
    """
    return Row(
        (gate,),
        lambda value: any(is_set(holder, *names) for holder in holders(value)),
        lambda value: _without(holders(value), *names),
    )


SLICE: Final = (
    _of_devices(("DRADeviceTaints",), "taints"),
    Row(("DRAPartitionableDevices",), _partitions, _drop_partitions),
    Row(
        ("DRADeviceBindingConditions", "DRAResourceClaimDeviceStatus"),
        lambda slice_: any(has_items(device, *_BINDING) or is_set(device, "bindsToNode") for device in devices(slice_)),
        lambda slice_: _without(devices(slice_), *_BINDING, "bindsToNode"),
    ),
    Row(("DRAConsumableCapacity",), _consumable, _drop_consumable),
    Row(
        ("DRADeviceCompatibilityGroups",),
        lambda slice_: any(has_items(consumption, "compatibilityGroups") for consumption in _consumptions(slice_)),
        lambda slice_: _without(_consumptions(slice_), "compatibilityGroups"),
    ),
    _of_devices(("DRANodeAllocatableResources",), "nodeAllocatableResources"),
    Row(
        ("DRAListTypeAttributes",),
        lambda slice_: any(is_set(attribute, *_LISTS) for attribute in _attributes(slice_)),
        lambda slice_: _without(_attributes(slice_), *_LISTS),
    ),
    Row(
        ("DRAPartitionableDevicesType",),
        lambda slice_: is_set(slice_["spec"], "partitionTypeAttribute"),
        lambda slice_: _without([slice_["spec"]], "partitionTypeAttribute"),
    ),
    Row(
        ("DRAOptionalNodeOperations",),
        lambda slice_: has_items(slice_["spec"], "skipNodeOperations"),
        lambda slice_: _without([slice_["spec"]], "skipNodeOperations"),
    ),
    _alpha("DRASharedConsumableCapacity", _counters, "consumptionPolicy", "valueFrom"),
)


def _exact(spec: JsonObject) -> list[JsonObject]:
    return [request["exactly"] for request in requests(spec) if "exactly" in request]


def _drop_capacity(spec: JsonObject) -> None:
    _without(spec["devices"].get("constraints", []), "distinctAttribute")
    _without(exact_and_subrequests(spec), "capacity")


def _capacity(spec: JsonObject) -> bool:
    constraints = spec["devices"].get("constraints", [])
    if any(is_set(constraint, "distinctAttribute") for constraint in constraints):
        return True
    return any(is_set(request, "capacity") for request in exact_and_subrequests(spec))


CLAIM_SPEC: Final = (
    Row(
        ("DRAPrioritizedList",),
        lambda spec: any(has_items(request, "firstAvailable") for request in requests(spec)),
        lambda spec: _without(requests(spec), "firstAvailable"),
    ),
    Row(
        ("DRADeviceTaints",),
        lambda spec: any(has_items(request, "tolerations") for request in exact_and_subrequests(spec)),
        lambda spec: _without(exact_and_subrequests(spec), "tolerations"),
    ),
    Row(
        ("DRAAdminAccess",),
        lambda spec: any(is_set(request, "adminAccess") for request in _exact(spec)),
        lambda spec: _without(_exact(spec), "adminAccess"),
    ),
    Row(("DRAConsumableCapacity",), _capacity, _drop_capacity),
    Row(
        ("DRADerivedAttributes",),
        lambda spec: any(has_items(request, "derivedAttributes") for request in exact_and_subrequests(spec)),
        lambda spec: _without(exact_and_subrequests(spec), "derivedAttributes"),
    ),
)
"""Rows about the spec of a claim, which a template has as well."""


def _reports(claim: JsonObject) -> list[JsonObject]:
    """Return the entries of ``status.devices``, in which drivers report on the allocated devices."""
    reports: list[JsonObject] = claim["status"].get("devices", [])
    return reports


def _drop_shares(claim: JsonObject) -> None:
    _without(results(claim), "shareID", "consumedCapacity")
    _without(_reports(claim), "shareID")


def _shares(claim: JsonObject) -> bool:
    return (
        _capacity(claim["spec"])
        or any(is_set(result, "shareID", "consumedCapacity") for result in results(claim))
        or any(is_set(report, "shareID") for report in _reports(claim))
    )


CLAIM_STATUS: Final = (
    Row(
        ("DRAResourceClaimDeviceStatus",),
        lambda claim: has_items(claim["status"], "devices"),
        lambda claim: _without([claim["status"]], "devices"),
    ),
    Row(
        ("DRAAdminAccess",),
        lambda claim: any(is_set(entry, "adminAccess") for entry in (*_exact(claim["spec"]), *results(claim))),
        lambda claim: _without(results(claim), "adminAccess"),
    ),
    Row(("DRAConsumableCapacity",), _shares, _drop_shares),
    Row(
        ("DRADeviceBindingConditions",),
        lambda claim: any(is_set(result, *_BINDING) for result in results(claim)),
        lambda claim: _without(results(claim), *_BINDING),
    ),
    Row(
        ("DRAOptionalNodeOperations",),
        lambda claim: any(has_items(result, "skipNodeOperations") for result in results(claim)),
        lambda claim: _without(results(claim), "skipNodeOperations"),
    ),
    _alpha("DRASharedConsumableCapacity", results, "consumedCounters"),
)

DEVICE_CLASS: Final = (
    Row(
        ("DRAExtendedResource",),
        lambda value: is_set(value["spec"], "extendedResourceName"),
        lambda value: _without([value["spec"]], "extendedResourceName"),
    ),
    _alpha("DRAExtendedResourceCapacity", lambda value: [value["spec"]], "extendedResourceRequest"),
)

POOL_REQUEST: Final = (
    Row(
        ("DRAPartitionableDevicesType",),
        lambda value: is_set(value["spec"], "defaultPartitionTypeAttribute"),
        lambda value: _without([value["spec"]], "defaultPartitionTypeAttribute"),
    ),
)

ROWS: Final[Mapping[str, tuple[Row, ...]]] = {
    "ResourceSlice": SLICE,
    "DeviceClass": DEVICE_CLASS,
    "ResourcePoolStatusRequest": POOL_REQUEST,
}
