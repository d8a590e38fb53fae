"""Compute a pool's ``shareableSummary``: the total, consumed and available capacity of its shared devices.

The summary is part of the status of a ResourcePoolStatusRequest from Kubernetes 1.37 on. ``PoolUsage`` has the names of
the pool's allocated devices, and the amounts that their shares consume.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Final

from dragoman_allocator._qualified import look_up
from dragoman_allocator.objects import RawQuantity
from dragoman_allocator.objects.requests import ShareableCapacity, ShareableSummary
from dragoman_allocator.pool_status.gather import PoolSlices
from dragoman_allocator.pool_status.usage import PoolUsage
from dragoman_allocator.pool_status.views import MAX_ENTRIES, NoView
from dragoman_allocator.quantity import Quantity, parse

_ZERO: Final = "0"


def shareable_summary(pool: PoolSlices, used: PoolUsage, *, either_spelling: bool = False) -> ShareableSummary | None:
    """Return the summary, or None if no device of the pool can be shared. Raises ``NoView`` if it is too large.

    A device with any share counts as partially available, even if none of its capacity is left. With
    ``either_spelling`` (1.38), a share may name a capacity with or without the driver's domain.
    """
    devices = [device for device in pool.devices() if device.allow_multiple_allocations]
    if not devices:
        return None

    totals: defaultdict[str, list[RawQuantity]] = defaultdict(list)
    for device in devices:
        for name, capacity in (device.capacity or {}).items():
            totals[name].append(capacity.value)
    if len(totals) > MAX_ENTRIES:
        text = f"pool {pool} has {len(totals)} shareable capacity keys, exceeding the maximum of {MAX_ENTRIES}"
        raise NoView(f"ShareableSummaryOverCap: {text}")

    partial = sum(device.name in used.devices for device in devices)
    consumed = {
        name: look_up(used.consumed, name, pool.driver) if either_spelling else used.consumed.get(name)
        for name in totals
    }
    return ShareableSummary(
        fully_available_devices=len(devices) - partial,
        partially_available_devices=partial,
        capacity=[_capacity(name, totals[name], consumed[name] or ()) for name in sorted(totals)] or None,
    )


def _capacity(name: str, total: Iterable[RawQuantity], consumed: Iterable[RawQuantity]) -> ShareableCapacity:
    total_sum, consumed_sum = _sum(total), _sum(consumed)
    available = total_sum - consumed_sum
    available_text = available.text if available > parse(_ZERO) else _ZERO
    return ShareableCapacity(name=name, total=total_sum.text, consumed=consumed_sum.text, available=available_text)


def _sum(amounts: Iterable[RawQuantity]) -> Quantity:
    # Start from zero, so that even a single amount prints canonically and brings its own format.
    return sum(map(parse, amounts), parse(_ZERO))
