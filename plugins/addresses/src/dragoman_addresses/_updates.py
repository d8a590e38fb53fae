"""Recognizes for ``dragoman explain`` the old pod of a rolling update, which ends only once the new one is ready.

The *subject* is the pod that the user asks about, and a *holder* is the use of an address that the subject needs.
"""

from dragoman_addresses.controller.claims import Usage
from dragoman_addresses.pool._standby_rules import is_replaced_by
from dragoman_hookspecs import Cause, ExplainSubject, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import PODS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at, objects_at, text_at


def waits_for_subject(request: ExplainSubject, holder: Usage) -> bool:
    """Return whether the holder is a pod that the subject is to replace, and that is not ending yet."""
    subject = request.subject
    if holder.namespace != subject["metadata"]["namespace"]:
        return False
    old = _pods(request.objects, holder.namespace).get(holder.pod)
    if old is None or object_at(old, "metadata").get("deletionTimestamp"):
        return False
    if daemon_set := _daemon_set(subject):  # It has two pods on one node only during an update with maxSurge.
        return _daemon_set(old) == daemon_set and holder.node == text_at(subject, "spec", "nodeName")
    return is_replaced_by(old, subject)


def stalled(request: ExplainSubject, holder: Usage, what: str, why: str = "") -> Cause:
    """Return the cause for a subject that waits for its old pod. ``why`` is the reason why it cannot stand by."""
    text = f"{what} is in use by pod {holder.namespace}/{holder.pod} on node {holder.node}"
    text += ", the old pod, which ends only once this one is ready, so the update cannot finish"
    return Cause(text=f"{text}; it cannot stand by, because {why}" if why else text, advice=end_old_pod_first(request))


def end_old_pod_first(request: ExplainSubject) -> str:
    """Return the advice that makes the subject's workload end an old pod before it starts a new one."""
    workload = request.workload or "its workload"
    if _daemon_set(request.subject):
        return f"set maxSurge to 0 and maxUnavailable to 1 in {workload}"
    return f"set strategy: Recreate (spec.strategy.type, without rollingUpdate) in {workload}"


@once_per_reader
def _pods(objects: ObjectReader, namespace: str) -> dict[str, JsonObject]:
    return {pod["metadata"]["name"]: pod for pod in objects.list(PODS, namespace) or ()}


def _daemon_set(pod: JsonObject) -> str:
    owners = objects_at(pod, "metadata", "ownerReferences")
    return next((text_at(owner, "name") for owner in owners if owner.get("kind") == "DaemonSet"), "")
