"""Notes for the migration report on what Multus's daemon and the SR-IOV device plugin do without a pod asking for it.

The two programs are found by their own configuration, in a cluster (``Survey`` lists its objects) or in files.
A ``Row`` is one item of a cluster's report. Nothing here blocks a move from Multus to Dragoman.
"""

import json
import re
from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.json_access import object_at
from dragoman_multus._definition.extended_resources import is_device_plugin_config
from dragoman_multus._json import go_json
from dragoman_multus._migration.cluster_objects import Survey
from dragoman_multus._migration.convert import POLICY
from dragoman_multus._migration.row import Row

_CONFIG_MAPS: Final = ("multus-daemon-config", "multus-cni-config")
_ISOLATION_FLAG: Final = re.compile(r"--namespace-isolation\b(?!=[fF0])")
"""Multus's flag, unless its value begins like "false" or "0"."""
_SETTINGS: Final = {
    "defaultNetworks": (
        "Multus adds these networks to pods that do not ask for them, and Dragoman does not. Put them at the start of "
        "each pod's annotation, and remove this setting, or Multus takes the name net1 in moved pods too."
    ),
    "namespaceIsolation": (
        "Dragoman does not read it. Every served namespace may use the definitions of default and kube-system, unless "
        "multus.rules sets their usableBy. A class from `convert -f` serves all namespaces until you add namespaces."
    ),
    "globalNamespaces": 'Give each of these namespaces usableBy: ["*"] in multus.rules.',
    "auxiliaryCNIChainName": "Its plugins run before Dragoman's links arrive, and not at all once Multus is gone.",
}
_DEVICE_PLUGIN: Final = (
    "Without the device plugin, VFs are missing from the nodes' allocatable resources, from devices in the kubelet's "
    "pod-resources API and from /var/run/k8s.cni.cncf.io/devinfo, so check what monitors them. If nodes are tainted "
    "with a resource's name, write the toleration into the pods. VFs of a PF without carrier get no new pods."
)


def of_cluster(survey: Survey) -> Iterator[Row]:
    """Yield the rows of both programs, which affect every namespace."""
    config_maps = [config_map for name in _CONFIG_MAPS for config_map in survey.config_maps(name)]
    for body in (*config_maps, *survey.list("DaemonSet")):
        if notes := list(_of_multus(body)):
            yield Row.of(body, "Multus", notes=notes)
    if sources := [*survey.config_maps("sriovdp-config"), *survey.list(POLICY)]:
        yield Row.of(sources[0], "SR-IOV device plugin", notes=[_DEVICE_PLUGIN])


def of_files(manifests: Sequence[Manifest]) -> Iterator[tuple[Manifest, Fault]]:
    """Yield each note with its manifest."""
    for manifest in manifests:
        yield from ((manifest, Fault("", note)) for note in _of_multus(manifest.body))

    sources = [
        source for source in manifests if source.body.get("kind") == POLICY or is_device_plugin_config(source.body)
    ]
    if sources:
        yield sources[0], Fault("", _DEVICE_PLUGIN)


def _of_multus(body: JsonObject) -> Iterator[str]:
    if "multus" not in str(object_at(body, "metadata").get("name")):
        return
    if body.get("kind") == "DaemonSet" and _ISOLATION_FLAG.search(json.dumps(object_at(body, "spec"))):
        yield f"--namespace-isolation: {_SETTINGS['namespaceIsolation']}"
    if body.get("kind") == "ConfigMap":
        for config in map(_settings, object_at(body, "data").values()):
            for key, advice in _SETTINGS.items():
                if value := config.raw(key):
                    yield f"{key} is {json.dumps(value)}: {advice}"


def _settings(text: object) -> go_json.Fields:
    """Return the JSON object in an entry of a ConfigMap, or an empty one. Such a ConfigMap may also hold scripts."""
    try:
        data = go_json.parse(str(text), "")
    except InvalidConfig:
        data = None
    return go_json.Fields(data if isinstance(data, dict) else {}, go_json.Findings())
