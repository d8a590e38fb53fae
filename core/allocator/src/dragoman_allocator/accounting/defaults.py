"""Set a container's missing requests to its limits, as the API server does.

Of all the API server's defaults for pods, this is the only one that changes what a pod takes from a node.
"""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import replace

from dragoman_allocator.objects import Container, Pod, RawQuantity


def complete(pod: Pod) -> Pod:
    """Return the pod with each container's missing requests set to its limits."""
    spec = pod.spec
    return replace(
        pod,
        spec=replace(spec, containers=_completed(spec.containers), init_containers=_completed(spec.init_containers)),
    )


def _completed(containers: list[Container] | None) -> list[Container] | None:
    return None if containers is None else [_complete(container) for container in containers]


def _complete(container: Container) -> Container:
    resources = container.resources
    if resources.limits is None:
        return container
    requests: Mapping[str, RawQuantity] = resources.requests or {}
    return replace(container, resources=replace(resources, requests={**resources.limits, **requests}))
