"""Finds the workload that owns a pod, and recognizes the old pod of a rolling update. Does no I/O."""

import re

import msgspec

from dragoman_addresses.model._pod import Pod
from dragoman_kit.json_access import text_at
lazy from dragoman_kit.commands.workloads import ROLLOUT_ENDS_OLD_POD_FIRST

JOB_NAME_LABELS = frozenset(("job-name", "batch.kubernetes.io/job-name"))
_HASH_LABELS = {"Deployment": "pod-template-hash", "Rollout": "rollouts-pod-template-hash"}
"""The kinds that have a ReplicaSet for each version, with the label of its hash. Rollout is Argo's."""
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
        if owner.kind == "ReplicaSet" and (deployment := _owner_of_replica_set(pod, owner.name)):
            return deployment
        if owner.kind in ("ReplicaSet", "DaemonSet"):
            return Workload(owner.kind, owner.name)

    # A restore drops the owner references, but keeps the pod's name and labels.
    if not pod.owners and (generated := _GENERATED_NAME.fullmatch(pod.name)):
        if deployment := _owner_of_replica_set(pod, generated[1]):
            return deployment
        if "pod-template-generation" in pod.labels:
            return Workload("DaemonSet", generated[1])
    return None


def is_of_job(pod: Pod) -> bool:
    """Return whether a Job owns the pod."""
    return bool(pod.owner_name("Job"))


def deployment_of(pod: Pod) -> Workload | None:
    """Return the Deployment or Argo Rollout whose ReplicaSet owns the pod."""
    return _owner_of_replica_set(pod, pod.owner_name("ReplicaSet"))


def is_replaced_by(old: Pod, pod: Pod) -> bool:
    """Return whether the two pods are of different versions of one Deployment or Rollout. ``old`` may be terminating.

    The strategy does not matter, because ``Recreate`` creates no pod until the old version's are gone.
    """
    deployment = deployment_of(pod)
    is_other_version = old.owner_name("ReplicaSet") != pod.owner_name("ReplicaSet")
    return deployment is not None and deployment_of(old) == deployment and is_other_version


def is_old_pod(old: Pod, pod: Pod) -> bool:
    """Return whether ``pod`` is to replace ``old``, which is not ending yet, in an update of their workload."""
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
    if isinstance(workload, Workload) and workload.kind == "Rollout":
        return f"{ROLLOUT_ENDS_OLD_POD_FIRST} in {workload}"
    return f"set strategy: Recreate (spec.strategy.type, without rollingUpdate) in {workload}"


def _owner_of_replica_set(pod: Pod, replica_set: str) -> Workload | None:
    """Return the Deployment ``web`` for the ReplicaSet ``web-5d4f``, if that is the pod's template hash."""
    for kind, label in _HASH_LABELS.items():
        template_hash = text_at(pod.labels, label)
        if template_hash and replica_set.endswith(f"-{template_hash}"):
            return Workload(kind, replica_set.removesuffix(f"-{template_hash}"))
    return None
