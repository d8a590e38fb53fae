"""Shows ``dragoman config diff`` which NodeConfigs the controller would write if proposed ClusterConfigs were applied.

It runs the controller's own planning on the objects before and after the change. A ClusterConfig *governs* the nodes
whose NodeConfigs are written from it. A node is *contested* if an older config governs it already.
"""

from collections.abc import Iterator, Mapping
from typing import Final

from dragoman_cluster_config.objects import API_VERSION, NodeConfig, labels_of
from dragoman_cluster_config.planning import ClusterState
from dragoman_hookspecs import Consequence, ObjectKind, ObjectReader, PlannedNodeConfig, PreviewChange
from dragoman_kit.commands.kinds import NODES
from dragoman_kit.wording import some

_CLUSTER_CONFIGS: Final = ObjectKind(API_VERSION, "ClusterConfig", "clusterconfigs")
_NODE_CONFIGS: Final = ObjectKind(API_VERSION, "NodeConfig", "nodeconfigs")


def preview(request: PreviewChange) -> Iterator[PlannedNodeConfig | Consequence]:
    """Yield the NodeConfig of each node that a ClusterConfig governs or stops governing.

    Also yield warnings: about hand-written NodeConfigs that would be overwritten, and configs that lose their effect.
    """
    if request.settings_after is None:
        return

    labels = {node["metadata"]["name"]: labels_of(node) for node in request.objects_before.list(NODES) or ()}
    before = _state(request, request.objects_before, labels)
    after = _state(request, request.objects_after, labels)
    plan = after.plan()
    for node, owner in plan.owners.items():
        if not plan.is_frozen(owner):
            yield PlannedNodeConfig(node=node, spec=owner.settings, origin=f"ClusterConfig {owner.name}")

    overwritten = []
    for node, config in after.changes(plan):
        if config is None:
            yield PlannedNodeConfig(node=node, spec=None)
        elif _is_users_work(stored=before.node_configs.get(node), proposed=after.node_configs.get(node)):
            overwritten.append(node)
    if overwritten:
        yield Consequence(text=f"a ClusterConfig overwrites the NodeConfig of {some(sorted(overwritten))}")

    known = set(_without_effect(before))
    yield from (Consequence(text=text) for text in _without_effect(after) if text not in known)


def _is_users_work(stored: NodeConfig | None, proposed: NodeConfig | None) -> bool:
    """Return whether a node's NodeConfig is hand-written, or is edited by the proposed change."""
    if proposed and proposed.source is None:
        return True
    stored_spec = stored.spec if stored else None
    proposed_spec = proposed.spec if proposed else None
    return proposed_spec != stored_spec


def _state(request: PreviewChange, objects: ObjectReader, labels: Mapping[str, Mapping[str, str]]) -> ClusterState:
    state = ClusterState(request.check_settings)
    configs = {body["metadata"]["name"]: body for body in objects.list(_CLUSTER_CONFIGS) or ()}
    node_configs = {body["metadata"]["name"]: NodeConfig.of(body) for body in objects.list(_NODE_CONFIGS) or ()}
    state.update(labels, configs, node_configs)
    return state


def _without_effect(state: ClusterState) -> Iterator[str]:
    """Yield a sentence for each ClusterConfig that changes no node, because of a conflict or of its selector."""
    plan = state.plan()
    for name, config in state.configs.items():
        if plan.contested[name]:
            yield f"ClusterConfig {name} is in a conflict: {plan.conflict(name)}"
        elif not (config.faults or config.matched):
            yield f"the nodeSelector of ClusterConfig {name} matches no node"
