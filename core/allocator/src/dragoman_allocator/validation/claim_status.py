"""Validate an update of a ResourceClaim's status: its allocation, its reservations and the drivers' reports.

A *result* is an entry of ``status.allocation.devices.results``, in which the scheduler assigns a device. A *report* is
an entry of ``status.devices``, in which a driver describes an allocated device. The argument ``known`` has the names of
the claim's requests. Objects are plain JSON values. ``formats.listed`` checks a list's length and each of its items,
and ``formats.unique`` also rejects duplicates.

Kubernetes has some rules twice: as handwritten code, like those here, and generated from tags on its API types.
``covered`` marks an error that is dropped if the generated rule reports it too. Its *origin* is that rule's name.
"""

from typing import Any, Final

from dragoman_allocator import names
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation import addresses, conditions, formats, metadata, nodes, opaque, tolerations
from dragoman_allocator.validation.binding import binding, node_operations
from dragoman_allocator.validation.claims import NOT_ADMIN
from dragoman_allocator.validation.errors import (
    IMMUTABLE,
    Errors,
    covered,
    forbidden,
    invalid,
    not_supported,
    required,
    too_long,
    too_many,
)
from dragoman_allocator.validation.normal import results
from dragoman_allocator.validation.reading import same
from dragoman_allocator.validation.requests import References, config

MOST_RESERVATIONS: Final = 256
MOST_RESULTS: Final = 32
MOST_CONFIGS: Final = 64
MOST_CONDITIONS: Final = 8
MOST_ADDRESSES: Final = 16
INTERFACE_SIZE: Final = 256
ADDRESS_SIZE: Final = 128

_SOURCES: Final = ("FromClaim", "FromClass")
_NO_ALLOCATION: Final = "may not be specified when `allocated` is not set"
_DELETING: Final = "new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set"


def drop_deallocated(new: JsonObject, old: JsonObject, features: Features) -> None:
    """Remove the status entries of devices that this update deallocates."""
    status = new["status"]
    # With the feature off, there are reports only if the stored claim already has some.
    if not features.on("DRAResourceClaimDeviceStatus") and not old["status"].get("devices"):
        return

    deallocated = {device_key(result) for result in results(old)} - {device_key(result) for result in results(new)}
    kept = [report for report in status.pop("devices", []) if device_key(report) not in deallocated]
    if kept:
        status["devices"] = kept


def device_key(value: JsonObject) -> tuple[str, ...]:
    """Return the driver, pool, device and share ID of a result or report. A missing share ID equals an empty one."""
    return tuple(value.get(name, "") for name in ("driver", "pool", "device", "shareID"))


def update(claim: JsonObject, old: JsonObject, features: Features = Features(), *, admin: bool) -> Errors:
    """Check a status update. ``claim`` has the stored spec. ``admin`` means that the namespace allows admin access."""
    errors = [] if admin else _admin_access(claim, old)
    errors += metadata.check_update(claim["metadata"], old["metadata"])

    status, stored = claim["status"], old["status"]
    errors += formats.unique(
        status.get("reservedFor", []), "status.reservedFor", MOST_RESERVATIONS, _consumer, key="uid"
    )
    errors += _reports(status.get("devices", []), {device_key(result) for result in results(claim)})
    errors += _reservations(claim, old)

    # An allocation is checked when it is set, and cannot change afterwards.
    if "allocation" not in status:
        return errors
    if "allocation" not in stored:
        return errors + _allocation(status["allocation"], "status.allocation", References.of(claim["spec"]), features)
    if not same(status["allocation"], stored["allocation"]):
        errors += covered([invalid("status.allocation", status["allocation"], IMMUTABLE)], origin="update")
    return errors


def _admin_access(claim: JsonObject, old: JsonObject) -> Errors:
    """Reject the first result with admin access, unless the stored allocation already has one."""
    if any(result.get("adminAccess") for result in results(old)):
        return []
    for index, result in enumerate(results(claim)):
        if result.get("adminAccess"):
            return [forbidden(f"status.allocation.devices.results[{index}].adminAccess", NOT_ADMIN)]
    return []


