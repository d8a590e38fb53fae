"""ClusterConfigs, NodeConfigs and nodes as the controller keeps them in memory, and their paths in the API."""

import functools
import json
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject
from dragoman_kit import schema
from dragoman_kit.controllers import compact
from dragoman_kit.json_access import text_at
from dragoman_kit.labels import LabelSelector

API_VERSION: Final = "dragoman.dev/v1alpha1"
NODES: Final = "/api/v1/nodes"
NODE_CONFIGS: Final = f"/apis/{API_VERSION}/nodeconfigs"
CLUSTER_CONFIGS: Final = f"/apis/{API_VERSION}/clusterconfigs"
SOURCE: Final = "dragoman.dev/cluster-config"
"""Annotation of a managed NodeConfig: the name of its ClusterConfig.

It is not an owner reference, because the garbage collector would delete a NodeConfig that another config is about to
take over, and the node's devices would disappear for a moment.
"""


@dataclass(slots=True)
class ClusterConfig:
    """A ClusterConfig, its errors, and the nodes that its selector matches."""

    raw: JsonObject
    faults: Sequence[Fault] = ()
    matched: set[str] = field(default_factory=set)
    _selector: LabelSelector = field(default_factory=LabelSelector, init=False)

    def __post_init__(self) -> None:
        if not self.faults and (selector := self.raw["spec"].get("nodeSelector")):
            try:
                self._selector = schema.decode(LabelSelector, selector, "spec.nodeSelector")
            except InvalidConfig as error:
                self.faults = error.faults

    @property
    def name(self) -> str:
        """The object's name."""
        return str(self.raw["metadata"]["name"])

    @property
    def priority(self) -> tuple[str, str]:
        """Sort key: the older config wins, then the first by name."""
        return self.raw["metadata"]["creationTimestamp"], self.name

    @property
    def settings(self) -> JsonObject:
        """The spec of its NodeConfigs. Only for a config without errors."""
        spec: JsonObject = self.raw["spec"]["spec"]
        return spec

    def selects(self, labels: Mapping[str, str]) -> bool:
        """Evaluate the label selector; a config with errors selects nothing."""
        return not self.faults and self._selector.matches(labels)


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeConfig:
    """A NodeConfig, and what the node's agent reports about it."""

    metadata: JsonObject
    spec: JsonObject | None
    source: str | None
    """The name of the ClusterConfig that it comes from; None for a hand-written one."""
    observed: bool
    """Whether the node's agent has seen this spec. The following fields count only if it has."""
    rejection: str
    """Why the agent did not apply the spec, or empty."""
    problem: str
    """What else is wrong on the node, or empty."""
    needs_restart: bool
    """The spec is valid, and the rejection is only that a part of it waits for a restart of the agent."""

    @classmethod
    def of(cls, raw: JsonObject) -> NodeConfig:
        """Extract it from the API's object."""
        metadata = compact({"metadata": raw["metadata"]})["metadata"]
        status = raw.get("status") or {}
        failing = {
            condition["type"]: condition for condition in status.get("conditions", ()) if condition["status"] == "False"
        }
        return cls(
            metadata=metadata,
            spec=_shared(json.dumps(raw.get("spec"))),
            source=(metadata.get("annotations") or {}).get(SOURCE),
            observed=status.get("observedGeneration") == metadata["generation"],
            rejection=text_at(failing, "Applied", "message"),
            problem=text_at(failing, "Healthy", "message"),
            needs_restart=text_at(failing, "Applied", "reason") == "RestartRequired",
        )

    def mirrors(self, config: ClusterConfig) -> bool:
        """Whether it is what this valid config asks for."""
        return self.source == config.name and self.spec == config.settings


@functools.lru_cache(maxsize=64)
def _shared(text: str) -> JsonObject | None:
    """Return one object for equal specs: thousands of nodes have the same."""
    spec: JsonObject | None = json.loads(text)
    return spec


def labels_of(node: JsonObject) -> dict[str, str]:
    """Return a Node's labels. Most are the same on all nodes, so their text is shared."""
    return {sys.intern(key): sys.intern(value) for key, value in (node["metadata"].get("labels") or {}).items()}
