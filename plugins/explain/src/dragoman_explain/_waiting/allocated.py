"""Describes the allocated claims of a subject, the pod or claim that ``dragoman explain`` was asked about.

That covers their devices and nodes, pending binding conditions, evictions, and devices that are in no slice.
"""

from collections.abc import Iterator, Sequence

from dragoman_allocator.accounting import Claims
from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.eviction import Eviction, causes, evictions
from dragoman_allocator.objects import DeviceResult, ResourceClaim
from dragoman_allocator.phrases import Phrase
from dragoman_explain._model.cluster_state import FINISHED, ClusterState
from dragoman_explain._model.phrases import device_mention
from dragoman_explain._model.report import AllocatedClaim
from dragoman_explain._model.store import Key
from dragoman_explain._waiting.allocation_text import classes_of, selector_text
from dragoman_explain._waiting.subjects import Subject
from dragoman_kit import titles


def allocated_claims(cluster: ClusterState, subject: Subject) -> list[AllocatedClaim]:
    """Describe the subject's allocated claims, except the ``planned`` ones that only this command has allocated."""
    return [
        AllocatedClaim(
            claim=f"{claim.metadata.namespace}/{claim.metadata.name}",
            allocation=claim.status.allocation,
            nodes=selector_text(claim.status.allocation.node_selector),
            reserved_for=[f"{consumer.resource}/{consumer.name}" for consumer in claim.status.reserved_for or ()],
            waits=list(_waits(claim)),
            causes=causes(claim, cluster.taints),
            classes=classes_of(claim),
        )
        for claim in subject.claims
        if claim.status.allocation is not None and claim_name(claim) not in cluster.planned
    ]


def evicted(cluster: ClusterState, subject: Subject) -> Sequence[Eviction]:
    """Return the known pods that taints on the subject's devices evict (KEP-5055)."""
    names = {consumer.name for claim in subject.claims for consumer in claim.status.reserved_for or ()}
    pods = [pod for name in names if (pod := cluster.pods.get(Key("Pod", subject.key.namespace, name)))]
    running = [pod for pod in pods if pod.status.phase not in FINISHED]
    return evictions(running, Claims(subject.claims), cluster.taints) if running else ()


def unpublished(cluster: ClusterState, claim: ResourceClaim) -> Iterator[str]:
    """Yield a note for each allocated device that is in no slice, unless the slices are unknown."""
    files_lack_slices = cluster.store.from_files and not cluster.slices
    if cluster.store.refused("ResourceSlice") or files_lack_slices:
        return
    for result in _results(claim):
        if not cluster.slices_of(result):
            # A node withdraws the device of a Network when the Network's link or the node's group changes.
            is_withdrawn = titles.is_generated(result.device) or any(
                (other.spec.driver, other.spec.pool.name) == (result.driver, result.pool) for other in cluster.slices
            )
            text = " is no longer offered to new pods" if is_withdrawn else " is in no ResourceSlice: check its driver"
            yield Phrase(device_mention(result.driver, result.pool, result.device), text)


def _results(claim: ResourceClaim) -> Sequence[DeviceResult]:
    if claim.status.allocation is None:
        return ()
    return claim.status.allocation.devices.results or ()


def _waits(claim: ResourceClaim) -> Iterator[str]:
    """Yield what the claim's binding conditions still wait for. Each text follows the words "waits for"."""
    for result in _results(claim):
        met = _met(claim, result)
        for condition in result.binding_conditions or ():
            if condition not in met:
                yield f"{condition} of {result.driver}/{result.pool}/{result.device}"
        for condition in met.intersection(result.binding_failure_conditions or ()):
            yield f"the scheduler to take back {result.driver}/{result.pool}/{result.device}: {condition} is true"


def _met(claim: ResourceClaim, result: DeviceResult) -> set[str]:
    return {
        condition.type
        for status in claim.status.devices or ()
        if (status.driver, status.pool, status.device) == (result.driver, result.pool, result.device)
        for condition in status.conditions or ()
        if condition.status == "True"
    }
