"""Build the claim that the scheduler generates for a pod's extended resources (KEP-5004).

A container can request a resource such as ``example.com/nic: 2`` without naming a claim. If a DeviceClass provides that
resource and the node itself does not, the scheduler generates one claim for the pod, with a request per container and
resource. Ordinary init containers end before later containers start, so they *borrow* those containers' devices. A
sidecar is an init container that keeps running, and so needs devices of its own.
"""

from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from typing import Final

from msgspec.structs import replace

from dragoman_allocator import names, quantity, times
from dragoman_allocator.accounting import footprint, lists
from dragoman_allocator.accounting.footprint import all_containers, is_sidecar
from dragoman_allocator.objects import (
    ClaimDevices,
    ClaimSpec,
    Container,
    DeviceClass,
    DeviceRequest,
    ExactRequest,
    Metadata,
    Node,
    Pod,
    ResourceClaim,
)

CLAIM_NAME: Final = "<extended-resources>"
"""The placeholder name of the generated claim, until the scheduler stores it."""
ANNOTATION: Final = "resource.kubernetes.io/extended-resource-claim"
IMPLICIT: Final = "deviceclass.resource.kubernetes.io/"
"""This prefix and a class's name form the extended resource that every class provides."""

_BEGINNING: Final = datetime.min.replace(tzinfo=UTC)


class Unfit(Exception):
    """The node does not provide a resource. The message is the scheduler's."""


class ExtendedClasses:
    """Maps extended resources to classes. If several provide one, the newest wins, then the first by name."""

    def __init__(self, classes: Iterable[DeviceClass]) -> None:
        self._classes: dict[str, DeviceClass] = {}
        for device_class in classes:
            self._add(device_class)

    def _add(self, new: DeviceClass) -> None:
        resource = new.spec.extended_resource_name
        if resource is not None:
            if resource in self._classes and not _precedes(new, self._classes[resource]):
                return  # as in the scheduler, such a class does not provide its implicit resource either
            self._classes[resource] = new
        self._classes[IMPLICIT + new.metadata.name] = new

    def provider(self, resource: str) -> str | None:
        """Return the name of the class that provides the resource, or None."""
        device_class = self._classes.get(resource)
        return None if device_class is None else device_class.metadata.name

    def wanted_by(self, pod: Pod) -> bool:
        """Return whether the pod requests a resource that a class provides."""
        for name, amount in footprint.pod_requests(pod, claims=False).items():
            if amount and _is_extended(name) and self.provider(name) is not None:
                return True
        return False


def former_claim(pod: Pod, claims: Iterable[ResourceClaim]) -> ResourceClaim | None:
    """Return the claim that an earlier attempt to schedule the pod has left for its extended resources."""
    for claim in claims:
        if (claim.metadata.annotations or {}).get(ANNOTATION) != "true":
            continue
        for owner in claim.metadata.owner_references or ():
            if owner.controller and (owner.name, owner.uid) == (pod.metadata.name, pod.metadata.uid):
                return claim
    return None


def new_claim(pod: Pod) -> ResourceClaim:
    """Return the claim for a pod, without requests: these depend on the node."""
    return ResourceClaim(
        metadata=Metadata(name=CLAIM_NAME, namespace=pod.metadata.namespace, uid=f"{CLAIM_NAME} of {pod.metadata.uid}")
    )


def claim_on_node(claim: ResourceClaim, pod: Pod, node: Node, classes: ExtendedClasses) -> tuple[ResourceClaim, bool]:
    """Return the claim with requests for the resources that the node itself lacks, and whether there are any.

    Raises ``Unfit`` if neither the node nor a class provides a resource.
    """
    allocatable = lists.read(node.status.allocatable)
    resources = []
    for name, amount in footprint.pod_requests(pod, claims=False).items():
        if not _is_extended(name) or amount.units == 0:
            continue
        # A class is used only if the node has none of the resource. If the node has some, it serves the pod itself.
        node_amount = allocatable.get(name)
        node_has_none = node_amount is None or node_amount.units == 0
        if node_has_none and classes.provider(name) is not None:
            resources.append(name)
        elif node_amount is None:
            raise Unfit("cannot fit resource")

    requests = _requests(pod, sorted(resources), classes)
    return replace(claim, spec=ClaimSpec(devices=ClaimDevices(requests=requests))), bool(resources)


