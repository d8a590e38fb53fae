"""Try one pod on one node, as the scheduler's DynamicResources plugin does. ``Cluster.try_pod`` is the entry point.

The plugin has three steps. PreFilter finds the pod's claims and checks what does not depend on the node. Filter
allocates the claims on the node, and checks that the node has the cpu and memory that the devices take. Reserve keeps
the allocations, and never fails here. Status codes and messages are the scheduler's.

A device may stand for some of the node's cpu or memory (a *mapping*), or cost some as overhead. These amounts are the
pod's *charges*. The *extended claim* is the one that the scheduler generates for a pod that requests devices as an
extended resource, such as ``example.com/nic: 2``.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum

from dragoman_allocator.accounting import fits, footprint
from dragoman_allocator.accounting.binding import binding_is_lost
from dragoman_allocator.accounting.charges import (
    AllocatedClaim,
    UnknownCharge,
    charged,
    charges,
    charges_by_request,
    contributes,
)
from dragoman_allocator.accounting.devices import ChargingDevices, Devices
from dragoman_allocator.accounting.extended import ExtendedClasses, Unfit, claim_on_node, former_claim, new_claim
from dragoman_allocator.accounting.pods import Claims, UnusableClaim, names_in_use
from dragoman_allocator.allocation import Allocator, node_selectors
from dragoman_allocator.allocation.node_match import selector_matches
from dragoman_allocator.errors import AllocationFailed, FailedOnNode, TooManySteps
from dragoman_allocator.features import Features
from dragoman_allocator.objects import (
    AllocationResult,
    DeviceClass,
    DeviceRequest,
    DeviceResult,
    Node,
    Pod,
    ResourceClaim,
    ResourceSlice,
)
from dragoman_allocator.objects.pods import NodeAllocatableClaimStatus

_EXTRA_RESOURCES = "DRAExtraNodeAllocatableResources"
"""The feature that, from Kubernetes 1.38 on, a node must declare before it gets pods with charges."""


class Code(StrEnum):
    """The scheduler's status codes that the plugin can return."""

    SUCCESS = "Success"
    SKIP = "Skip"
    """The pod needs no devices, so the plugin has nothing to do."""
    UNSCHEDULABLE = "Unschedulable"
    """The pod does not fit now, but might if other pods were removed."""
    UNRESOLVABLE = "UnschedulableAndUnresolvable"
    """The pod does not fit, and removing other pods would not help."""
    ERROR = "Error"


@dataclass(frozen=True, slots=True)
class Status:
    """The result of one scheduling step."""

    code: Code = Code.SUCCESS
    reasons: tuple[str, ...] = ()

    @property
    def good(self) -> bool:
        """Whether the pod goes on to the next step."""
        return self.code is Code.SUCCESS


@dataclass(slots=True)
class Attempt:
    """The result of trying a pod on a node. Steps that were not reached are None."""

    pre_filter: Status
    filter: Status | None = None
    reserve: Status | None = None
    allocations: dict[str, AllocationResult] = field(default_factory=dict)
    """The new allocations that Reserve keeps, by claim UID."""
    statuses: list[NodeAllocatableClaimStatus] | None = None
    """What the claims add to the pod (see ``charged``), or None if that was not computed."""


class _Stopped(Exception):
    """Raised to end a step with a status other than success."""

    def __init__(self, code: Code, *reasons: str) -> None:
        super().__init__(*reasons)
        self.status = Status(code, reasons)


@dataclass(frozen=True, slots=True, kw_only=True)
class Cluster:
    """The scheduler's view of a cluster. ``allocator`` must already count the allocations of ``claims``."""

    claims: Claims
    classes: Sequence[DeviceClass]
    slices: Sequence[ResourceSlice]
    allocator: Allocator
    features: Features
    now: datetime

    def try_pod(
        self, pod: Pod, node: Node, pods: Sequence[Pod] = (), *, give_up: Callable[[], bool] | None = None
    ) -> Attempt:
        """Try a pod on a node that runs ``pods``. The search for devices ends when ``give_up`` returns True."""
        return _Trial(self, pod, node, pods, give_up).run()


