"""Find a DRA pool's unavailable devices: those with a NoSchedule or NoExecute taint.

A taint comes from the driver or from a DeviceTaintRule. A ``LeanDevice`` is a device of which fewer fields are decoded.
"""

from collections.abc import Iterable, Sequence
from typing import Final

from dragoman_allocator.objects import Device, DeviceTaintRule, TaintSelector
from dragoman_allocator.pool_status.gather import PoolSlices
from dragoman_allocator.pool_status.lean import LeanDevice

_EFFECTIVE: Final = ("NoSchedule", "NoExecute")


def effective_selectors(rules: Iterable[DeviceTaintRule]) -> list[TaintSelector]:
    """Return the selectors of rules that block allocation. A rule without a selector selects nothing."""
    return [
        rule.spec.device_selector
        for rule in rules
        if rule.spec.device_selector is not None and rule.spec.taint.effect in _EFFECTIVE
    ]


def count_unavailable(pool: PoolSlices, selectors: Sequence[TaintSelector]) -> int:
    """Count the devices of a pool that have a blocking taint, including allocated ones."""
    return len(unavailable_names(pool, selectors))


def unavailable_names(pool: PoolSlices, selectors: Sequence[TaintSelector]) -> list[str]:
    """Return the names of the devices that ``count_unavailable`` counts."""
    pool_selectors = [
        selector
        for selector in selectors
        if selector.driver in (None, pool.driver) and selector.pool in (None, pool.name)
    ]
    names = {selector.device for selector in pool_selectors}
    if None in names:  # a selector without a device name taints the whole pool
        return [device.name for device in pool.devices()]
    return [device.name for device in pool.devices() if (device.taints and _tainted(device)) or device.name in names]


def _tainted(device: Device | LeanDevice) -> bool:
    return any(taint.effect in _EFFECTIVE for taint in device.taints or ())
