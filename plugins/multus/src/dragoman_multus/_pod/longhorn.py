"""Recognizes the manifests that put the storage system Longhorn on a Multus network, so that a migration can warn.

Longhorn needs Multus. Converting a pod to a claim replaces its ``nodeName`` by a node affinity, and Longhorn deletes a
backing image pod whose ``nodeName`` is empty.
"""

import re
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at, text_at
from dragoman_multus._definition.names import NETWORKS_ANNOTATION
from dragoman_multus._json.walk import nested_objects
from dragoman_multus._pod.admission import is_longhorn

NEEDS_MULTUS: Final = "Longhorn still needs Multus, because it deletes a pod whose annotation or nodeName has changed"

_SETTINGS: Final = ("storage-network", "endpoint-network-for-rwx-volume")
_CHART_VALUES: Final = ("storageNetwork", "endpointNetworkForRWXVolume")
_DEFAULT_SETTING: Final = re.compile(rf"""^ *({"|".join(_SETTINGS)}): *["']?[a-z0-9-]+/""", re.MULTILINE)
"""A line of Longhorn's ``default-setting.yaml`` that sets one of those settings to ``namespace/name``."""


def uses_multus(body: JsonObject) -> bool:
    """Return whether an object has an annotated pod of Longhorn, or sets one of its networks."""
    return any(is_longhorn_pod(value) or _is_setting(value) for _, value in nested_objects(body))


def is_longhorn_pod(value: JsonObject) -> bool:
    """Return whether a value, which need not be valid, is a pod or pod template of Longhorn with a network."""
    annotations = object_at(value, "metadata", "annotations")
    if "containers" not in object_at(value, "spec") or not annotations.get(NETWORKS_ANNOTATION):
        return False
    # ``is_longhorn`` needs valid metadata. It reads only the labels' keys, which must be strings.
    labels = dict.fromkeys(map(str, object_at(value, "metadata", "labels")))
    return is_longhorn({"metadata": {"annotations": annotations, "labels": labels}})


def _is_setting(value: JsonObject) -> bool:
    """Recognize a Setting, the values of Longhorn's chart, and the ConfigMap that the chart renders from them."""
    if value.get("kind") == "Setting" and text_at(value, "metadata", "name") in _SETTINGS:
        return bool(value.get("value"))
    chart_values = object_at(value, "defaultSettings")
    if any(chart_values.get(key) for key in _CHART_VALUES):
        return True
    return _DEFAULT_SETTING.search(text_at(value, "default-setting.yaml")) is not None
