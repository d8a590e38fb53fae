"""Keeps the replicas of a workload from repeating each other's work on every node.

Pods have the same *shape* if they differ only in their names and in those of their generated claims. Of 100 such pods,
suppose that two fit. The first is tried on all nodes. The second is tried again only on the node that the first took,
and where the first did not fit. The third is stuck, and the other 97 get its report without a trial.
"""

from collections.abc import Sequence
from dataclasses import replace

from msgspec import structs

from dragoman_allocator.objects import ResourceClaim
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import NodeOutcome, Replica, Report, State
from dragoman_explain._model.store import Key
from dragoman_explain._waiting.subjects import Subject
from dragoman_kit.json_access import text_at


def shape_of(cluster: ClusterState, subject: Subject) -> str:
    """Return all that decides the result of a pod without a node, as text. Return "" for any other subject."""
    if subject.pod is None or subject.node or subject.ended:
        return ""
    details = cluster.details(subject.key)
    claims = [
        (None if _is_generated(cluster, subject, claim) else claim.metadata, claim.spec, claim.status)
        for claim in subject.claims
    ]
    return repr((subject.key.namespace, cluster.pods[subject.key].spec, details.spec, claims))


class Replicas:
    """The results of earlier pods that still hold, by shape."""

    def __init__(self, cluster: ClusterState) -> None:
        self._cluster = cluster
        self._stuck: dict[str, Report] = {}
        self._fitting: dict[str, tuple[Subject, dict[str, NodeOutcome]]] = {}
        """The last pod of each shape, and its results on the nodes where it fits."""

    def situation(self, subject: Subject, shape: str) -> str:
        """Return the shape with all else that a stuck pod's report quotes, or "" if the report is only its own."""
        if not shape:
            return ""
        details = self._cluster.details(subject.key)
        if details.spec.scheduling_gates:  # Kueue has a reason for each pod.
            return ""
        conditions = [(each.type, each.status, each.reason, each.message) for each in details.status.conditions]
        queue = (details.metadata.labels or {}).get("kueue.x-k8s.io/queue-name")
        obstacles = subject.blocked, subject.notes, subject.hidden, subject.triable
        return repr((shape, details.status.phase, conditions, queue, obstacles))

    def stuck_report(self, subject: Subject, situation: str) -> Report | None:
        """Return the report of an earlier pod that is stuck in the same situation, as that of ``subject``."""
        if (original := self._stuck.get(situation)) is None:
            return None
        replica = Replica(original=original.key, claims=subject.claims, names=_names(original.claims, subject.claims))
        return replace(original, key=subject.key, replica=replica)

    def fitting_nodes(self, subject: Subject, shape: str) -> dict[str, NodeOutcome]:
        """Return the subject's result on the nodes where an earlier pod of its shape fits, and nothing has changed."""
        if shape not in self._fitting:
            return {}
        earlier, nodes = self._fitting[shape]
        names = _names(earlier.claims, subject.claims)
        return {name: _renamed(node, subject.key.namespace, names) for name, node in nodes.items()}

    def record(self, subject: Subject, report: Report, shape: str, situation: str) -> None:
        """Keep a subject's results, and forget those that it outdates by taking devices."""
        if shape:
            self._fitting[shape] = subject, {node.node: node for node in report.nodes if node.state is State.FITS}
        is_shareable = not any(node.quotes_scheduler_error for node in report.nodes)
        if situation and report.state is State.STUCK and is_shareable:
            self._stuck[situation] = report
        if report.state is not State.FITS:
            return

        self._stuck.clear()
        taken = report.nodes[0]
        results = [result for allocation in taken.allocations.values() for result in allocation.devices.results or ()]
        # The devices of a pool can share counters, so a pool that reaches other nodes affects those too.
        if any(slice_.spec.node_name != taken.node for result in results for slice_ in self._cluster.pool_of(result)):
            self._fitting.clear()
        for _, nodes in self._fitting.values():
            nodes.pop(taken.node, None)


def _is_generated(cluster: ClusterState, subject: Subject, claim: ResourceClaim) -> bool:
    """Return whether a claim has a name that was made for this pod, so that it differs between replicas."""
    if claim.status.allocation is not None:
        return False  # Its name also occurs as the holder of its devices.
    stored = cluster.store.objects.get(Key("ResourceClaim", claim.metadata.namespace, claim.metadata.name))
    has_random_name = stored is not None and bool(text_at(stored.body, "metadata", "generateName"))
    return has_random_name or claim.metadata.name.startswith(f"{subject.key.name}-")


def _names(old: Sequence[ResourceClaim], new: Sequence[ResourceClaim]) -> dict[str, str]:
    pairs = zip(old, new, strict=True)
    return {one.metadata.name: other.metadata.name for one, other in pairs if one.metadata.name != other.metadata.name}


def _renamed(node: NodeOutcome, namespace: str, names: dict[str, str]) -> NodeOutcome:
    """Return the result on a node where the claims fit, for claims of other names."""
    full_names = {f"{namespace}/{old}": f"{namespace}/{new}" for old, new in names.items()}
    allocations = {full_names.get(name, name): allocation for name, allocation in node.allocations.items()}
    charges = [
        structs.replace(charge, resource_claim_name=names.get(charge.resource_claim_name, charge.resource_claim_name))
        for charge in node.charges
    ]
    return replace(node, allocations=allocations, charges=charges)
