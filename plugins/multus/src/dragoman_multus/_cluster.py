"""Read the objects of a cluster that concern Multus."""

from __future__ import annotations

from collections.abc import Iterator

from dragoman_hookspecs import ApiRefused, Cluster, JsonObject, api_path
from dragoman_kit.manifests import Manifest
from dragoman_multus._convert import DEFINITION, POLICY
from dragoman_multus._names import DEFINITIONS
from dragoman_multus._workloads import mentions_multus

_OPERATOR = "/apis/sriovnetwork.openshift.io/v1"
_NETWORKS = {
    DEFINITION: DEFINITIONS,
    POLICY: f"{_OPERATOR}/sriovnetworknodepolicies",
    "ConfigMap": "/api/v1/configmaps?fieldSelector=metadata.name%3Dsriovdp-config",
}
"""SriovNetworks are left out, because the cluster has the definitions that were generated from them."""

_WORKLOADS = {
    "Deployment": "/apis/apps/v1",
    "StatefulSet": "/apis/apps/v1",
    "DaemonSet": "/apis/apps/v1",
    "ReplicaSet": "/apis/apps/v1",
    "CronJob": "/apis/batch/v1",
    "Job": "/apis/batch/v1",
    "ReplicationController": "/api/v1",
    "Pod": "/api/v1",
}


def read(cluster: Cluster, namespace: str | None, unreadable: list[str]) -> Iterator[Manifest]:
    """Yield all networks, and the workloads of one namespace or all. Kinds that are denied go to ``unreadable``."""
    for kind, path in _NETWORKS.items():
        yield from _list(cluster, kind, path, unreadable)
    for kind, group in _WORKLOADS.items():
        scope = ("namespaces", namespace) if namespace else ()
        for manifest in _list(cluster, kind, api_path(group, *scope, f"{kind.lower()}s"), unreadable):
            if mentions_multus(manifest.body) and not _is_reported_by_owner(manifest.body):
                yield manifest


def _list(cluster: Cluster, kind: str, path: str, unreadable: list[str]) -> list[Manifest]:
    try:
        return [Manifest("the cluster", {**body, "kind": kind}) for body in cluster.list(path)]
    except ApiRefused as refused:
        if refused.status == 403:
            unreadable.append(kind)
        elif refused.status != 404:
            raise
        return []


def _is_reported_by_owner(body: JsonObject) -> bool:
    return any(owner.get("kind") in _WORKLOADS for owner in body["metadata"].get("ownerReferences") or ())
