"""The part of the support bundle that is about Multus's networks."""

import json
from typing import Final

from dragoman_hookspecs import Cluster, InvalidConfig, JsonObject
from dragoman_kit.commands.kinds import DEVICE_CLASSES, NETWORK_DEFINITIONS
from dragoman_kit.commands.reader import ClusterReader
from dragoman_kit.json_access import object_at, text_at
from dragoman_kit.networks import STATUS_ANNOTATION, NetworkState, NetworkStatus
from dragoman_multus._definition.names import class_name
from dragoman_multus._definition.translate import translate
from dragoman_multus._json import go_json
from dragoman_multus._json.go_json import Fields, Findings

_METADATA: Final = ("namespace", "name", "uid", "creationTimestamp")
_ANNOTATION_PREFIXES: Final = ("k8s.v1.cni.cncf.io/", "multus.dragoman.dev/")


def definitions(cluster: Cluster, _driver: str) -> list[JsonObject]:
    """Return the NetworkAttachmentDefinitions, with only the annotations of Multus and Dragoman.

    One that Dragoman does not serve keeps only its status and the types of its CNI plugins, because any key of another
    plugin may hold a secret.
    """
    reader = ClusterReader(cluster)
    classes = {text_at(body, "metadata", "name") for body in reader.list(DEVICE_CLASSES) or ()}
    return [_trimmed(body, is_served=_is_served(body, classes)) for body in reader.require(NETWORK_DEFINITIONS)]


def _is_served(body: JsonObject, classes: set[str]) -> bool:
    try:
        network = translate(body)
    except InvalidConfig:
        return False  # its status and class may be those of an earlier version
    # The SR-IOV operator removes the status from its definitions.
    return NetworkStatus.of(body).state is NetworkState.READY or class_name(network.name) in classes


def _trimmed(body: JsonObject, *, is_served: bool) -> JsonObject:
    metadata = {key: body["metadata"].get(key) for key in _METADATA}
    prefixes = _ANNOTATION_PREFIXES if is_served else STATUS_ANNOTATION
    annotations = object_at(body, "metadata", "annotations")
    metadata["annotations"] = {key: text for key, text in annotations.items() if key.startswith(prefixes)}

    config = text_at(body, "spec", "config")
    header = {"apiVersion": NETWORK_DEFINITIONS.api_version, "kind": NETWORK_DEFINITIONS.kind}
    return header | {"metadata": metadata, "spec": {"config": config if is_served else _only_types(config)}}


def _only_types(text: str) -> str:
    """Return a CNI configuration with nothing but its plugins' types, or "" if it cannot be read."""
    try:
        data = go_json.parse(text, "spec.config")
    except InvalidConfig:
        return ""
    config = Fields(data if isinstance(data, dict) else {}, Findings())
    if kind := config.text("type"):
        return json.dumps({"type": kind})
    return json.dumps({"plugins": [{"type": plugin.text("type")} for plugin in config.sections("plugins")]})
