"""The store: the Kubernetes objects that ``explain`` has read from a cluster or from files, as mutable JSON.

It also records what could not be read, so that a hidden object is never reported as missing.
An object is *hidden* if the user may not read it. A *subject* is a pod, claim or template that the user asks about.
"""

import shlex
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Final

from dragoman_allocator.validation.manifests import header_problem
from dragoman_allocator.validation.unknown_fields import closest
from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.json_access import objects_at
from dragoman_kit.wording import some

GROUP: Final = "resource.k8s.io"
CLUSTER: Final = "the cluster"
"""Source of objects that were read from a cluster, which the API server has checked already."""
WORKLOADS: Final = {
    **dict.fromkeys(("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet"), "apps/v1"),
    **dict.fromkeys(("Job", "CronJob"), "batch/v1"),
}
"""Kubernetes' own kinds that stand for their pods, with their API versions."""
_KUBEFLOW_JOBS: Final = ("PyTorchJob", "TFJob", "MPIJob", "XGBoostJob", "PaddleJob", "JAXJob", "MXJob")
CUSTOM_WORKLOADS: Final = ("JobSet", "LeaderWorkerSet", "RayCluster", "Rollout", *_KUBEFLOW_JOBS)
"""These are known only from their pods, so their API versions do not matter."""
ALL_WORKLOADS: Final = (*WORKLOADS, *CUSTOM_WORKLOADS)
NAMESPACED: Final = frozenset({"ResourceClaim", "ResourceClaimTemplate", "Pod", "Event", *ALL_WORKLOADS})
_DRA_KINDS: Final = ("ResourceClaim", "ResourceClaimTemplate", "ResourceSlice", "DeviceClass", "DeviceTaintRule")
KINDS: Final = frozenset({*_DRA_KINDS, "Pod", "Node", "Namespace"})
PLURALS: Final = {
    kind: kind.lower() + ("es" if kind.endswith("s") else "s")
    for kind in (*_DRA_KINDS, "Pod", "Node", "Namespace", "Event", "PriorityClass", *WORKLOADS)
}
_BY_GROUP: Final = {
    GROUP: _DRA_KINDS,
    "": ("Pod", "Node", "Namespace", "Event"),
    "events.k8s.io": ("Event",),
    "scheduling.k8s.io": ("PriorityClass",),
}
"""The kinds that the command itself reads, by API group. Objects of any other kind go to ``Store.others``."""


class Unusable(DragomanError):
    """An object is invalid or cannot be found."""


class Misused(Unusable):
    """A command-line argument is malformed."""


@dataclass(frozen=True, slots=True, order=True)
class Key:
    """Identifies an object; ``namespace`` is empty for cluster-scoped kinds."""

    kind: str
    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"


