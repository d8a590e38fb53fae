"""Finds the workload that owns a pod, and recognizes the old pod of a rolling update. Does no I/O."""

import re

import msgspec

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.pools.replicas import replica_of

JOB_NAME_LABELS = frozenset(("job-name", "batch.kubernetes.io/job-name"))
_GENERATED_NAME = re.compile("(.+)-[^-aeiou]{5}")
"""The name that a controller generates for a pod. Its end has no vowel, unlike ``-debug``."""


class Workload(msgspec.Struct, frozen=True):
    """A controller whose pods do not end by themselves."""

    kind: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.name}"


def workload_of(pod: JsonObject) -> Workload | None:
    """Return the workload that owns a pod, or that is going to adopt it after a restore from a backup."""
    if replica := replica_of(pod):
        return Workload("StatefulSet", replica.set_name)

    owners = objects_at(pod, "metadata", "ownerReferences")
    for owner in owners:
        kind, name = text_at(owner, "kind"), text_at(owner, "name")
        if kind == "ReplicaSet" and (deployment := _deployment_name(pod, name)):
            return Workload("Deployment", deployment)
        if kind in ("ReplicaSet", "DaemonSet"):
            return Workload(kind, name)

    # A restore drops the owner references, but keeps the pod's name and labels.
    if not owners and (generated := _GENERATED_NAME.fullmatch(text_at(pod, "metadata", "name"))):
        if deployment := _deployment_name(pod, generated[1]):
            return Workload("Deployment", deployment)
        if "pod-template-generation" in object_at(pod, "metadata", "labels"):
            return Workload("DaemonSet", generated[1])
    return None


def is_of_job(pod: JsonObject) -> bool:
    """Return whether a Job owns the pod."""
    return bool(_owner_name(pod, "Job"))


def deployment_of(pod: JsonObject) -> str:
    """Return the name of the Deployment whose ReplicaSet owns the pod, or ""."""
    return _deployment_name(pod, _owner_name(pod, "ReplicaSet"))


def is_replaced_by(old: JsonObject, pod: JsonObject) -> bool:
    """Return whether a Deployment's rolling update may keep ``old`` until ``pod`` is ready."""
    deployment = deployment_of(pod)
    if not deployment or "deletionTimestamp" in old["metadata"]:
        return False
    return deployment_of(old) == deployment and _template_hash(old) != _template_hash(pod)


def is_old_pod(old: JsonObject, pod: JsonObject) -> bool:
    """Return whether ``pod`` is to replace ``old``, which is not ending yet, in a Deployment or a DaemonSet."""
    if text_at(old, "metadata", "namespace") != text_at(pod, "metadata", "namespace"):
        return False
    if object_at(old, "metadata").get("deletionTimestamp"):
        return False
    # A DaemonSet has two pods on one node only during an update with maxSurge.
    if daemon_set := _owner_name(pod, "DaemonSet"):
        is_on_same_node = text_at(old, "spec", "nodeName") == text_at(pod, "spec", "nodeName")
        return is_on_same_node and _owner_name(old, "DaemonSet") == daemon_set
    return is_replaced_by(old, pod)


def end_old_pod_first(pod: JsonObject) -> str:
    """Return the advice that makes a pod's workload end an old pod before it starts a new one."""
    workload = workload_of(pod) or "its workload"
    if _owner_name(pod, "DaemonSet"):
        return f"set maxSurge to 0 and maxUnavailable to 1 in {workload}"
    return f"set strategy: Recreate (spec.strategy.type, without rollingUpdate) in {workload}"


def _owner_name(pod: JsonObject, kind: str) -> str:
    owners = objects_at(pod, "metadata", "ownerReferences")
    return next((text_at(owner, "name") for owner in owners if owner.get("kind") == kind), "")


def _template_hash(pod: JsonObject) -> str:
    return text_at(pod, "metadata", "labels", "pod-template-hash")


def _deployment_name(pod: JsonObject, replica_set: str) -> str:
    """Return ``web`` for the ReplicaSet ``web-5d4f`` if that is the pod's template hash, and otherwise ""."""
    template_hash = _template_hash(pod)
    is_of_deployment = template_hash and replica_set.endswith(f"-{template_hash}")
    return replica_set.removesuffix(f"-{template_hash}") if is_of_deployment else ""
