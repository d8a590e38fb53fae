"""Compute how much of a node's cpu, memory and huge pages each of a pod's claims takes (KEP-5517).

A device declares this in ``nodeAllocatableResources``: a *mapping* is an amount that the device stands for, and an
*overhead* is an extra cost per pod or per container. Either is a *charge*, which is added to the resources of the pod
that uses the device. The sums per claim have the form of a pod's ``status.nodeAllocatableResourceClaimStatuses``.

A *result* is one allocated device of a claim. ``charges`` follows Kubernetes up to 1.37, and ``charges_by_request``
follows 1.38. The first finds a result's device in the ResourceSlices with ``Devices``, which raises ``DeviceGone`` if
there is none. The second uses ``ChargingDevices``, which returns None instead, also for a device without charges.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from msgspec.structs import replace

from dragoman_allocator import quantity
from dragoman_allocator._qualified import full_name, spellings
from dragoman_allocator.accounting import _extra, extended, lists
from dragoman_allocator.accounting.devices import ChargingDevices, DeviceGone, Devices
from dragoman_allocator.accounting.footprint import all_containers
from dragoman_allocator.accounting.lists import Amounts
from dragoman_allocator.errors import AllocatorError
from dragoman_allocator.features import Features
from dragoman_allocator.objects import AllocationResult, Device, DeviceResult, Pod, RawQuantity, ResourceClaim
from dragoman_allocator.objects.pods import ClaimMapping, ClaimOverhead, NodeAllocatableClaimStatus
from dragoman_allocator.objects.slices import NodeAllocatableMapping, NodeAllocatableOverhead
from dragoman_allocator.quantity import Quantity

_ONE = quantity.parse("1")


class UnknownCharge(AllocatorError):
    """What a claim adds cannot be known: a device is gone, or its result lacks the capacity that is counted."""


@dataclass(frozen=True, slots=True)
class AllocatedClaim:
    """One of a pod's claims, with the allocation that it has or would get."""

    claim: ResourceClaim
    allocation: AllocationResult | None
    names: Sequence[str]
    """The names under which the pod lists the claim in ``spec.resourceClaims``."""

    @property
    def results(self) -> Sequence[DeviceResult]:
        """The allocated devices."""
        if self.allocation is None:
            return ()
        return self.allocation.devices.results or ()


def charges(pod: Pod, claims: Iterable[AllocatedClaim], devices: Devices) -> list[NodeAllocatableClaimStatus]:
    """Return what each claim adds to the pod, sorted by claim name. Claims that add nothing are left out.

    A claim adds something only if one of its devices is found and has ``nodeAllocatableResources``. Raises
    ``UnknownCharge``.
    """
    statuses = [_claim_status(pod, claim, devices) for claim in claims if contributes(claim.results, devices)]
    return _sorted_by_claim(statuses)


def charged(pod: Pod, statuses: list[NodeAllocatableClaimStatus] | None, features: Features | None = None) -> Pod:
    """Return the pod with its claims' node resources in its status, in the field that the release has for them."""
    if features is not None and features.since("1.38"):
        entries = _extra.entries(pod, statuses or ()) or None
        return replace(pod, status=replace(pod.status, extra_node_allocatable_resources=entries))
    return replace(pod, status=replace(pod.status, node_allocatable_resource_claim_statuses=statuses))


def contributes(results: Iterable[DeviceResult], devices: Devices, *, mapped: bool = False) -> bool:
    """Return whether one of the results' devices has node resources. With ``mapped``, only a mapping counts."""
    for result in results:
        try:
            resources = devices.find(result).node_allocatable_resources
        except DeviceGone:
            continue
        if not resources:
            continue
        if not mapped or any(resource.mapping is not None for resource in resources.values()):
            return True
    return False


def charges_by_request(
    pod: Pod, claims: Iterable[AllocatedClaim], devices: ChargingDevices
) -> list[NodeAllocatableClaimStatus]:
    """Return ``charges`` as in 1.38, where a container pays only for the requests that it names.

    A claim has one entry for each set of containers. Raises ``UnknownCharge``.
    """
    statuses = []
    for claim in claims:
        metadata = claim.claim.metadata
        sums_by_containers: defaultdict[tuple[str, ...], _Sums] = defaultdict(partial(_Sums, since_1_38=True))
        for result in claim.results:
            if (device := devices.find(result)) is not None:
                subject = f"claim {metadata.namespace}/{metadata.name}, device {result.device}"
                containers = _users_of_request(pod, claim, result.request)
                sums_by_containers[containers].add(device, result, subject)
        statuses += [sums.status(metadata.name, list(containers)) for containers, sums in sums_by_containers.items()]
    return _sorted_by_claim(statuses)


def _sorted_by_claim(statuses: Iterable[NodeAllocatableClaimStatus | None]) -> list[NodeAllocatableClaimStatus]:
    present = [status for status in statuses if status is not None]
    return sorted(present, key=lambda status: status.resource_claim_name)


