"""Recognizes the old pod of a rolling update, which ends only once the new one is ready."""

from dragoman_addresses.pool._jobs import workload_of
from dragoman_addresses.pool._standby_rules import is_replaced_by
from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at, text_at


def is_old_pod(old: JsonObject, pod: JsonObject) -> bool:
    """Return whether ``pod`` is to replace ``old``, which is not ending yet."""
    if text_at(old, "metadata", "namespace") != text_at(pod, "metadata", "namespace"):
        return False
    if object_at(old, "metadata").get("deletionTimestamp"):
        return False
    if daemon_set := _daemon_set(pod):  # It has two pods on one node only during an update with maxSurge.
        return _daemon_set(old) == daemon_set and text_at(old, "spec", "nodeName") == text_at(pod, "spec", "nodeName")
    return is_replaced_by(old, pod)


def end_old_pod_first(pod: JsonObject) -> str:
    """Return the advice that makes a pod's workload end an old pod before it starts a new one."""
    workload = workload_of(pod) or "its workload"
    if _daemon_set(pod):
        return f"set maxSurge to 0 and maxUnavailable to 1 in {workload}"
    return f"set strategy: Recreate (spec.strategy.type, without rollingUpdate) in {workload}"


def _daemon_set(pod: JsonObject) -> str:
    owners = objects_at(pod, "metadata", "ownerReferences")
    return next((text_at(owner, "name") for owner in owners if owner.get("kind") == "DaemonSet"), "")
