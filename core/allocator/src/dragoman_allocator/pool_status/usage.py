"""Add up, per pool, which devices and how much capacity the allocated claims use."""

from collections import defaultdict
from collections.abc import Container, Iterable
from dataclasses import dataclass, field

from dragoman_allocator.objects import RawQuantity
from dragoman_allocator.pool_status.gather import PoolKey
from dragoman_allocator.pool_status.lean import AnyClaim


@dataclass(slots=True)
class PoolUsage:
    """What claims use of one pool."""

    devices: set[str] = field(default_factory=set)
    """The names of the devices that are allocated other than for admin access, even if they are no longer published."""
    results: int = 0
    """The number of allocation results, including admin access."""
    consumed: defaultdict[str, list[RawQuantity]] = field(default_factory=lambda: defaultdict(list))
    """The amounts of all shares, by the capacity's name as published."""


def usage(
    claims: Iterable[AnyClaim], pools: Container[PoolKey], *, without: Container[tuple[PoolKey, str]] = ()
) -> defaultdict[PoolKey, PoolUsage]:
    """Return the usage of these pools by claims of all namespaces. The devices in ``without`` are left out."""
    usage_by_pool: defaultdict[PoolKey, PoolUsage] = defaultdict(PoolUsage)
    for claim in claims:
        allocation = claim.status.allocation
        if allocation is None:
            continue
        for result in allocation.devices.results or ():
            key = (result.driver, result.pool)
            if key not in pools or (key, result.device) in without:
                continue

            used = usage_by_pool[key]
            used.results += 1
            if result.admin_access:
                continue
            used.devices.add(result.device)
            for name, amount in (result.consumed_capacity or {}).items():
                used.consumed[name].append(amount)
    return usage_by_pool
