"""Qualifies an answer when the user's RBAC rights hide some of what the scheduler sees.

Unseen claims, pods and taint rules can only take devices away. So they cast doubt on the verdict that a subject fits,
but not on the verdict that it does not. Unseen nodes can change either verdict.

A *subject* is the pod, claim or template that the user asks about. ``store.refused(kind)`` says that the user may not
list that kind in the whole cluster. A *remedy* is a change that would make the subject fit.
"""

from collections.abc import Iterator
from dataclasses import replace

from dragoman_allocator.allocation import Check
from dragoman_allocator.phrases import Phrase
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import NodeOutcome, State
from dragoman_explain._model.store import PLURALS, Key, Store
from dragoman_explain._waiting.subjects import Subject


def unreadable(store: Store) -> list[str]:
    """Name the collections that the user may not list."""
    collections = []
    for kind, plural in PLURALS.items():
        scopes = {
            namespace: allowed for (listed_kind, namespace), allowed in store.listed.items() if listed_kind == kind
        }
        if all(scopes.values()):
            continue
        readable = sorted(namespace for namespace, allowed in scopes.items() if allowed)
        collections.append(f"{plural} outside namespace {', '.join(readable)}" if readable else plural)
    return collections


def qualified(cluster: ClusterState, subject: Subject, node: NodeOutcome) -> NodeOutcome:
    """Return a node's report without the conclusions that unseen objects could overturn."""
    doubts = list(_doubts(cluster, subject))
    if not doubts:
        return node

    # A selector's error (``fatal``) is in doubt too, because it stops the scheduler only if that device is free.
    if node.state is State.FITS or node.fatal or _depends_on_node(cluster, subject, node):
        verdict, why = ("fits", node.text) if node.state is State.FITS else ("does not fit", node.cause or node.text)
        text = Phrase(f"by what you may read it {verdict} (", why, f"); that also depends on {' and on '.join(doubts)}")
        return NodeOutcome(
            node=node.node, state=State.UNDECIDED, text=text, rejections=node.rejections, limited_by_rbac=True
        )

    # A remedy is only shown if it is known to help.
    if node.reasons is None:
        return node
    return replace(node, reasons=replace(node.reasons, remedies=()))


def scheduler_notes(cluster: ClusterState, key: Key) -> Iterator[str]:
    """Yield the scheduler's own verdict on a pod. It is brief, but based on everything."""
    if key.kind != "Pod":
        return
    for condition in cluster.details(key).status.conditions:
        if (condition.type, condition.status) == ("PodScheduled", "False"):
            yield f"the scheduler reports: {' '.join((condition.message or condition.reason).split())}"


def _doubts(cluster: ClusterState, subject: Subject) -> Iterator[str]:
    refused, features = cluster.store.refused, cluster.features
    if refused("ResourceClaim"):
        yield "the devices that other namespaces hold"
    if refused("DeviceTaintRule") and features.on("DRADeviceTaintRules"):
        yield "device taint rules"
    if refused("Node"):
        yield "the nodes themselves"
    if refused("Pod") and subject.pod is not None and features.on("DRANodeAllocatableResources"):
        yield "the pods of other namespaces"


def _depends_on_node(cluster: ClusterState, subject: Subject, node: NodeOutcome) -> bool:
    """Whether a failure may be due to the labels, resources or features of a node that is known only by name."""
    if not cluster.store.refused("Node"):
        return False
    if node.reasons is None:
        return True  # something other than the search for devices has ruled the node out
    has_slice_without_node = any(not slice_.spec.node_name for slice_ in cluster.slices)  # it may select by labels
    if subject.extended or has_slice_without_node:
        return True
    return any(Check.NODE_OPERATIONS in request.tally for request in node.reasons.requests)
