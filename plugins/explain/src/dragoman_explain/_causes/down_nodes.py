"""Makes a node that is down the main cause of a report, because all else that is known of that node is out of date.

A report is about one *subject*: the pod, claim or template that the user asks ``dragoman explain`` about.
"""

from dataclasses import replace

from dragoman_explain._model.cluster_state import FINISHED, ClusterState
from dragoman_explain._model.report import Report, State
from dragoman_explain._waiting.start_failures import NodeFailure
from dragoman_hookspecs import Cause
from dragoman_kit.nodes import NODE_DOWN, NodeState


def with_down_node(cluster: ClusterState, report: Report) -> Report:
    """Return the finished report with such a node as its main cause, if the subject is on it or waits for it."""
    if node := cluster.down_node(report.bound_to):
        return _on_down_node(cluster, report, node)
    if report.state is not State.STUCK:
        return report

    plugin_causes = [cause for cause in report.causes if cause.reason == NODE_DOWN]
    cause = plugin_causes[0] if plugin_causes else _awaited_node(report)
    if cause:
        return _stuck(replace(report, causes=[other for other in report.causes if other is not cause]), cause)
    return report


def _on_down_node(cluster: ClusterState, report: Report, node: NodeState) -> Report:
    pod = cluster.details(report.key)
    if pod.status.phase in FINISHED:
        return report

    cause = Cause(text=f"its node {node.name} is {node.summary}", advice=node.advice, reason=NODE_DOWN)
    if pod.metadata.deletion_timestamp:
        return _stuck(replace(report, causes=()), cause, "cannot end")
    if report.running is None:
        return _stuck(replace(report, causes=()), cause)
    text = f"last seen running, but {cause.text}"
    return replace(report, text=text, causes=[cause, *report.causes], main_cause=cause)


def _awaited_node(report: Report) -> Cause | None:
    """Return the cause for a subject that would fit only on nodes that are down."""
    node = next((tried.down for tried in report.nodes if tried.down), None)
    if node is None or report.blocked:
        return None

    where = f"node {node.name}, which is {node.summary}"
    for allocated in report.allocated_claims:
        if allocated.allocation.node_selector is not None:
            return Cause(text=f"claim {allocated.claim} is allocated on {where}", advice=node.advice, reason=NODE_DOWN)
    advice = "bring the node back, or make room on another"
    return Cause(text=f"it would fit on {where}", advice=advice, nodes=[node.name], reason=NODE_DOWN)


def _stuck(report: Report, cause: Cause, verdict: str = "stuck") -> Report:
    """Return the report as stuck for this cause.

    An agent's error is left out. That agent does not know that a node is down, so its advice, such as to change the
    address or range, would mislead.
    """
    return replace(
        report,
        state=State.STUCK,
        text=f"{verdict} because {cause.text}",
        causes=[cause, *report.causes],
        main_cause=cause,
        blocked=[reason for reason in report.blocked if not isinstance(reason, NodeFailure)],
    )
