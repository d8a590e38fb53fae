"""Adds two causes to ``dragoman explain``: a pod waits for NUMA tokens, or its CPUs are far from its NICs.

A token is an extended resource that aligns a pod with a NUMA node. The pod's author may never have written its limit.
"""

from collections.abc import Iterator

from dragoman_hookspecs import Cause, ExplainSubject, JsonObject, ObjectReader
from dragoman_kit.commands.kinds import EVENTS, NODES
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.json_access import object_at, text_at
from dragoman_numa._objects import tokens_of

_MISALIGNED = "NumaMisaligned"
_ADVICE = (
    "a node has them while its agent runs and publishes devices of the resource; see 'dragoman status --cluster'. "
    "If the chart value plugins.numa.resources lacks the resource, add it, or recreate the pod without this limit"
)


def missing_tokens(request: ExplainSubject) -> Iterator[Cause]:
    """Yield a cause for each of a pod's tokens that its node lacks, or that all nodes lack if it has no node yet."""
    if not (tokens := tokens_of(request.subject)):
        return

    node_name = request.subject["spec"].get("nodeName")
    by_node = _allocatables(request.nearby)
    allocatables = [by_node.get(node_name, {})] if node_name else by_node.values()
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

    for message in _misalignments(request.nearby, pod["metadata"]["namespace"]).get(pod["metadata"].get("uid"), ()):
        yield Cause(
            text=message,
            advice="its traffic is slower; to align them, give the kubelet a Topology Manager policy, list a "
            "resource with the NICs of one NUMA node in the chart value plugins.numa.resources, and recreate the "
            "pod with a token of that resource",
            reason=_MISALIGNED,
        )


@once_per_reader
def _misalignments(objects: ObjectReader, namespace: str) -> dict[str, list[str]]:
    """Return the agent's warnings, by the UID of their pod."""
    messages: dict[str, list[str]] = {}
    for event in objects.list(EVENTS, namespace) or ():
        if event.get("reason") == _MISALIGNED:
            messages.setdefault(text_at(event, "involvedObject", "uid"), []).append(text_at(event, "message"))
    return messages


@once_per_reader
def _allocatables(objects: ObjectReader) -> dict[str, JsonObject]:
    """Return each node's allocatable resources, by its name."""
    return {node["metadata"]["name"]: object_at(node, "status", "allocatable") for node in objects.list(NODES) or ()}
