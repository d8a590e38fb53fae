"""Removes what the controller has written, once it is uninstalled."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from http import HTTPStatus
from typing import Final

from dragoman_hookspecs import ApiRefused, Cluster, DragomanError, JsonObject, api_path
from dragoman_kit.networks import STATUS_ANNOTATION
from dragoman_multus._controller.definitions import DRIVER_LABEL
from dragoman_multus._controller.watches import COLLECTIONS, annotated, annotation
from dragoman_multus._names import DEFINITIONS
from dragoman_multus._objects import DRA_VERSION
from dragoman_multus._workloads import part

_GENERATED: Final = {
    "ResourceClaimTemplate": f"/apis/{DRA_VERSION}/resourceclaimtemplates",
    "DeviceClass": COLLECTIONS["DeviceClass"],
    "ConfigFragment": COLLECTIONS["ConfigFragment"],
}
"""Without AddressPools, which hold reserved addresses. They go with their CRD, unless the user keeps that."""
_GENERATED_NAME: Final = re.compile(r"multus\..+|multus-[0-9]+")
"""A user's copy of a generated object has the label too."""
_MAX_WRITES: Final = 5


def clean(cluster: Cluster, driver: str) -> Iterator[str]:
    """Delete the generated objects and the definitions' statuses, and yield each change. Raises ``DragomanError``."""
    _require_no_claims(cluster, driver)
    for kind, collection in _GENERATED.items():
        for body in _list(cluster, api_path(collection, labels={DRIVER_LABEL: driver})):
            if _GENERATED_NAME.fullmatch(body["metadata"]["name"]):
                cluster.delete(_path(collection, body), uid=body["metadata"]["uid"])
                yield f"deleted {kind} {_name(body)}"
    for body in _list(cluster, DEFINITIONS):
        if annotation(body, STATUS_ANNOTATION):
            _remove_status(cluster, _path(DEFINITIONS, body))
            yield f"removed the status of NetworkAttachmentDefinition {_name(body)}"


def _require_no_claims(cluster: Cluster, driver: str) -> None:
    for claim in cluster.list(f"/apis/{DRA_VERSION}/resourceclaims"):
        results = part(claim, "status", "allocation", "devices").get("results") or ()
        if any(each["driver"] == driver for each in results):
            raise DragomanError(
                f"nothing was removed: claim {_name(claim)} holds a device of {driver}. "
                "Run this command once Dragoman is uninstalled and its claims are deleted"
            )


def _remove_status(cluster: Cluster, path: str) -> None:
    for attempt in range(1, _MAX_WRITES + 1):
        try:
            cluster.update(path, annotated(cluster.get(path), STATUS_ANNOTATION, ""))
        except ApiRefused as error:
            if error.status == HTTPStatus.CONFLICT and attempt < _MAX_WRITES:
                continue
            if error.status != HTTPStatus.NOT_FOUND:
                raise
        return


def _list(cluster: Cluster, path: str) -> Sequence[JsonObject]:
    """A kind whose CRD is gone has no objects."""
    try:
        return cluster.list(path)
    except ApiRefused as error:
        if error.status != HTTPStatus.NOT_FOUND:
            raise
        return ()


def _path(collection: str, body: JsonObject) -> str:
    metadata = body["metadata"]
    if "namespace" not in metadata:
        return api_path(collection, metadata["name"])
    group, _, plural = collection.rpartition("/")
    return api_path(group, "namespaces", metadata["namespace"], plural, metadata["name"])


def _name(body: JsonObject) -> str:
    metadata = body["metadata"]
    return f"{metadata.get('namespace', '')}/{metadata['name']}".removeprefix("/")
