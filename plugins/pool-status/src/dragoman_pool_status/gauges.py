"""Renders the status of DRA pools and the controller's counters as Prometheus text (format 0.0.4)."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Final

from prometheus_client import Metric, generate_latest

from dragoman_allocator.objects import PoolStatus
from dragoman_allocator.quantity import parse

type _Sample = tuple[str, Mapping[str, str], float]
"""A metric's name, its labels and its value."""

_HELP: Final = {
    "dragoman_pool_complete": "Whether all slices of the pool's newest generation exist",
    "dragoman_pool_valid": "Whether the pool's data is without fault: all slices, partitions that compare",
    "dragoman_pool_resource_slices": "Slices of the pool",
    "dragoman_pool_devices": "Devices of the pool",
    "dragoman_pool_devices_allocated": "Devices of the pool that a claim holds",
    "dragoman_pool_devices_available": "Devices of the pool that are neither allocated nor unavailable",
    "dragoman_pool_devices_unavailable": "Devices tainted NoSchedule or NoExecute; from 1.38, only free ones",
    "dragoman_pool_partitions": "Devices of one partition type",
    "dragoman_pool_partitions_allocatable": "Devices of one partition type that still fit, no other type being added",
    "dragoman_pool_shareable_devices_unused": "Shareable devices that no claim holds",
    "dragoman_pool_shareable_devices_used": "Shareable devices that at least one claim holds",
    "dragoman_pool_shareable_capacity": "Capacity of the shareable devices",
    "dragoman_pool_shareable_capacity_consumed": "Capacity of the shareable devices that claims consume",
    "dragoman_pool_shareable_capacity_available": "Capacity of the shareable devices that is left",
    "dragoman_pool_status_requests_processed_total": "Answers to pool status requests that were written or refused",
    "dragoman_pool_status_request_errors_total": "Answers to pool status requests that the API server refused",
}


def exposition(pools: Iterable[PoolStatus]) -> str:
    """Return the gauges of pools; counts of an incomplete pool are left out, as nobody knows them."""
    return _text([sample for pool in pools for sample in _samples(pool)], "gauge")


def counters(processed: Mapping[str, int], errors: Mapping[str, int]) -> str:
    """Return the counters of requests by driver."""
    metrics = (
        ("dragoman_pool_status_requests_processed_total", processed),
        ("dragoman_pool_status_request_errors_total", errors),
    )
    samples: list[_Sample] = []
    for name, counts in metrics:
        samples += [(name, {"driver": driver}, counts[driver]) for driver in sorted(counts)]
    return _text(samples, "counter")


def _samples(pool: PoolStatus) -> Iterator[_Sample]:
    labels = {"driver": pool.driver, "pool": pool.pool_name, "node": pool.node_name or ""}
    counts = {
        "dragoman_pool_resource_slices": pool.resource_slice_count,
        "dragoman_pool_devices": pool.total_devices,
        "dragoman_pool_devices_allocated": pool.allocated_devices,
        "dragoman_pool_devices_available": pool.available_devices,
        "dragoman_pool_devices_unavailable": pool.unavailable_devices,
    }
    yield "dragoman_pool_complete", labels, pool.total_devices is not None
    yield "dragoman_pool_valid", labels, pool.validation_error is None
    yield from ((name, labels, count) for name, count in counts.items() if count is not None)

    for partition in pool.partition_summary or ():
        partition_labels = {**labels, "attribute": partition.attribute, "type": partition.type}
        yield "dragoman_pool_partitions", partition_labels, partition.total
        yield "dragoman_pool_partitions_allocatable", partition_labels, partition.allocatable
    yield from _shareable(pool, labels)


def _shareable(pool: PoolStatus, labels: Mapping[str, str]) -> Iterator[_Sample]:
    summary = pool.shareable_summary
    if summary is None:
        return
    yield "dragoman_pool_shareable_devices_unused", labels, summary.fully_available_devices
    yield "dragoman_pool_shareable_devices_used", labels, summary.partially_available_devices
    for capacity in summary.capacity or ():
        capacity_labels = {**labels, "capacity": capacity.name}
        yield "dragoman_pool_shareable_capacity", capacity_labels, parse(capacity.total).nanos / 10**9
        yield "dragoman_pool_shareable_capacity_consumed", capacity_labels, parse(capacity.consumed).nanos / 10**9
        yield "dragoman_pool_shareable_capacity_available", capacity_labels, parse(capacity.available).nanos / 10**9


@dataclass(frozen=True, slots=True)
class _Collector:
    """Hands samples of one metric type to Prometheus's client."""

    samples: Iterable[_Sample]
    type: str

    def collect(self) -> Iterable[Metric]:
        families = {name: Metric(name.removesuffix("_total"), f"{text}.", self.type) for name, text in _HELP.items()}
        for name, labels, value in self.samples:
            families[name].add_sample(name, dict(labels), value)
        return [family for family in families.values() if family.samples]


def _text(samples: Iterable[_Sample], type_: str) -> str:
    return generate_latest(_Collector(samples, type_)).decode()
