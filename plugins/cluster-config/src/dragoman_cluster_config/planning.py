"""Decides which ClusterConfig *governs* which node: from which one the node's NodeConfig is written.

A node has at most one such config. There is no I/O here, and a plan takes time linear in the number of nodes.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from dragoman_cluster_config.objects import ClusterConfig, NodeConfig
from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit.wording import some


@dataclass(slots=True)
class Plan:
    """The assignment of nodes to ClusterConfigs."""

    owners: dict[str, ClusterConfig] = field(default_factory=dict)
    """The config of each governed node."""
    nodes: dict[str, set[str]] = field(default_factory=dict)
    """The nodes that each config governs, by its name."""
    contested: dict[str, set[str]] = field(default_factory=dict)
    """The nodes that each config selects although an older one governs them, by its name."""

    def conflict(self, name: str) -> str:
        """Return why a config with contested nodes has no effect."""
        winners = some(sorted({self.owners[node].name for node in self.contested[name]}))
        nodes = some(sorted(self.contested[name]))
        return f"not applied to any node: the older ClusterConfig {winners} governs {nodes}"


class ClusterState:
    """The cluster as the informers have it. Selectors are evaluated only when labels or a spec change."""

    def __init__(self, check: Callable[[JsonObject], Sequence[Fault]]) -> None:
        """``check`` returns the errors of a ClusterConfig object."""
        self._check = check
        self._labels: Mapping[str, Mapping[str, str]] = {}
        self.configs: dict[str, ClusterConfig] = {}
        self.node_configs: Mapping[str, NodeConfig] = {}

    def update(
        self,
        labels: Mapping[str, Mapping[str, str]],
        configs: Mapping[str, JsonObject],
        node_configs: Mapping[str, NodeConfig],
    ) -> None:
        """Replace the state with the nodes' labels, the ClusterConfigs and the NodeConfigs, each by name."""
        relabelled = {
            node for node in labels.keys() | self._labels.keys() if labels.get(node) != self._labels.get(node)
        }
        previous = self.configs
        self.configs = {}
        self._labels = labels
        self.node_configs = node_configs

        for name, raw in configs.items():
            old = previous.get(name)
            if old and old.raw.get("spec") == raw.get("spec"):
                # The selector is unchanged, so only the nodes whose labels have changed are matched again.
                config = ClusterConfig(raw, old.faults, old.matched - relabelled)
                candidates = relabelled & labels.keys()
            else:
                config = ClusterConfig(raw, self._check(raw))
                candidates = set(labels)
            config.matched |= {node for node in candidates if config.selects(labels[node])}
            self.configs[name] = config

    def plan(self) -> Plan:
        """Assign nodes in order of priority. A config that matches an occupied node gets no nodes at all.

        A config with errors holds on to the nodes that it has, so a typo changes nothing on them.
        """
        held: dict[str | None, set[str]] = defaultdict(set)
        for node, node_config in self.node_configs.items():
            if node in self._labels:
                held[node_config.source].add(node)

        plan = Plan()
        for config in sorted(self.configs.values(), key=lambda config: config.priority):
            contested = {node for node in config.matched if node in plan.owners}
            if config.faults:
                nodes = {node for node in held[config.name] if node not in plan.owners}
            else:
                nodes = set() if contested else config.matched
            plan.nodes[config.name] = nodes
            plan.contested[config.name] = contested
            plan.owners.update(dict.fromkeys(nodes, config))
        return plan

    def changes(self, plan: Plan) -> Iterator[tuple[str, ClusterConfig | None]]:
        """Yield each node whose NodeConfig must be written from a config, or deleted (None)."""
        for node, config in plan.owners.items():
            current = self.node_configs.get(node)
            if not config.faults and not (current and current.mirrors(config)):
                yield node, config

        for node, current in self.node_configs.items():
            is_managed = current.source is not None
            if is_managed and node not in plan.owners and "deletionTimestamp" not in current.metadata:
                yield node, None
