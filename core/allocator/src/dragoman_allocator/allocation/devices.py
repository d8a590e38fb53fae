"""Index a cluster's ResourceSlices and devices for the search that allocates devices to claims.

The records here are built once per ``Allocator``. They precompute what the search asks of each device again and again,
such as its taints, and link the device to the record of who uses it.

``Rules`` has the switches that follow from the cluster's release and feature gates. ``rules.fixed`` means
Kubernetes 1.37 or later. *Upstream* is Kubernetes' own allocator. Amounts are integers in units of 1n, a billionth.
"""

from collections.abc import Sequence
from functools import cached_property
from typing import Protocol

from dragoman_allocator.allocation.rules import Rules
from dragoman_allocator.allocation.taints import blocking, rules_for
from dragoman_allocator.allocation.use import AllocatedState
from dragoman_allocator.objects import Device, DeviceTaintRule, ResourceSlice
from dragoman_allocator.phrases import path
from dragoman_allocator.quantity import parse

type Consumption = tuple[tuple[str, str, int], ...]
"""What a device consumes: triples of a counter set's name, a counter's name and an amount in units of 1n."""


class DeviceLedger(Protocol):
    """State of a pool that depends on which of its devices are allocated, such as what is left of its counters."""

    def settle(self, device: DeviceRecord, sign: int) -> None:
        """Record that the device was allocated (1) or released (-1)."""


class DeviceRecord:
    """A device of a slice, with what the search needs to know about it under the given rules."""

    __slots__ = (
        "blocking",
        "consumes",
        "id",
        "ledgers",
        "per_device",
        "shareable",
        "skips",
        "slice",
        "spec",
        "unbindable",
        "use",
    )

    def __init__(self, spec: Device, slice_: ResourceSlice, state: AllocatedState, rules: Rules) -> None:
        self.spec = spec
        self.slice = slice_
        self.id = (slice_.spec.driver, slice_.spec.pool.name, spec.name)
        self.use = state.of(self.id)
        """Which claims use the device. It calls ``settle`` when the device is allocated or released."""
        self.use.watchers.append(self)
        self.ledgers: list[DeviceLedger] = []
        """The pool's records of counters and compatibility groups, which add themselves here to be notified."""

        self.blocking = blocking(spec.taints or ()) if rules.taints else ()
        """The taints that a request must tolerate."""
        self.consumes = bool(spec.consumes_counters)
        """Whether the device consumes shared counters."""
        self.shareable = rules.capacity and bool(spec.allow_multiple_allocations)
        needs_binding = spec.binding_conditions or (rules.since_1_38 and spec.binds_to_node)
        self.unbindable = bool(needs_binding) and not rules.binding
        """Whether the device needs binding conditions although that feature is off."""
        self.per_device = bool(slice_.spec.per_device_node_selection)
        """Whether the device selects its nodes itself, instead of its slice."""
        self.skips = bool(slice_.spec.skip_node_operations)
        """Whether its slice sets ``skipNodeOperations``."""

    @property
    def path(self) -> str:
        """The device as errors name it: ``driver/pool/device``."""
        return path(*self.id)

    def settle(self, sign: int) -> None:
        """Notify the ledgers that the device was allocated (1) or released (-1)."""
        for ledger in self.ledgers:
            ledger.settle(self, sign)

    def consumption(self) -> Consumption:
        """Return what the device takes from counters. Raises ``InvalidInput`` for an invalid quantity."""
        return tuple(
            (consumption.counter_set, name, parse(counter.value).nanos)
            for consumption in self.spec.consumes_counters or ()
            for name, counter in (consumption.counters or {}).items()
        )


class SliceRecord:
    """A ResourceSlice, whose device records are built on first use."""

    def __init__(
        self, spec: ResourceSlice, taint_rules: Sequence[DeviceTaintRule], state: AllocatedState, rules: Rules
    ) -> None:
        self.object = spec
        self.name = spec.metadata.name
        self.pool_id = (spec.spec.driver, spec.spec.pool.name)
        self.generation = spec.spec.pool.generation
        self._taint_rules = taint_rules
        self._state = state
        self._rules = rules

    @cached_property
    def devices(self) -> list[DeviceRecord]:
        """The devices in slice order. The taints from DeviceTaintRules follow each device's own."""
        records = [
            DeviceRecord(device, self.object, self._state, self._rules) for device in self.object.spec.devices or ()
        ]
        rules_apply = self._rules.taints and self._rules.taint_rules  # both are feature gates
        if self._taint_rules and rules_apply:
            for device_name, taint in rules_for(self._taint_rules, self.object, fixed=self._rules.fixed):
                for record in records:
                    if device_name is None or device_name == record.spec.name:
                        record.blocking += blocking((taint,))
        return records

    @cached_property
    def uses_groups(self) -> bool:
        """Return whether a device declares compatibility groups."""
        return any(
            consumption.compatibility_groups
            for device in self.object.spec.devices or ()
            for consumption in device.consumes_counters or ()
        )

    @cached_property
    def holds_counters(self) -> bool:
        """Return whether the slice declares counter sets, and so no devices of its own."""
        return bool(self.object.spec.shared_counters)


class Catalog:
    """An index of all slices, by node and by pool."""

    def __init__(
        self,
        slices: Sequence[ResourceSlice],
        taint_rules: Sequence[DeviceTaintRule],
        state: AllocatedState,
        rules: Rules,
    ) -> None:
        self.rules = rules
        self._all = [SliceRecord(spec, taint_rules, state, rules) for spec in slices]
        self._by_node: dict[str, list[SliceRecord]] = {}
        """Slices without a ``nodeName``, which may apply to any node, are filed under the empty name."""
        self._by_pool: dict[tuple[str, str], list[SliceRecord]] = {}
        for record in self._all:
            self._by_node.setdefault(record.object.spec.node_name or "", []).append(record)
            self._by_pool.setdefault(record.pool_id, []).append(record)

    def possible(self, node_name: str) -> list[SliceRecord]:
        """Return the slices that may apply to a node, in the order in which upstream visits them.

        Upstream has three implementations. The oldest, named *stable*, keeps the given order. The others put the node's
        own slices first.
        """
        if self.rules.stable:
            return self._all
        own = self._by_node.get(node_name, []) if node_name else []
        return own + self._by_node.get("", [])

    def of_pool(self, pool_id: tuple[str, str]) -> list[SliceRecord]:
        """Return all slices of a pool, of every generation and node, in the order given."""
        return self._by_pool.get(pool_id, [])
