"""Compute a pool's ``partitionSummary``: per partition type, how many devices exist and can still be allocated.

The summary is part of the status of a ResourcePoolStatusRequest from Kubernetes 1.37 on.

Partitions are devices that draw from the same shared counters, so a free one may be blocked by others that are in use.
A string attribute names each device's type. For each type on its own, the free devices are deducted one by one from
what the allocated devices leave of the counters, and those that fit are counted.

A device's *cost* is what it consumes of the counters, and the *baseline* is what the allocated devices leave of them.
``NoView`` means that the summary cannot be computed; its text becomes the pool's ``validationError``.
"""

from collections.abc import Collection, Container, Iterator, Sequence
from dataclasses import dataclass, field

from dragoman_allocator.objects import CounterConsumption, Device
from dragoman_allocator.objects.requests import PartitionSummary
from dragoman_allocator.pool_status.gather import PoolSlices
from dragoman_allocator.pool_status.lean import LeanDevice
from dragoman_allocator.pool_status.views import MAX_ENTRIES, NoView
from dragoman_allocator.quantity import Quantity, parse
from dragoman_allocator.quoting import quoted

type Costs = Sequence[CounterConsumption]
"""What one device consumes of the pool's counters."""
type Counters = dict[tuple[str, str], Quantity]
"""What remains by counter set and counter."""

_UNACCOUNTED = "CounterAccountingUnavailable:"


@dataclass(slots=True)
class _Group:
    """The devices of one partition type."""

    cost: list[str]
    """What each of them consumes, in a form that can be compared."""
    total: int = 0
    free: list[Costs] = field(default_factory=list)
    """The costs of each device that is not in use."""


def partition_summary(
    pool: PoolSlices, in_use: Collection[str], default: str | None, *, strict: bool = False
) -> list[PartitionSummary]:
    """Return the summary sorted by attribute and type; empty if nothing names a grouping attribute.

    ``in_use`` has the names of the allocated devices. ``default`` is the request's ``defaultPartitionTypeAttribute``.
    It applies to all devices of the pool, but only if no slice with devices declares its own attribute. With
    ``strict`` (1.38), every counter that a device consumes must exist, and no amount may be negative.

    Raises ``NoView`` if the summary cannot be computed.
    """
    devices = list(_with_attribute(pool, default))
    if not devices:
        return []
    if not pool.counter_sets:
        text = f"PartitionTypeMissing: pool {pool} declares partitionTypeAttribute but publishes no sharedCounters"
        raise NoView(text)

    strict_counters = _counters(pool) if strict else None
    groups = _groups(pool, devices, in_use, strict_counters)
    if len(groups) > MAX_ENTRIES:
        text = f"pool {pool} has {len(groups)} partition types, exceeding the maximum of {MAX_ENTRIES}"
        raise NoView(f"PartitionSummaryOverCap: {text}")

    baseline = _baseline(pool, in_use) if strict_counters is None else _strict_baseline(pool, in_use, strict_counters)
    return [
        PartitionSummary(
            attribute=attribute, type=type_, total=group.total, allocatable=_allocatable(group.free, dict(baseline))
        )
        for (attribute, type_), group in sorted(groups.items())
    ]


def _with_attribute(pool: PoolSlices, default: str | None) -> Iterator[tuple[Device | LeanDevice, str]]:
    """Yield the devices to summarise, each with the name of the attribute that has its partition type."""
    declared = any(
        resource_slice.spec.partition_type_attribute and resource_slice.spec.devices for resource_slice in pool.slices
    )
    for resource_slice in pool.slices:
        attribute = resource_slice.spec.partition_type_attribute if declared else default
        if attribute:
            for device in resource_slice.spec.devices or ():
                yield device, attribute


def _groups(
    pool: PoolSlices,
    devices: Sequence[tuple[Device | LeanDevice, str]],
    in_use: Container[str],
    counters: Counters | None,
) -> dict[tuple[str, str], _Group]:
    """Group the devices that consume counters by attribute and partition type. Raises ``NoView``.

    If ``counters`` are given, each device's cost is checked against them. All devices of a type must cost the same.
    """
    groups: dict[tuple[str, str], _Group] = {}
    for device, attribute in devices:
        if not device.consumes_counters:
            continue
        type_ = _type(pool, device, attribute)
        if counters is not None:
            error = _cost_fault(pool, device.consumes_counters, counters)
            if error:
                raise NoView(f"{_UNACCOUNTED} device {quoted(device.name)} in pool {pool}: {error}")

        cost = _comparable_cost(device.consumes_counters)
        group = groups.setdefault((attribute, type_), _Group(cost))
        if group.cost != cost:
            text = f"devices of partition type {quoted(type_)} in pool {pool} consume different counters"
            raise NoView(f"PartitionCostMismatch: {text}")
        group.total += 1
        if device.name not in in_use:
            group.free.append(device.consumes_counters)
    return groups


