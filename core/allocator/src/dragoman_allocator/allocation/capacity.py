"""Consumable capacity (KEP-5075): how much a request would take of a device, and whether that much is free.

A shared device has *capacities*, such as bandwidth, of which each claim takes a part. A ``Demand`` is what the request
asks for. The device's request policy may round that up or fill in a default. The outcome is ``Amounts``, which are
computed once per device.

``Rules`` has the switches that follow from the cluster's Kubernetes release and feature gates. ``rules.capacity`` says
whether the feature DRAConsumableCapacity is on, and ``rules.fixed`` whether the release is 1.37 or later.
"""

from collections.abc import Mapping

from dragoman_allocator._qualified import full_name, spellings
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.allocation.policy import Amount, CapacityFault, consumed, violates
from dragoman_allocator.allocation.rules import Rules
from dragoman_allocator.allocation.use import DeviceUse
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects import Capacity, RawQuantity


class Amounts:
    """What one request takes of one device's capacities.

    ``taken`` has each capacity's name and the amount in billionths (1n), so that it is an integer. ``recorded`` has the
    same amounts as they go into the result's ``consumedCapacity``. ``limits`` are the device's totals, in the order of
    ``taken``.
    """

    __slots__ = ("_fit_alone", "_limits", "recorded", "taken")

    def __init__(self, taken: list[tuple[str, int]], limits: list[int], recorded: dict[str, RawQuantity]) -> None:
        self.taken = taken
        self.recorded = recorded
        self._limits = limits
        self._fit_alone = all(amount <= limit for (_, amount), limit in zip(taken, limits, strict=True))

    def fit_alone(self) -> bool:
        """Return whether the device has enough when nobody else uses it."""
        return self._fit_alone

    def fit(self, use: DeviceUse) -> bool:
        """Return whether enough capacity is left beside existing allocations and the running search's choices."""
        by_allocations, by_search = use.consumed, use.attempt_consumed
        if not by_allocations and not by_search:
            return self._fit_alone
        return all(
            by_allocations.get(name, 0) + by_search.get(name, 0) + amount <= limit
            for (name, amount), limit in zip(self.taken, self._limits, strict=True)
        )


_NOTHING = Amounts([], [], {})


class Demand:
    """The capacity that a request asks for, with a cache of the resulting amounts on each device."""

    def __init__(self, requests: Mapping[str, RawQuantity | None], rules: Rules, *, passive: bool = False) -> None:
        """``passive``: the device must be large enough, but nothing of it is taken (admin access in 1.38)."""
        self._passive = passive
        # Kubernetes reads null as zero; only a capacity that is not named takes the default or the whole device.
        self._requests = {name: raw if raw is not None else "0" for name, raw in requests.items()}
        self._rules = rules
        self._amounts_by_device: dict[DeviceRecord, Amounts | None] = {}

    def on(self, device: DeviceRecord) -> Amounts | None:
        """Return what is taken of the device; None if it lacks a capacity or its policy forbids the amount.

        Raises ``InvalidInput`` for an amount that makes the scheduler abort the allocation, such as a negative one.
        """
        try:
            return self._amounts_by_device[device]
        except KeyError:
            amounts = self._amounts_by_device[device] = self._resolve(device)
            return amounts

    def _resolve(self, device: DeviceRecord) -> Amounts | None:
        if not self._rules.capacity:
            return _NOTHING

        # From 1.38 on, the keys are full names (``DRIVER/links``), however the device and the request spell them.
        published, driver = device.spec.capacity or {}, device.id[0]
        published_names = spellings(published, driver) if self._rules.since_1_38 else {name: name for name in published}
        capacities = {key: published[name] for key, name in published_names.items()}
        requests = self._by_full_name(capacities, driver) if self._rules.since_1_38 else self._requests

        has_all_requested = capacities.keys() >= requests.keys()
        if not has_all_requested:
            return None
        if self._passive:
            large_enough = all(self._within(key, raw, capacities[key]) for key, raw in requests.items())
            return _NOTHING if large_enough else None

        # A share takes something of every capacity, even of one that the request does not name.
        amounts = {key: self._amount(key, requests.get(key), capacity) for key, capacity in capacities.items()}
        if any(violates(amounts[key], capacity.request_policy, self._rules) for key, capacity in capacities.items()):
            return None
        if not amounts:
            return _NOTHING
        return Amounts(
            taken=[(key, amount.value.nanos) for key, amount in amounts.items()],
            limits=[self._rules.parse(capacity.value).nanos for capacity in capacities.values()],
            recorded={published_names[key]: amount.value.text for key, amount in amounts.items()},
        )

    def _by_full_name(self, capacities: Mapping[str, Capacity], driver: str) -> dict[str, RawQuantity]:
        """Return the requested amounts by full name. Naming one of the device's capacities twice is an error."""
        requests: dict[str, RawQuantity] = {}
        for name, raw in self._requests.items():
            key = full_name(name, driver)
            if key in requests and key in capacities:
                bare = key.partition("/")[2]
                other = bare if name == key else key
                raise CapacityFault(f'capacity "{bare}" requested both as "{name}" and as "{other}"')
            requests[key] = raw
        return requests

    def _within(self, name: str, requested: RawQuantity, capacity: Capacity) -> bool:
        amount = self._rules.parse(requested)
        if amount.sign < 0:
            raise CapacityFault(f'capacity "{name}": capacity value is negative')
        return amount <= self._rules.parse(capacity.value)

    def _amount(self, name: str, requested: RawQuantity | None, capacity: Capacity) -> Amount:
        try:
            amount = consumed(requested, capacity, self._rules)
        except InvalidInput as problem:
            raise CapacityFault(f'capacity "{name}": {problem}') from problem
        if amount.value.sign < 0 and self._rules.fixed:
            raise CapacityFault(f'capacity "{name}": capacity value is negative')
        return amount
