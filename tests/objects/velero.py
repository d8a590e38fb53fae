"""Imitates what Velero does to the objects of a backup. Velero itself does not run in any test."""

import copy

_FIRST = ("Namespace", "ServiceAccount", "ConfigMap", "Pod", "ReplicaSet", "Service")
"""Its default priorities, for the kinds that tests restore. The other kinds follow in alphabetical order."""
_KEPT_METADATA = ("name", "namespace", "labels", "annotations", "finalizers")


def manifest(body):
    """Return an object without its UID, owners, generateName and status, and a pod also without its node."""
    restored = copy.deepcopy(body)
    restored["metadata"] = {key: value for key, value in restored["metadata"].items() if key in _KEPT_METADATA}
    restored.pop("status", None)
    if restored.get("kind") == "Pod":
        for key in ("nodeName", "priority"):
            restored["spec"].pop(key, None)
    return restored


def in_order(backup):
    """Return the manifests in the order in which Velero creates them."""

    def position(body):
        kind = body["kind"]
        return _FIRST.index(kind) if kind in _FIRST else len(_FIRST), kind.lower()

    return sorted(map(manifest, backup), key=position)
