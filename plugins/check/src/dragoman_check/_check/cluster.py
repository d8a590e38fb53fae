"""Reads the objects that ``dragoman config check --cluster`` checks."""

from collections.abc import Collection, Iterable
from http import HTTPStatus
from typing import Final

from dragoman.settings.kinds import CLUSTER_CONFIGS, NODE_CONFIGS, SOURCE_ANNOTATION
from dragoman_check import _chart as chart
from dragoman_check._check import replicas
from dragoman_check._check.results import Results
from dragoman_hookspecs import ApiRefused, Cluster, Fault, JsonObject, ObjectKind
from dragoman_kit.commands import kinds
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.commands.reader import ClusterReader, Forbidden
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.json_access import object_at, objects_at, text_at

SOURCE: Final = "cluster"
"""What messages have in place of a file's name."""
_CONFIG_MAPS: Final = ObjectKind("v1", "ConfigMap", "configmaps", namespaced=True)
_WORKLOADS: Final = (
    kinds.PODS,
    kinds.DAEMON_SETS,
    ObjectKind("apps/v1", "Deployment", "deployments", namespaced=True),
    ObjectKind("apps/v1", "StatefulSet", "statefulsets", namespaced=True),
    ObjectKind("batch/v1", "Job", "jobs", namespaced=True),
    ObjectKind("batch/v1", "CronJob", "cronjobs", namespaced=True),
)
_KINDS: Final = (
    _CONFIG_MAPS,
    CLUSTER_CONFIGS,
    NODE_CONFIGS,
    kinds.CONFIG_FRAGMENTS,
    kinds.NODE_REPORTS,
    kinds.NODES,
    kinds.SERVICE_CIDRS,
    kinds.ADDRESS_POOLS,
    kinds.NETWORK_DEFINITIONS,
    kinds.NETWORK_POLICIES,
    kinds.DEVICE_CLASSES,
    kinds.RESOURCE_SLICES,
    kinds.CLAIM_TEMPLATES,
    kinds.RESOURCE_CLAIMS,
    ObjectKind("node.k8s.io/v1", "RuntimeClass", "runtimeclasses"),
    *_WORKLOADS,
)


def read(cluster: Cluster, plugin_kinds: Iterable[ObjectKind]) -> tuple[list[Manifest], list[ObjectKind]]:
    """Return the cluster's objects, and the kinds that the user may not list.

    A kind whose CRD is not installed has no objects. Raises ``DragomanError``.
    """
    reader = ClusterReader(cluster)
    objects: list[Manifest] = []
    denied = []
    for kind in dict.fromkeys((*_KINDS, *plugin_kinds)):
        try:
            objects += _objects(reader, kind)
        except Forbidden:
            denied.append(kind)
        except ApiRefused as error:
            if error.status != HTTPStatus.NOT_FOUND:
                raise
    return objects, denied


def report_denied(results: Results, denied: Collection[ObjectKind]) -> None:
    """Report an error for the kinds that were to be checked. Nodes and ServiceCIDRs are only compared with."""
    if unchecked := [kind.plural for kind in denied if kind not in (kinds.NODES, kinds.SERVICE_CIDRS)]:
        results.add(SOURCE, [Fault("", f"not checked, because you may not list them: {', '.join(unchecked)}")])
    # Without the Nodes, the effect of each nodeSelector is unknown, and the checks say so themselves.
    if kinds.SERVICE_CIDRS in denied:
        results.notes.append("ranges are not compared with those of Services, because you may not list servicecidrs")


def _objects(reader: ClusterReader, kind: ObjectKind) -> Iterable[Manifest]:
    previous: JsonObject = {}

    def keep(body: JsonObject) -> Manifest | None:
        nonlocal previous
        if not _is_wanted(kind, body):
            return None
        # A list is sorted by name, so the replicas of a workload follow each other.
        previous = replicas.sharing(_trimmed(kind, body), previous)
        return Manifest(SOURCE, previous, in_list=True)

    return filter(None, reader.decoded(kind, keep, labels=chart.LABELS if kind == _CONFIG_MAPS else None))


def _trimmed(kind: ObjectKind, body: JsonObject) -> JsonObject:
    if kind == kinds.NODES:
        metadata = {"name": body["metadata"]["name"], "labels": object_at(body, "metadata", "labels")}
        return {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": metadata}
    return body | {"metadata": {key: value for key, value in body["metadata"].items() if key != "managedFields"}}


def _is_wanted(kind: ObjectKind, body: JsonObject) -> bool:
    if chart.component(body) in ("settings", "agent"):
        return True
    if kind == NODE_CONFIGS:
        # One that is written from a ClusterConfig would repeat that config's findings for each node.
        return not text_at(body, "metadata", "annotations", SOURCE_ANNOTATION)
    if kind in _WORKLOADS:
        status = object_at(body, "status")
        has_ended = status.get("phase") in ("Succeeded", "Failed") or "completionTime" in status
        return not has_ended and any(_asks_for_devices(template.body) for template in pod_templates(body))
    return kind != _CONFIG_MAPS


def _asks_for_devices(pod: JsonObject) -> bool:
    containers = [*objects_at(pod, "spec", "initContainers"), *objects_at(pod, "spec", "containers")]
    limits = [name for container in containers for name in object_at(container, "resources", "limits")]
    return (
        bool(objects_at(pod, "spec", "resourceClaims"))
        or any("/" in name for name in limits)  # an extended resource, which a class may serve
        or any(key.endswith("/networks") for key in object_at(pod, "metadata", "annotations"))
    )
