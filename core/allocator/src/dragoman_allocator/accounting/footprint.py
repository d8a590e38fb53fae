"""Add up a pod's requests and limits from its containers, its overhead and what its claims add (KEP-5517).

The claims' amounts are read from the pod's status. Kubernetes 1.38 has them in ``extraNodeAllocatableResources``,
already summed up for the pod and for each container. Earlier releases have them by claim, in
``nodeAllocatableResourceClaimStatuses``. A *sidecar* is an init container that keeps running, so it counts together
with the ordinary containers (KEP-753).

A claim adds a *mapping*, the cpu or memory that its devices stand for, and an *overhead* per pod and per container.
That is separate from the pod's own ``spec.overhead``. ``Amounts`` are quantities by resource name. The functions of
``lists`` change their first argument in place: ``add`` and ``charge`` add to it, and ``raise_to`` takes the maximum.
"""

from collections.abc import Callable, Mapping

from dragoman_allocator import quantity
from dragoman_allocator.accounting import lists
from dragoman_allocator.accounting.lists import Amounts
from dragoman_allocator.features import Features
from dragoman_allocator.objects import Container, Pod, RawQuantity
from dragoman_allocator.objects.pods import ExtraResources, NodeAllocatableClaimStatus, ResourceRequirements
from dragoman_allocator.quantity import Quantity

type Part = Callable[[ResourceRequirements], Mapping[str, RawQuantity] | None]
"""A function that selects either the requests or the limits of a container's resources."""

_WHOLE_POD = ""
"""The container name of the entry in ``extraNodeAllocatableResources`` that is about the pod as a whole."""


def pod_requests(pod: Pod, *, claims: bool, pod_level: bool = True) -> Amounts:
    """Return the total requests that the scheduler counts for a pod.

    ``claims`` includes the amounts of ``status.nodeAllocatableResourceClaimStatuses`` or, from 1.38 on,
    ``status.extraNodeAllocatableResources``. ``pod_level`` includes ``spec.resources``, which replace everything but
    the pod's overhead.
    """
    requests = container_requests(pod, claims=claims)
    if pod_level and pod.spec.resources is not None:
        stated = lists.read(pod.spec.resources.requests)
        requests |= {name: amount for name, amount in stated.items() if lists.is_pod_level(name)}
    lists.add(requests, lists.read(pod.spec.overhead))
    return requests


def pod_limits(pod: Pod, *, claims: bool, pod_level: bool = True, features: Features | None = None) -> Amounts:
    """Return a pod's total limits. The overhead adds only to non-zero limits. See ``pod_requests`` for arguments."""
    limits = container_limits(pod, claims=claims)
    if features is not None and features.since("1.38"):
        _drop_unlimited(limits, pod, claims=claims)
    if pod_level and pod.spec.resources is not None:
        stated = lists.read(pod.spec.resources.limits)
        limits |= {name: amount for name, amount in stated.items() if lists.is_pod_level(name)}

    overhead = lists.read(pod.spec.overhead)
    lists.add(limits, {name: amount for name, amount in overhead.items() if limits.get(name)})
    return limits


def container_requests(pod: Pod, *, claims: bool) -> Amounts:
    """Return what all containers request together, plus what the claims need if ``claims``."""
    requests = together(pod, lambda resources: resources.requests)
    if claims:
        # A pod's status has only one of the two forms: that of releases before 1.38, or that of 1.38.
        _charge_claims(requests, pod)
        lists.add(requests, _parsed(_extra(pod, _WHOLE_POD).requests))
    return requests


def container_limits(pod: Pod, *, claims: bool) -> Amounts:
    """Return the limits of all containers together, plus what the claims add if ``claims``.

    Before 1.38, claims raise only the limits that a container states, and those of huge pages.
    """
    limits = together(pod, lambda resources: resources.limits)
    if claims:
        needed: Amounts = {}
        _charge_claims(needed, pod)
        for name, amount in needed.items():
            if name in limits or name.startswith(lists.HUGEPAGES):
                lists.charge(limits, name, amount)
        lists.add(limits, _parsed(_extra(pod, _WHOLE_POD).limits))
    return limits


