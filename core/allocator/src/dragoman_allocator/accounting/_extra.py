"""Build a pod's ``status.extraNodeAllocatableResources``, in which 1.38 reports what claims add to its resources.

A device may stand for, or cost, some of the node's cpu or memory. Such an amount is a *charge*. ``charges`` has the
amounts per claim. This module sums them up for the pod as a whole, and for each container.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping

from dragoman_allocator import quantity
from dragoman_allocator.accounting import footprint, lists
from dragoman_allocator.accounting.lists import Amounts
from dragoman_allocator.objects import Pod, RawQuantity
from dragoman_allocator.objects.pods import ExtraResources, NodeAllocatableClaimStatus


def entries(pod: Pod, statuses: Iterable[NodeAllocatableClaimStatus]) -> list[ExtraResources]:
    """Sum up the charges of claims: the pod's entry first, then those of the containers that get something."""
    per_pod: Amounts = {}
    requests: defaultdict[str, Amounts] = defaultdict(dict)
    limits: defaultdict[str, Amounts] = defaultdict(dict)
    for status in statuses:
        shared, own = _parts(status)
        lists.charge_all(per_pod, shared)
        for name in status.containers or ():
            lists.charge_all(requests[name], own)
            lists.charge_all(limits[name], own)
            lists.charge_all(limits[name], shared)

    pod_requests, pod_limits = _of_containers(pod, requests)
    lists.charge_all(pod_requests, per_pod)
    lists.charge_all(pod_limits, per_pod)
    if not pod_limits:
        return []

    users = [container.name for container in footprint.all_containers(pod) if limits.get(container.name)]
    return [_entry("", pod_requests, pod_limits), *(_entry(name, requests[name], limits[name]) for name in users)]


def _parts(status: NodeAllocatableClaimStatus) -> tuple[Amounts, Amounts]:
    """Return what is charged once for the pod, and what is charged for each container."""
    shared: Amounts = {}
    own: Amounts = {}
    for mapping in status.mapping or ():
        lists.charge(shared, mapping.name, quantity.parse(mapping.quantity))
    for overhead in status.overhead or ():
        for total, amount in ((shared, overhead.per_pod), (own, overhead.per_container)):
            if amount is not None:
                lists.charge(total, overhead.name, quantity.parse(amount))
    return shared, own


def _of_containers(pod: Pod, added: Mapping[str, Amounts]) -> tuple[Amounts, Amounts]:
    """Return by how much the containers' own charges raise the pod's requests and its limits."""
    long_running: Amounts = {}
    for container in (*filter(footprint.is_sidecar, pod.spec.init_containers or ()), *(pod.spec.containers or ())):
        lists.charge_all(long_running, added.get(container.name, {}))

    requests = _increase(pod, lambda resources: resources.requests, added)
    limits = _increase(pod, lambda resources: resources.limits, added)
    # A large init container can hide the increase, but the long-running containers' charges always count in full.
    for name in requests:
        requests[name] = max(requests[name], long_running.get(name, lists.ZERO))
        limits[name] = max(limits[name], requests[name])
    return requests, limits


def _increase(pod: Pod, part: footprint.Part, added: Mapping[str, Amounts]) -> Amounts:
    before, after = footprint.together(pod, part), footprint.together(pod, part, added)
    return {
        name: after.get(name, lists.ZERO) - before.get(name, lists.ZERO)
        for amounts in added.values()
        for name in amounts
    }


def _entry(container: str, requests: Amounts, limits: Amounts) -> ExtraResources:
    def raw(amounts: Amounts) -> dict[str, RawQuantity] | None:
        return dict(amounts) or None

    return ExtraResources(container_name=container, requests=raw(requests), limits=raw(limits))
