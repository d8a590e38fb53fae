"""Explains why a pod that has been deleted still exists.

The kubelet stops the pod's containers, and then has each driver release the claims that no other pod uses. Until that
succeeds, the kubelet neither changes the pod's status nor writes an event, so only the agent's report shows the cause.
"""

import shlex
from dataclasses import replace

from dragoman_explain._model.cluster_state import FINISHED, ClusterState
from dragoman_explain._model.pods import PodDetails
from dragoman_explain._model.report import Report, State
from dragoman_explain._running.agent_report import AgentReport
from dragoman_hookspecs import Cause
from dragoman_kit.json_access import list_at
from dragoman_kit.timestamps import format_time
from dragoman_kit.wording import some


def as_terminating(cluster: ClusterState, report: Report, agent: AgentReport) -> Report:
    """Return the report with what keeps the pod from ending, in place of what would keep it from working.

    ``report`` is the answer of ``dragoman explain`` so far, and ``agent`` the NodeReport of the pod's node.
    """
    pod = cluster.details(report.key)
    node = report.bound_to
    # The kubelet sets a final phase only once the claims are released.
    causes = [] if pod.status.phase in FINISHED else _release_failures(report, agent)
    notes = [*report.notes, *agent.notes]
    if finalizers := list_at(cluster.store.objects[report.key].body, "metadata", "finalizers"):
        notes.append(f"it stays until its finalizers are removed: {some(list(map(str, finalizers)))}")

    if not causes:
        text = f"terminating on node {node}, with a grace period until {pod.metadata.deletion_timestamp}"
    elif report.blocked and not agent.has_expired and not _is_overdue(cluster, pod):
        # The claim's status shows a failure too (``blocked``). It may date from before the deletion. So while the agent
        # reports and the grace period lasts, do not yet say that the pod cannot end.
        text = f"terminating on node {node}, but its node reports a failure of {causes[0].text}"
    else:
        text = f"cannot end on node {node}, because {causes[0].text}"

    report = replace(report, text=text, notes=notes, causes=causes, blocked=(), nodes=(), facts=())
    if causes:
        return replace(report, state=State.STUCK, main_cause=causes[0])
    return replace(report, state=State.ALLOCATED if report.state is State.STUCK else report.state, main_cause=None)


def _is_overdue(cluster: ClusterState, pod: PodDetails) -> bool:
    # The API server writes the end of the grace period, in UTC, so the times sort as text.
    return str(pod.metadata.deletion_timestamp) < format_time(cluster.now)


def _release_failures(report: Report, agent: AgentReport) -> list[Cause]:
    unshared = [claim for claim in report.claims if len(claim.status.reserved_for or ()) <= 1]
    if unshared and agent.has_expired:
        text = f"the agent, which must release its devices, has stopped reporting{agent.clock_caveat}"
        return [
            Cause(
                text=text,
                advice=f"bring the agent or its node back; see 'dragoman status {shlex.quote(report.bound_to)}'",
            )
        ]
    return agent.failures_of(unshared)
