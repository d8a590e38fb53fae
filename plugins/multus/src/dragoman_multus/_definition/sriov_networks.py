"""Turns a SriovNetwork or SriovIBNetwork into the definition that the SR-IOV operator would generate from it."""

import json

from dragoman_hookspecs import InvalidConfig, JsonObject
from dragoman_multus._definition.names import RESOURCE_ANNOTATION
from dragoman_multus._json import go_json
from dragoman_multus._json.go_json import Fields

PLUGINS = {"SriovNetwork": "sriov", "SriovIBNetwork": "ib-sriov"}
"""The CNI plugin of each kind."""

_COMMON = {"linkState": "link_state"}
"""The CNI plugin's key for each key of the object's spec. ``_ETHERNET`` has those that InfiniBand lacks."""
_ETHERNET = {
    "vlan": "vlan",
    "vlanQoS": "vlanQoS",
    "vlanProto": "vlanProto",
    "spoofChk": "spoofchk",
    "trust": "trust",
    "minTxRate": "min_tx_rate",
    "maxTxRate": "max_tx_rate",
}


def definition(body: Fields, plugin: str, prefix: str) -> JsonObject:
    """Return the definition; ``prefix`` is that of the operator's resources. Raises ``InvalidConfig``."""
    metadata, spec = body.section("metadata"), body.section("spec")

    main: JsonObject = {"type": plugin}
    cni_keys = _COMMON
    if plugin == "sriov":
        main["vlan"] = 0  # The operator always sets a VLAN, and so removes one that the VF has.
        cni_keys = _COMMON | _ETHERNET
    for key, cni_key in cni_keys.items():
        if (value := spec.raw(key)) not in (None, ""):
            # YAML reads an unquoted on or off as a boolean.
            main[cni_key] = {True: "on", False: "off"}[value] if isinstance(value, bool) else value
    for key in ("ipam", "capabilities"):
        if text := spec.text(key).strip():
            main[key] = go_json.parse(text, spec.path(key))
    chained = go_json.parse(f"[{spec.text('metaPlugins')}]", spec.path("metaPlugins"))
    spec.drop("only concerns the CNI plugin's own log", "logLevel", "logFile")

    if not (resource := spec.text("resourceName")):
        raise InvalidConfig.at("spec.resourceName", "is required")
    generated = {
        "name": metadata.text("name"),
        "namespace": spec.text("networkNamespace") or metadata.text("namespace"),
        "annotations": {RESOURCE_ANNOTATION: f"{prefix}/{resource}"},
    }
    spec.finish("the SR-IOV operator")
    body.findings.check()
    return {"metadata": generated, "spec": {"config": json.dumps({"plugins": [main, *chained]} if chained else main)}}
