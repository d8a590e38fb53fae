"""Explains a pod that its kubelet has failed for a limit that a DeviceClass provides."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from dragoman_allocator.accounting.extended import IMPLICIT
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import Report, State
from dragoman_explain._model.store import Key
from dragoman_explain._waiting.bound_pod import BYPASS_ADVICE, BYPASS_CAUSE
from dragoman_hookspecs import Cause, ObjectReader
from dragoman_kit.commands.kinds import NODES
from dragoman_kit.json_access import object_at
from dragoman_kit.nodes import kubelet_without_limits

_OUT_OF: Final = "OutOf"
"""The kubelet's reason for a resource that the node lacks is this, followed by the resource's name."""


def with_refused_limit(cluster: ClusterState, report: Report, objects: ObjectReader) -> Report:
    """Return the report on a failed pod with the cause, if that is such a limit."""
    reason = cluster.details(report.key).status.reason
    resource = reason.removeprefix(_OUT_OF)
    if resource == reason or not (resource.startswith(IMPLICIT) or cluster.extended.provider(resource)):
        return report

    node = report.bound_to
    bodies = (body for body in objects.list(NODES) or () if body["metadata"]["name"] == node)
    node_body = next(bodies, {})
    has_claim = cluster.pods[report.key].status.extended_resource_claim_status
    if not has_claim and object_at(node_body, "status", "capacity").get(resource, "0") != "0":
        return report  # On this node, a device plugin provides the resource.

    if version := kubelet_without_limits(node_body):
        text = f"the kubelet of node {node} is {version}, and the limit {resource} needs 1.36"
        cause = Cause(text=text, advice="upgrade that kubelet, keep the pod off that node, or use a claim")
    elif has_claim:
        text = f"the kubelet of node {node} does not know the limit {resource}"
        advice = "it needs Kubernetes 1.36, with the feature gate DRAExtendedResource on; or use a claim"
        cause = Cause(text=text, advice=advice)
    else:
        cause = Cause(text=f"it got no device for {resource}: {BYPASS_CAUSE}", advice=BYPASS_ADVICE)
    text = f"failed because {cause.text}"
    return replace(report, state=State.STUCK, text=text, causes=[cause, *report.causes], main_cause=cause)


def with_replaced_failures(cluster: ClusterState, reports: Sequence[Report]) -> list[Report]:
    """Return the reports with no failed pod stuck whose workload runs a later one. Kubernetes keeps such pods."""
    pods = {report.key: cluster.details(report.key) for report in reports if report.workload}
    newest: dict[Key | None, str] = {}
    for report in reports:
        if (pod := pods.get(report.key)) and pod.status.phase == "Running":
            newest[report.workload] = max(newest.get(report.workload, ""), pod.metadata.creation_timestamp or "")

    def is_replaced(report: Report) -> bool:
        pod = pods.get(report.key)
        if pod is None or pod.status.phase != "Failed" or pod.metadata.deletion_timestamp:
            return False
        return report.workload in newest and (pod.metadata.creation_timestamp or "") <= newest[report.workload]

    return [replace(report, state=State.ALLOCATED) if is_replaced(report) else report for report in reports]
