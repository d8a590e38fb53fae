"""The kinds of objects that several plugins read, and their API paths."""

from typing import Final

from dragoman_hookspecs import ObjectKind, api_path

__all__ = [
    "ADDRESS_POOLS",
    "CLAIM_TEMPLATES",
    "CONFIG_FRAGMENTS",
    "DAEMON_SETS",
    "DEVICE_CLASSES",
    "DRA_VERSIONS",
    "EVENTS",
    "NAMESPACES",
    "NETWORKS",
    "NETWORK_DEFINITIONS",
    "NETWORK_POLICIES",
    "NODES",
    "NODE_REPORTS",
    "PODS",
    "RESOURCE_CLAIMS",
    "RESOURCE_SLICES",
    "SERVICES",
    "SERVICE_CIDRS",
    "TAINT_RULES",
    "collection_paths",
    "pattern",
]

DRA_VERSIONS: Final = ("v1",)
"""The versions of ``resource.k8s.io`` in which Dragoman asks a cluster, except for ``TAINT_RULES``."""
_RULE_VERSIONS: Final = ("v1", "v1beta2", "v1alpha3")
_DRA: Final = "resource.k8s.io/v1"
_OWN: Final = "dragoman.dev/v1alpha1"

PODS: Final = ObjectKind("v1", "Pod", "pods", namespaced=True)
NAMESPACES: Final = ObjectKind("v1", "Namespace", "namespaces")
NODES: Final = ObjectKind("v1", "Node", "nodes")
EVENTS: Final = ObjectKind("v1", "Event", "events", namespaced=True)
DAEMON_SETS: Final = ObjectKind("apps/v1", "DaemonSet", "daemonsets", namespaced=True)
SERVICES: Final = ObjectKind("v1", "Service", "services", namespaced=True)
SERVICE_CIDRS: Final = ObjectKind("networking.k8s.io/v1", "ServiceCIDR", "servicecidrs")

RESOURCE_CLAIMS: Final = ObjectKind(_DRA, "ResourceClaim", "resourceclaims", namespaced=True)
CLAIM_TEMPLATES: Final = ObjectKind(_DRA, "ResourceClaimTemplate", "resourceclaimtemplates", namespaced=True)
RESOURCE_SLICES: Final = ObjectKind(_DRA, "ResourceSlice", "resourceslices")
DEVICE_CLASSES: Final = ObjectKind(_DRA, "DeviceClass", "deviceclasses")
TAINT_RULES: Final = ObjectKind(_DRA, "DeviceTaintRule", "devicetaintrules")
"""In v1 since 1.37, v1beta2 since 1.36 and v1alpha3 before. A cluster may serve none of them."""

NETWORK_DEFINITIONS: Final = ObjectKind(
    "k8s.cni.cncf.io/v1", "NetworkAttachmentDefinition", "network-attachment-definitions", namespaced=True
)
"""The networks of Multus."""
NETWORK_POLICIES: Final = ObjectKind(
    "k8s.cni.cncf.io/v1beta1", "MultiNetworkPolicy", "multi-networkpolicies", namespaced=True
)

ADDRESS_POOLS: Final = ObjectKind(_OWN, "AddressPool", "addresspools")
CONFIG_FRAGMENTS: Final = ObjectKind(_OWN, "ConfigFragment", "configfragments")
NETWORKS: Final = ObjectKind(_OWN, "Network", "networks")
NODE_REPORTS: Final = ObjectKind(_OWN, "NodeReport", "nodereports")
"""What each agent reports about its node."""


def collection_paths(kind: ObjectKind, namespace: str = "") -> dict[str, str]:
    """Return the path of a kind's objects by ``apiVersion``, newest first. Only ``TAINT_RULES`` has several.

    Raises ``ApiRefused`` for a name that no namespace can have.
    """
    versions = [kind.api_version]
    if kind == TAINT_RULES:
        versions = [f"resource.k8s.io/{name}" for name in _RULE_VERSIONS]
    scope = ("namespaces", namespace) if namespace and kind.namespaced else ()
    root = "/apis" if "/" in kind.api_version else "/api"
    return {version: api_path(f"{root}/{version}", *scope, kind.plural) for version in versions}


def pattern(*kinds: ObjectKind) -> str:
    """Return a pattern for ``RegisterChecks.add_matching`` that selects these kinds, in YAML or JSON of any version."""
    names = "|".join(kind.kind for kind in kinds)
    # A search is ten times as fast if the pattern begins with plain text, so the word boundary is tested afterwards.
    return rf"""kind(?<=\bkind)["']?\s*:\s*["']?({names})\b"""
