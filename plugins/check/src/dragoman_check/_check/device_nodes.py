"""Warns if a pod's devices come with device nodes (files in ``/dev``) that none of its containers gets.

Manifests only partly show whether a device has such nodes, so this is judged from the selectors and parameters.
"""

from collections.abc import Iterable, Iterator, Sequence

from dragoman.cli.parameter_check.requests import Request
from dragoman_hookspecs import ConfigWarning, JsonObject
from dragoman_kit import device_nodes


def check(spec: JsonObject, requests: Iterable[tuple[Sequence[str], Request]]) -> Iterator[ConfigWarning]:
    """Yield at most one warning for a pod's spec.

    ``requests`` has the device requests of the pod's claims, each with the names that its claim has in the pod.
    """
    # ``certain`` has the device nodes that follow from the manifests. ``possible`` assumes that each device has RDMA.
    certain, possible = [], []
    for names, request in requests:
        attributes = _attributes(request)
        paths = _paths(request, attributes)
        certain.append(device_nodes.RequestNodes(names=names, request=request.name, paths=paths))
        paths = _paths(request, attributes | {"rdma": True})
        possible.append(device_nodes.RequestNodes(names=names, request=request.name, paths=paths))

    if problem := device_nodes.unused(spec, certain):
        yield ConfigWarning("resourceClaims", f"{problem.message}; {problem.advice}")
        return

    problem = device_nodes.unused(spec, possible) if _locks_memory(spec) else None
    if problem:
        condition = "if the devices have RDMA, as IPC_LOCK suggests"
        yield ConfigWarning("resourceClaims", f"{condition}, {problem.message}; {problem.advice}")


def _attributes(request: Request) -> dict[str, object]:
    """Return the values that the selectors ask for. An attribute that only has to exist is an empty string."""
    attributes: dict[str, object] = {}
    for name in request.selection.attributes:
        if wanted := request.selection.wanted(name):
            attributes[name] = wanted[0]
        elif request.selection.needs(name):
            attributes[name] = ""
    attributes.pop("deviceManager", None)
    return attributes


def _paths(request: Request, attributes: dict[str, object]) -> list[str]:
    paths: set[str] = set()
    for manager in request.candidates.managers:
        if manager.device_nodes:
            paths.update(manager.device_nodes(attributes, request.values))
    return sorted(paths)


def _locks_memory(spec: JsonObject) -> bool:
    """Return whether a container has the capability ``IPC_LOCK``, which programs need to use RDMA."""
    for container in spec.get("containers") or ():
        match container:
            case {"securityContext": {"capabilities": {"add": list(added)}}} if "IPC_LOCK" in added:
                return True
    return False
