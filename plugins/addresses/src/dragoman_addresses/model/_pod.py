"""The fields of a Pod that this plugin reads. A pod is decoded once, where it is read.

The body may also be a pod template, or come from a file, so a missing or malformed field counts as empty.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from dragoman_hookspecs import JsonObject
from dragoman_kit.claims import claim_names
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_kit.pools.replicas import Replica, replica_of

_NETWORK_STATUS: Final = "k8s.v1.cni.cncf.io/network-status"


class OwnerReference(NamedTuple):
    """An item of an object's ``ownerReferences``."""

    api_version: str
    kind: str
    name: str
    uid: str
    is_controller: bool

    def is_kubevirt(self, kind: str) -> bool:
        """Return whether the owner is of that kind of KubeVirt, in any version."""
        return self.kind == kind and self.api_version.partition("/")[0] == "kubevirt.io"


class Container(NamedTuple):
    """A container or an init container."""

    name: str
    is_privileged: bool
    added_capabilities: tuple[str, ...]
    """In upper case, and without ``CAP_``."""
    resources: tuple[str, ...]
    """The names in its requests and limits whose amount is not zero."""
    ends_first: bool
    """Whether it ends before the pod's program starts: it is an init container, and no sidecar."""


class PodClaim(NamedTuple):
    """An item of ``spec.resourceClaims``. It names either a claim or a template."""

    name: str
    claim_name: str
    template_name: str


class PodRef(NamedTuple):
    """One pod. Another may get its name."""

    namespace: str
    name: str
    uid: str

    @property
    def reference(self) -> JsonObject:
        """The object reference for an event about the pod."""
        return {"apiVersion": "v1", "kind": "Pod", "namespace": self.namespace, "name": self.name, "uid": self.uid}


@dataclass(frozen=True, slots=True, kw_only=True)
class Pod:
    """A pod. Fields that are unknown are empty."""

    namespace: str = ""
    name: str = ""
    uid: str = ""
    labels: Mapping[str, str] = field(default_factory=dict)
    owners: tuple[OwnerReference, ...] = ()
    replica: Replica | None = None
    """Its place in a StatefulSet, or in the set of an operator."""
    created_at: str = ""
    is_terminating: bool = False
    network_status: str = ""
    """The text of the annotation in which Multus lists the pod's interfaces."""

    node: str = ""
    containers: tuple[Container, ...] = ()
    claims: tuple[PodClaim, ...] = ()
    claim_names: tuple[str, ...] = ()
    """The names of its ResourceClaims, with those that have been generated for it."""

    phase: str = ""
    started_at: str = ""
    ready_status: str = ""
    """The status of the condition ``Ready``, such as ``True``."""
    is_crashing: bool = False
    """Whether a container that was restarted before is down again."""

    @classmethod
    def of(cls, body: JsonObject) -> Pod:
        """Decode a pod."""
        metadata, spec, status = object_at(body, "metadata"), object_at(body, "spec"), object_at(body, "status")
        init_containers = (_container(each, is_init=True) for each in objects_at(spec, "initContainers"))
        containers = (_container(each, is_init=False) for each in objects_at(spec, "containers"))
        return cls(
            namespace=text_at(metadata, "namespace"),
            name=text_at(metadata, "name"),
            uid=text_at(metadata, "uid"),
            labels=object_at(metadata, "labels"),
            owners=owner_references(body),
            replica=replica_of(body),
            created_at=text_at(metadata, "creationTimestamp"),
            is_terminating=bool(metadata.get("deletionTimestamp")),
            network_status=text_at(metadata, "annotations", _NETWORK_STATUS),
            node=text_at(spec, "nodeName"),
            containers=(*init_containers, *containers),
            claims=tuple(map(_pod_claim, objects_at(spec, "resourceClaims"))),
            claim_names=tuple(claim_names(body)),
            phase=text_at(status, "phase"),
            started_at=text_at(status, "startTime"),
            ready_status=_ready_status(status),
            is_crashing=any(map(_is_crashing, objects_at(status, "containerStatuses"))),
        )

    @property
    def has_ended(self) -> bool:
        """Whether no kubelet will start the pod again."""
        return self.phase in ("Succeeded", "Failed")

    @property
    def is_running(self) -> bool:
        """Whether it runs, and is not terminating."""
        return self.phase == "Running" and not self.is_terminating

    @property
    def template_hash(self) -> str:
        """The label that tells the revisions of a Deployment apart."""
        return text_at(self.labels, "pod-template-hash")

    def owner_name(self, kind: str) -> str:
        """Return the name of its owner of that kind, or ""."""
        return next((owner.name for owner in self.owners if owner.kind == kind), "")


def owner_references(body: JsonObject) -> tuple[OwnerReference, ...]:
    """Return the owners of an object of any kind."""
    return tuple(map(_owner_reference, objects_at(body, "metadata", "ownerReferences")))


def _owner_reference(body: JsonObject) -> OwnerReference:
    return OwnerReference(
        api_version=text_at(body, "apiVersion"),
        kind=text_at(body, "kind"),
        name=text_at(body, "name"),
        uid=text_at(body, "uid"),
        is_controller=bool(body.get("controller")),
    )


def _container(body: JsonObject, *, is_init: bool) -> Container:
    security = object_at(body, "securityContext")
    added = list_at(security, "capabilities", "add")
    amounts = (*object_at(body, "resources", "requests").items(), *object_at(body, "resources", "limits").items())
    return Container(
        name=text_at(body, "name"),
        is_privileged=bool(security.get("privileged")),
        added_capabilities=tuple(str(name).upper().removeprefix("CAP_") for name in added),
        resources=tuple(str(name) for name, amount in amounts if str(amount) != "0"),
        ends_first=is_init and body.get("restartPolicy") != "Always",
    )


def _pod_claim(body: JsonObject) -> PodClaim:
    return PodClaim(
        name=text_at(body, "name"),
        claim_name=text_at(body, "resourceClaimName"),
        template_name=text_at(body, "resourceClaimTemplateName"),
    )


def _ready_status(status: JsonObject) -> str:
    for condition in objects_at(status, "conditions"):
        if condition.get("type") == "Ready":
            return text_at(condition, "status")
    return ""


def _is_crashing(container_status: JsonObject) -> bool:
    return bool(container_status.get("restartCount")) and "running" not in object_at(container_status, "state")
