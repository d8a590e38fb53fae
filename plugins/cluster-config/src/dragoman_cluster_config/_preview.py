"""Tells ``dragoman config diff`` which NodeConfigs proposed ClusterConfigs would yield, by the controller's plan."""

from __future__ import annotations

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
    before, after = (_state(request, objects, labels) for objects in (request.objects_before, request.objects_after))
    plan, overwritten = after.plan(), []
    for node, owner in plan.owners.items():
        if not owner.faults:
            yield PlannedNodeConfig(node=node, spec=owner.settings, origin=f"ClusterConfig {owner.name}")

    for node, config in after.changes(plan):
        stored, proposed = before.node_configs.get(node), after.node_configs.get(node)
        if config is None:
            yield PlannedNodeConfig(node=node, spec=None)
        elif (proposed and proposed.source is None) or (proposed and proposed.spec) != (stored and stored.spec):
            # The NodeConfig is hand-written, or the proposal edits it. The controller would replace it either way.
            overwritten.append(node)
    if overwritten:
        yield Consequence(text=f"a ClusterConfig overwrites the NodeConfig of {some(sorted(overwritten))}")

    known = set(_without_effect(before))
    yield from (Consequence(text=text) for text in _without_effect(after) if text not in known)


def _state(request: PreviewChange, objects: ObjectReader, labels: Mapping[str, Mapping[str, str]]) -> ClusterState:
    state = ClusterState(request.check_settings)
    configs = {body["metadata"]["name"]: body for body in objects.list(_CLUSTER_CONFIGS) or ()}
    node_configs = {body["metadata"]["name"]: NodeConfig.of(body) for body in objects.list(_NODE_CONFIGS) or ()}
    state.update(labels, configs, node_configs)
    return state


def _without_effect(state: ClusterState) -> Iterator[str]:
    """Yield a sentence for each ClusterConfig that governs no node, because of a conflict or of its selector."""
    plan = state.plan()
    for name, config in state.configs.items():
        if plan.contested[name]:
            yield f"ClusterConfig {name} is {plan.conflict(name)}"
        elif not (config.faults or config.matched):
            yield f"the nodeSelector of ClusterConfig {name} matches no node"
