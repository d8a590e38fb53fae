"""Computes the status of a ClusterConfig from its own errors, and from what the agents of its nodes report.

The ``Plan`` says which nodes get their NodeConfig from each config, and which are *contested* because an older config
has them. Each agent *answers* in the status of its NodeConfig: it has applied the settings, or has rejected them.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Final, NamedTuple

from dragoman_cluster_config.objects import ClusterConfig, NodeConfig
from dragoman_cluster_config.planning import Plan
from dragoman_hookspecs import JsonObject
from dragoman_kit.wording import some

CONFLICT: Final = "dragoman.dev/ConflictingClusterConfiguration"
STATES: Final = ("Applied", "Progressing", "Conflicting", "Invalid", "Rejected")
"""Reasons of the condition ``Applied``, which always comes first."""
_MAX_MESSAGE: Final = 2048


class _Condition(NamedTuple):
    type: str
    holds: bool
    reason: str
    message: str


def status_of(
    config: ClusterConfig, plan: Plan, node_configs: Mapping[str, NodeConfig], refused: Mapping[str, str], now: str
) -> JsonObject:
    """Return a config's status.

    ``refused`` has why the API server refused a NodeConfig, by node. ``now`` is an RFC 3339 time.
    """
    nodes = plan.nodes[config.name]
    answers = {} if config.faults else _answers(config, nodes, node_configs)
    rejections = {node: refused[node] for node in nodes if node in refused and node not in answers}
    rejections |= {node: answer.rejection for node, answer in answers.items() if answer.rejection}
    problems = {node: answer.problem for node, answer in answers.items() if answer.problem}
    state, message = _state(config, plan, rejections, waiting=nodes.difference(answers))

    conditions = [_Condition("Applied", holds=state == "Applied", reason=state, message=message)]
    if answers:
        reason = "NodeProblems" if problems else "Healthy"
        conditions.append(_Condition("Healthy", holds=not problems, reason=reason, message=_summary(problems)))
    if state == "Conflicting":
        conditions.append(_Condition(CONFLICT, holds=True, reason="configurationConflict", message=message))

    # The condition Stalled makes Helm and Flux fail their wait. So a config must not have that condition if it is
    # valid, and only waits for a restart of the agents.
    restarting = {node for node, answer in answers.items() if answer.needs_restart}
    lasting_rejections = {node: rejection for node, rejection in rejections.items() if node not in restarting}
    if state in {"Invalid", "Conflicting"}:
        conditions.append(_Condition("Stalled", holds=True, reason=state, message=message))
    elif lasting_rejections:
        conditions.append(_Condition("Stalled", holds=True, reason=state, message=_summary(lasting_rejections)))

    generation = config.raw["metadata"]["generation"]
    old_status = config.raw.get("status") or {}
    since = {(old["type"], old["status"]): old["lastTransitionTime"] for old in old_status.get("conditions", ())}
    return {
        "observedGeneration": generation,
        "nodes": len(nodes),
        "appliedNodes": len([answer for answer in answers.values() if not answer.rejection]),
        "conditions": [
            {
                "type": condition.type,
                "status": str(condition.holds),
                "reason": condition.reason,
                "message": condition.message[:_MAX_MESSAGE],
                "observedGeneration": generation,
                "lastTransitionTime": since.get((condition.type, str(condition.holds)), now),
            }
            for condition in conditions
        ],
    }


def problem_counts(statuses: Iterable[JsonObject], node_configs: Iterable[NodeConfig]) -> Counter[str]:
    """Count what ``dragoman status --cluster`` reports about configs, under its reasons."""
    counts = Counter[str]()
    for status in statuses:
        applied = status["conditions"][0]
        # A config that is applied has a message only if it selects no node.
        if applied["message"]:
            counts[applied["reason"] if applied["status"] == "False" else "NoNodes"] += 1
    counts.update("NotObserved" for node_config in node_configs if not node_config.observed)
    return counts


def _answers(config: ClusterConfig, nodes: set[str], node_configs: Mapping[str, NodeConfig]) -> dict[str, NodeConfig]:
    """Return the NodeConfigs of these nodes that have the config's spec, and whose agents have reported on it."""
    answers = {}
    for node in nodes:
        node_config = node_configs.get(node)
        if node_config and node_config.observed and node_config.mirrors(config):
            answers[node] = node_config
    return answers


def _state(config: ClusterConfig, plan: Plan, rejections: Mapping[str, str], waiting: set[str]) -> tuple[str, str]:
    """Return the reason and the message of the condition ``Applied``."""
    if config.faults:
        return "Invalid", "; ".join(map(str, config.faults))
    if plan.contested[config.name]:
        return "Conflicting", plan.conflict(config.name)
    if rejections:
        return "Rejected", _summary(rejections)
    if waiting:
        return "Progressing", f"waiting for the agent on {some(sorted(waiting))}"
    return "Applied", "" if plan.nodes[config.name] else "nodeSelector matches no node"


def _summary(by_node: Mapping[str, str]) -> str:
    """Quote the first node's message with all nodes that share it."""
    if not by_node:
        return ""
    message = by_node[min(by_node)]
    same = [node for node, text in by_node.items() if text == message]
    others = len(by_node) - len(same)
    return f"{some(sorted(same))}: {message}" + (f" (other messages on {others} more)" if others else "")
