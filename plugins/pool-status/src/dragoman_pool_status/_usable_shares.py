"""Counts what is free on the shared devices that new pods can get, for the column SHARES of ``dragoman pools``.

Kubernetes' own summary also counts the devices that have a ``NoSchedule`` or ``NoExecute`` taint. And it subtracts
the shares of a device that is no longer published from the capacity of the others.
"""

from collections.abc import Container, Sequence
from dataclasses import replace

import msgspec

from dragoman_allocator.objects import PoolStatus
from dragoman_allocator.objects.requests import ShareableSummary
from dragoman_allocator.pool_status.gather import PoolKey, PoolSlices, gather
from dragoman_allocator.pool_status.shareable import shareable_summary
from dragoman_allocator.pool_status.taints import effective_selectors, unavailable_names
from dragoman_allocator.pool_status.usage import usage
from dragoman_pool_status.objects import Objects


def usable_shares(objects: Objects, statuses: Sequence[PoolStatus]) -> dict[PoolKey, ShareableSummary | None]:
    """Return the summary of the untainted shared devices, for each pool in which it differs from Kubernetes'.

    A pool's summary is None if all its shared devices are tainted.
    """
    shared = [(status.driver, status.pool_name) for status in statuses if status.shareable_summary]
    if not shared:
        return {}

    pools = gather(objects.slices, driver=None, pool=None)
    selectors = effective_selectors(objects.rules) if objects.features.on("DRADeviceTaintRules") else []
    # The devices that their slice or a DeviceTaintRule taints, as (pool, device name).
    tainted = {(key, name) for key in shared for name in unavailable_names(pools[key], selectors)}
    withdrawn = {
        (key, name)
        for key, of_pool in usage(objects.claims, set(shared)).items()
        for name in of_pool.devices.difference(device.name for device in pools[key].devices())
    }
    affected = {key for key, _ in tainted | withdrawn}

    used = usage(objects.claims, affected, without=tainted | withdrawn)
    either_spelling = objects.features.since("1.38")  # a capacity's name may then be with or without its domain
    return {
        key: shareable_summary(_without(pools[key], tainted), used[key], either_spelling=either_spelling)
        for key in affected
    }


def _without(pool: PoolSlices, devices: Container[tuple[PoolKey, str]]) -> PoolSlices:
    """Return a copy of a pool without these devices."""
    key = (pool.driver, pool.name)
    slices = []
    for part in pool.slices:
        kept = [device for device in part.spec.devices or () if (key, device.name) not in devices]
        slices.append(msgspec.structs.replace(part, spec=msgspec.structs.replace(part.spec, devices=kept)))
    return replace(pool, slices=slices)
