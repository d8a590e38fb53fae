"""Adds two causes to ``dragoman explain``: a pod waits for NUMA tokens, or its CPUs are far from its NICs.

A token is an extended resource that aligns a pod with a NUMA node. The pod's author may never have written its limit.
"""

from __future__ import annotations

from collections.abc import Iterator

from dragoman_hookspecs import Cause, ExplainSubject
from dragoman_kit.commands.kinds import EVENTS, NODES
from dragoman_kit.json_access import text_at
from dragoman_numa._objects import tokens_of

_ADVICE = (
    "a node has them while its agent runs and publishes devices of the resource; see 'dragoman status --cluster'. "
    "If the chart value plugins.numa.resources lacks the resource, add it, or recreate the pod without this limit"
)


def missing_tokens(request: ExplainSubject) -> Iterator[Cause]:
    """Yield a cause for each of a pod's tokens that its node lacks, or that all nodes lack if it has no node yet."""
    if not (tokens := tokens_of(request.subject)):
        return

    node_name = request.subject["spec"].get("nodeName")
    nodes = [
        node for node in request.nearby.list(NODES) or () if not node_name or node["metadata"]["name"] == node_name
    ]
    allocatables = [(node.get("status") or {}).get("allocatable") or {} for node in nodes]
    if not any(allocatables):
        return  # the nodes are unknown

    for token in sorted(tokens):
        if all(str(allocatable.get(token, 0)) == "0" for allocatable in allocatables):
            lack = f"node {node_name} does not offer" if node_name else "no node offers"
            yield Cause(text=f"{lack} {token}, the tokens that keep its CPUs on its NIC's NUMA node", advice=_ADVICE)


def misalignment(request: ExplainSubject) -> Iterator[Cause]:
    """Yield the agent's warning that a running pod's CPUs are far from its NICs, with the way to align them."""
    pod = request.subject
    if request.stuck or not request.claims or text_at(pod, "status", "phase") != "Running":
        return

    for event in request.nearby.list(EVENTS, pod["metadata"]["namespace"]) or ():
        is_about_pod = text_at(event, "involvedObject", "uid") == pod["metadata"].get("uid")
        if is_about_pod and event.get("reason") == "NumaMisaligned":
            yield Cause(
                text=text_at(event, "message"),
                advice="its traffic is slower; to align them, give the kubelet a Topology Manager policy, list a "
                "resource with the NICs of one NUMA node in the chart value plugins.numa.resources, and recreate the "
                "pod with a token of that resource",
                reason=event["reason"],
            )
