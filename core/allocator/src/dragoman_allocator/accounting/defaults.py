"""Set a container's missing requests to its limits, as the API server does.

Of all the API server's defaults for pods, this is the only one that changes what a pod takes from a node.
"""

from collections.abc import Mapping

from msgspec.structs import replace

from dragoman_allocator.objects import Container, Pod, RawQuantity


def complete(pod: Pod) -> Pod:
    """Return the pod with each container's missing requests set to its limits."""
    spec = pod.spec
    containers = _complete_containers(spec.containers)
    init_containers = _complete_containers(spec.init_containers)
    return replace(pod, spec=replace(spec, containers=containers, init_containers=init_containers))


def _complete_containers(containers: list[Container] | None) -> list[Container] | None:
    return None if containers is None else [_with_default_requests(container) for container in containers]


def _with_default_requests(container: Container) -> Container:
    resources = container.resources
    if resources.limits is None:
        return container
    requests: Mapping[str, RawQuantity] = resources.requests or {}
    return replace(container, resources=replace(resources, requests={**resources.limits, **requests}))
