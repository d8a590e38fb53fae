"""The spec of a ClusterConfig: a node selector, and the settings for the nodes that it selects."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from dragoman_kit.labels import LabelSelector


@dataclass(frozen=True, slots=True, kw_only=True)
class ClusterConfigSpec:
    """Settings for a group of nodes."""

    node_selector: LabelSelector | None = None
    """The nodes to configure. An empty or missing selector matches all nodes."""
    spec: Mapping[str, Any]
    """Copied unchanged into the NodeConfig of each selected node."""
