"""The claim that a scheduler creates for those of a pod's resource limits that a DeviceClass provides.

``limits: {deviceclass.resource.kubernetes.io/lan: 1}`` names the class ``lan``, and the pod waits until that exists.
A limit for any other resource that no class provides is ignored, because the sandbox has no device plugins.
"""

import contextlib
from collections.abc import Iterator
from dataclasses import dataclass
from typing import NamedTuple

from dragoman_allocator import quantity
from dragoman_allocator.accounting import extended
from dragoman_allocator.decode import decode, to_json
from dragoman_allocator.objects import DeviceClass, Node, Pod
from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at
from dragoman_testkit.sandbox.apiserver import ApiServer, StatusError
from dragoman_testkit.sandbox.scheduler import Unschedulable

STATUS = "extendedResourceClaimStatus"
"""The key in a pod's status that names the claim, and maps its requests to containers."""
_CONTAINERS = ("initContainers", "containers")


@dataclass(frozen=True, slots=True)
class LimitClaim:
    """A pod's claim for its limits."""

    body: JsonObject
    mappings: list[JsonObject]
    """For each container that gets a request's devices: ``containerName``, ``resourceName`` and ``requestName``."""


class Rejection(NamedTuple):
    """The ``reason`` and ``message`` in the status of a pod that its kubelet does not admit."""

    reason: str
    message: str


def find(api: ApiServer, pod: JsonObject) -> LimitClaim | None:
    """Return the stored claim that the pod's status names, if any."""
    name, namespace = pod["metadata"]["name"], pod["metadata"]["namespace"]
    with contextlib.suppress(StatusError):
        if status := object_at(api.get("pods", name, namespace), "status", STATUS):
            claim = api.get("resourceclaims", status["resourceClaimName"], namespace)
            return LimitClaim(claim, objects_at(status, "requestMappings"))
    return None


def plan(api: ApiServer, pod: JsonObject) -> LimitClaim | None:
    """Return the claim that the pod needs, without storing it, or None if it needs none. Raises ``Unschedulable``."""
    if pod["spec"].get("nodeName") or not any("/" in resource for _, resource, _ in _requests(pod)):
        return None  # No scheduler sees a pod that names its node.

    classes = extended.ExtendedClasses(decode(DeviceClass, body) for body in api.list("deviceclasses"))
    others = sorted({resource for _, resource, _ in _requests(pod) if not classes.provider(resource)})
    for resource in others:
        if resource.startswith(extended.IMPLICIT):
            name = resource.removeprefix(extended.IMPLICIT)
            raise Unschedulable(f"insufficient {resource}: device class {name} does not exist")

    node = decode(Node, {"status": {"allocatable": dict.fromkeys(others, "1")}})
    spec = {key: [_defaulted(container) for container in objects_at(pod, "spec", key)] for key in _CONTAINERS}
    stored = decode(Pod, {"metadata": pod["metadata"], "spec": spec})
    claim, is_needed = extended.claim_on_node(extended.new_claim(stored), stored, node, classes)
    if not is_needed:
        return None

    mappings = [
        {"containerName": user, "resourceName": extended.request_origin(stored, request)[1], "requestName": request}
        for request, users in extended.request_users(stored, claim).items()
        for user in sorted(users)
    ]
    if not mappings:
        raise Unschedulable("the pod asks for a fraction of a device, which the scheduler fails to bind")
    return LimitClaim(to_json(claim), mappings)


def rejection(pod: JsonObject, claim: LimitClaim | None) -> Rejection | None:
    """Return why a kubelet does not admit the pod: it asks for a class's own resource, and the claim does not cover it.

    A kubelet ignores the other extended resources that its node lacks, such as a class's ``extendedResourceName``.
    """
    covered = {(mapping["containerName"], mapping["resourceName"]) for mapping in (claim.mappings if claim else ())}
    for container, resource, amount in _requests(pod):
        if resource.startswith(extended.IMPLICIT) and (container, resource) not in covered:
            shortage = f"Node didn't have enough resource: {resource}, requested: {amount}, used: 0, capacity: 0"
            return Rejection(f"OutOf{resource}", f"Pod was rejected: {shortage}")
    return None


def store(api: ApiServer, pod: JsonObject, planned: LimitClaim) -> LimitClaim:
    """Create a planned claim, and record it in the pod's status."""
    name, namespace = pod["metadata"]["name"], pod["metadata"]["namespace"]
    owner = {"apiVersion": "v1", "kind": "Pod", "name": name, "uid": pod["metadata"]["uid"], "controller": True}
    metadata = {
        "generateName": f"{name}-extended-resources-",
        "namespace": namespace,
        "annotations": {extended.ANNOTATION: "true"},
        "ownerReferences": [owner],
    }
    head = {"apiVersion": "resource.k8s.io/v1", "kind": "ResourceClaim", "metadata": metadata}
    claim = api.create(head | {"spec": planned.body["spec"]})

    current = api.get("pods", name, namespace)
    recorded = {"resourceClaimName": claim["metadata"]["name"], "requestMappings": planned.mappings}
    api.update_status(current | {"status": object_at(current, "status") | {STATUS: recorded}})
    return LimitClaim(claim, planned.mappings)


def _defaulted(container: JsonObject) -> JsonObject:
    """Return what a scheduler reads of a container. As in an API server, a request defaults to its limit."""
    amounts = object_at(container, "resources", "limits") | object_at(container, "resources", "requests")
    requests = {resource: quantity.parse(amount).text for resource, amount in amounts.items()}
    kept = {key: container[key] for key in ("name", "restartPolicy") if key in container}
    return kept | {"resources": {"requests": requests}}


def _requests(pod: JsonObject) -> Iterator[tuple[str, str, int]]:
    """Yield the container's name, the resource and the amount, rounded up, of each request that is not zero."""
    for key in _CONTAINERS:
        for container in map(_defaulted, objects_at(pod, "spec", key)):
            for resource, text in container["resources"]["requests"].items():
                if amount := quantity.parse(text).units:
                    yield container["name"], resource, amount
