"""Reads the objects that ``dragoman config check --cluster`` checks, as one dump."""

from collections.abc import Collection, Iterable, Iterator
from pathlib import Path
from typing import Final

import msgspec

from dragoman.settings.kinds import CLUSTER_CONFIGS, NODE_CONFIGS, SOURCE_ANNOTATION
from dragoman_check import _chart as chart
from dragoman_check._check.results import Results
from dragoman_hookspecs import Cluster, Fault, JsonObject, ObjectKind
from dragoman_kit.commands import kinds
from dragoman_kit.commands.manifests import File, Manifest
from dragoman_kit.commands.reader import CompactReader
from dragoman_kit.commands.workloads import pod_templates
from dragoman_kit.json_access import object_at, objects_at, text_at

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


class _Dump(File):
    """A file that the user never sees, so its objects have no positions."""

    def objects(self, kinds: Collection[str] | None = None, skipped: list[str] | None = None) -> Iterable[Manifest]:
        return (Manifest(self.name, manifest.body, in_list=True) for manifest in super().objects(kinds, skipped))


def dump(cluster: Cluster, plugin_kinds: Iterable[ObjectKind]) -> tuple[File, list[ObjectKind]]:
    """Return the cluster's objects, and the kinds that the user may not list.

    A kind whose CRD is not installed has no objects. Raises ``DragomanError``.
    """
    reader = CompactReader(cluster)
    all_kinds = (*_KINDS, *plugin_kinds)
    lists = ({"apiVersion": "v1", "kind": "List", "items": list(_objects(reader, kind))} for kind in all_kinds)
    content = b"\n".join(map(msgspec.json.encode, lists))
    return _Dump(Path("cluster"), content, in_folder=False), reader.denied


def report_denied(results: Results, denied: Collection[ObjectKind]) -> None:
    """Report an error for the kinds that were to be checked. Nodes and ServiceCIDRs are only compared with."""
    if unchecked := [kind.plural for kind in denied if kind not in (kinds.NODES, kinds.SERVICE_CIDRS)]:
        results.add("cluster", [Fault("", f"not checked, because you may not list them: {', '.join(unchecked)}")])
    # Without the Nodes, the effect of each nodeSelector is unknown, and the checks say so themselves.
    if kinds.SERVICE_CIDRS in denied:
        results.notes.append("ranges are not compared with those of Services, because you may not list servicecidrs")


def _objects(reader: CompactReader, kind: ObjectKind) -> Iterator[JsonObject]:
    for body in reader.list(kind, labels=chart.LABELS if kind == _CONFIG_MAPS else None) or ():
        if kind == kinds.NODES:
            metadata = {"name": body["metadata"]["name"], "labels": object_at(body, "metadata", "labels")}
            yield {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": metadata}
        elif _is_wanted(kind, body):
            metadata = {key: value for key, value in body["metadata"].items() if key != "managedFields"}
            yield body | {"metadata": metadata}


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
