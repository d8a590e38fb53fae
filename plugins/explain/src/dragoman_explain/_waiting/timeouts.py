"""Detects that the search for devices on one node is too large, which can keep a pod from all nodes.

The scheduler treats its timeout on one node as an error of the whole attempt, and discards the nodes that fit.
``explain`` limits its own search by steps and not by time, and calls a node *slow* if the search reaches that limit.
A slow node shows only that the scheduler may time out. The pod's condition PodScheduled shows whether it has.
"""

import re
import shlex
from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from dragoman_allocator.phrases import Phrase
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import NodeOutcome, Report, State
from dragoman_explain._model.store import Key
from dragoman_explain._waiting import headlines
from dragoman_hookspecs import Cause
from dragoman_kit.commands.terminal import node_names
from dragoman_kit.json_access import object_at

_TIMEOUT: Final = re.compile(r"node (\S+): timed out trying to allocate devices")


def with_timeouts(cluster: ClusterState, report: Report) -> Report:
    """Return the report on a pod or claim that waits for a node, as stuck or undecided if slow nodes may block it."""
    if report.state is State.STUCK:
        return report

    slow = [node for node in report.nodes if node.reasons and node.reasons.undecided]
    slow = [node for node in slow if not _is_cordoned(cluster, node.node)]
    fits = any(node.state is State.FITS for node in report.nodes)
    although = f", although it fits on {headlines.fitting_nodes(report.nodes)}" if fits else ""

    reported = reported_node(cluster, report.key)
    if any(node.node == reported for node in slow):
        # Move the node on which the scheduler has timed out to the front: the note and the advice name the first.
        slow.sort(key=lambda node: node.node != reported)
        text = f"the scheduler times out on node {reported} and then places the pod nowhere{although}"
        return _with_cause(replace(report, state=State.STUCK, text=f"stuck because {text}"), text, slow)

    if reported:
        note = f"the scheduler last timed out on node {reported}; if that goes on, {_way_out([reported])}"
        report = replace(report, notes=[*report.notes, note])
    if slow and fits:
        where = node_names([node.node for node in slow])
        text = f"the scheduler may time out on {where}, which would block the whole pod{although}"
        return _with_cause(replace(report, state=State.UNDECIDED, text=f"undecided: {text}"), text, slow)
    return report


def _with_cause(report: Report, text: str, slow: Sequence[NodeOutcome]) -> Report:
    cause = Cause(text=text, advice=_way_out([node.node for node in slow]))
    note = Phrase(f"on node {slow[0].node}, ", slow[0].text)
    return replace(report, causes=[cause, *report.causes], notes=[*report.notes, note])


def _way_out(nodes: Sequence[str]) -> str:
    return (
        f"repair or free the devices of {node_names(nodes)}, or keep the pod away with a node affinity; "
        f"kubectl cordon {shlex.quote(nodes[0])} keeps all new pods away"
    )


def reported_node(cluster: ClusterState, key: Key) -> str:
    """Return the node on which the scheduler says that it has timed out for this pod, or ""."""
    if key.kind != "Pod":
        return ""
    for condition in cluster.details(key).status.conditions:
        is_refusal = (condition.type, condition.status) == ("PodScheduled", "False")
        if is_refusal and (timeout := _TIMEOUT.search(condition.message)):
            return timeout[1]
    return ""


def _is_cordoned(cluster: ClusterState, name: str) -> bool:
    key = Key("Node", "", name)
    return key in cluster.store.objects and object_at(cluster.store.get(key).body, "spec").get("unschedulable") is True
