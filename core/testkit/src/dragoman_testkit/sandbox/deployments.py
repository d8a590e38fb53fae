"""The sandbox's minimal Deployment controller.

It creates pods named NAME-0, NAME-1 and so on, and replaces all of them when the template changes.
"""

import hashlib
import json
import uuid
from collections.abc import Callable, Iterator
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource

RESOURCE: Final = Resource(group="apps", plural="deployments", kind="Deployment")
MAX_REPLICAS: Final = 110
"""A kubelet's default limit of pods."""
_REVISION: Final = "sandbox.dragoman.dev/template-hash"
"""The label that marks the pods of this controller, with a hash of their template.

The usual ``pod-template-hash`` would not do, because a pod's manifest that was copied from a cluster may have it.
"""


def _unchanged(pod: JsonObject) -> JsonObject:
    return pod


async def run(api: ApiServer, admit: Callable[[JsonObject], JsonObject] = _unchanged) -> None:
    """Reconcile after every change, until cancelled."""
    while True:
        reconcile(api, admit)
        await api.changed(api.version)


def reconcile(api: ApiServer, admit: Callable[[JsonObject], JsonObject] = _unchanged) -> None:
    """Delete the pods that no Deployment wants any more, and create the missing ones as ``admit`` returns them."""
    wanted = {}
    for deployment in api.list(RESOURCE.plural):
        wanted.update({_key(pod): pod for pod in _pods(deployment)})

    for pod in api.list("pods"):
        revision = _revision(pod)
        if revision is None:  # not a pod of this controller
            continue
        outdated = revision != _revision(wanted.get(_key(pod), {}))
        if outdated and "deletionTimestamp" not in pod["metadata"]:
            api.delete("pods", *_key(pod), grace_seconds=None)

    existing = set(map(_key, api.list("pods")))
    for key, pod in wanted.items():
        if key not in existing:
            api.create(admit(pod))


def replicas(deployment: JsonObject) -> int:
    """Return ``spec.replicas`` or its default."""
    count: int | None = deployment["spec"].get("replicas")
    return 1 if count is None else count


def _pods(deployment: JsonObject) -> Iterator[JsonObject]:
    name, namespace = _key(deployment)
    template = deployment["spec"]["template"]
    metadata = template.get("metadata") or {}
    revision = hashlib.sha256(json.dumps(template, sort_keys=True).encode()).hexdigest()[:10]
    labels = {**(metadata.get("labels") or {}), _REVISION: revision, "pod-template-hash": revision}

    # The ReplicaSet is not stored. Programs derive the Deployment's name from its name and the label.
    uid = str(uuid.uuid5(uuid.NAMESPACE_OID, f"{deployment['metadata']['uid']}/{revision}"))
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": f"{name}-{revision}", "uid": uid}
    metadata = {**metadata, "ownerReferences": [owner | {"controller": True, "blockOwnerDeletion": True}]}

    for index in range(replicas(deployment)):
        pod_metadata = {**metadata, "name": f"{name}-{index}", "namespace": namespace, "labels": labels}
        yield {"apiVersion": "v1", "kind": "Pod", "metadata": pod_metadata, "spec": template["spec"]}


def _key(obj: JsonObject) -> tuple[str, str]:
    return obj["metadata"]["name"], obj["metadata"]["namespace"]


def _revision(pod: JsonObject) -> str | None:
    return (pod.get("metadata", {}).get("labels") or {}).get(_REVISION)