def _drop_unlimited(limits: Amounts, pod: Pod, *, claims: bool) -> None:
    """Remove the limits that do not bound the pod (1.38), in place.

    Cpu and memory are unlimited if any container lacks that limit. Ephemeral storage is unlimited if only claims add
    a limit for it.
    """
    stated = [lists.read(container.resources.limits) for container in all_containers(pod)]
    for name in ("cpu", "memory"):
        if not all(own_limits.get(name) for own_limits in stated):
            limits.pop(name, None)
    claims_add_limits = claims and _extra(pod, _WHOLE_POD).limits
    if claims_add_limits and not any("ephemeral-storage" in own_limits for own_limits in stated):
        limits.pop("ephemeral-storage", None)


def container_claims(pod: Pod, container: str) -> Amounts:
    """Return what one container gets through the claims that it names.

    That is each claim's mappings, its overhead per pod, and its overhead per container once.
    """
    total = _parsed(_extra(pod, container).limits)
    for status in _statuses(pod):
        if container not in (status.containers or ()):
            continue
        for mapping in status.mapping or ():
            lists.charge(total, mapping.name, quantity.parse(mapping.quantity))
        for overhead in status.overhead or ():
            lists.charge(total, overhead.name, _overhead(overhead.per_pod, overhead.per_container, containers=1))
    return total


def _charge_claims(total: Amounts, pod: Pod) -> None:
    """Add the amounts of all claims to ``total``, if the pod's status has the form from before 1.38."""
    for status in _statuses(pod):
        for mapping in status.mapping or ():
            lists.charge(total, mapping.name, quantity.parse(mapping.quantity))
        for overhead in status.overhead or ():
            users = len(status.containers or ())
            lists.charge(total, overhead.name, _overhead(overhead.per_pod, overhead.per_container, users))


def _statuses(pod: Pod) -> list[NodeAllocatableClaimStatus]:
    return pod.status.node_allocatable_resource_claim_statuses or []


def _extra(pod: Pod, container: str) -> ExtraResources:
    """Return a container's entry of ``status.extraNodeAllocatableResources``, or an empty one."""
    entries = pod.status.extra_node_allocatable_resources or ()
    return next((entry for entry in entries if entry.container_name == container), ExtraResources())


def _parsed(raw: Mapping[str, RawQuantity] | None) -> Amounts:
    return {name: quantity.parse(amount) for name, amount in (raw or {}).items()}


def _overhead(per_pod: RawQuantity | None, per_container: RawQuantity | None, containers: int) -> Quantity:
    amount = lists.ZERO
    if per_pod is not None:
        amount = amount + quantity.parse(per_pod)
    if per_container is not None and containers:
        amount = amount + quantity.parse(per_container) * containers
    return amount


def together(pod: Pod, part: Part, added: Mapping[str, Amounts] | None = None) -> Amounts:
    """Add up the requests or limits of containers and sidecars. An init container counts only if it needs more.

    ``added`` has further amounts by container name.
    """

    def amounts(container: Container) -> Amounts:
        container_amounts = lists.read(part(container.resources))
        lists.charge_all(container_amounts, (added or {}).get(container.name, {}))
        return container_amounts

    total: Amounts = {}
    for container in pod.spec.containers or ():
        lists.add(total, amounts(container))

    # Init containers run one at a time, each next to the sidecars that started before it.
    sidecars: Amounts = {}
    peak: Amounts = {}
    for container in pod.spec.init_containers or ():
        own = amounts(container)
        if is_sidecar(container):
            lists.add(total, own)
            lists.add(sidecars, own)
            lists.raise_to(peak, sidecars)
        else:
            lists.add(own, sidecars)
            lists.raise_to(peak, own)

    lists.raise_to(total, peak)
    return total


def is_sidecar(container: Container) -> bool:
    """Return whether an init container runs for the life of the pod."""
    return container.restart_policy == "Always"


def all_containers(pod: Pod) -> list[Container]:
    """Return the init containers, then the others."""
    return [*(pod.spec.init_containers or ()), *(pod.spec.containers or ())]
