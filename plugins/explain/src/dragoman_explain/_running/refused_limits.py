"""Explains a pod that its kubelet has failed for a limit that a DeviceClass provides."""

from dataclasses import replace
from typing import Final

from dragoman_allocator.accounting.extended import IMPLICIT
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.report import Report, State
from dragoman_explain._waiting.bound_pod import BYPASS_ADVICE, BYPASS_CAUSE
from dragoman_hookspecs import Cause, ObjectReader
from dragoman_kit.commands.kinds import NODES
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
    if version := kubelet_without_limits(next(bodies, {})):
        text = f"the kubelet of node {node} is {version}, and the limit {resource} needs 1.36"
        cause = Cause(text=text, advice="upgrade that kubelet, keep the pod off that node, or use a claim")
    elif cluster.pods[report.key].status.extended_resource_claim_status:
        text = f"the kubelet of node {node} does not know the limit {resource}"
        advice = "it needs Kubernetes 1.36, with the feature gate DRAExtendedResource on; or use a claim"
        cause = Cause(text=text, advice=advice)
    else:
        cause = Cause(text=f"it got no device for {resource}: {BYPASS_CAUSE}", advice=BYPASS_ADVICE)
    text = f"failed because {cause.text}"
    return replace(report, state=State.STUCK, text=text, causes=[cause, *report.causes], main_cause=cause)
