"""Build a pod's ``status.extraNodeAllocatableResources``, in which Kubernetes 1.38 reports what claims add to the pod.

A device may stand for some of the node's cpu or memory (a *mapping*), or cost some as an *overhead* per pod or per
container. Such an amount is a *charge*. The input has the charges of each claim, and the containers that use the claim.
This module sums them up for the pod as a whole, and for each container.

``Amounts`` are quantities by resource name. ``lists.charge`` and ``lists.charge_all`` add to their first argument.
"""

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
        shared, per_container = _split_charges(status)
        lists.charge_all(per_pod, shared)
        for name in status.containers or ():
            lists.charge_all(requests[name], per_container)
            lists.charge_all(limits[name], per_container)
            # The shared part is requested once, by the pod, but each of the containers may use all of it.
            lists.charge_all(limits[name], shared)

    pod_requests, pod_limits = _of_containers(pod, requests)
    lists.charge_all(pod_requests, per_pod)
    lists.charge_all(pod_limits, per_pod)
    if not pod_limits:
        return []

    pod_entry = _entry("", pod_requests, pod_limits)  # an empty container name stands for the pod
    users = [container.name for container in footprint.all_containers(pod) if limits.get(container.name)]
    return [pod_entry, *(_entry(name, requests[name], limits[name]) for name in users)]


def _split_charges(status: NodeAllocatableClaimStatus) -> tuple[Amounts, Amounts]:
    """Return what is charged once for the pod, and what is charged for each container."""
    shared: Amounts = {}
    per_container: Amounts = {}
    for mapping in status.mapping or ():
        lists.charge(shared, mapping.name, quantity.parse(mapping.quantity))
    for overhead in status.overhead or ():
        if overhead.per_pod is not None:
            lists.charge(shared, overhead.name, quantity.parse(overhead.per_pod))
        if overhead.per_container is not None:
            lists.charge(per_container, overhead.name, quantity.parse(overhead.per_container))
    return shared, per_container


def _of_containers(pod: Pod, added: Mapping[str, Amounts]) -> tuple[Amounts, Amounts]:
    """Return by how much the containers' own charges, ``added`` by name, raise the pod's requests and its limits."""
    sidecars = filter(footprint.is_sidecar, pod.spec.init_containers or ())
    long_running: Amounts = {}
    for container in (*sidecars, *(pod.spec.containers or ())):
        lists.charge_all(long_running, added.get(container.name, {}))

    requests = _increase(pod, lambda resources: resources.requests, added)
    limits = _increase(pod, lambda resources: resources.limits, added)
    # A pod needs at least as much as its largest init container, so the total may rise by less than the charges.
    # The charges of sidecars and main containers count in full all the same.
    for name in requests:
        requests[name] = max(requests[name], long_running.get(name, lists.ZERO))
        limits[name] = max(limits[name], requests[name])
    return requests, limits


def _increase(pod: Pod, part: footprint.Part, added: Mapping[str, Amounts]) -> Amounts:
    """Return by how much ``added`` raises the pod's total of the requests or limits, whichever ``part`` selects."""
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