def _users_of_request(pod: Pod, claim: AllocatedClaim, request: str) -> tuple[str, ...]:
    """Return the sorted names of the containers that use one request of a claim."""
    # No container names the claim that the scheduler generates for extended resources, such as ``example.com/nic: 2``.
    if claim.claim.metadata.name == extended.CLAIM_NAME:
        return tuple(sorted(extended.request_users(pod, claim.claim)[request]))
    # A reference without a request means the whole claim. ``request`` may be ``request/subrequest``.
    users = {
        container.name
        for container in all_containers(pod)
        for reference in container.resources.claims or ()
        if reference.name in claim.names and reference.request in ("", request.partition("/")[0])
    }
    return tuple(sorted(users))


@dataclass(slots=True)
class _Sums:
    """The charges of several devices, summed per resource. The methods' ``about`` names the device in errors."""

    since_1_38: bool = False
    mapping: Amounts = field(default_factory=dict)
    overhead: dict[str, tuple[Quantity | None, Quantity | None]] = field(default_factory=dict)
    """For each resource, the overhead per pod and per container."""

    def add(self, device: Device, result: DeviceResult, about: str) -> None:
        for name, resource in (device.node_allocatable_resources or {}).items():
            if resource.mapping is not None:
                self.add_mapping(name, resource.mapping, result, about)
            if resource.overhead is not None:
                self.add_overhead(name, resource.overhead)

    def status(self, claim: str, containers: list[str]) -> NodeAllocatableClaimStatus | None:
        if not self.mapping and not self.overhead:
            return None
        return NodeAllocatableClaimStatus(
            resource_claim_name=claim,
            containers=containers,
            mapping=[ClaimMapping(name=name, quantity=total) for name, total in sorted(self.mapping.items())],
            overhead=_overheads(self.overhead),
        )

    def add_mapping(self, name: str, mapping: NodeAllocatableMapping, result: DeviceResult, about: str) -> None:
        """Add what a device stands for of the resource ``name``.

        That is either the consumed amount of one of its capacities times a multiplier, or a fixed amount per device.
        """
        if mapping.capacity_key:
            if result.consumed_capacity is None:
                raise UnknownCharge(
                    f"{about}: ConsumedCapacity is nil, but Capacity key '{mapping.capacity_key}' is set in "
                    f"NodeAllocatableResources for resource {name}"
                )

            key = mapping.capacity_key
            if self.since_1_38:
                # The mapping and the result may spell the capacity differently: with or without the driver's domain.
                key = spellings(result.consumed_capacity, result.driver).get(full_name(key, result.driver), key)
            if key in result.consumed_capacity:
                consumed = quantity.parse(result.consumed_capacity[key])
                amount = _times(consumed, mapping.capacity_multiplier)
                if self.since_1_38:
                    _refuse_negative(consumed, f"{about}: ConsumedCapacity for capacity key '{mapping.capacity_key}'")
                    _refuse_negative(amount, f"{about}: computed node-allocatable footprint for resource {name}")
                lists.charge(self.mapping, name, amount)
        elif mapping.device_multiplier is not None:
            lists.charge(self.mapping, name, quantity.parse(mapping.device_multiplier))

    def add_overhead(self, name: str, overhead: NodeAllocatableOverhead) -> None:
        if overhead.per_pod is None and overhead.per_container is None:
            return
        per_pod, per_container = self.overhead.get(name, (None, None))
        self.overhead[name] = _plus(per_pod, overhead.per_pod), _plus(per_container, overhead.per_container)


def _claim_status(pod: Pod, claim: AllocatedClaim, devices: Devices) -> NodeAllocatableClaimStatus | None:
    """Sum up the charges of one claim's devices, as before 1.38. Return None if there are none."""
    metadata, sums = claim.claim.metadata, _Sums()
    for result in claim.results:
        subject = f"claim {metadata.namespace}/{metadata.name}, device {result.device}"
        try:
            device = devices.find(result)
        except DeviceGone as gone:
            raise UnknownCharge(f"{subject}, driver {result.driver}: {gone}") from gone
        sums.add(device, result, subject)
    return sums.status(metadata.name, _users_of_claim(pod, claim.names))


def _refuse_negative(amount: Quantity, what: str) -> None:
    if amount.sign < 0:
        raise UnknownCharge(f"{what} must not be negative, got {amount}")


def _overheads(sums: Mapping[str, tuple[Quantity | None, Quantity | None]]) -> list[ClaimOverhead]:
    return [
        ClaimOverhead(
            name=name,
            per_pod=per_pod,
            per_container=per_container,
        )
        for name, (per_pod, per_container) in sorted(sums.items())
    ]


def _users_of_claim(pod: Pod, names: Sequence[str]) -> list[str]:
    """Name the container of each reference to the claim; init containers first, one entry for each reference."""
    containers = all_containers(pod)
    return [
        container.name
        for container in containers
        for reference in container.resources.claims or ()
        if reference.name in names
    ]


def _times(amount: Quantity, factor: RawQuantity | None) -> Quantity:
    if factor is None:
        return amount
    multiplier = quantity.parse(factor)
    return amount if multiplier == _ONE else amount * multiplier


def _plus(total: Quantity | None, more: RawQuantity | None) -> Quantity | None:
    if more is None:
        return total
    amount = quantity.parse(more)
    return amount if total is None else total + amount
