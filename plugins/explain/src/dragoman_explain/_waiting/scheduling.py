"""Schedules several subjects in turn: it orders them as the scheduler does, and lets each take its devices.

A *subject* is a pod, claim or template that the user asks ``dragoman explain`` about. Only the command's own copy of
the cluster's state is changed.
"""

from collections.abc import Iterable
from typing import Final

from msgspec.structs import replace

from dragoman_allocator.accounting import charged
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.objects import Metadata, ResourceClaim
from dragoman_allocator.objects.claims import ClaimStatus, ConsumerReference
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import Report
from dragoman_explain._model.store import Key
from dragoman_explain._waiting.subjects import Subject

_SYSTEM_PRIORITIES: Final = {"system-cluster-critical": 2_000_000_000, "system-node-critical": 2_000_001_000}
"""The values of Kubernetes' built-in priority classes, for when the objects are not known."""


def in_order(cluster: ClusterState, keys: Iterable[Key]) -> list[Key]:
    """Sort like the scheduler's queue: by priority, then by age, then as given.

    Claims and templates follow the pods, because the scheduler allocates a claim only for a pod. Raises ``Unusable``.
    """

    def position(key: Key) -> tuple[bool, int, bool, str]:
        created = cluster.store.get(key).body["metadata"].get("creationTimestamp") or ""
        follows_pods = key.kind != "Pod"
        is_not_created_yet = not created
        return follows_pods, -_priority(cluster, key), is_not_created_yet, created

    return sorted(dict.fromkeys(keys), key=position)


def assume(cluster: ClusterState, subject: Subject, report: Report) -> None:
    """Place a subject on the first node where it fits, so that later subjects see its devices as taken."""
    node, pod = report.nodes[0], subject.pod
    users = [ConsumerReference(resource="pods", name=pod.metadata.name, uid=pod.metadata.uid)] if pod else []
    claims = {claim_name(claim): claim for claim in subject.claims}
    # An allocation for none of the subject's claims is for the claim that the scheduler creates for extended resources.
    extended = Metadata(name=f"{subject.key.name}-extended-resources-…", namespace=subject.key.namespace)

    for name, allocation in node.allocations.items():
        claim = claims.get(name) or ResourceClaim(metadata=extended)
        claim = replace(claim, status=ClaimStatus(allocation=allocation, reserved_for=users))
        cluster.planned[claim_name(claim)] = report
        cluster.assume(claim, allocation)

    if pod is not None:
        cluster.running[node.node].append(charged(pod, list(node.charges), cluster.features))


def _priority(cluster: ClusterState, key: Key) -> int:
    if key.kind != "Pod":
        return 0
    spec = cluster.details(key).spec
    if spec.priority is not None:
        return spec.priority
    return cluster.priorities.get(spec.priority_class_name, _SYSTEM_PRIORITIES.get(spec.priority_class_name, 0))
