"""Look up the details for an explanation of why a claim does not fit.

These are who holds a device, which DeviceTaintRule set a taint, and what is left of a counter. *Counters* are amounts
of a pool from which overlapping devices draw, such as the partitions of one card. The allocator itself keeps only
numbers, so the details come from the cluster's original objects.
"""

import bisect
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from dragoman_allocator.allocation import DeviceId
from dragoman_allocator.allocation.counters import CounterLedger
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.allocation.pools import PoolId
from dragoman_allocator.allocation.rules import Rules
from dragoman_allocator.allocation.taints import blocking, rules_for, untolerated
from dragoman_allocator.objects import DeviceTaint, DeviceTaintRule, DeviceToleration, ResourceClaim, ResourceSlice
from dragoman_allocator.pool_status import Holder, holders
from dragoman_allocator.quantity import Quantity, parse


@dataclass(frozen=True, slots=True, kw_only=True)
class Shortage:
    """A counter that would fall below zero if a device were allocated. The amounts are quantities as text."""

    counter_set: str
    counter: str
    needed: str
    left: str
    total: str
    for_ever: bool
    """Whether the device needs more than the total, so that releasing other devices cannot help."""


class Facts:
    """Indexes over a cluster's slices, taint rules and allocated claims."""

    def __init__(
        self,
        slices: Sequence[ResourceSlice],
        taint_rules: Sequence[DeviceTaintRule],
        claims: Iterable[ResourceClaim],
        rules: Rules,
    ) -> None:
        self.rules = rules
        self.slices: dict[PoolId, list[ResourceSlice]] = {}
        self._pools: dict[str | None, set[PoolId]] = {}
        """The pools by node name. Slices without a node name are filed under None."""
        for resource_slice in slices:
            pool_id = resource_slice.spec.driver, resource_slice.spec.pool.name
            self.slices.setdefault(pool_id, []).append(resource_slice)
            self._pools.setdefault(resource_slice.spec.node_name or None, set()).add(pool_id)

        self._taint_rules = taint_rules if rules.taint_rules else ()
        self._holders: dict[DeviceId, list[Holder]] = {}
        self.add(claims)

    def add(self, claims: Iterable[ResourceClaim]) -> None:
        """Record these claims as the holders of their allocated devices."""
        for (driver, pool), held in holders(claims).items():
            for holder in held:
                if not holder.admin_access:
                    of_device = self._holders.setdefault((driver, pool, holder.device), [])
                    bisect.insort(of_device, holder, key=lambda each: (each.claim, each.request))

    def pools(self, node: str) -> list[PoolId]:
        """Return the pools that have a slice for this node or a slice without a node name, sorted."""
        return sorted(self._pools.get(node, set()) | self._pools.get(None, set()))

    def holders(self, device: DeviceId) -> Sequence[Holder]:
        """Return who holds the device or shares of it; admin access holds nothing."""
        return self._holders.get(device, ())

    def taints(
        self, device: DeviceRecord, tolerations: Sequence[DeviceToleration]
    ) -> Iterator[tuple[DeviceTaint, str]]:
        """Yield each taint that the request does not tolerate, with its rule's name, or "" if the driver set it."""
        sources: list[tuple[str, Sequence[DeviceTaint]]] = [("", device.spec.taints or ())]
        for rule in self._taint_rules:
            # ``rules_for`` returns the rule's taint if it concerns the slice. ``fixed`` means Kubernetes 1.37 or later.
            for device_name, taint in rules_for([rule], device.slice, fixed=self.rules.fixed):
                if device_name is None or device_name == device.spec.name:  # None stands for every device
                    sources.append((rule.metadata.name, (taint,)))

        for rule_name, taints in sources:
            for taint in blocking(taints):
                if untolerated((taint,), tolerations):
                    yield taint, rule_name

    def shortages(self, device: DeviceRecord, ledger: CounterLedger) -> list[Shortage]:
        """Return the pool's counters that would be below zero if the device were allocated.

        That includes counters that are already below zero and that the device does not consume, because the scheduler
        rejects the device for those too.
        """
        totals = self._totals(device)
        left = _left(totals, ledger)
        needed: dict[tuple[str, str], Quantity] = {}
        for consumption in device.spec.consumes_counters or ():
            for name, counter in (consumption.counters or {}).items():
                needed[consumption.counter_set, name] = parse(counter.value)

        shortages = []
        for key, total in totals.items():
            amount = needed.get(key, _ZERO)
            if amount > left[key]:
                set_name, counter_name = key
                shortage = Shortage(
                    counter_set=set_name,
                    counter=counter_name,
                    needed=amount.text,
                    left=left[key].text,
                    total=total.text,
                    for_ever=amount > total,
                )
                shortages.append(shortage)
        return shortages

    def _totals(self, device: DeviceRecord) -> dict[tuple[str, str], Quantity]:
        """Return the declared amounts of the counters of the device's pool, by counter set and counter."""
        generation = device.slice.spec.pool.generation
        driver, pool, _ = device.id
        totals = {}
        for resource_slice in self.slices.get((driver, pool), ()):
            if resource_slice.spec.pool.generation != generation:
                continue
            for counter_set in resource_slice.spec.shared_counters or ():
                for name, counter in (counter_set.counters or {}).items():
                    totals[counter_set.name, name] = parse(counter.value)
        return totals


def _left(totals: Mapping[tuple[str, str], Quantity], ledger: CounterLedger) -> dict[tuple[str, str], Quantity]:
    """Return what the allocated devices leave of the counters. ``ledger.charges`` has the devices that consume any."""
    left = dict(totals)
    for other in ledger.charges:
        if other.use.allocated:
            for consumption in other.spec.consumes_counters or ():
                for name, counter in (consumption.counters or {}).items():
                    left[consumption.counter_set, name] -= parse(counter.value)
    return left


_ZERO = parse("0")
