"""``Allocator``, the entry point for computing which devices the Kubernetes scheduler would allocate to claims.

It caches what is the same for every *attempt* (one call of ``allocate``), such as pools and selector results, and
tracks what existing claims hold. An attempt turns the claims into *plans*, which say what each request needs. It then
searches the node's devices, and builds each claim's ``status.allocation`` from the solution.

``Features`` is the cluster's Kubernetes release and its feature gates, and ``Rules`` has the switches that follow from
them. An ``Observer`` is an optional callback that is told why each device was rejected.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from functools import cache

from dragoman_allocator._saturating import parse
from dragoman_allocator.allocation.checks import Observer
from dragoman_allocator.allocation.devices import Catalog
from dragoman_allocator.allocation.pools import PoolBuilder
from dragoman_allocator.allocation.prepare import Library, Preparation
from dragoman_allocator.allocation.result import ShareIds, build, new_share_id
from dragoman_allocator.allocation.rules import Rules
from dragoman_allocator.allocation.search import Search
from dragoman_allocator.allocation.target import ClaimPlan
from dragoman_allocator.allocation.use import AllocatedState
from dragoman_allocator.allocation.view import NodeView
from dragoman_allocator.cel import Environment
from dragoman_allocator.errors import AllocationFailed, FailedOnNode
from dragoman_allocator.features import Features
from dragoman_allocator.objects import (
    AllocationResult,
    DeviceClass,
    DeviceTaintRule,
    Node,
    ResourceClaim,
    ResourceSlice,
)
from dragoman_allocator.quoting import quoted


@cache
def _environment(features: Features) -> Environment:
    # Shared between allocators, so that the next one reuses the compiled expressions, which are mostly the same.
    return Environment(features, stored=True)


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of ``Allocator.allocate``."""

    results: list[AllocationResult] | None
    """One allocation per claim, or None if the claims do not fit."""
    steps: int
    """How many steps the search took."""


class Allocator:
    """Computes what the scheduler would allocate (KEP-4381 and its follow-ups, as in the release of ``features``).

    Slices, classes and rules are fixed; allocations change with ``assume`` and ``forget``. Not thread-safe.
    """

    def __init__(
        self,
        slices: Sequence[ResourceSlice],
        classes: Iterable[DeviceClass],
        taint_rules: Sequence[DeviceTaintRule] = (),
        allocated_claims: Iterable[ResourceClaim] = (),
        features: Features | None = None,
        *,
        share_ids: ShareIds = new_share_id,
    ) -> None:
        """Index the cluster's objects, which must have the API server's defaults filled in.

        ``share_ids`` generates the IDs of new shares of devices. Raises ``InvalidInput`` for a claim's invalid
        quantity.
        """
        features = features or Features()
        self._rules = Rules.of(features)
        self._share_ids = share_ids

        self.allocated = AllocatedState(capacity=self._rules.capacity, full_names=self._rules.since_1_38)
        self._invalid: dict[tuple[str, str], str] = {}
        """The error for each allocated claim that has a negative consumed capacity, by namespace and name."""
        for claim in allocated_claims:
            if claim.status.allocation is not None:
                self.assume(claim, claim.status.allocation)

        catalog = Catalog(slices, taint_rules, self.allocated, self._rules)
        self._pools = PoolBuilder(catalog, self._rules)
        by_name = {device_class.metadata.name: device_class for device_class in classes}
        self.library = Library(by_name, _environment(features), self._rules)
        """The device classes, and the caches of selector results and attribute values."""
        self._views: dict[tuple[str, frozenset[tuple[str, str]]], NodeView] = {}

    def assume(self, claim: ResourceClaim, result: AllocationResult) -> None:
        """Count a claim's allocation as in use. Raises ``InvalidInput`` for an invalid quantity."""
        self.allocated.add(result.devices.results or ())
        if self._rules.since_1_38 and self._rules.capacity:
            error = _negative_capacity(claim, result)
            if error:
                self._invalid[claim.metadata.namespace, claim.metadata.name] = error

    def forget(self, claim: ResourceClaim, result: AllocationResult) -> None:
        """Undo ``assume``. Raises ``InvalidInput`` for an invalid quantity."""
        self.allocated.remove(result.devices.results or ())
        self._invalid.pop((claim.metadata.namespace, claim.metadata.name), None)

    def _check_state(self) -> None:
        """Raise ``AllocationFailed`` if any allocated claim has a negative consumed capacity.

        In 1.38, one such claim makes every allocation fail, whichever devices it concerns.
        """
        if self._invalid:
            others = len(self._invalid) - 1
            more = f" (and {others} more claims with invalid consumed capacity)" if others else ""
            raise AllocationFailed(min(self._invalid.values()) + more)

    def plan(
        self, claims: Sequence[ResourceClaim], node: Node, observer: Observer | None = None
    ) -> tuple[NodeView, list[ClaimPlan]]:
        """Prepare the claims for a search on one node. Raises ``AllocationFailed``."""
        self._check_state()
        view = self._view(node)
        preparation = Preparation(self.library, view, observer)
        return view, [preparation.plan(index, claim) for index, claim in enumerate(claims)]

    def allocate(
        self,
        claims: Sequence[ResourceClaim],
        node: Node,
        observer: Observer | None = None,
        *,
        steps_limit: int | None = None,
        give_up: Callable[[], bool] | None = None,
    ) -> Outcome:
        """Find devices for all claims together on one node, without marking them as in use.

        The library has no clock, so ``give_up`` is polled every few thousand steps to implement a timeout. Raises
        ``FailedOnNode`` for a problem of this node, ``AllocationFailed`` for a problem that would occur on every node,
        and ``TooManySteps`` if the search exceeds ``steps_limit`` or ``give_up`` returns True.
        """
        view, plans = self.plan(claims, node, observer)
        search = Search(node, plans, self._rules, limit=steps_limit, give_up=give_up)
        solutions = search.run()
        if solutions is None:
            # The scheduler reports an invalid pool only if the other pools cannot satisfy the claims.
            if view.has_invalid_pool:
                raise FailedOnNode("invalid resource pools were encountered")
            return Outcome(None, search.steps)

        results = [
            build(claim, solution, node, self._rules, self._share_ids)
            for claim, solution in zip(claims, solutions, strict=True)
        ]
        return Outcome(results, search.steps)

    def _view(self, node: Node) -> NodeView:
        """Return the node's pools and devices, cached by its name and labels, on which node selectors depend."""
        key = (node.metadata.name, frozenset((node.metadata.labels or {}).items()))
        view = self._views.get(key)
        if view is None:
            view = self._views[key] = NodeView(node, self._pools.gather(node))
        return view


def _negative_capacity(claim: ResourceClaim, allocation: AllocationResult) -> str | None:
    """Return the error message for the first negative consumed capacity of an allocation, or None."""
    for result in allocation.devices.results or ():
        for name, raw in sorted((result.consumed_capacity or {}).items()):
            if (amount := parse(raw)).sign < 0:
                device = f"{result.driver}/{result.pool}/{result.device}"
                subject = f"claim {claim.metadata.namespace}/{claim.metadata.name}, device {device}"
                return f"{subject}: consumed capacity {quoted(name)} must not be negative, got {amount}"
    return None
