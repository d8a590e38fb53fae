"""Read the objects of a cluster that concern Multus."""

from __future__ import annotations

import enum
from collections.abc import Iterator, Sequence
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, api_path
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.networks import STATUS_ANNOTATION, NetworkStatus
from dragoman_multus._convert import DEFINITION, POLICY
from dragoman_multus._workloads import mentions_multus

CRD: Final = "CustomResourceDefinition"

_CORE, _APPS, _BATCH = "/api/v1", "/apis/apps/v1", "/apis/batch/v1"
_ADMISSION, _OPERATOR = "/apis/admissionregistration.k8s.io/v1", "/apis/sriovnetwork.openshift.io/v1"
_WORKLOADS: Final = {
    "Deployment": (_APPS, "deployments"),
    "StatefulSet": (_APPS, "statefulsets"),
    "DaemonSet": (_APPS, "daemonsets"),
    "ReplicaSet": (_APPS, "replicasets"),
    "CronJob": (_BATCH, "cronjobs"),
    "Job": (_BATCH, "jobs"),
    "ReplicationController": (_CORE, "replicationcontrollers"),
    "Pod": (_CORE, "pods"),
}
_CUSTOM: Final = {
    DEFINITION: ("/apis/k8s.cni.cncf.io/v1", "network-attachment-definitions"),
    POLICY: (_OPERATOR, "sriovnetworknodepolicies"),
    "SriovOperatorConfig": (_OPERATOR, "sriovoperatorconfigs"),
    "Setting": ("/apis/longhorn.io/v1beta2", "settings"),
    "KubeVirt": ("/apis/kubevirt.io/v1", "kubevirts"),
    "NodePool": ("/apis/karpenter.sh/v1", "nodepools"),
    "MultiNetworkPolicy": ("/apis/k8s.cni.cncf.io/v1beta1", "multi-networkpolicies"),
}
_COLLECTIONS: Final = {
    **_WORKLOADS,
    **_CUSTOM,
    CRD: ("/apis/apiextensions.k8s.io/v1", "customresourcedefinitions"),
    "ConfigMap": (_CORE, "configmaps"),
    "Event": (_CORE, "events"),
    "ResourceQuota": (_CORE, "resourcequotas"),
    "DeviceClass": ("/apis/resource.k8s.io/v1", "deviceclasses"),
    "MutatingWebhookConfiguration": (_ADMISSION, "mutatingwebhookconfigurations"),
    "ValidatingWebhookConfiguration": (_ADMISSION, "validatingwebhookconfigurations"),
    "ValidatingAdmissionPolicy": (_ADMISSION, "validatingadmissionpolicies"),
}


class Absent(enum.Enum):
    """Why an object was not read. The value follows the object's name in a message."""

    NOT_FOUND = "was not found"
    DENIED = "is one that you may not list"


class Reader:
    """Lists each collection once. ``denied`` has the kinds that the user may not list."""

    def __init__(self, cluster: Cluster) -> None:
        self.denied: set[str] = set()
        self._cluster = cluster
        self._lists: dict[str, Sequence[JsonObject]] = {}

    def list(self, kind: str, namespace: str | None = None, **fields: str) -> Sequence[JsonObject]:
        """Return the objects of one namespace or all, and none of a kind that is denied or not installed."""
        group, plural = _COLLECTIONS[kind]
        path = api_path(group, *(("namespaces", namespace) if namespace else ()), plural, fields=fields)
        if path not in self._lists:
            try:
                self._lists[path] = [{**body, "kind": kind} for body in self._cluster.list(path)]
            except ApiRefused as refused:
                if refused.status not in (HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND):
                    raise
                if refused.status == HTTPStatus.FORBIDDEN and (kind not in _CUSTOM or self._is_served(group, plural)):
                    self.denied.add(kind)
                self._lists[path] = []
        return self._lists[path]

    def config_maps(self, name: str) -> Sequence[JsonObject]:
        """Return the ConfigMaps of this name in all namespaces."""
        return self.list("ConfigMap", None, **{"metadata.name": name})

    def optional(self, kind: str, namespace: str | None, name: str) -> JsonObject | Absent:
        """Return an object that only adds advice, so that a missing right leaves the report complete."""
        own = Reader(self._cluster)
        found = own.list(kind, namespace, **{"metadata.name": name})
        return found[0] if found else Absent.DENIED if own.denied else Absent.NOT_FOUND

    def _is_served(self, group: str, plural: str) -> bool:
        """RBAC also denies kinds that do not exist, while every user may read the discovery documents."""
        try:
            return any(each["name"] == plural for each in self._cluster.get(group)["resources"])
        except ApiRefused as refused:
            return refused.status != HTTPStatus.NOT_FOUND


def read(reader: Reader, namespace: str | None) -> Iterator[Manifest]:
    """Yield all networks, and the workloads of one namespace or all.

    SriovNetworks are left out, because the cluster has the definitions that were generated from them.
    """
    bodies = [*_definitions(reader), *reader.list(POLICY), *reader.config_maps("sriovdp-config")]
    for kind in _WORKLOADS:
        bodies += (
            each for each in reader.list(kind, namespace) if not _has_listed_owner(each) and mentions_multus(each)
        )
    return (Manifest("the cluster", body) for body in bodies)


def _definitions(reader: Reader) -> Iterator[JsonObject]:
    """Yield them with the controller's status, which is only in an event if their owner removes the annotation."""
    definitions = reader.list(DEFINITION)
    events = reader.list("Event", None, **{"involvedObject.kind": DEFINITION}) if definitions else ()
    statuses = {
        event["involvedObject"].get("uid"): event["message"]
        for event in sorted(events, key=lambda each: each.get("lastTimestamp") or "")
        if NetworkStatus.decode(event.get("message") or "").state
    }
    for body in definitions:
        metadata = body["metadata"]
        annotations = {STATUS_ANNOTATION: statuses.get(metadata.get("uid"), "")} | (metadata.get("annotations") or {})
        yield {**body, "metadata": metadata | {"annotations": annotations}}


def _has_listed_owner(body: JsonObject) -> bool:
    return any(owner.get("kind") in _WORKLOADS for owner in body["metadata"].get("ownerReferences") or ())
