"""The claim that a scheduler creates for those of a pod's resource limits that a DeviceClass provides.

``limits: {deviceclass.resource.kubernetes.io/lan: 1}`` names the class ``lan``, and the pod waits until that exists.
A limit for any other resource that no class provides is ignored, because the sandbox has no device plugins.
"""

import contextlib
from dataclasses import dataclass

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
    containers = [container for key in _CONTAINERS for container in objects_at(pod, "spec", key)]
    if not any("/" in resource for container in containers for resource in _amounts(container)):
        return None

    classes = extended.ExtendedClasses(decode(DeviceClass, body) for body in api.list("deviceclasses"))
    spec = {key: [_provided(container, classes) for container in objects_at(pod, "spec", key)] for key in _CONTAINERS}
    reduced = decode(Pod, {"metadata": pod["metadata"], "spec": spec})
    claim, is_needed = extended.claim_on_node(extended.new_claim(reduced), reduced, Node(), classes)
    if not is_needed:
        return None

    mappings = []
    reduced_containers = [*spec["initContainers"], *spec["containers"]]
    for request, users in extended.request_users(reduced, claim).items():
        _, index, _, position = request.split("-")  # container-INDEX-request-POSITION
        resource = sorted(reduced_containers[int(index)]["resources"]["requests"])[int(position)]
        mappings += [
            {"containerName": user, "resourceName": resource, "requestName": request} for user in sorted(users)
        ]
    return LimitClaim(to_json(claim), mappings)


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


def _amounts(container: JsonObject) -> JsonObject:
    """Return a container's requests. As in an API server, a limit is the default of its request."""
    return object_at(container, "resources", "limits") | object_at(container, "resources", "requests")


def _provided(container: JsonObject, classes: extended.ExtendedClasses) -> JsonObject:
    """Return the container with only the requests that a class provides. Raises ``Unschedulable``."""
    requests = {}
    for resource, amount in _amounts(container).items():
        if classes.provider(resource):
            requests[resource] = str(amount)
        elif resource.startswith(extended.IMPLICIT) and str(amount) != "0":
            name = resource.removeprefix(extended.IMPLICIT)
            raise Unschedulable(f"insufficient {resource}: device class {name} does not exist")
    kept = {key: container[key] for key in ("name", "restartPolicy") if key in container}
    return kept | {"resources": {"requests": requests}}
