"""Gather the DRA pools from which a node can get devices, in the order in which the scheduler searches them.

A pool consists of the slices of its newest generation. It is usable only if none of them is missing, and if they are
consistent: no duplicate names, and no unknown counters. A pool's slices for other nodes count towards its completeness
and its counters, but their devices are not offered.

``Rules`` has the switches that follow from the cluster's Kubernetes release and feature gates. ``rules.stable`` selects
the oldest of Kubernetes' three allocators, which sorts neither pools nor slices. A ``Catalog`` indexes all slices.

Devices that overlap, such as the partitions of one card, draw from *counters* that another slice of their pool
declares. They may also declare *compatibility groups*, and can then be used together only if they have one in common.
The *ledgers* here track what is left of a pool's counters, and which compatibility groups are in use.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from enum import Enum

from dragoman_allocator.allocation.counters import CounterLedger
from dragoman_allocator.allocation.devices import Catalog, DeviceRecord, SliceRecord
from dragoman_allocator.allocation.groups import GroupLedger
from dragoman_allocator.allocation.node_match import node_matches
from dragoman_allocator.allocation.rules import Rules
from dragoman_allocator.errors import AllocationFailed, InvalidInput
from dragoman_allocator.objects import CounterSet, Node
from dragoman_allocator.phrases import Phrase, path
from dragoman_allocator.quantity import parse

type PoolId = tuple[str, str]
"""Driver and pool name."""


class Condition(Enum):
    """Whether devices can be taken from a pool."""

    USABLE = "usable"
    INCOMPLETE = "currently being updated"
    INVALID = "currently invalid"


class Pool:
    """A pool as one node sees it. ``reason`` says what is wrong with an invalid pool."""

    __slots__ = ("condition", "counters", "devices", "groups", "id", "reason")

    def __init__(
        self, pool_id: PoolId, devices: list[DeviceRecord], condition: Condition = Condition.USABLE, reason: str = ""
    ) -> None:
        self.id = pool_id
        self.devices = devices
        self.condition = condition
        self.reason = reason
        self.counters: CounterLedger | None = None
        """What is left of the pool's shared counters, or None if it has none."""
        self.groups: GroupLedger | None = None
        """The compatibility groups in use, or None if the pool has no counters or that feature is off."""

    @property
    def binds(self) -> bool:
        """Return whether a device has binding conditions, which moves the pool behind all others."""
        return any(device.spec.binding_conditions is not None for device in self.devices)


class PoolBuilder:
    """Gathers the pools of nodes, and builds each only once for all nodes that see the same slices of it."""

    def __init__(self, catalog: Catalog, rules: Rules) -> None:
        self._catalog = catalog
        self._rules = rules
        self._built: dict[tuple[int, ...], Pool] = {}
        """The pools built so far, by the ``id()`` of each slice that the node sees."""
        self._ledgers: dict[frozenset[int], CounterLedger] = {}
        """The counter ledgers, by the ``id()`` of each of the pool's slices, including those for other nodes."""

    def gather(self, node: Node) -> list[Pool]:
        """Return the pools in search order. Raises ``AllocationFailed`` for a broken node selector or quantity."""
        slices_by_pool: dict[PoolId, list[SliceRecord]] = {}
        for record in self._catalog.possible(node.metadata.name):
            if self._relevant(record, node):
                _keep_newest(slices_by_pool, record)

        pools = []
        for pool_id, slices in slices_by_pool.items():
            if (pool := self._pool(pool_id, slices)) is not None:
                pools.append(pool)

        if not self._rules.stable:
            # Pools with binding conditions go last. In 1.38 they do so only if that feature is on.
            binding_last = self._rules.binding or not self._rules.since_1_38
            pools.sort(key=lambda pool: (binding_last and pool.binds, pool.id))
        return pools

    def _relevant(self, record: SliceRecord, node: Node) -> bool:
        """Return whether the slice concerns the node, and uses no feature that is off."""
        spec = record.object.spec
        needs_partitionable = spec.per_device_node_selection is not None or record.holds_counters
        if needs_partitionable and not self._rules.partitionable:
            return False
        if record.uses_groups and not self._rules.groups:
            return False

        # Some of Kubernetes' allocators read a slice with counters whichever nodes it selects.
        if record.holds_counters and self._rules.counter_slices_everywhere:
            return True
        if spec.node_name or spec.all_nodes or spec.node_selector is not None:
            try:
                return node_matches(node, spec.node_name, spec.all_nodes, spec.node_selector)
            except InvalidInput as problem:
                raise _selection_failed(f"slice {record.name}", problem) from problem
        if spec.per_device_node_selection:
            return any(_reaches_or_fail(device, node) for device in record.devices)
        return False

    def _pool(self, pool_id: PoolId, slices: list[SliceRecord]) -> Pool | None:
        """Return a pool, given the slices of it that a node sees. Return None if other slices are newer than these."""
        key = tuple(map(id, slices))
        if key in self._built:
            return self._built[key]

        first = slices[0]
        expected_count = first.object.spec.pool.resource_slice_count
        all_slices = slices
        if len(slices) != expected_count:
            # The remaining slices may be for other nodes.
            all_slices = self._catalog.of_pool(pool_id)
            if any(record.generation > first.generation for record in all_slices):
                return None
            all_slices = [
                record
                for record in all_slices
                if record.generation == first.generation and self._counts_towards_pool(record)
            ]

        complete = len(all_slices) == expected_count
        pool = self._build(pool_id, slices, all_slices) if complete else Pool(pool_id, [], Condition.INCOMPLETE)
        self._built[key] = pool
        return pool

    def _counts_towards_pool(self, record: SliceRecord) -> bool:
        """Return False for a slice with compatibility groups while that feature is off. Its pool is then incomplete."""
        return self._rules.groups or not record.uses_groups

    def _build(self, pool_id: PoolId, slices: list[SliceRecord], all_slices: list[SliceRecord]) -> Pool:
        """Validate and build a complete pool. ``slices`` are those of ``all_slices`` that the node sees.

        The other slices, and their devices, are called *remote*. An inconsistent pool is returned without devices.
        """
        if not self._rules.stable:
            slices = sorted(slices, key=lambda record: record.name)
        names = {record.name for record in slices}
        remote_slices = []
        if len(slices) < len(all_slices):
            remote_slices = [record for record in all_slices if record.name not in names]

        # Without the feature DRAPartitionableDevices there are no counters, so only the names need a check.
        if not self._rules.partitionable:
            devices = [device for record in slices for device in record.devices]
            if duplicate := _duplicate(devices):
                return Pool(pool_id, [], Condition.INVALID, duplicate)
            return Pool(pool_id, devices)

        devices = [device for record in slices if not record.holds_counters for device in record.devices]
        remote_devices = [device for record in remote_slices if not record.holds_counters for device in record.devices]
        sets: dict[str, CounterSet] = {}
        # Each check returns an error text or None, and the first text wins. ``_collect_sets`` also fills ``sets``.
        reason = (
            _duplicate(devices)
            or _collect_sets(sets, (record for record in slices + remote_slices if record.holds_counters))
            or _unknown_counter(sets, devices)
            or _unknown_counter(sets, remote_devices)
        )
        if not reason and self._rules.since_1_38:
            reason = _negative_counter(sets, devices + remote_devices)
        if reason:
            return Pool(pool_id, [], Condition.INVALID, reason)

        pool = Pool(pool_id, devices)
        if sets:
            pool.counters = self._ledger(slices + remote_slices, sets, devices + remote_devices)
            pool.groups = GroupLedger(devices + remote_devices) if self._rules.groups else None
        return pool

    def _ledger(
        self, slices: list[SliceRecord], sets: dict[str, CounterSet], devices: list[DeviceRecord]
    ) -> CounterLedger:
        """Return the counter ledger of these slices, which all nodes that see a part of the pool share."""
        key = frozenset(map(id, slices))
        if key not in self._ledgers:
            try:
                self._ledgers[key] = CounterLedger(sets, devices)
            except InvalidInput as problem:
                text = Phrase("counters of pool ", path(*slices[0].pool_id), f": {problem}")
                raise AllocationFailed(text) from problem
        return self._ledgers[key]


