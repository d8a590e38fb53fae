"""Lists what the cluster's views are computed from."""

from __future__ import annotations

import datetime as dt
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import partial
from http import HTTPStatus
from typing import Final, TypeVar
from urllib.parse import urlencode

import msgspec

from dragoman.config.kinds import API_VERSION
from dragoman.reporting.api_objects import Claim
from dragoman_hookspecs import ApiRefused, Cluster, DragomanError, JsonObject, api_path, field_selector

T = TypeVar("T")

_OWN_PODS: Final = "app.kubernetes.io/name=dragoman,app.kubernetes.io/component in (agent,controller)"


@dataclass(slots=True, kw_only=True)
class ClusterObjects:
    """The objects that concern one driver, whole, as a support bundle needs them.

    ``unreadable``: what the caller may not list. ``policies`` are read only if an earlier agent filters no links.
    """

    slices: Sequence[JsonObject] = ()
    claims: Sequence[JsonObject] = ()
    node_configs: Sequence[JsonObject] = ()
    cluster_configs: Sequence[JsonObject] = ()
    reports: Sequence[JsonObject] = ()
    pods: Sequence[JsonObject] = ()
    leases: Sequence[JsonObject] = ()
    policies: Sequence[JsonObject] = ()
    unreadable: list[str] = field(default_factory=list)
    read_at: dt.datetime = field(default_factory=lambda: dt.datetime.now(dt.UTC))
    """When reports and leases were requested. Listing the rest may take longer than they are valid."""


def read(cluster: Cluster, driver: str, node: str | None = None) -> ClusterObjects:
    """List all of them, but only the slices and claims of ``node`` if it is given. Raises ``DragomanError``.

    A kind that is not installed has no objects.
    """
    found = read_devices(cluster, driver, node)
    listed = partial(_list, cluster, found.unreadable)
    found.node_configs = listed(f"/apis/{API_VERSION}/nodeconfigs")
    found.cluster_configs = listed(f"/apis/{API_VERSION}/clusterconfigs")
    found.read_at = dt.datetime.now(dt.UTC)
    found.leases = listed("/apis/coordination.k8s.io/v1/leases", fieldSelector="metadata.name=dragoman-controller")
    found.reports = listed(f"/apis/{API_VERSION}/nodereports")
    # After the reports, so that the pod of each is known.
    found.pods = listed("/api/v1/pods", labelSelector=_OWN_PODS)
    entries = (entry for claim in decode(found.claims, Claim) for entry in claim.entries(driver))
    if any(entry.is_unfiltered_by_earlier_agent for entry in entries):
        found.policies = listed("/apis/k8s.cni.cncf.io/v1beta1/multi-networkpolicies")
    return found


def read_devices(
    cluster: Cluster, driver: str, node: str | None = None, namespace: str | None = None
) -> ClusterObjects:
    """List only slices and claims, of all nodes and namespaces or of one. Raises ``DragomanError``."""
    found = ClusterObjects()
    listed = partial(_list, cluster, found.unreadable)
    dra = f"/apis/{cluster.get('/apis/resource.k8s.io')['preferredVersion']['groupVersion']}"
    selector = field_selector({"spec.driver": driver} | ({"spec.nodeName": node} if node else {}))
    found.slices = listed(f"{dra}/resourceslices", fieldSelector=selector)
    claims = listed(api_path(dra, *(("namespaces", namespace) if namespace else ()), "resourceclaims"))
    found.claims = [
        raw
        for raw, claim in zip(claims, decode(claims, Claim), strict=True)
        if any(node in {None, result.pool} for result in claim.results(driver))
    ]
    return found


def decode(objects: Sequence[JsonObject], kind: type[T]) -> list[T]:
    """Convert objects to records. Raises ``DragomanError`` for one that does not fit the schema of its kind."""
    records = []
    for each in objects:
        try:
            records.append(msgspec.convert(each, kind))
        except msgspec.ValidationError as error:
            name = each.get("metadata", {}).get("name")
            raise DragomanError(f"cannot read {each.get('kind') or kind.__name__} {name}: {error}") from error
    return records


def _list(cluster: Cluster, unreadable: list[str], path: str, **query: str) -> Sequence[JsonObject]:
    try:
        return cluster.list(f"{path}?{urlencode(query)}" if query else path)
    except ApiRefused as error:
        if error.status == HTTPStatus.FORBIDDEN:
            unreadable.append(path.rpartition("/")[2])
        elif error.status != HTTPStatus.NOT_FOUND:
            raise
        return ()
