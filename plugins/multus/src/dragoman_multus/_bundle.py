"""The part of the support bundle that is about Multus's networks."""

from __future__ import annotations

from typing import Final

from dragoman_hookspecs import Cluster, JsonObject
from dragoman_kit.commands.kinds import NETWORK_DEFINITIONS
from dragoman_kit.commands.reader import ClusterReader
from dragoman_kit.json_access import object_at

_METADATA: Final = ("namespace", "name", "uid", "creationTimestamp")
_ANNOTATION_PREFIXES: Final = ("k8s.v1.cni.cncf.io/", "multus.dragoman.dev/")


def definitions(cluster: Cluster, _driver: str) -> list[JsonObject]:
    """Return the NetworkAttachmentDefinitions, with only the annotations of Multus and Dragoman."""
    return [_trimmed(definition) for definition in ClusterReader(cluster).require(NETWORK_DEFINITIONS)]


def _trimmed(body: JsonObject) -> JsonObject:
    metadata = {key: body["metadata"].get(key) for key in _METADATA}
    annotations = object_at(body, "metadata", "annotations")
    metadata["annotations"] = {key: text for key, text in annotations.items() if key.startswith(_ANNOTATION_PREFIXES)}
    return body | {"metadata": metadata}
