"""Finds the workload that owns a pod, and recognizes the old pod of a rolling update. Does no I/O."""

import re

import msgspec

from dragoman_addresses._pod import Pod

JOB_NAME_LABELS = frozenset(("job-name", "batch.kubernetes.io/job-name"))
_GENERATED_NAME = re.compile("(.+)-[^-aeiou]{5}")
"""The name that a controller generates for a pod. Its end has no vowel, unlike ``-debug``."""


class Workload(msgspec.Struct, frozen=True):
    """A controller whose pods do not end by themselves."""

    kind: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.name}"


def workload_of(pod: Pod) -> Workload | None:
    """Return the workload that owns a pod, or that is going to adopt it after a restore from a backup."""
    if pod.replica:
        return Workload("StatefulSet", pod.replica.set_name)

    for owner in pod.owners:
        if owner.kind == "ReplicaSet" and (deployment := _deployment_name(pod, owner.name)):
            return Workload("Deployment", deployment)
        if owner.kind in ("ReplicaSet", "DaemonSet"):
            return Workload(owner.kind, owner.name)

    # A restore drops the owner references, but keeps the pod's name and labels.
    if not pod.owners and (generated := _GENERATED_NAME.fullmatch(pod.name)):
        if deployment := _deployment_name(pod, generated[1]):
            return Workload("Deployment", deployment)
        if "pod-template-generation" in pod.labels:
            return Workload("DaemonSet", generated[1])
    return None


def is_of_job(pod: Pod) -> bool:
    """Return whether a Job owns the pod."""
    return bool(pod.owner_name("Job"))


def deployment_of(pod: Pod) -> str:
    """Return the name of the Deployment whose ReplicaSet owns the pod, or ""."""
    return _deployment_name(pod, pod.owner_name("ReplicaSet"))


def is_replaced_by(old: Pod, pod: Pod) -> bool:
    """Return whether a Deployment's rolling update may keep ``old`` until ``pod`` is ready."""
    deployment = deployment_of(pod)
    if not deployment or old.is_terminating:
        return False
    return deployment_of(old) == deployment and old.template_hash != pod.template_hash


def is_old_pod(old: Pod, pod: Pod) -> bool:
    """Return whether ``pod`` is to replace ``old``, which is not ending yet, in a Deployment or a DaemonSet."""
    if old.namespace != pod.namespace or old.is_terminating:
        return False
    # A DaemonSet has two pods on one node only during an update with maxSurge.
    if daemon_set := pod.owner_name("DaemonSet"):
        return old.node == pod.node and old.owner_name("DaemonSet") == daemon_set
    return is_replaced_by(old, pod)


def end_old_pod_first(pod: Pod) -> str:
    """Return the advice that makes a pod's workload end an old pod before it starts a new one."""
    workload = workload_of(pod) or "its workload"
    if pod.owner_name("DaemonSet"):
        return f"set maxSurge to 0 and maxUnavailable to 1 in {workload}"
    return f"set strategy: Recreate (spec.strategy.type, without rollingUpdate) in {workload}"


def _deployment_name(pod: Pod, replica_set: str) -> str:
    """Return ``web`` for the ReplicaSet ``web-5d4f`` if that is the pod's template hash, and otherwise ""."""
    suffix = f"-{pod.template_hash}"
    is_of_deployment = pod.template_hash and replica_set.endswith(suffix)
    return replica_set.removesuffix(suffix) if is_of_deployment else ""
