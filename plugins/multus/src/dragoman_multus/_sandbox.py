"""What ``dragoman sandbox`` needs in place of the chart. The entry point group is ``dragoman.sandbox``."""

from __future__ import annotations

from dragoman_hookspecs import JsonObject

_ANY = {key: ["*"] for key in ("parents", "bridges", "devices", "resources", "privileged", "usableBy")}

KINDS = (
    {
        "group": "k8s.cni.cncf.io",
        "version": "v1",
        "kind": "NetworkAttachmentDefinition",
        "plural": "network-attachment-definitions",
        "short_names": ("nad", "net-attach-def"),
    },
)
_RULES = {namespace: _ANY | {"vlans": ["0-4094"]} for namespace in ("default", "*")}
SETTINGS = {"pluginConfigs": {"multus": {"namespaces": ["*"], "rules": _RULES, "graceSeconds": 0.5}}}


def admit_pod(pod: JsonObject, settings: JsonObject) -> JsonObject:
    """Return the pod as the chart's policies would store it. Raises ``DragomanError``."""
    from dragoman_multus import _admission  # noqa: PLC0415  # each sandbox command imports this module

    section = (settings.get("pluginConfigs") or {}).get("multus") or {}
    if {"*", pod["metadata"].get("namespace") or "default"}.isdisjoint(section.get("namespaces") or ()):
        return pod
    return _admission.admit(pod, section.get("resources") or ())
