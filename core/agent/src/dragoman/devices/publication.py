"""Decides which of the node's devices are published in ResourceSlices, and why the others are not.

``publication`` takes the devices of all managers and of the ledger. It assigns each to its pool, adds the agent's and
the pool's attributes, fits the device to the API's limits, and spreads the result over slices.

"Pool" has two meanings here. ``PoolConfig`` and ``Decision.pool`` are device pools from the settings, while
``PoolSpec`` is the node's DRA pool with all its slices. A *counter set* is a budget that several devices draw on, such
as the partitions of one card. A slice can name the attribute that gives each such device's *partition type*.
"""

import enum
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import NamedTuple

from dragoman.devices.inventory import MergedInventory, NodeDevice
from dragoman.model.devices.pool_attributes import own_attributes, with_pool_attributes
from dragoman.model.devices.pools import PoolConfig, PoolIndex, assign
from dragoman.model.slices.attributes import with_core_attributes
from dragoman.model.slices.fitting import fit_counter_sets, fit_device
from dragoman.model.slices.limits import Server, SliceWarning, WarningKind, is_qualified_name
from dragoman.model.slices.order import Interleaving
from dragoman.model.slices.slice import Placed, PoolSpec, split
from dragoman.text import bounded
from dragoman_hookspecs import Amendment, CounterSet, Device, Taint

DRAINING = "it is no longer offered; the shares in use keep working"
"""The reason for not publishing a shared device that claims still use, but that the settings no longer offer.

A taint would stop new allocations and keep the device listed, but not every cluster supports device taints.
"""


class Intended(enum.StrEnum):
    """The reasons for not publishing a device that are not a problem."""

    DRAINING = "Draining"
    """See the constant ``DRAINING``."""
    NO_POOL = "NoPool"
    """No device pool takes the device."""
    UNNEEDED = "Unneeded"
    """See ``Amendment.unneeded``."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Decision:
    """Whether and how one device is published."""

    device: Device
    """The device as published, or as discovered if it is not published."""
    manager: str
    pool: str | None = None
    refusal: str = ""
    """Why it is not published, or "" if it is."""
    intended: Intended | None = None
    """Set if the refusal is no problem."""

    @property
    def is_usable(self) -> bool:
        """Whether it is published, or will be as soon as the node needs it."""
        return not self.refusal or self.intended is Intended.UNNEEDED


@dataclass(frozen=True, slots=True, kw_only=True)
class Publication:
    """The pool to publish, a decision for every known device, and warnings."""

    pool: PoolSpec
    decisions: tuple[Decision, ...]
    warnings: tuple[SliceWarning, ...]
    is_complete: bool = True
    """False if a manager's ``amend_devices`` has failed, so that the publication is to be repeated."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Publishing:
    """The inputs from the settings, the API server's version and the node's labels."""

    node: str
    driver: str
    pools: Sequence[PoolConfig] = ()
    interleave: bool = False
    server: Server = field(default_factory=Server)
    labels: Mapping[str, str] = field(default_factory=dict)
    own_pools: Callable[[Device, str], Sequence[PoolConfig]] | None = None
    """Given a device and its manager, returns the pools of the ConfigFragment that the device comes from, if any."""


class _CachedDecision(NamedTuple):
    inputs: object
    decision: Decision
    warnings: Sequence[SliceWarning]


type DecisionCache = dict[str, _CachedDecision]
"""The last decision for each device, by its name."""


def publication(
    rules: Publishing,
    merged: MergedInventory,
    *,
    pinned: Mapping[str, frozenset[str | None]] | None = None,
    taints: Mapping[str, Taint] | None = None,
    cache: DecisionCache | None = None,
    amendments: Mapping[str, Mapping[str, Amendment]] | None = None,
) -> Publication:
    """Decide for every device whether and how it is published.

    ``pinned`` has the device pools in which claims hold a device, which stays in its pool until it is free. ``taints``
    has the taints of unhealthy devices. Both are by device name.

    ``amendments`` has the results of the managers' hook ``amend_devices``, by manager.

    Each prepared or freed claim causes a publication. With the same ``cache`` each time, only the devices that have
    changed are decided again.
    """
    cache = {} if cache is None else cache
    for name in cache.keys() - {item.device.name for item in merged.devices}:
        del cache[name]

    build = _PublicationBuilder(rules, merged, pinned or {}, taints or {})
    decisions = [build.decide(item, cache) for item in merged.devices]
    if amendments:
        decisions = [build.amend(decision, amendments.get(decision.manager, {})) for decision in decisions]

    placed = [build.place(decision) for decision in decisions if not decision.refusal]
    sets = [item for of_manager in build.sets.values() for item in of_manager.values()]
    pool = split(rules.node, placed, sets, Interleaving(rules.driver) if rules.interleave else None)
    return Publication(pool=pool, decisions=tuple(decisions), warnings=tuple(sorted(set(build.warnings))))