class _Trial:
    """The state of one ``Cluster.try_pod`` call, which the steps pass on to each other."""

    def __init__(
        self, cluster: Cluster, pod: Pod, node: Node, pods: Sequence[Pod], give_up: Callable[[], bool] | None
    ) -> None:
        self._cluster = cluster
        self._pod = pod
        self._node = node
        self._pods = pods
        self._give_up = give_up
        self._checks_charges = cluster.features.on("DRANodeAllocatableResources")
        """Whether the charges of devices are checked against the node's cpu and memory."""
        self._since_1_38 = cluster.features.since("1.38")
        self._class_names = {device_class.metadata.name for device_class in cluster.classes}
        self._extended = ExtendedClasses(cluster.classes if cluster.features.on("DRAExtendedResource") else ())

        self._extended_claim: ResourceClaim | None = None
        self._claims: list[tuple[str, ResourceClaim]] = []
        """The claims in the pod's spec, each with the name that the pod has for it."""
        self._to_allocate: list[ResourceClaim] = []
        self._charged_allocations: dict[str, AllocationResult] = {}
        """The new allocations from which the charges are computed, by claim UID."""
        self._reserved_allocations: dict[str, AllocationResult] = {}
        """The new allocations that Reserve keeps. They differ from the above only if the pod names a claim twice."""
        self._statuses: list[NodeAllocatableClaimStatus] | None = None

    def run(self) -> Attempt:
        attempt = Attempt(self._run_step(self._pre_filter))
        if attempt.pre_filter.good:
            attempt.filter = self._run_step(self._filter)
            if attempt.filter.good:
                attempt.reserve = Status()
                attempt.allocations = self._reserved_allocations
                attempt.statuses = self._statuses
        return attempt

    @staticmethod
    def _run_step(step: Callable[[], None]) -> Status:
        try:
            step()
        except _Stopped as stopped:
            return stopped.status
        return Status()

    def _pre_filter(self) -> None:
        """Find the pod's claims, and run the checks that do not depend on the node. Raises ``_Stopped``."""
        try:
            self._claims = self._cluster.claims.of_pod(self._pod)
        except UnusableClaim as error:
            raise _Stopped(Code.UNRESOLVABLE, str(error)) from error

        if self._extended.wanted_by(self._pod):
            self._extended_claim = former_claim(self._pod, self._cluster.claims) or new_claim(self._pod)
        if not self._claims and self._extended_claim is None:
            raise _Stopped(Code.SKIP)

        self._to_allocate = [claim for _, claim in self._claims if claim.status.allocation is None]
        for _, claim in self._claims:
            self._check_claim(claim)

        # From 1.38 on, any allocated claim with a negative consumed capacity makes every new allocation fail.
        will_allocate = self._to_allocate or self._extended_claim is not None
        if self._since_1_38 and will_allocate:
            try:
                self._cluster.allocator._check_state()  # noqa: SLF001 - internal to the library
            except AllocationFailed as error:
                raise _Stopped(Code.ERROR, f"gather allocation state: {error}") from error

    def _check_claim(self, claim: ResourceClaim) -> None:
        """End the step if a pending claim names an unknown class, or an allocated one has an invalid node selector."""
        if claim.status.allocation is None:
            for request in claim.spec.devices.requests or ():
                self._check_classes(claim, request)
        elif selector := claim.status.allocation.node_selector:
            message = node_selectors.problem(selector)
            if message:
                raise _Stopped(Code.ERROR, message)

    def _check_classes(self, claim: ResourceClaim, request: DeviceRequest) -> None:
        if request.exactly is not None:
            self._check_class(request.name, request.exactly.device_class_name)
        elif not request.first_available:
            raise _Stopped(Code.UNRESOLVABLE, f"{_about(claim, request)}: unknown request type")
        elif not self._cluster.features.on("DRAPrioritizedList"):
            why = "has subrequests, but the DRAPrioritizedList feature is disabled"
            raise _Stopped(Code.UNRESOLVABLE, f"{_about(claim, request)}: {why}")
        else:
            for sub in request.first_available:
                self._check_class(f"{request.name}/{sub.name}", sub.device_class_name)

    def _check_class(self, request: str, name: str) -> None:
        if not name:
            raise _Stopped(Code.ERROR, f"request {request}: unsupported request type")
        if name not in self._class_names:
            raise _Stopped(Code.UNRESOLVABLE, f"request {request}: device class {name} does not exist")

    def _filter(self) -> None:
        """Allocate the pending claims on the node, and check that the pod fits there. Raises ``_Stopped``."""
        has_extended_claim = self._add_extended_claim()
        if not has_extended_claim and not self._claims:
            return

        # An allocated claim that is unusable on this node is reported last, so errors of the other checks come first.
        # From 1.38 on, the charges are not checked in that case.
        unavailable = [claim for _, claim in self._claims if self._is_unavailable(claim)]
        if self._to_allocate:
            self._allocate()
        skips_charges = self._since_1_38 and unavailable
        if self._checks_charges and not skips_charges:
            self._check_charges()
        if unavailable:
            raise _Stopped(Code.UNRESOLVABLE, "resourceclaim not available on the node")

    def _add_extended_claim(self) -> bool:
        """Add the claim for extended resources to those to allocate, if it is needed. Return whether it was added."""
        extended_claim = self._extended_claim
        if extended_claim is None:
            return False
        # A claim that already has requests is left over from an earlier attempt.
        if extended_claim.spec.devices.requests is not None:
            raise _Stopped(Code.UNRESOLVABLE, "cannot schedule extended resource claim")

        try:
            claim, is_needed = claim_on_node(extended_claim, self._pod, self._node, self._extended)
        except Unfit as error:
            raise _Stopped(Code.UNRESOLVABLE, str(error)) from error
        # If the pod has other claims, the scheduler allocates this one too, even without requests.
        if self._claims or is_needed:
            self._to_allocate.append(claim)
            return True
        return False

    def _is_unavailable(self, claim: ResourceClaim) -> bool:
        """Return whether an allocated claim cannot be used on this node. ``_refuse_sharing`` may also end the step."""
        allocation = claim.status.allocation
        if allocation is None:
            return False
        selector = allocation.node_selector
        if selector is not None and not selector_matches(selector, self._node):
            return True
        node_can_skip = "DRAOptionalNodeOperations" in (self._node.status.declared_features or ())
        if _skips_operations(allocation) and not node_can_skip:
            return True

        features = self._cluster.features
        checks_binding = features.on("DRADeviceBindingConditions") and features.on("DRAResourceClaimDeviceStatus")
        binding_failed_or_late = checks_binding and binding_is_lost(claim, self._cluster.now)
        if self._checks_charges:
            self._refuse_sharing(claim, allocation)
        return binding_failed_or_late

    def _refuse_sharing(self, claim: ResourceClaim, allocation: AllocationResult) -> None:
        """End the step if another pod uses the claim and one of its devices maps node resources."""
        reserved = claim.status.reserved_for or ()
        if not reserved:
            return
        # A claim that is reserved for this pod is not shared. From 1.38 on, that is not enough: no other pod on the
        # node may use the claim.
        if any(consumer.uid == self._pod.metadata.uid for consumer in reserved):
            is_shared = self._since_1_38 and self._is_used_by_others(claim)
        else:
            is_shared = True
        if is_shared and self._maps(allocation.devices.results or ()):
            raise _Stopped(
                Code.UNRESOLVABLE,
                f"node allocatable resource claim {claim.metadata.name} has a mapped device and cannot be shared "
                "across pods",
            )

    def _is_used_by_others(self, claim: ResourceClaim) -> bool:
        return any(
            name == claim.metadata.name
            for pod in self._pods
            if pod.metadata.uid != self._pod.metadata.uid and pod.metadata.namespace == claim.metadata.namespace
            for name, _ in names_in_use(pod)
        )

    def _maps(self, results: Sequence[DeviceResult]) -> bool:
        """Return whether one of the results' devices has a mapping to node resources."""
        if not self._since_1_38:
            return contributes(results, Devices(self._cluster.slices), mapped=True)

        devices = ChargingDevices(self._cluster.slices, results)
        for result in results:
            device = devices.find(result)
            if device is None:
                continue
            if any(resource.mapping is not None for resource in (device.node_allocatable_resources or {}).values()):
                return True
        return False

    def _allocate(self) -> None:
        try:
            results = self._cluster.allocator.allocate(self._to_allocate, self._node, give_up=self._give_up).results
        except TooManySteps as error:
            why = f"node {self._node.metadata.name}: timed out trying to allocate devices"
            raise _Stopped(Code.ERROR, why) from error
        except FailedOnNode as error:
            raise _Stopped(Code.UNRESOLVABLE, str(error)) from error
        except AllocationFailed as error:
            raise _Stopped(Code.ERROR, str(error)) from error
        if results is None:
            raise _Stopped(Code.UNRESOLVABLE, "cannot allocate all claims")

        for claim, result in zip(self._to_allocate, results, strict=True):
            # A pod may name one claim twice: the scheduler takes the first allocation, and charges for the last.
            self._reserved_allocations.setdefault(claim.metadata.uid, result)
            self._charged_allocations[claim.metadata.uid] = result

    def _check_charges(self) -> None:
        """Check that the pod, with what its claims add, fits its own pod-level resources and the node."""
        try:
            statuses = self._charges()
        except UnknownCharge as error:
            raise _Stopped(Code.ERROR, str(error)) from error
        if statuses is None:
            return

        features = self._cluster.features
        pod = charged(self._pod, statuses, features)  # a copy with the charges in its status
        needed = footprint.pod_requests(pod, claims=True)
        # The pod's own ``spec.resources``, if it has any, must cover its containers and its charges.
        if message := fits.budget_fault(pod):
            raise _Stopped(Code.UNRESOLVABLE, message)
        # ``unresolvable``: the node would be too small even without its other pods.
        missing, unresolvable = fits.shortages(self._node, self._pods, needed, claims=True, features=features)
        if missing:
            raise _Stopped(Code.UNRESOLVABLE if unresolvable else Code.UNSCHEDULABLE, *missing)
        # If there are no charges and nothing was allocated, the result is None and not an empty list.
        self._statuses = statuses if statuses or self._to_allocate else None

    def _charges(self) -> list[NodeAllocatableClaimStatus] | None:
        """Return what each claim adds to the pod, or None if no device has node resources."""
        claims = self._allocated()
        if not self._since_1_38:
            devices = Devices(self._cluster.slices, self._node)
            is_charged = any(contributes(claim.results, devices) for claim in claims)
            return charges(self._pod, claims, devices) if is_charged else None

        # In 1.38, ``charging.find`` returns a result's device only if that device has node resources.
        results = [result for claim in claims for result in claim.results]
        charging = ChargingDevices(self._cluster.slices, results)
        if not any(map(charging.find, results)):
            return None
        if _EXTRA_RESOURCES not in (self._node.status.declared_features or ()):
            needs = "requires a kubelet with the DRANodeAllocatableResources feature gate enabled"
            raise _Stopped(Code.UNRESOLVABLE, f"node does not declare the {_EXTRA_RESOURCES} feature ({needs})")
        return charges_by_request(self._pod, claims, charging)

    def _allocated(self) -> list[AllocatedClaim]:
        """Return each of the pod's claims once, with its new or existing allocation."""
        names: dict[str, list[str]] = {}
        claims: dict[str, ResourceClaim] = {}
        for name, claim in self._claims:
            names.setdefault(claim.metadata.uid, []).append(name)
            claims[claim.metadata.uid] = claim
        for claim in self._to_allocate:
            claims.setdefault(claim.metadata.uid, claim)
        return [
            AllocatedClaim(claim, self._charged_allocations.get(uid, claim.status.allocation), names.get(uid, ()))
            for uid, claim in claims.items()
        ]


def _about(claim: ResourceClaim, request: DeviceRequest) -> str:
    return f"resource claim {claim.metadata.namespace}/{claim.metadata.name}, request {request.name}"


def _skips_operations(allocation: AllocationResult) -> bool:
    """Return whether a device has ``skipNodeOperations``, with which the kubelet does not call its driver."""
    return any(result.skip_node_operations for result in allocation.devices.results or ())