def _requests(pod: Pod, resources: Iterable[str], classes: ExtendedClasses) -> list[DeviceRequest]:
    """Return the requests of the generated claim for these resources, sorted by name."""
    containers = all_containers(pod)
    init_count = len(pod.spec.init_containers or ())
    is_ordinary_init = [index < init_count and not is_sidecar(container) for index, container in enumerate(containers)]

    requests: list[DeviceRequest] = []
    for resource in resources:
        class_name = classes.provider(resource) or ""
        long_running: dict[int, DeviceRequest] = {}  # of sidecars and main containers, by the container's index
        for index, container in enumerate(containers):
            if is_ordinary_init[index]:
                continue
            if request := _request(index, container, resource, class_name, reusable=0):
                long_running[index] = request

        requests += _largest_init_request(containers, is_ordinary_init, resource, class_name, long_running)
        requests += long_running.values()
    return sorted(requests, key=lambda request: request.name)


def request_origin(pod: Pod, request: str) -> tuple[int, str]:
    """Return the index of the container, and the resource, for which ``claim_on_node`` has made a request."""
    # A request's name is container-INDEX-request-POSITION, where POSITION is in the container's sorted resources.
    _, index, _, position = request.split("-")
    return int(index), sorted(all_containers(pod)[int(index)].resources.requests or {})[int(position)]


def request_users(pod: Pod, claim: ResourceClaim) -> dict[str, set[str]]:
    """Return the names of the containers that get the devices of each request, by the request's name.

    ``claim`` comes from ``claim_on_node``. A request serves the container that it was made for, and any init container
    that borrows from it.
    """
    containers = all_containers(pod)
    ordinary_init = [
        index for index, container in enumerate(pod.spec.init_containers or ()) if not is_sidecar(container)
    ]

    by_resource: dict[str, dict[int, DeviceRequest]] = {}
    for request in claim.spec.devices.requests or ():
        index, resource = request_origin(pod, request.name)
        by_resource.setdefault(resource, {})[index] = request

    users: dict[str, set[str]] = {}
    for resource, requests in by_resource.items():
        users |= {request.name: {containers[index].name} for index, request in requests.items()}
        for index in ordinary_init:
            # Compute what this init container would ask for if it could borrow nothing.
            full_request = _request(index, containers[index], resource, class_name="", reusable=0)
            missing = 0 if full_request is None else _count(full_request)

            # An init container borrows from later containers first, and only then uses the init containers' request.
            later_owners = sorted(owner for owner in requests if owner > index and owner not in ordinary_init)
            init_owners = sorted(owner for owner in requests if owner in ordinary_init)
            for owner in later_owners + init_owners:
                if missing > 0:
                    users[requests[owner].name].add(containers[index].name)
                    missing -= _count(requests[owner])
    return users


def _largest_init_request(
    containers: list[Container],
    is_ordinary_init: list[bool],
    resource: str,
    class_name: str,
    long_running: Mapping[int, DeviceRequest],
) -> list[DeviceRequest]:
    """Return a list of at most one request, for the devices that init containers cannot borrow from later containers.

    Ordinary init containers run one at a time, so the largest of their requests serves them all.
    """
    largest: DeviceRequest | None = None
    for index, container in enumerate(containers):
        if not is_ordinary_init[index]:
            continue
        reusable = sum(_count(request) for later, request in long_running.items() if later >= index)
        request = _request(index, container, resource, class_name, reusable)
        if request is not None and (largest is None or _count(largest) < _count(request)):
            largest = request
    return [] if largest is None else [largest]


def _request(index: int, container: Container, resource: str, class_name: str, reusable: int) -> DeviceRequest | None:
    """Return a container's request for the devices that it needs beyond ``reusable`` ones, or None if it needs none."""
    requested = container.resources.requests or {}
    count = quantity.parse(requested[resource]).as_int64 if resource in requested else None
    if not count or (reusable and reusable >= count):
        return None
    exactly = ExactRequest(device_class_name=class_name, allocation_mode="ExactCount", count=count - reusable)
    return DeviceRequest(name=f"container-{index}-request-{sorted(requested).index(resource)}", exactly=exactly)


def _count(request: DeviceRequest) -> int:
    return request.exactly.count if request.exactly else 0


def _is_extended(name: str) -> bool:
    return name.startswith(IMPLICIT) or names.extended_resource(name)


def _precedes(new: DeviceClass, known: DeviceClass) -> bool:
    """Return whether ``new`` wins over ``known`` as the provider of a resource."""
    new_time, known_time = _creation_time(new), _creation_time(known)
    if new_time != known_time:
        return new_time > known_time
    return new.metadata.name < known.metadata.name


def _creation_time(device_class: DeviceClass) -> datetime:
    text = device_class.metadata.creation_timestamp
    return times.parse(text) if text else _BEGINNING