class _PublicationBuilder:
    """Decides on the devices of one publication, and collects the warnings."""

    def __init__(
        self,
        rules: Publishing,
        merged: MergedInventory,
        pinned: Mapping[str, frozenset[str | None]],
        taints: Mapping[str, Taint],
    ) -> None:
        self._rules = rules
        self._pools = PoolIndex(rules.pools)
        self._pinned = pinned
        self._taints = taints
        self._shared = merged.shared
        self.warnings: list[SliceWarning] = []
        self.sets = self._counter_sets(merged)
        """The counter sets that can be published, by manager and then by name."""
        self._partition_types = {
            manager: name
            for manager, attribute in sorted(merged.partition_types.items())
            if (name := self._partition_type(manager, attribute))
        }
        """The qualified name of each manager's partition type attribute."""

    def decide(self, item: NodeDevice, cache: DecisionCache) -> Decision:
        """Return the decision for a device, from the cache if its inputs are unchanged."""
        name = item.device.name
        warnings_before = len(self.warnings)
        of_manager = self.sets.get(item.manager), self._partition_types.get(item.manager)
        inputs = (item, self._rules, self._pinned.get(name), self._taints.get(name), of_manager)

        try:
            # A shared device that is held but no longer offered is withdrawn, so that no further claim gets a share.
            if name in self._shared and not item.withheld and not self._is_offered(item):
                return self._refuse(item, DRAINING, Intended.DRAINING)
            if name in cache and cache[name].inputs == inputs:
                self.warnings += cache[name].warnings
            else:
                decision = self._decide(item)
                cache[name] = _CachedDecision(inputs, decision, self.warnings[warnings_before:])
            return cache[name].decision
        except (TypeError, ValueError, AttributeError) as error:
            # A value of the wrong type from a plugin must affect only that device.
            return self._refuse(item, f"its manager returned a value of a wrong type: {error}")

    def _pools_for(self, item: NodeDevice) -> PoolIndex:
        """Return the pools that a device can be in."""
        own = self._rules.own_pools(item.device, item.manager) if self._rules.own_pools else ()
        return PoolIndex(own) if own else self._pools

    def _is_offered(self, item: NodeDevice) -> bool:
        """Return whether the device would be published if it had no holder."""
        return item.seen and not assign(item.device, item.manager, self._pools_for(item)).refusal

    def _decide(self, item: NodeDevice) -> Decision:
        """Assign a device to its pool, add the attributes, and fit it to the API's limits."""
        device, rules = item.device, self._rules
        pools = self._pools_for(item)
        if item.withheld:
            return self._refuse(item, item.withheld)

        assignment = assign(device, item.manager, pools, self._pinned.get(device.name, frozenset()))
        if assignment.ambiguity:
            why = f"{assignment.ambiguity}; {assignment.pool or 'none'} is used"
            self._warn(device.name, "pool", why, WarningKind.SEVERAL_POOLS)
        if assignment.refusal:
            # Having no pool is normal, except for a device that a claim holds.
            is_held = bool(self._pinned.get(device.name))
            return self._refuse(item, assignment.refusal, intended=None if is_held else Intended.NO_POOL)

        pool = pools.by_name.get(assignment.pool or "") or PoolConfig(name="")
        warn = partial(self._warn, device.name)
        attributes = with_core_attributes(
            own_attributes(device), manager=item.manager, pool=assignment.pool, driver=rules.driver, warn=warn
        )
        # What the device costs of the node's own resources, such as CPU. The pool's values override the manager's.
        costs = {**device.node_allocatable, **pool.node_allocatable_resources}
        complete = replace(device, attributes=attributes, node_allocatable=costs)

        fitted = fit_device(
            with_pool_attributes(complete, pool.attributes, labels=rules.labels, driver=rules.driver, warn=warn),
            driver=rules.driver,
            server=rules.server,
            sets=self.sets.get(item.manager, {}),
            first=self._partition_type_names(item.manager),  # These attributes are the last to be dropped.
            taint=self._taints.get(device.name),
        )
        self.warnings += fitted.warnings
        return Decision(
            device=fitted.device or device, manager=item.manager, pool=assignment.pool, refusal=fitted.refusal
        )

    def amend(self, decision: Decision, amendments: Mapping[str, Amendment]) -> Decision:
        """Return the decision with its device's amendment, if there is one and it fits the API's limits."""
        device = decision.device
        amendment = None if decision.refusal else amendments.get(device.name)
        if amendment is None:
            return decision
        if amendment.unneeded:
            return replace(decision, refusal=bounded(amendment.unneeded), intended=Intended.UNNEEDED)

        attributes, capacity = {**amendment.attributes, **device.attributes}, {**amendment.capacity, **device.capacity}
        fitted = fit_device(
            replace(device, attributes=attributes, capacity=capacity),
            driver=self._rules.driver,
            server=self._rules.server,
            sets=self.sets.get(decision.manager, {}),
        )
        if fitted.device and not fitted.warnings:
            return replace(decision, device=fitted.device)
        cause = fitted.warnings[0]
        self._warn(device.name, f"amendment of {decision.manager}", bounded(f"dropped: {cause.what}: {cause.why}"))
        return decision

    def place(self, decision: Decision) -> Placed:
        """Return the device with the partition type attribute that its slice is to name, if any.

        The API requires every device with counters in such a slice to have that attribute, as a string.
        """
        device = decision.device
        wanted = self._partition_types.get(decision.manager)
        if wanted is None or not device.counters:
            return Placed(device=device)
        values = [device.attributes.get(name) for name in self._partition_type_names(decision.manager)]
        if any(isinstance(value, str) for value in values):
            return Placed(device=device, partition_type=wanted)
        self._warn(device.name, "partition type", f"the device has no string attribute {wanted}")
        return Placed(device=device)

    def _counter_sets(self, merged: MergedInventory) -> dict[str, dict[str, CounterSet]]:
        """Return each manager's counter sets, fitted to the API's limits. A name can be used by only one manager."""
        by_manager: dict[str, dict[str, CounterSet]] = {}
        for manager, sets in sorted(merged.counter_sets.items()):
            taken = {name for of_manager in by_manager.values() for name in of_manager}

            def warn(what: str, why: str, manager: str = manager) -> None:
                self._warn("", f"{what} of {manager}", why)

            by_manager[manager] = fit_counter_sets(sets, taken, warn)
        return by_manager

    def _partition_type(self, manager: str, attribute: str) -> str:
        """Return the qualified name of a manager's partition type attribute, or "" if the API would refuse it."""
        name = attribute if "/" in attribute else f"{self._rules.driver}/{attribute}"
        # Unlike in an attribute's own name, the API refuses upper case in the domain of a reference.
        if is_qualified_name(name) and name.rpartition("/")[0].islower():
            return name
        self._warn("", f"partition type of {manager}", f"{attribute!r} cannot be the name of an attribute; dropped")
        return ""

    def _partition_type_names(self, manager: str) -> tuple[str, ...]:
        """Return the names under which a device may have its manager's partition type attribute."""
        name = self._partition_types.get(manager)
        if name is None:
            return ()
        domain, _, bare = name.rpartition("/")
        return (name, bare) if domain == self._rules.driver else (name,)

    def _refuse(self, item: NodeDevice, why: str, intended: Intended | None = None) -> Decision:
        if not intended:
            self._warn(item.device.name, f"not published ({item.manager})", why, WarningKind.WITHHELD)
        return Decision(device=item.device, manager=item.manager, refusal=why, intended=intended)

    def _warn(self, device: str, what: str, why: str, kind: WarningKind = WarningKind.ADJUSTED) -> None:
        self.warnings.append(SliceWarning(device=device, what=what, why=why, kind=kind))
