"""Finds the nodes on which a running pod's replacement may be scheduled, whatever its devices.

CPU and memory are not compared. Other rules that depend on the rest of the cluster are returned as a *doubt*.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Final

from dragoman_allocator.allocation.node_match import selector_matches
from dragoman_allocator.decode import decode
from dragoman_allocator.objects import Node, NodeSelector
from dragoman_explain._model.pods import PodDetails
from dragoman_explain._waiting.allocation_text import excludes
from dragoman_hookspecs import JsonObject, ObjectKind
from dragoman_kit.json_access import object_at, objects_at, text_at
from dragoman_kit.nodes import NodeState, kubelet_without_limits

type FindObject = Callable[[ObjectKind, str, str], JsonObject | None]
"""Returns an object by its kind, namespace and name, or None if it is unknown."""

_VOLUME_CLAIMS: Final = ObjectKind("v1", "PersistentVolumeClaim", "persistentvolumeclaims", namespaced=True)
_VOLUMES: Final = ObjectKind("v1", "PersistentVolume", "persistentvolumes", namespaced=False)
_RECREATING: Final = ("ReplicaSet", "StatefulSet", "ReplicationController")
_REQUIRED: Final = "requiredDuringSchedulingIgnoredDuringExecution"


class Placement:
    """The rules of one pod. Methods raise ``AllocatorError`` for a malformed object."""

    def __init__(self, pod: JsonObject, find: FindObject) -> None:
        self._pod = pod
        self._spec = object_at(pod, "spec")
        self._find = find

    @property
    def can_move(self) -> bool:
        """Whether a controller recreates the pod, and neither that nor a folder of the node binds it to its node."""
        has_host_path = any("hostPath" in volume for volume in objects_at(self._spec, "volumes"))
        return self._controller in (*_RECREATING, "Job") and not has_host_path

    @property
    def has_limit(self) -> bool:
        """Whether the pod gets devices through a limit."""
        return bool(object_at(self._pod, "status", "extendedResourceClaimStatus"))

    @property
    def rules(self) -> str:
        """All that ``nodes`` depends on, which is equal for most replicas."""
        affinity = object_at(self._spec, "affinity", "nodeAffinity")
        own = self._spec.get("nodeSelector"), affinity, self._spec.get("tolerations")
        return repr((own, self._volume_selectors(), self.has_limit))

    def nodes(self, nodes: Iterable[JsonObject]) -> Iterator[str]:
        """Yield the names of the ready nodes that the pod's selectors, tolerations, volumes and limits allow."""
        details = decode(PodDetails, self._pod | {"kind": None})
        of_volumes = [decode(NodeSelector, selector) for selector in self._volume_selectors()]
        for body in nodes:
            if NodeState.of(body).is_down or object_at(body, "spec").get("unschedulable"):
                continue
            if self.has_limit and kubelet_without_limits(body):
                continue
            node = decode(Node, {"metadata": {"labels": {}} | body["metadata"]})
            is_allowed = not excludes(details, node) and all(selector_matches(each, node) for each in of_volumes)
            if is_allowed and all(map(self._tolerates, objects_at(body, "spec", "taints"))):
                yield node.metadata.name

    def doubt(self) -> str:
        """Return what may still keep a new pod from those nodes, or ""."""
        affinities = (object_at(self._spec, "affinity", key) for key in ("podAffinity", "podAntiAffinity"))
        spreads = objects_at(self._spec, "topologySpreadConstraints")
        ports = (port for each in objects_at(self._spec, "containers") for port in objects_at(each, "ports"))
        doubts = {
            "its Job's backoffLimit": self._controller == "Job",
            "its pod affinity rules": any(affinity.get(_REQUIRED) for affinity in affinities),
            "its topology spread": any(spread.get("whenUnsatisfiable") == "DoNotSchedule" for spread in spreads),
            "its host ports": any(port.get("hostPort") for port in ports),
            "its volumes": None in self._volumes(),
        }
        return " and ".join(what for what, applies in doubts.items() if applies)

    @property
    def _controller(self) -> str:
        owners = objects_at(self._pod, "metadata", "ownerReferences")
        return next((text_at(owner, "kind") for owner in owners if owner.get("controller")), "")

    def _volumes(self) -> Sequence[JsonObject | None]:
        """Return the pod's PersistentVolumes, with None for each that cannot be read."""
        namespace, volumes = text_at(self._pod, "metadata", "namespace"), []
        for volume in objects_at(self._spec, "volumes"):
            if name := text_at(volume, "persistentVolumeClaim", "claimName"):
                claim = self._find(_VOLUME_CLAIMS, namespace, name)
                volumes.append(self._find(_VOLUMES, "", text_at(claim, "spec", "volumeName")) if claim else None)
        return volumes

    def _volume_selectors(self) -> list[JsonObject]:
        return list(filter(None, (object_at(volume, "spec", "nodeAffinity", "required") for volume in self._volumes())))

    def _tolerates(self, taint: JsonObject) -> bool:
        return taint.get("effect") == "PreferNoSchedule" or any(
            text_at(toleration, "effect") in ("", taint.get("effect"))
            and text_at(toleration, "key") in ("", taint.get("key"))
            and (toleration.get("operator") == "Exists" or text_at(toleration, "value") == text_at(taint, "value"))
            for toleration in objects_at(self._spec, "tolerations")
        )
