"""Turn claims into the plans on which the search for devices works.

A plan says for each request how many devices it needs, which devices are candidates, and which constraints apply. This
stage also rejects what the scheduler rejects before it searches: an unknown class, a feature that is off, or more
devices than a claim can hold. The order of the checks decides which error is reported.

- A *target* is a request, or one of its subrequests, as the search sees it.
- An *attempt* is one allocation of claims on one node. A ``NodeView`` has that node's pools and devices.
- ``Rules`` has the switches that follow from the cluster's Kubernetes release and feature gates. Kubernetes has three
  allocators: *stable* (the oldest), *incubating* and *experimental*. ``rules.fixed`` means 1.37 or later.
- A ``passive`` target asks for admin access in 1.38 or later, where that takes no capacity or counters.
- An *observer* is an optional callback that is told of every rejected device, and of the ``Check`` that it failed.
"""

from collections.abc import Callable, Mapping
from functools import partial

from dragoman_allocator.allocation.attributes import AttributeTable, DerivedTable, Value
from dragoman_allocator.allocation.capacity import Demand
from dragoman_allocator.allocation.checks import Check, Observer
from dragoman_allocator.allocation.constraints import Constraint, DistinctScalars, DistinctSets, MatchScalar, MatchSets
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.allocation.pools import Condition
from dragoman_allocator.allocation.rules import RESULTS_LIMIT, Implementation, Rules
from dragoman_allocator.allocation.selectors import Expressions, SelectorCache
from dragoman_allocator.allocation.target import AttributeLookup, ClaimPlan, RequestPlan, Target, claim_name
from dragoman_allocator.allocation.view import NodeView
from dragoman_allocator.amounts import wrap64
from dragoman_allocator.cel import Environment
from dragoman_allocator.errors import AllocationFailed, FailedOnNode
from dragoman_allocator.objects import (
    DeviceClass,
    DeviceConstraint,
    DeviceRequest,
    DeviceSelector,
    DeviceSubRequest,
    ExactRequest,
    RawQuantity,
    ResourceClaim,
)
from dragoman_allocator.phrases import Phrase, path
from dragoman_allocator.quantity import parse

type Request = ExactRequest | DeviceSubRequest


class Library:
    """The device classes, and the caches of selectors, demands and attribute values that all attempts share."""

    def __init__(self, classes: Mapping[str, DeviceClass], environment: Environment, rules: Rules) -> None:
        self.classes = classes
        self.rules = rules
        self.selectors = SelectorCache(environment, hide_sharing=rules.stable)
        self._environment = environment
        self._demands: dict[tuple[bool, tuple[tuple[str, str], ...]], Demand] = {}
        self._attributes: dict[str, AttributeTable] = {}
        self._derived: dict[str, DerivedTable] = {}

    def demand(self, requests: Mapping[str, RawQuantity], *, passive: bool = False) -> Demand:
        """Return the cached ``Demand`` for the amounts of capacity that a request asks for.

        Equal amounts that are spelt differently get separate entries, because a result may record the spelling.
        """
        spellings = tuple((name, raw if isinstance(raw, str) else parse(raw).text) for name, raw in requests.items())
        key = passive, spellings
        if key not in self._demands:
            self._demands[key] = Demand(requests, self.rules, passive=passive)
        return self._demands[key]

    def attribute_lookup(self, name: str, derived: Mapping[str, str]) -> AttributeLookup:
        """Return the function that reads the attribute ``name`` of a device.

        ``derived`` has the attributes that the request computes itself, as CEL expressions by name. Such an attribute
        takes precedence over one that the device publishes.
        """
        expression = derived.get(name)
        if expression is None:
            if name not in self._attributes:
                self._attributes[name] = AttributeTable(name, lists=self.rules.lists, strict=self.rules.since_1_38)
            return self._attributes[name].value

        if expression not in self._derived:
            self._derived[expression] = DerivedTable(
                expression, self._environment, lists=self.rules.lists, strict=self.rules.since_1_38
            )
        return partial(self._derived[expression].value, name)


