"""Reads a cluster's slices, claims and taint rules for ``dragoman pools``, page by page to bound memory."""

from contextlib import suppress
from http import HTTPStatus
from typing import Final

import msgspec

from dragoman_allocator import conversion
from dragoman_allocator.features import Features
from dragoman_allocator.objects import DeviceTaintRule, Pod, ResourceClaim, ResourceSlice, Struct
from dragoman_allocator.objects.versions import newest_release, server_version
from dragoman_allocator.pool_status import LeanClaim, LeanSlice
from dragoman_hookspecs import ApiRefused, Cluster, DragomanError, JsonObject, ObjectKind
from dragoman_kit.commands import kinds
from dragoman_kit.commands.reader import ClusterReader, Forbidden
from dragoman_pool_status.objects import Objects
from dragoman_pool_status.reading import read as read_one

_CONVERTED: Final[dict[ObjectKind, type[Struct]]] = {
    kinds.RESOURCE_SLICES: ResourceSlice,
    kinds.RESOURCE_CLAIMS: ResourceClaim,
}


class UnreadableList(DragomanError):
    """The API server's response is not the requested list."""


def read(cluster: Cluster, *, holders: bool) -> Objects:
    """Read a cluster. To list the ``holders`` of devices, read full claims and their pods. Raises ``DragomanError``."""
    reader = ClusterReader(cluster)
    objects = Objects(
        slices=list_all(reader, kinds.RESOURCE_SLICES, LeanSlice),
        rules=list_all(reader, kinds.TAINT_RULES, DeviceTaintRule),
        features=features(cluster),
    )
    if holders:
        objects.whole_claims = list_all(reader, kinds.RESOURCE_CLAIMS, ResourceClaim)
        _add_pods(reader, objects)
    else:
        objects.lean_claims = list_all(reader, kinds.RESOURCE_CLAIMS, LeanClaim)
    return objects


def features(cluster: Cluster) -> Features:
    """Return the rules of the cluster's release. Raises ``DragomanError``.

    A cluster older than 1.37 gets the rules of 1.37, because earlier rules count neither taints nor shares.
    """
    try:
        return Features.of_release(newest_release([server_version(cluster.get("/version"))]))
    except ApiRefused as refused:
        if refused.status not in (HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND):
            raise
        return Features()


def _add_pods(reader: ClusterReader, objects: Objects) -> None:
    """Read the pods of the holders' namespaces, as far as the user may."""
    for namespace in sorted({claim.metadata.namespace for claim in objects.whole_claims if claim.status.reserved_for}):
        with suppress(Forbidden):
            for pod in list_all(reader, kinds.PODS, Pod, namespace):
                objects.add_pod(pod)
            objects.pod_namespaces.add(namespace)


def list_all[T](reader: ClusterReader, kind: ObjectKind, struct: type[T], namespace: str = "") -> list[T]:
    """Read a collection in the shape of v1. Raises ``DragomanError``."""

    def decode(body: JsonObject) -> T:
        if body["apiVersion"] == conversion.OLD_SHAPE:
            body = dict(conversion.to_v1(_CONVERTED[kind], body))
        return read_one(body, struct)

    try:
        return list(reader.decoded(kind, decode, namespace))
    except msgspec.MsgspecError as error:
        raise UnreadableList(f"the {kind.plural} cannot be read: {error}") from error
