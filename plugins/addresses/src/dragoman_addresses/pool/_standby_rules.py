"""Decides which pods stand by for a fixed address that another pod holds, instead of waiting for it."""

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.pools.fixed import Slot

_UNMUTING_CAPABILITIES = frozenset({"ALL", "NET_ADMIN"})


def is_replaced_by(holder_pod: JsonObject, pod: JsonObject) -> bool:
    """Return whether a rolling update may keep the holder's pod until the other pod is ready."""
    old, new = _replica_set(holder_pod), _replica_set(pod)
    if old is None or new is None or "deletionTimestamp" in holder_pod["metadata"]:
        return False
    (old_deployment, old_hash), (new_deployment, new_hash) = old, new
    return old_deployment == new_deployment and old_hash != new_hash


def is_of_deployment(pod: JsonObject) -> bool:
    """Return whether a pod belongs to a Deployment."""
    return _replica_set(pod) is not None


def _replica_set(pod: JsonObject) -> tuple[str, str] | None:
    """Return the name of a pod's Deployment and the hash of its template, of which its ReplicaSet's name consists."""
    template_hash = text_at(pod, "metadata", "labels", "pod-template-hash")
    for owner in objects_at(pod, "metadata", "ownerReferences"):
        deployment, _, suffix = text_at(owner, "name").rpartition("-")
        if owner.get("kind") == "ReplicaSet" and template_hash and suffix == template_hash:
            return deployment, template_hash
    return None


def pod_obstacle(pod: JsonObject, slot: Slot) -> str:
    """Return why a pod cannot stand by for a slot, as far as its spec shows, or ""."""
    if slot.mac:
        return "its item of fixed has mac"

    for container in (*objects_at(pod, "spec", "initContainers"), *objects_at(pod, "spec", "containers")):
        security = object_at(container, "securityContext")
        added = {
            str(name).upper().removeprefix("CAP_") for name in object_at(security, "capabilities").get("add") or ()
        }
        if security.get("privileged"):
            return f"its container {container.get('name')} is privileged, and so could unmute its link"
        if added & _UNMUTING_CAPABILITIES:
            return f"its container {container.get('name')} has NET_ADMIN, and so could unmute its link"
    return ""