def _consumer(value: JsonObject, path: str) -> Errors:
    return [required(f"{path}.{name}") for name in ("resource", "name", "uid") if not value.get(name)]


def _reservations(claim: JsonObject, old: JsonObject) -> Errors:
    consumers = claim["status"].get("reservedFor", [])
    if not consumers:
        return []
    if "allocation" not in claim["status"]:
        return [forbidden("status.reservedFor", _NO_ALLOCATION)]

    old_consumers = old["status"].get("reservedFor", [])
    if "deletionTimestamp" in claim["metadata"] and any(consumer not in old_consumers for consumer in consumers):
        return [forbidden("status.reservedFor", _DELETING)]
    return []


def _allocation(value: JsonObject, path: str, known: References, features: Features) -> Errors:
    devices = value["devices"]
    errors = formats.listed(
        devices.get("results", []),
        f"{path}.devices.results",
        MOST_RESULTS,
        lambda result, at: _result(result, at, known, features),
    )
    errors += formats.listed(
        devices.get("config", []), f"{path}.devices.config", MOST_CONFIGS, lambda entry, at: _config(entry, at, known)
    )
    if "nodeSelector" in value:
        errors += nodes.selector(value["nodeSelector"], f"{path}.nodeSelector")
    return errors


def _result(value: JsonObject, path: str, known: References, features: Features) -> Errors:
    errors = known.check(value.get("request", ""), f"{path}.request")
    errors += formats.driver_covered(value.get("driver", ""), f"{path}.driver")
    errors += covered(formats.pool(value.get("pool", ""), f"{path}.pool"))
    errors += formats.label(value.get("device", ""), f"{path}.device")
    errors += binding(value, path)
    for index, toleration in enumerate(value.get("tolerations", [])):
        errors += tolerations.toleration(toleration, f"{path}.tolerations[{index}]")
    if "shareID" in value:
        errors += formats.uuid(value["shareID"], f"{path}.shareID")
    errors += formats.capacity_names(value.get("consumedCapacity", {}), f"{path}.consumedCapacity", features)
    return errors + node_operations(value, path)


def _config(value: JsonObject, path: str, known: References) -> Errors:
    source = value.get("source", "")
    errors: Errors = []
    if not source:
        errors = covered([required(f"{path}.source")])
    elif source not in _SOURCES:
        errors = covered([not_supported(f"{path}.source", source, _SOURCES)])
    return errors + config(value, path, known, stored=False)


def _reports(reports: list[JsonObject], allocated: set[tuple[str, ...]]) -> Errors:
    errors = formats.listed(
        reports, "status.devices", most=None, check=lambda report, at: _report(report, at, allocated)
    )
    return errors + formats.repeated((device_key(report) for report in reports), "status.devices")


def _report(value: JsonObject, path: str, allocated: set[tuple[str, ...]]) -> Errors:
    errors = formats.driver(value.get("driver", ""), f"{path}.driver")
    errors += formats.pool(value.get("pool", ""), f"{path}.pool")
    errors += formats.label(value.get("device", ""), f"{path}.device")
    if "shareID" in value:
        errors += formats.uuid(value["shareID"], f"{path}.shareID")
    if device_key(value) not in allocated:
        errors.append(invalid(path, device_key(value), "must be an allocated device in the claim"))

    device_conditions = value.get("conditions", [])
    if len(device_conditions) > MOST_CONDITIONS:
        errors.append(too_many(f"{path}.conditions", len(device_conditions), MOST_CONDITIONS))
    errors += conditions.check(device_conditions, f"{path}.conditions")

    if value.get("data"):
        errors += opaque.parameters(value["data"], f"{path}.data")
    return errors + _network(value.get("networkData", {}), f"{path}.networkData")


def _network(value: dict[str, Any], path: str) -> Errors:
    errors: Errors = []
    for name, max_bytes in (("interfaceName", INTERFACE_SIZE), ("hardwareAddress", ADDRESS_SIZE)):
        if names.size(value.get(name, "")) > max_bytes:
            errors += covered([too_long(f"{path}.{name}", max_bytes, origin="maxBytes")])
    return errors + formats.unique_texts(value.get("ips", []), f"{path}.ips", MOST_ADDRESSES, addresses.interface)
