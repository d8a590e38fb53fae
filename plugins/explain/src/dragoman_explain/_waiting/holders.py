"""Describes the claims that hold the devices which a subject needs: whether their pods exist, and how to free them.

A *subject* is a pod, claim or template that the user asks ``dragoman explain`` about. The command simulates scheduling
the subjects in turn, and ``cluster.planned`` has the claims that it has allocated for earlier subjects. A *remedy* is a
change that the allocator suggests; one of the kind ``release`` names a claim to free.
"""

import shlex
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Final

from dragoman_allocator.allocation.target import claim_name
from dragoman_allocator.objects import ResourceClaim
from dragoman_allocator.phrases import Phrase
from dragoman_allocator.pool_status.consumers import ConsumerState
from dragoman_allocator.reasons import Remedy
from dragoman_explain._input.object_names import short_name
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.phrases import claim_mention
from dragoman_explain._model.report import Report
from dragoman_explain._model.store import Key

_STATES: Final = {
    ConsumerState.TERMINATING: "is terminating",
    ConsumerState.FINISHED: "has finished",
    ConsumerState.REPLACED: "is gone (a newer pod has its name)",
    ConsumerState.GONE: "is gone",
}
_STILL_USING: Final = (None, ConsumerState.ACTIVE, ConsumerState.TERMINATING)
"""The states of a pod that may still use its devices. None stands for an unknown state."""
_DEALLOCATE: Final = '{"status":{"allocation":null,"reservedFor":null,"devices":null}}'


def notes(cluster: ClusterState, claim: ResourceClaim) -> Iterator[str]:
    """Yield what is unusual about an allocated claim and its pods."""
    name = claim_name(claim)
    if name in cluster.planned:
        yield Phrase(
            claim_mention(name),
            f" is not allocated yet, but {short_name(cluster.planned[name].key)} is scheduled first",
        )
        return

    if when := claim.metadata.deletion_timestamp:
        yield Phrase(claim_mention(name), f" was deleted at {when}, but keeps its devices until it is deallocated")
    for consumer, state in cluster.consumers(claim):
        if state in _STATES:
            doubt = " (or missing from the files)" if state is ConsumerState.GONE and cluster.store.from_files else ""
            yield Phrase(claim_mention(name), f" is reserved for pod {consumer.name}, which {_STATES[state]}{doubt}")


def advice(cluster: ClusterState, remedy: Remedy) -> Remedy:
    """Return a remedy of the allocator as the step that has this effect in a cluster."""
    if remedy.kind != "release":  # The allocator's other remedies, such as a toleration, change the claim's spec.
        return replace(remedy, text=Phrase(remedy.text, " (recreate the claim or template: its spec is immutable)"))

    name = remedy.data["claim"]
    if name in cluster.planned:
        return replace(remedy, text=f"leave out {short_name(cluster.planned[name].key)}, which is scheduled first")

    claim = cluster.claim(name)
    users = [
        f"{consumer.resource}/{consumer.name}" for consumer, state in cluster.consumers(claim) if state in _STILL_USING
    ]
    if users:
        step, command = f"stop what uses claim {name}", _delete(cluster, claim.metadata.namespace, users)
        data = {**remedy.data, "command": command, "users": users}
    else:
        step, command = _release_unused(cluster, claim)
        data = {**remedy.data, "command": command}
    return replace(remedy, text=f"{step}: {command}", data=data)


def _release_unused(cluster: ClusterState, claim: ResourceClaim) -> tuple[str, str]:
    """Return the advice and the command that free a claim which no pod uses.

    The scheduler counts a device as used while ``status.allocation`` names it, whatever the node has released.
    """
    name, consumers = claim_name(claim), cluster.consumers(claim)
    unused = f"delete claim {name}, which no pod uses"
    if cluster.is_sandbox:  # it has no patch command
        return unused, _delete(cluster, claim.metadata.namespace, [f"resourceclaim/{claim.metadata.name}"])

    kubectl = ["kubectl", "-n", claim.metadata.namespace]
    if not consumers and not claim.metadata.deletion_timestamp:
        return unused, shlex.join([*kubectl, "delete", "resourceclaim", claim.metadata.name])

    # Files may simply lack a running pod, and deallocating its claim would give its device to a second pod.
    unsure = cluster.store.from_files and any(state is ConsumerState.GONE for _, state in consumers)
    first = "delete its pods if they still exist; otherwise " if unsure else ""
    patch = ["patch", "resourceclaim", claim.metadata.name, "--subresource=status", "--type=merge", "-p", _DEALLOCATE]
    step = f"free claim {name}: {first}check kube-controller-manager, or deallocate the claim yourself"
    return step, shlex.join([*kubectl, *patch])


def _delete(cluster: ClusterState, namespace: str, objects: Sequence[str]) -> str:
    """Return the command that deletes objects, each given as ``KIND/NAME``."""
    if cluster.is_sandbox:
        return " && ".join(shlex.join(["dragoman", "sandbox", "delete", "-n", namespace, name]) for name in objects)
    return shlex.join(["kubectl", "-n", namespace, "delete", *objects])


def named_in(reports: Iterable[Report]) -> set[Key]:
    """Return the claims that hold the devices which these subjects lack."""
    names: set[str] = set()
    for node in (node for report in reports for node in report.nodes):
        # A finding is a check that a device fails, and may name the claims that hold the device.
        for device in (device for request in node.unsatisfied_requests for device in request.devices):
            names.update(holder["claim"] for finding in device.findings for holder in finding.data.get("holders", ()))
        remedies = node.reasons.remedies if node.reasons else ()
        names.update(remedy.data["claim"] for remedy in remedies if remedy.kind == "release")
    return {Key("ResourceClaim", *name.split("/", 1)) for name in names}
