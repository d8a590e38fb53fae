"""The custom resources that the explainers of several plugins read."""

from __future__ import annotations

from typing import Final

from dragoman_hookspecs import ObjectKind

__all__ = ["NETWORK_DEFINITIONS", "NODE_REPORTS"]

NETWORK_DEFINITIONS: Final = ObjectKind(
    "k8s.cni.cncf.io/v1", "NetworkAttachmentDefinition", "network-attachment-definitions", namespaced=True
)
"""The networks of Multus."""

NODE_REPORTS: Final = ObjectKind("dragoman.dev/v1alpha1", "NodeReport", "nodereports")
"""What each agent reports about its node."""