@dataclass(slots=True)
class Store:
    """Objects by key, and what is known about how complete they are."""

    objects: dict[Key, Manifest] = field(default_factory=dict)
    from_files: bool = False
    server_time: datetime | None = None
    """The API server's clock when the objects were read."""
    lacks_events: bool = False
    """Whether no events could be read, so that the absence of an event proves nothing."""
    pod_namespaces: set[str] | None = field(default_factory=set)
    """Namespaces whose pods were listed, so that a missing pod is gone; None for all."""
    listed: dict[tuple[str, str], bool] = field(default_factory=dict)
    """Whether the user may list a kind in a namespace ("" for all), for each list that was tried."""
    partial: set[str] = field(default_factory=set)
    """Kinds of which only some objects or fields were read, whatever ``listed`` says."""
    own_nodes: set[str] | None = None
    """The subjects' nodes, if the answer may leave out the other nodes with their slices and claims."""
    absent: set[Key] = field(default_factory=set)
    """Objects that were asked for by name and do not exist."""
    others: list[Manifest] = field(default_factory=list)
    """Objects of kinds that only plugins read."""
    namesakes: set[Key] = field(default_factory=set)
    """Objects of other namespaces that have the kind and name of a missing subject."""

    @property
    def is_sandbox(self) -> bool:
        """Whether the objects are those of ``dragoman sandbox``, where kubectl would reach another cluster."""
        for _, node in self.of_kind("Node"):
            match node.body["metadata"]:
                case {"annotations": {"dragoman.dev/sandbox": "true"}}:
                    return True
        return False

    def refused(self, kind: str) -> bool:
        """Return whether the user may not list a kind in the whole cluster."""
        return self.listed.get((kind, "")) is False

    def hides(self, key: Key) -> bool:
        """Return whether an object is not here but may exist, because the user may not read it."""
        allowed_everywhere = self.listed.get((key.kind, ""))
        allowed = self.listed.get((key.kind, key.namespace), allowed_everywhere)  # None if no list was tried
        return allowed is False and key not in self.objects and key not in self.absent

    def add(self, manifest: Manifest, namespace: str) -> Key | None:
        """Add or replace an object, with ``namespace`` as its default. Return None for an irrelevant kind.

        Raises ``Unusable``.
        """
        key = key_of(manifest, namespace)
        if key is not None:
            self.objects[key] = Manifest(manifest.source, _placed(manifest.body, key))
        else:
            self.others.append(manifest)
        return key

    def copy(self) -> Store:
        """Return a new store with the same objects."""
        return replace(self, objects=dict(self.objects), others=list(self.others))

    def get(self, key: Key) -> Manifest:
        """Return an object. Raises ``Unusable`` if there is none."""
        if self.hides(key):
            raise Unusable(f"you may not read {key}: check its namespace, or ask for the right to get it")
        if key not in self.objects:
            raise Unusable(self.missing(key))
        return self.objects[key]

    def missing(self, key: Key, also: Collection[Key] = ()) -> str:
        """Return the error for a missing subject. ``also`` are objects that exist but were not read."""
        known = (*self.objects, *self.namesakes, *also)
        match sorted({other.namespace for other in known if (other.kind, other.name) == (key.kind, key.name)}):
            case []:
                return f"{key} does not exist{self.suggestion(key, also)}: give its namespace with -n, or a file"
            case [namespace]:
                option = shlex.join(["-n", namespace])
                return f"{key} does not exist, but namespace {namespace} has one of that name: use {option}"
            case several:
                names = some(several, 5)
                return f"{key} does not exist, but namespaces {names} have one of that name: choose with -n"

    def suggestion(self, key: Key, also: Collection[Key] = ()) -> str:
        """Return `` (did you mean …?)`` if a missing object exists in another namespace, kind or spelling."""
        if key in self.objects:
            return ""

        # Candidates have the same kind, with claims and templates counting as one, and the same name or namespace.
        related = [
            other
            for other in (*self.objects, *also)
            if other.kind.removesuffix("Template") == key.kind.removesuffix("Template")
            and (other.name == key.name or other.namespace == key.namespace)
        ]

        # The numbers are the least similarity, from 0 to 1. A name with the same letters in another order needs less,
        # because two swapped letters are a large part of a short name.
        swapped = (other.name for other in related if sorted(other.name) == sorted(key.name))
        name = closest(key.name, (other.name for other in related), 0.8) or closest(key.name, swapped, 0.5)
        return next((f" (did you mean {other}?)" for other in related if other.name == name), "")

    def of_kind(self, kind: str) -> Iterator[tuple[Key, Manifest]]:
        """Return the objects of a kind."""
        return ((key, manifest) for key, manifest in self.objects.items() if key.kind == kind)

    def pods_holding(self, claims: Collection[Key]) -> set[Key]:
        """Return the pods that these claims are reserved for."""
        return {
            Key("Pod", claim.namespace, consumer["name"])
            for claim in claims
            for consumer in objects_at(self.objects[claim].body, "status", "reservedFor")
            if consumer.get("resource") == "pods"
        }

    def knows_pod(self, key: Key) -> bool:
        """Return whether a pod is either here or certainly gone."""
        is_listed = self.pod_namespaces is None or key.namespace in self.pod_namespaces
        return is_listed or key in self.objects or key in self.absent

    def remove(self, key: Key) -> None:
        """Remove an object. Removing a pod also removes its generated claims and its reservations.

        A claim that nobody else reserves is deallocated, as the claim controller does. Raises ``Unusable``.
        """
        if key not in self.objects:
            why = f"you may not read {key}" if self.hides(key) else f"{key} does not exist"
            raise Unusable(f"{why}, so it cannot be left out")

        self.absent = self.absent | {key}
        uid = _metadata(self.objects.pop(key).body).get("uid")
        if key.kind == "Pod" and uid:
            for claim, manifest in list(self.of_kind("ResourceClaim")):
                self._release(claim, manifest, uid)

    def _release(self, key: Key, manifest: Manifest, uid: str) -> None:
        """Delete a claim that the pod with this UID owns, or else remove the pod's reservation."""
        owners = _metadata(manifest.body).get("ownerReferences")
        if any(owner.get("uid") == uid for owner in objects_at(owners)):
            del self.objects[key]
            return

        status = manifest.body.get("status")
        reserved = objects_at(status, "reservedFor")
        rest = [consumer for consumer in reserved if consumer.get("uid") != uid]
        if isinstance(status, dict) and len(rest) < len(reserved):
            changed = {**status, "reservedFor": rest} if rest else {}
            self.objects[key] = Manifest(manifest.source, {**manifest.body, "status": changed})


def key_of(manifest: Manifest, namespace: str) -> Key | None:
    """Return an object's key, or None for an irrelevant kind. Raises ``Unusable``."""
    if problem := header_problem(manifest.body):
        raise Unusable(f"{manifest.source}: {problem}")
    kind = manifest.body["kind"]
    if kind not in _BY_GROUP.get(manifest.body["apiVersion"].rpartition("/")[0], ()):
        return None

    metadata = _metadata(manifest.body)
    name = metadata.get("name") or metadata.get("generateName")
    own_namespace = metadata.get("namespace") or namespace
    if not isinstance(name, str) or not isinstance(own_namespace, str):
        raise Unusable(f"{manifest.source}: the {kind} has no metadata.name")
    return Key(kind, own_namespace if kind in NAMESPACED else "", name)


def _placed(body: JsonObject, key: Key) -> JsonObject:
    """Return a copy of the object with the key's name and namespace."""
    metadata = {**_metadata(body), "name": key.name}
    if key.namespace:
        metadata["namespace"] = key.namespace
    return {**body, "metadata": metadata}


def _metadata(body: JsonObject) -> JsonObject:
    metadata = body.get("metadata")
    return metadata if isinstance(metadata, dict) else {}