class Preparation:
    """Turns claims into plans for one node."""

    def __init__(self, library: Library, view: NodeView, observer: Observer | None) -> None:
        self._library = library
        self._rules = library.rules
        self._view = view
        self._observer = observer

    def plan(self, index: int, claim: ResourceClaim) -> ClaimPlan:
        """Return the plan for one claim, whose position in the attempt is ``index``. Raises ``AllocationFailed``."""
        name = claim_name(claim)
        plans: list[RequestPlan] = []
        min_devices = 0
        for position, request in enumerate(claim.spec.devices.requests or ()):
            self._refuse_features(name, request)
            plan = RequestPlan(self._targets(index, position, name, request), prioritized=bool(request.first_available))
            plans.append(plan)

            # A request needs at least as many devices as its smallest subrequest. From 1.37 on, the limit is checked
            # after each request, and not only at the end. A count can be as large as 64 bits allow, and the sums wrap
            # around as they do in Go.
            fewest = min(target.needed for target in plan.targets)
            if self._rules.fixed and fewest > wrap64(RESULTS_LIMIT - min_devices):
                raise AllocationFailed(
                    f"adding {fewest} devices exceeds the claim limit of"
                    f" {RESULTS_LIMIT}, with {min_devices} already accounted for",
                    name,
                    f"request {request.name}",
                )
            min_devices = wrap64(min_devices + fewest)

        if min_devices > RESULTS_LIMIT:
            raise AllocationFailed(
                f"number of requested devices {min_devices} exceeds the claim limit of {RESULTS_LIMIT}", name
            )

        self._constrain(name, claim.spec.devices.constraints or (), plans)
        return ClaimPlan(claim, plans)

    def _refuse_features(self, claim: str, request: DeviceRequest) -> None:
        """Raise ``AllocationFailed`` if the request has subrequests or capacity requests while that feature is off."""
        where = claim, f"request {request.name}"
        if request.first_available and not self._rules.prioritized_list:
            raise AllocationFailed("has subrequests, but the DRAPrioritizedList feature is disabled", *where)
        # The oldest allocator does not know capacity requests, so it does not refuse them.
        if self._rules.capacity or self._rules.stable:
            return

        message = "has capacity requests, but the DRAConsumableCapacity feature is disabled"
        if request.exactly is not None and request.exactly.capacity is not None:
            raise AllocationFailed(message, *where)
        for subrequest in request.first_available or ():
            if subrequest.capacity is not None:
                raise AllocationFailed(message, claim, f"subrequest {subrequest.name}")

    def _targets(self, claim_index: int, request_index: int, claim: str, request: DeviceRequest) -> list[Target]:
        """Return one target per subrequest, or a single one for a request without subrequests."""
        build = partial(self._target, claim_index, request_index, claim, of_request=request.name)
        if not request.first_available:
            return [build(request.exactly or ExactRequest(), name=request.name, label=request.name)]
        return [build(sub, name=f"{request.name}/{sub.name}", label=sub.name) for sub in request.first_available]

    def _target(
        self,
        claim_index: int,
        request_index: int,
        claim: str,
        request: Request,
        *,
        name: str,
        of_request: str,
        label: str,
    ) -> Target:
        """Build one target. ``name`` is ``request`` or ``request/subrequest``.

        ``of_request`` is the first part of that name. ``label`` is the last part, which error messages use.
        """
        where = claim, f"request {label}"
        device_class = self._checked_class(where, request)
        capacity = request.capacity.requests if request.capacity is not None else None
        admin = isinstance(request, ExactRequest) and bool(request.admin_access)
        passive = admin and self._rules.since_1_38

        target = Target(
            claim=claim_index,
            request=request_index,
            claim_name=claim,
            name=name,
            of_request=of_request,
            label=label,
            device_class=device_class,
            chain=self._library.selectors.chain(
                of_class=_expressions(device_class.spec.selectors),
                of_request=_expressions(request.selectors),
            ),
            demand=self._library.demand(capacity or {}, passive=passive),
            tolerations=request.tolerations or (),
            admin=admin,
            passive=passive,
            takes_all=request.allocation_mode == "All",
            derived={attribute.name: attribute.expression for attribute in request.derived_attributes or ()},
            observer=self._observer,
        )
        self._set_candidates(target, request)
        return target

    def _checked_class(self, where: tuple[str, str], request: Request) -> DeviceClass:
        """Check that the request is supported, and return its device class. Raises ``AllocationFailed``."""
        derives = self._rules.derived and self._rules.implementation is Implementation.EXPERIMENTAL
        if request.derived_attributes and not derives:
            raise AllocationFailed("cannot handle request with derived attributes, the feature is disabled", *where)
        expressions = _expressions(request.selectors)
        if None in expressions:
            claim, part = where
            index = expressions.index(None)
            raise AllocationFailed(
                "CEL expression empty (unsupported selector type?)", claim, f"{part}, selector #{index}"
            )
        if not self._rules.admin_access and isinstance(request, ExactRequest) and request.admin_access is not None:
            raise AllocationFailed("admin access is requested, but the feature is disabled", *where)

        name = request.device_class_name
        if not name:
            raise AllocationFailed("missing device class name (unsupported request type?)", *where)
        device_class = self._library.classes.get(name)
        if device_class is None:
            raise AllocationFailed(
                f'could not retrieve device class {name}: deviceclass.resource.k8s.io "{name}" not found', *where
            )
        return device_class

    def _set_candidates(self, target: Target, request: Request) -> None:
        """Set how many devices the target needs, and where its candidates come from."""
        if target.takes_all:
            self._find_all(target)
            target.needed = len(target.all_devices)
        elif request.allocation_mode == "ExactCount":
            target.needed = request.count
            # Cached candidates would hide from the observer which devices were rejected on the way.
            target.selection = self._view.selection(target, fresh=self._observer is not None)
        else:
            raise AllocationFailed(f"unsupported count mode {request.allocation_mode}", *target.where)

    def _find_all(self, target: Target) -> None:
        """Collect every matching device for a request with ``allocationMode: All``. All pools must be usable."""
        for pool in self._view.pools:
            if pool.condition is not Condition.USABLE:
                problem = Phrase("resource pool ", path(*pool.id), f" is {pool.condition.value}")
                error = FailedOnNode if self._rules.since_1_38 else AllocationFailed
                raise error(Phrase("asks for all devices, but ", problem), *target.where)

            for device in pool.devices:
                # The verdict is the check that the device fails, or else the capacity that the target would take.
                verdict = self._view.examine(target, device)
                if isinstance(verdict, Check):
                    target.report(device.id, verdict)
                    continue

                # Before 1.37, a device is also left out if other claims use too much of its capacity.
                fits = verdict.fit_alone() if self._rules.fixed else verdict.fit(device.use)
                if fits:
                    target.all_devices.append((device, pool, verdict))
                else:
                    target.report(device.id, Check.CAPACITY_UNFIT)

    def _constrain(
        self, claim: str, constraints: tuple[DeviceConstraint, ...] | list[DeviceConstraint], plans: list[RequestPlan]
    ) -> None:
        """Attach each of a claim's constraints to the targets to which it applies."""
        for number, spec in enumerate(constraints):
            constraint = self._constraint(spec)
            if constraint is None:
                raise AllocationFailed(
                    "empty constraint (unsupported constraint type?)", claim, f"constraint #{number}"
                )
            is_distinct = spec.match_attribute is None
            if is_distinct and self._rules.since_1_38 and not self._rules.capacity:
                message = "has distinctAttribute, but the DRAConsumableCapacity feature is disabled"
                raise AllocationFailed(message, claim, f"constraint #{number}")

            for plan in plans:
                for target in plan.targets:
                    if constraint.applies(target.names):
                        lookup = self._library.attribute_lookup(constraint.attribute, target.derived)
                        if self._rules.locates_errors:
                            lookup = partial(_located, lookup, target.where)
                        target.constraints.append((constraint, lookup))

    def _constraint(self, spec: DeviceConstraint) -> Constraint | None:
        """Return the object that checks a constraint, or None if this allocator does not know its kind."""
        # With ``rules.lists`` (DRAListTypeAttributes), every attribute is compared as a set of values.
        kind: Callable[[str, list[str]], Constraint]
        if spec.match_attribute is not None:
            kind = MatchSets if self._rules.lists else MatchScalar
            return kind(spec.match_attribute, spec.requests or [])
        if spec.distinct_attribute is not None and not self._rules.stable:
            kind = DistinctSets if self._rules.lists else DistinctScalars
            return kind(spec.distinct_attribute, spec.requests or [])
        return None


def _located(lookup: AttributeLookup, where: tuple[str, str], device: DeviceRecord) -> Value | None:
    """Look up an attribute, and add the claim and the request to any error."""
    try:
        return lookup(device)
    except AllocationFailed as error:
        raise AllocationFailed(error.reason.phrase(), *where) from error


def _expressions(selectors: list[DeviceSelector] | None) -> Expressions:
    """Return each selector's CEL expression, with None for a selector that has none."""
    return tuple(None if selector.cel is None else selector.cel.expression for selector in selectors or ())
