"""Computes how full devices and pools are, for the commands' views of a node and of the cluster, and for metrics."""

from collections.abc import Iterable, Mapping

import msgspec

from dragoman.status.views import Amount, DeviceView, PoolUsage
from dragoman_allocator.quantity import InvalidQuantity, parse
from dragoman_hookspecs import Health

_NANOS_PER_UNIT = 10**9


def amount(name: str, total: str, shares: Iterable[Mapping[str, str]], driver: str) -> Amount:
    """Return the total and the free amount of one capacity of a device. ``shares`` are what each claim consumes.

    The API may spell the capacity's name with or without the driver's name before it. Claims may consume more than
    the total, if that was lowered while they held their shares.
    """
    spellings = (name, f"{driver}/{name}", name.removeprefix(f"{driver}/"))
    try:
        free = parse(total)
        for consumed in shares:
            free -= parse(next((consumed[spelling] for spelling in spellings if spelling in consumed), None))
    except InvalidQuantity:  # such a device is not published, but must not break the listing
        return Amount(total=total, free=total)
    return Amount(total=total, free="0" if free.nanos < 0 else free.text)


def with_networks(views: Iterable[DeviceView], names: Mapping[str, str]) -> list[DeviceView]:
    """Return the views with their ``network``. ``names`` is the result of ``networks_by_entry``."""
    return [msgspec.structs.replace(view, network=names[view.entry]) if view.entry in names else view for view in views]


def fraction_used(device: DeviceView) -> float:
    """Return 0 to 1 for a published device. A shared one is as full as its scarcest capacity."""
    if not device.shareable:
        return 1.0 if device.holders else 0.0

    fractions = []
    for capacity in device.capacity.values():
        free, total = parse(capacity.free).nanos, parse(capacity.total).nanos
        if total:
            fractions.append(1 - free / total)
    return min(1.0, max(fractions, default=0.0))


def link_counts(device: DeviceView) -> tuple[int, int]:
    """Return how many more pods a published device can serve, and how many in all.

    For a shared device, this counts the capacity with the smallest total. That is its number of links or VFs, of which
    each pod takes one, and not its bandwidth.
    """
    if device.shareable and device.capacity:
        smallest = min(device.capacity.values(), key=lambda capacity: parse(capacity.total).nanos)
        free = parse(smallest.free).nanos // _NANOS_PER_UNIT
        total = parse(smallest.total).nanos // _NANOS_PER_UNIT
    else:
        free = 0 if device.holders else 1
        total = 1

    if device.health is Health.UNHEALTHY:
        return 0, total
    return max(free, 0), total


def pool_usage(pools: Iterable[str], devices: Iterable[DeviceView]) -> tuple[PoolUsage, ...]:
    """Count the published devices by pool. ``pools`` are listed even if they have none."""
    members: dict[str, list[DeviceView]] = {name: [] for name in pools}
    for device in devices:
        if device.published:
            members.setdefault(device.pool or "", []).append(device)

    return tuple(
        PoolUsage(
            name=name,
            devices=len(in_pool),
            in_use=sum(bool(device.holders) for device in in_pool),
            unhealthy=sum(device.health is Health.UNHEALTHY for device in in_pool),
            percent_used=round(100 * sum(map(fraction_used, in_pool)) / max(len(in_pool), 1)),
        )
        for name, in_pool in sorted(members.items())
    )
