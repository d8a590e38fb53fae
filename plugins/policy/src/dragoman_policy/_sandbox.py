"""Adds the kinds MultiNetworkPolicy and PeerSet to ``dragoman sandbox``, which has no chart to install their CRDs.

The sandbox finds this module in the entry point group ``dragoman.sandbox``.
"""

from dragoman_hookspecs import JsonObject

KINDS = (
    {
        "group": "k8s.cni.cncf.io",
        "version": "v1beta1",
        "kind": "MultiNetworkPolicy",
        "plural": "multi-networkpolicies",
        "short_names": ("policies", "policy", "multi-policy"),
    },
    {"group": "dragoman.dev", "version": "v1alpha1", "kind": "PeerSet", "plural": "peersets", "namespaced": False},
)
SETTINGS: JsonObject = {}


def admit_pod(pod: JsonObject, settings: JsonObject) -> JsonObject:
    """Return the pod unchanged."""
    return pod