def _type(pool: PoolSlices, device: Device | LeanDevice, attribute: str) -> str:
    """Return the device's partition type. The device may name the attribute without its driver's domain."""
    attributes = device.attributes or {}
    value = attributes.get(attribute) or attributes.get(attribute.removeprefix(f"{pool.driver}/"))
    if value is None or value.string is None:
        name = quoted(device.name)
        text = f"device {name} in pool {pool} does not carry partition type attribute {quoted(attribute)}"
        raise NoView(f"PartitionTypeMissing: {text}")
    return value.string


def _comparable_cost(costs: Costs) -> list[str]:
    # Kubernetes compares costs by their canonical text, so 1Gi equals 1024Mi but differs from 1073741824.
    return sorted(
        f"{consumption.counter_set}/{name}={parse(counter.value).text}"
        for consumption in costs
        for name, counter in (consumption.counters or {}).items()
    )


def _baseline(pool: PoolSlices, in_use: Container[str]) -> Counters:
    """Return what the devices in use leave of the pool's counters."""
    remaining = {
        (counter_set.name, name): parse(counter.value)
        for counter_set in pool.counter_sets
        for name, counter in (counter_set.counters or {}).items()
    }
    for device in pool.devices():
        if device.consumes_counters and device.name in in_use:
            _deduct(_amounts(device.consumes_counters), remaining)
    return remaining


def _counters(pool: PoolSlices) -> Counters:
    """Return the pool's counters; of two sets with one name, the last counts."""
    sets = {counter_set.name: counter_set.counters or {} for counter_set in pool.counter_sets}
    return {(name, key): parse(counter.value) for name, counters in sets.items() for key, counter in counters.items()}


def _cost_fault(pool: PoolSlices, costs: Costs, counters: Counters) -> str | None:
    """Return an error message if the costs name an unknown counter or a negative amount."""
    for consumption in costs:
        where = f"set {quoted(consumption.counter_set)}"
        if all(known.name != consumption.counter_set for known in pool.counter_sets):
            return f"counter {where} not found"
        for name, counter in (consumption.counters or {}).items():
            if (consumption.counter_set, name) not in counters:
                return f"counter {quoted(name)} in {where} not found"
            if (amount := parse(counter.value)).sign < 0:
                return f"counter {quoted(name)} in {where}: capacity value is negative: request {amount}"
    return None


def _strict_baseline(pool: PoolSlices, in_use: Collection[str], counters: Counters) -> Counters:
    """Return ``_baseline`` as 1.38 computes it. Raises ``NoView`` if the cost of a device in use is not known."""
    remaining = dict(counters)
    costs = {device.name: device.consumes_counters or () for device in pool.devices()}
    for name in sorted(in_use):
        device = f"allocated device {quoted(name)} in pool {pool}"
        if name not in costs:
            raise NoView(f"{_UNACCOUNTED} {device} has no live definition")
        if fault := _cost_fault(pool, costs[name], counters):
            raise NoView(f"{_UNACCOUNTED} cannot resolve fixed counter consumption for {device}: {fault}")
        _deduct(_amounts(costs[name]), remaining)
    return remaining


def _allocatable(free: Sequence[Costs], remaining: Counters) -> int:
    """Count how many of the free devices fit together, taken in order. This uses up ``remaining``."""
    count = 0
    for costs in free:
        amounts = _amounts(costs)
        if all(key in remaining and remaining[key] >= amount for key, amount in amounts):
            count += 1
            _deduct(amounts, remaining)
    return count


def _amounts(costs: Costs) -> list[tuple[tuple[str, str], Quantity]]:
    return [
        ((consumption.counter_set, name), parse(counter.value))
        for consumption in costs
        for name, counter in (consumption.counters or {}).items()
    ]


def _deduct(amounts: Sequence[tuple[tuple[str, str], Quantity]], remaining: Counters) -> None:
    for key, amount in amounts:
        if key in remaining:
            remaining[key] = remaining[key] - amount
