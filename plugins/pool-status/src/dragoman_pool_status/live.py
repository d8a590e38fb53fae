"""Read a cluster's slices, claims and taint rules page by page, to bound memory."""

from __future__ import annotations

from typing import Any, Final, TypeVar
from urllib.parse import urlencode

import msgspec

from dragoman_allocator.features import Features
from dragoman_allocator.objects import DeviceTaintRule, Pod, ResourceClaim
from dragoman_allocator.objects.versions import newest_release, server_version
from dragoman_allocator.pool_status import LeanClaim, LeanSlice
from dragoman_hookspecs import ApiRefused, Cluster, DragomanError, JsonObject, api_path
from dragoman_pool_status.kinds import CLAIMS, RULES, SLICES
from dragoman_pool_status.objects import Objects
from dragoman_pool_status.reading import read as read_one

_PAGE: Final = 500
_FORBIDDEN: Final = 403
_NOT_FOUND: Final = 404
_EXPIRED: Final = 410

_T = TypeVar("_T")


class UnreadableList(DragomanError):
    """The API server's response is not the requested list."""


def read(cluster: Cluster, *, holders: bool) -> Objects:
    """Read a cluster of 1.34 or later, with full claims if holders are wanted. Raises ``DragomanError``."""
    objects = Objects(slices=everything(cluster, SLICES, LeanSlice), rules=_rules(cluster), features=features(cluster))
    if holders:
        objects.whole_claims = everything(cluster, CLAIMS, ResourceClaim)
        _add_pods(cluster, objects)
    else:
        objects.lean_claims = everything(cluster, CLAIMS, LeanClaim)
    return objects


def features(cluster: Cluster) -> Features:
    """Return the rules of the cluster's release. Raises ``DragomanError``.

    Older clusters get those of 1.37, because their own count neither taints nor shares.
    """
    try:
        return Features.of_release(newest_release([server_version(cluster.get("/version"))]))
    except ApiRefused as refused:
        if refused.status not in (_FORBIDDEN, _NOT_FOUND):
            raise
        return Features()


def _add_pods(cluster: Cluster, objects: Objects) -> None:
    """Read the pods of the holders' namespaces, as far as the user may."""
    for namespace in sorted({claim.metadata.namespace for claim in objects.whole_claims if claim.status.reserved_for}):
        try:
            for pod in everything(cluster, api_path("/api/v1/namespaces", namespace, "pods"), Pod):
                objects.add_pod(pod)
        except ApiRefused as refused:
            if refused.status not in (_FORBIDDEN, _NOT_FOUND):
                raise
        else:
            objects.pod_namespaces.add(namespace)


def everything(cluster: Cluster, path: str, kind: type[_T]) -> list[_T]:
    """Read a collection. Raises ``DragomanError``."""
    found: list[_T] = []
    query: dict[str, Any] = {"limit": _PAGE}
    while True:
        try:
            page = cluster.get(f"{path}?{urlencode(query)}")
        except ApiRefused as refused:
            if refused.status != _EXPIRED or "continue" not in query:
                raise
            # The continue token expired. An unpaginated list cannot expire.
            found, query = [], {"limit": 0}
            continue
        try:
            found += _items(page.get("items") or [], kind)
        except msgspec.MsgspecError as error:
            raise UnreadableList(f"{path} cannot be read: {error}") from error
        following = (page.get("metadata") or {}).get("continue")
        if not following:
            return found
        query = {"limit": _PAGE, "continue": following}


def _items(items: list[JsonObject], kind: type[_T]) -> list[_T]:
    try:
        return msgspec.json.decode(msgspec.json.encode(items), type=list[kind])  # type: ignore[valid-type] # it is a value
    except RecursionError:
        return [read_one(item, kind) for item in items]


def _rules(cluster: Cluster) -> list[DeviceTaintRule]:
    for path in RULES:
        try:
            return everything(cluster, path, DeviceTaintRule)
        except ApiRefused as refused:
            if refused.status != _NOT_FOUND:
                raise
    return []
