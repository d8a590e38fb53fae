"""Finds why the kubelet cannot use a claim for a pod that already has a node."""

from collections.abc import Iterator
from typing import Final

from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.errors import Reason
from dragoman_allocator.objects import AllocationResult, ResourceClaim
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.pods import PodDetails
from dragoman_explain._waiting import allocation_text

BYPASS_CAUSE: Final = "spec.nodeName bypassed the scheduler, and only the scheduler allocates devices"
BYPASS_ADVICE: Final = "recreate the pod with a nodeSelector instead"
BYPASSED: Final = f"{BYPASS_CAUSE}; {BYPASS_ADVICE}"


def obstacles(cluster: ClusterState, pod: PodDetails, node: str, claim: ResourceClaim) -> Iterator[Reason]:
    """Yield what is wrong with the claim's allocation and reservation for a pod on ``node``."""
    name = claim_name(claim)
    allocation = claim.status.allocation
    if allocation is None:
        scheduled = any(event.reason == "Scheduled" for event in cluster.events_of(pod))
        lost = "it lost its allocation after the pod was scheduled; recreate the pod"
        # If the cluster's events cannot be read, the pod may have been scheduled after all, so name both causes.
        # Files are taken as they are: no events are hidden there.
        events_are_hidden = cluster.store.lacks_events and not cluster.store.from_files
        doubt = "it has lost its allocation, or " if events_are_hidden else ""
        yield Reason(lost if scheduled else f"it is not allocated: {doubt}{BYPASSED}", name)
        return

    if where := _elsewhere(cluster, claim, allocation, node):
        yield Reason(f"its devices are on {where}, but the pod is on node {node}; recreate it without nodeName", name)
    # ``planned`` are the claims that only this run of the command has allocated. They cannot have a reservation yet.
    if name not in cluster.planned and (text := _unreserved(pod, claim)):
        yield Reason(text, name)


def _elsewhere(cluster: ClusterState, claim: ResourceClaim, allocation: AllocationResult, node_name: str) -> str:
    """Return where the claim's devices are, or "" if this node can use them or that is unknown."""
    node = cluster.node(node_name)
    selector = allocation.node_selector
    if selector is None:
        homes = {
            slice_.spec.node_name for result in allocation.devices.results or () for slice_ in cluster.slices_of(result)
        }
        # A slice without a node name is not tied to one node, so its devices may be usable on this one.
        has_unbound_slice = not all(homes)
        if not homes or node_name in homes or has_unbound_slice:
            return ""
        return f"node {min(filter(None, homes))}"
    if node.metadata.labels is None and any(term.match_expressions for term in selector.node_selector_terms):
        return ""  # the node's labels were not given
    return allocation_text.selector_text(selector) if allocation_text.misses(claim, node) else ""


def _unreserved(pod: PodDetails, claim: ResourceClaim) -> str:
    """Return why the claim is not reserved for the pod, or "" if it is.

    This is the kubelet's rule, ``resourceclaim.IsReservedForPod``. A pod without a UID is not created yet.
    """
    consumers, uid = claim.status.reserved_for or (), pod.metadata.uid
    group = "podgroups", pod.spec.scheduling_group.pod_group_name
    if not uid or any(consumer.uid == uid or (consumer.resource, consumer.name) == group for consumer in consumers):
        return ""

    advice = "if that lasts, check kube-controller-manager and recreate the pod"
    for consumer in consumers:
        if (consumer.resource, consumer.name) == ("pods", pod.metadata.name):
            return (
                f"it is reserved for an earlier pod of that name (UID {consumer.uid}), not this one ({uid}); {advice}"
            )
    return f"it is not reserved for this pod, so the kubelet will not prepare it; {advice}"
