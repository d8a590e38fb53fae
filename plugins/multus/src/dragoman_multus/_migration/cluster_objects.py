"""Reads the objects of a live cluster that concern Multus, for the report of ``dragoman multus convert``."""

import enum
from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_hookspecs import Cluster, JsonObject, ObjectKind
from dragoman_kit.commands import kinds
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.commands.reader import CompactReader
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.json_access import object_at
from dragoman_kit.networks import STATUS_ANNOTATION, NetworkStatus
from dragoman_multus._migration.convert import DEFINITION, POLICY
from dragoman_multus._pod.doubled import OtherDrivers
from dragoman_multus._pod.workloads import limits, mentions_multus

CRD: Final = "CustomResourceDefinition"

_ADMISSION, _OPERATOR = "admissionregistration.k8s.io/v1", "sriovnetwork.openshift.io/v1"
_WORKLOADS: Final = (
    ObjectKind("apps/v1", "Deployment", "deployments", namespaced=True),
    ObjectKind("apps/v1", "StatefulSet", "statefulsets", namespaced=True),
    kinds.DAEMON_SETS,
    ObjectKind("apps/v1", "ReplicaSet", "replicasets", namespaced=True),
    ObjectKind("batch/v1", "CronJob", "cronjobs", namespaced=True),
    ObjectKind("batch/v1", "Job", "jobs", namespaced=True),
    ObjectKind("v1", "ReplicationController", "replicationcontrollers", namespaced=True),
    kinds.PODS,
)
_OTHERS: Final = (
    kinds.NETWORK_DEFINITIONS,
    kinds.NETWORK_POLICIES,
    kinds.DEVICE_CLASSES,
    kinds.CLAIM_TEMPLATES,
    kinds.EVENTS,
    ObjectKind(_OPERATOR, POLICY, "sriovnetworknodepolicies", namespaced=True),
    ObjectKind(_OPERATOR, "SriovOperatorConfig", "sriovoperatorconfigs", namespaced=True),
    ObjectKind("longhorn.io/v1beta2", "Setting", "settings", namespaced=True),
    ObjectKind("kubevirt.io/v1", "KubeVirt", "kubevirts", namespaced=True),
    ObjectKind("kueue.x-k8s.io/v1beta2", "ClusterQueue", "clusterqueues"),
    ObjectKind("kueue.x-k8s.io/v1beta2", "LocalQueue", "localqueues", namespaced=True),
    ObjectKind("kueue.x-k8s.io/v1beta2", "ResourceFlavor", "resourceflavors"),
    ObjectKind("karpenter.sh/v1", "NodePool", "nodepools"),
    ObjectKind("apiextensions.k8s.io/v1", CRD, "customresourcedefinitions"),
    ObjectKind("v1", "ConfigMap", "configmaps", namespaced=True),
    ObjectKind("v1", "ResourceQuota", "resourcequotas", namespaced=True),
    ObjectKind(_ADMISSION, "MutatingWebhookConfiguration", "mutatingwebhookconfigurations"),
    ObjectKind(_ADMISSION, "ValidatingWebhookConfiguration", "validatingwebhookconfigurations"),
    ObjectKind(_ADMISSION, "ValidatingAdmissionPolicy", "validatingadmissionpolicies"),
)
_KINDS: Final = {kind.kind: kind for kind in (*_WORKLOADS, *_OTHERS)}


class Absent(enum.Enum):
    """Why an object was not read. The value follows the object's name in a message."""

    NOT_FOUND = "was not found"
    DENIED = "is one that you may not list"


class Survey:
    """A reader of the cluster for the migration report. It takes kinds by name, and remembers those it may not list."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self._reader = CompactReader(cluster)

    @property
    def denied(self) -> set[str]:
        """The kinds that the user may not list, which make the report incomplete."""
        return {kind.kind for kind in self._reader.denied}

    def list(self, kind: str, namespace: str | None = None, **fields: str) -> Sequence[JsonObject]:
        """Return the objects of one namespace or all, and none of a kind that is ``denied`` or not installed."""
        return self._reader.list(_KINDS[kind], namespace or "", fields=fields) or ()

    def config_maps(self, name: str) -> Sequence[JsonObject]:
        """Return the ConfigMaps of this name in all namespaces."""
        return self.list("ConfigMap", None, **{"metadata.name": name})

    def optional_list(self, kind: str) -> Sequence[JsonObject]:
        """Return objects that only add advice, so that a missing right leaves the report complete."""
        return CompactReader(self._cluster).list(_KINDS[kind]) or ()

    def optional(self, kind: str, namespace: str | None, name: str) -> JsonObject | Absent:
        """Return an object that only adds advice, so that a missing right leaves the report complete."""
        matches = CompactReader(self._cluster).list(_KINDS[kind], namespace or "", fields={"metadata.name": name})
        if matches is None:
            return Absent.DENIED
        return matches[0] if matches else Absent.NOT_FOUND


def read(survey: Survey, namespace: str | None) -> Iterator[Manifest]:
    """Yield all networks, and the workloads of one namespace or all.

    SriovNetworks are left out, because the cluster has the definitions that were generated from them.
    """
    bodies = [*_definitions(survey), *survey.list(POLICY), *survey.config_maps("sriovdp-config")]
    for workload in _WORKLOADS:
        listed = survey.list(workload.kind, namespace)
        bodies += (body for body in listed if not _has_listed_owner(body) and _may_be_affected(body))

    # If a workload has claims of its own, add the templates and classes of other DRA network drivers. The conversion
    # warns of a pod that would get a device from both drivers.
    if any(object_at(pod.body, "spec").get("resourceClaims") for body in bodies for pod in pod_templates(body)):
        listed = [*survey.optional_list("ResourceClaimTemplate"), *survey.optional_list("DeviceClass")]
        bodies += OtherDrivers(listed).objects
    return (Manifest("the cluster", body) for body in bodies)


def _may_be_affected(workload: JsonObject) -> bool:
    """Return whether a workload names a network or an extended resource. A pod may take a VF without any network."""
    return mentions_multus(workload) or any("/" in name for name in limits(workload))


def _definitions(survey: Survey) -> Iterator[JsonObject]:
    """Yield the definitions, each with the controller's status as an annotation.

    If a definition's owner removes that annotation, the controller writes the status as an event, which is used then.
    """
    definitions = survey.list(DEFINITION)
    events = survey.list("Event", None, **{"involvedObject.kind": DEFINITION}) if definitions else ()
    statuses = {
        event["involvedObject"].get("uid"): event["message"]
        for event in sorted(events, key=lambda event: event.get("lastTimestamp") or "")
        if NetworkStatus.decode(event.get("message") or "").state
    }

    for body in definitions:
        metadata = body["metadata"]
        annotations = {STATUS_ANNOTATION: statuses.get(metadata.get("uid"), "")} | (metadata.get("annotations") or {})
        yield {**body, "metadata": metadata | {"annotations": annotations}}


def _has_listed_owner(body: JsonObject) -> bool:
    """Return whether a built-in workload owns the object.

    Other projects, such as Volcano, have kinds of the same names, in groups that are domains.
    """
    references = body["metadata"].get("ownerReferences") or ()
    owners = {owner.get("kind") for owner in references if "." not in owner.get("apiVersion", "")}
    return any(workload.kind in owners for workload in _WORKLOADS)
