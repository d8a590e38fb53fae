"""Decide whether the scheduler gives up on an allocated claim whose devices have binding conditions (KEP-5007).

Such a device must report in the claim's status that it is ready before the pod is bound. The scheduler gives up if the
device reports a failure, or after a timeout.
"""

from datetime import datetime, timedelta
from typing import Final

from dragoman_allocator import times
from dragoman_allocator.objects import AllocatedDeviceStatus, DeviceResult, ResourceClaim

BINDING_TIMEOUT: Final = timedelta(seconds=600)
"""The scheduler's default."""


def binding_is_lost(claim: ResourceClaim, now: datetime) -> bool:
    """Return whether a device failed to bind, or the scheduler's binding timeout has passed."""
    ready, failed = _readiness(claim)
    return failed or (not ready and _is_late(claim, now))


def _readiness(claim: ResourceClaim) -> tuple[bool, bool]:
    """Return whether all devices are ready, and whether the first one that is not has reported a failure."""
    for result in _results(claim):
        if not result.binding_conditions:
            continue
        status = _status_of(claim, result)
        if status is None:
            return False, False

        true_conditions = {condition.type for condition in status.conditions or () if condition.status == "True"}
        if true_conditions.intersection(result.binding_failure_conditions or ()):
            return False, True
        if not true_conditions.issuperset(result.binding_conditions):
            return False, False
    return True, False


def _is_late(claim: ResourceClaim, now: datetime) -> bool:
    allocation = claim.status.allocation
    if allocation is None or allocation.allocation_timestamp is None:
        return False
    allocated_at = times.parse(allocation.allocation_timestamp)
    has_binding_conditions = any(result.binding_conditions is not None for result in _results(claim))
    return has_binding_conditions and allocated_at + BINDING_TIMEOUT < now


def _results(claim: ResourceClaim) -> list[DeviceResult]:
    allocation = claim.status.allocation
    if allocation is None:
        return []
    return allocation.devices.results or []


def _status_of(claim: ResourceClaim, result: DeviceResult) -> AllocatedDeviceStatus | None:
    key = (result.driver, result.pool, result.device)
    return next(
        (status for status in claim.status.devices or () if (status.driver, status.pool, status.device) == key), None
    )