def device_reaches(device: DeviceRecord, node: Node) -> bool:
    """Return whether a device with a scope of its own can be used on the node. Raises ``InvalidInput``."""
    return node_matches(node, device.spec.node_name, device.spec.all_nodes, device.spec.node_selector)


def _reaches_or_fail(device: DeviceRecord, node: Node) -> bool:
    """Return ``device_reaches``, but raise its error as the scheduler reports it while it gathers pools."""
    try:
        return device_reaches(device, node)
    except InvalidInput as problem:
        raise _selection_failed(
            f"device {device.spec.name} in slice {device.slice.metadata.name}", problem
        ) from problem


def _selection_failed(what: str, problem: InvalidInput) -> AllocationFailed:
    return AllocationFailed(f"gather pool information: failed to perform node selection for {what}: {problem}")


def _keep_newest(kept: dict[PoolId, list[SliceRecord]], record: SliceRecord) -> None:
    """Add the slice to those of its pool in ``kept``, keeping only the slices of the newest generation."""
    slices = kept.get(record.pool_id)
    if slices is None or record.generation > slices[0].generation:
        kept[record.pool_id] = [record]
    elif record.generation == slices[0].generation:
        slices.append(record)


def _duplicate(devices: Sequence[DeviceRecord]) -> str | None:
    """Return an error message if two devices have the same name."""
    seen: set[str] = set()
    for device in devices:
        if device.spec.name in seen:
            return f"duplicate device name {device.spec.name}"
        seen.add(device.spec.name)
    return None


def _collect_sets(sets: dict[str, CounterSet], slices: Iterable[SliceRecord]) -> str | None:
    """Add the slices' counter sets to ``sets``. Return an error message if a name occurs twice."""
    for record in slices:
        for counter_set in record.object.spec.shared_counters or ():
            if counter_set.name in sets:
                return f"duplicate counter set name {counter_set.name}"
            sets[counter_set.name] = counter_set
    return None


def _unknown_counter(sets: dict[str, CounterSet], devices: Iterable[DeviceRecord]) -> str | None:
    """Return an error message if a device consumes a counter that ``sets`` do not declare."""
    for device in devices:
        for consumption in device.spec.consumes_counters or ():
            if consumption.counter_set not in sets:
                return f"counter set {consumption.counter_set} not found"
            for name in consumption.counters or ():
                if name not in (sets[consumption.counter_set].counters or {}):
                    return f"counter {name} not found in counter set {consumption.counter_set}"
    return None


def _negative_counter(sets: dict[str, CounterSet], devices: Iterable[DeviceRecord]) -> str | None:
    """Return an error message if a counter, or what a device consumes of one, is negative."""
    entries = [("counter", name, declared.counters) for name, declared in sets.items()]
    for device in devices:
        for consumption in device.spec.consumes_counters or ():
            entries.append(("consumed counter", consumption.counter_set, consumption.counters))

    for what, counter_set, counters in entries:
        for name, counter in (counters or {}).items():
            with suppress(InvalidInput):  # ``PoolBuilder._ledger`` reports an invalid quantity later
                if (amount := parse(counter.value)).sign < 0:
                    return f"{what} {name} in counter set {counter_set} has negative value {amount}"
    return None
