"""Decides which ClusterConfig *governs* which node: from which one the node's NodeConfig is written.

A node has at most one such config. There is no I/O here, and a plan takes time linear in the number of nodes.
"""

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

    def assign(self, config: ClusterConfig, nodes: set[str]) -> None:
        """Add those of the nodes that have no config yet to this config."""
        free = {node for node in nodes if node not in self.owners}
        self.nodes.setdefault(config.name, set()).update(free)
        self.owners.update(dict.fromkeys(free, config))

    def is_frozen(self, config: ClusterConfig) -> bool:
        """Return whether a config leaves its nodes as they are, because it has errors or is in a conflict."""
        return bool(config.faults or self.contested[config.name])

    def conflict(self, name: str) -> str:
        """Return why a config with contested nodes has no effect."""
        winners = some(sorted({self.owners[node].name for node in self.contested[name]}))
        nodes = some(sorted(self.contested[name]))
        return f"the older ClusterConfig {winners} governs {nodes}, so this one changes no node"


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
        """Assign nodes in order of priority.

        A config with errors, or one that selects a node of an older config, keeps the nodes that it has and gets no
        others. So neither a typo nor one node's label changes anything on them.
        """
        held: dict[str | None, set[str]] = defaultdict(set)
        for node, node_config in self.node_configs.items():
            if node in self._labels:
                held[node_config.source].add(node)

        plan = Plan()
        by_priority = sorted(self.configs.values(), key=lambda config: config.priority)
        for config in by_priority:
            plan.contested[config.name] = {node for node in config.matched if node in plan.owners}
            if config.faults:
                nodes = held[config.name]
            elif plan.contested[config.name]:
                nodes = held[config.name] & config.matched
            else:
                nodes = config.matched
            plan.assign(config, nodes)

        # An edit of the selector may have caused the conflict. The nodes that the edit dropped stay too, but do not
        # keep a younger config from taking them.
        for config in by_priority:
            if plan.contested[config.name]:
                plan.assign(config, held[config.name])
        return plan

    def changes(self, plan: Plan) -> Iterator[tuple[str, ClusterConfig | None]]:
        """Yield each node whose NodeConfig must be written from a config, or deleted (None)."""
        for node, config in plan.owners.items():
            current = self.node_configs.get(node)
            if not plan.is_frozen(config) and not (current and current.mirrors(config)):
                yield node, config

        for node, current in self.node_configs.items():
            is_managed = current.source is not None
            if is_managed and node not in plan.owners and "deletionTimestamp" not in current.metadata:
                yield node, None
