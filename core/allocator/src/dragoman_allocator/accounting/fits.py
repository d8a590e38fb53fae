"""Check a pod's resources, including what its claims add (KEP-5517), against two bounds.

A claim adds to a pod's resources if its devices stand for, or cost, some of the node's cpu or memory. The pod's status
has those amounts. ``shortages`` compares the pod's total with what the node has left. ``budget_fault`` compares it with
the pod-level resources in the pod's own ``spec.resources`` (KEP-2837).

``Amounts`` are quantities by resource name. ``footprint`` adds them up for a pod, and ``lists.read`` parses them.
"""

from collections.abc import Iterable
from functools import partial
from typing import Final

from dragoman_allocator._saturating import SaturatingQuantity
from dragoman_allocator.accounting import footprint, lists
from dragoman_allocator.accounting.lists import Amounts
from dragoman_allocator.amounts import wrap64
from dragoman_allocator.features import Features
from dragoman_allocator.objects import Node, Pod

_PLAIN: Final = ("cpu", "memory", "ephemeral-storage")


def shortages(
    node: Node, pods: Iterable[Pod], needed: Amounts, *, claims: bool, features: Features | None = None
) -> tuple[list[str], bool]:
    """Return what a node lacks, such as ``Insufficient cpu``, and whether it would lack some even without other pods.

    ``needed`` are the new pod's requests, and ``pods`` are the pods on the node. With ``claims``, what their claims
    take of the node counts too. Amounts are compared as the scheduler does: cpu in thousandths, all else in whole
    units, each rounded up, with integers of 64 bits that wrap around.
    """
    as_integers = partial(_whole, saturate=features is not None and features.since("1.38"))
    total = as_integers(lists.read(node.status.allocatable))
    taken: dict[str, int] = {}
    for pod in pods:
        for name, amount in as_integers(footprint.pod_requests(pod, claims=claims)).items():
            taken[name] = wrap64(taken.get(name, 0) + amount)

    missing: list[str] = []
    unresolvable = False
    for name, amount in as_integers(needed).items():
        free = wrap64(total.get(name, 0) - taken.get(name, 0))
        # The scheduler checks huge pages even if the pod asks for none of them.
        is_checked = amount > 0 or name.startswith(lists.HUGEPAGES)
        if is_checked and amount > free:
            missing.append(f"Insufficient {name}")
            unresolvable = unresolvable or amount > total.get(name, 0)
    return missing, unresolvable


def budget_fault(pod: Pod) -> str | None:
    """Return why a pod's ``spec.resources`` do not cover its containers and claims, or None if they do."""
    resources = pod.spec.resources
    claims_add = pod.status.node_allocatable_resource_claim_statuses or pod.status.extra_node_allocatable_resources
    if resources is None or not claims_add:
        return None

    if resources.requests is not None:
        message = _requests_fault(pod, lists.read(resources.requests))
        if message:
            return message
    return None if resources.limits is None else _limits_fault(pod, lists.read(resources.limits))


def _requests_fault(pod: Pod, stated: Amounts) -> str | None:
    needed = footprint.container_requests(pod, claims=True)
    for name, budget in stated.items():
        if lists.is_pod_level(name) and name in needed and needed[name] > budget:
            return (
                f"pod level request for {name} is insufficient to cover the aggregated container and "
                "node-allocatable DRA requests"
            )
    return None


def _limits_fault(pod: Pod, stated: Amounts) -> str | None:
    """Check the pod-level limits: huge pages against all containers together, other resources against each one."""
    for name, needed in footprint.container_limits(pod, claims=True).items():
        if name.startswith(lists.HUGEPAGES) and name in stated and needed > stated[name]:
            return (
                f"pod level limit for {name} is insufficient to cover the aggregated container and "
                "node-allocatable DRA limits"
            )

    # Init containers are checked only from 1.38 on, which is recognised by its status field.
    init = pod.spec.init_containers if pod.status.extra_node_allocatable_resources else None
    for container in (*(init or ()), *(pod.spec.containers or ())):
        from_claims = footprint.container_claims(pod, container.name)
        for name, limit in lists.read(container.resources.limits).items():
            if name.startswith(lists.HUGEPAGES) or name not in stated:
                continue
            if limit + from_claims.get(name, lists.ZERO) > stated[name]:
                return (
                    f"pod level limit for {name} is insufficient to cover the limit and DRA overhead for "
                    f"container {container.name}"
                )
    return None


def _whole(amounts: Amounts, *, saturate: bool) -> dict[str, int]:
    """Return the amounts as the integers that the scheduler compares, in the order of its messages.

    With ``saturate`` (1.38), an amount beyond 64 bits becomes the largest or smallest integer instead of wrapping.
    """
    if saturate:
        amounts = {name: SaturatingQuantity.of(amount) for name, amount in amounts.items()}
    plain = {name: amounts[name] for name in _PLAIN if name in amounts}
    huge = {name: amounts[name] for name in sorted(amounts) if name.startswith(lists.HUGEPAGES)}
    return {name: amount.millis if name == "cpu" else amount.units for name, amount in (plain | huge).items()}
