"""Lets ``dragoman sandbox`` run Multus networks without the Helm chart.

This module supplies what the chart would install: the API kinds, permissive controller settings, and the admission
policy that converts pods. The sandbox finds it through the entry point group ``dragoman.sandbox``.
"""

from dragoman_hookspecs import JsonObject
lazy from dragoman_multus._pod import admission

_ANY = {key: ["*"] for key in ("parents", "bridges", "devices", "resources", "nvIpamPools", "privileged", "usableBy")}

KINDS = (
    {
        "group": "k8s.cni.cncf.io",
        "version": "v1",
        "kind": "NetworkAttachmentDefinition",
        "plural": "network-attachment-definitions",
        "short_names": ("nad", "net-attach-def"),
    },
    {
        "group": "admissionregistration.k8s.io",
        "version": "v1",
        "kind": "MutatingAdmissionPolicy",
        "plural": "mutatingadmissionpolicies",
        "namespaced": False,
    },
)
_RULES = {namespace: _ANY | {"vlans": ["0-4094"]} for namespace in ("default", "*")}
SETTINGS = {"pluginConfigs": {"multus": {"namespaces": ["*"], "rules": _RULES, "graceSeconds": 0.5}}}


def objects(settings: JsonObject) -> list[JsonObject]:
    """Return as much of the chart's policy as ``explain`` reads: the namespaces that it covers."""
    names = list(_section(settings).get("namespaces") or ())
    terms = [] if "*" in names else [{"key": "kubernetes.io/metadata.name", "operator": "In", "values": names}]
    policy = {
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "MutatingAdmissionPolicy",
        "metadata": {"name": f"dragoman-{admission.POLICY}"},
        "spec": {"matchConstraints": {"namespaceSelector": {"matchExpressions": terms}}},
    }
    return [policy] if names else []


def _section(settings: JsonObject) -> JsonObject:
    return (settings.get("pluginConfigs") or {}).get("multus") or {}


def admit_pod(pod: JsonObject, settings: JsonObject) -> JsonObject:
    """Return the pod as the chart's policies would store it. Raises ``DragomanError``."""
    section = _section(settings)
    served = section.get("namespaces") or ()
    namespace = pod["metadata"].get("namespace") or "default"
    if "*" not in served and namespace not in served:
        return pod
    return admission.admit(pod, section.get("resources") or ())
