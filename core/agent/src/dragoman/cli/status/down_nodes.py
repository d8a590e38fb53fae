"""Reports the nodes that are down, for ``dragoman status``.

The objects of such a node are stale, and suggest many problems: an agent that is down, pods that are not ready, failing
claims. One problem about the node replaces them all.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from dragoman.cli.cluster_objects import ClusterObjects
from dragoman.model.claims.claim import Claim
from dragoman.status.api_objects import Pod
from dragoman_kit.nodes import NODE_DOWN, NodeState
from dragoman_kit.reports import ReportedProblem
from dragoman_kit.wording import some

_SYMPTOMS = ("PodNotReady", "AgentDown")


class DownNodes:
    """The nodes that are down, among the driver's ``known`` nodes and those that have one of its ``pods``."""

    def __init__(self, found: ClusterObjects, known: Collection[str], pods: Sequence[Pod]) -> None:
        self._is_checked = found.down_nodes is not None
        self._pods = pods
        ours = {*known, *(pod.spec.node_name for pod in pods)}
        self._states = {name: state for name, state in (found.down_nodes or {}).items() if name in ours}

    def __contains__(self, node: str) -> bool:
        return node in self._states

    @property
    def have_every_controller(self) -> bool:
        """Whether the controller has pods, and all of them are on these nodes."""
        nodes = self._controller_nodes()
        return bool(nodes) and nodes <= self._states.keys()

    def pods_elsewhere(self) -> list[Pod]:
        """Return the pods of other nodes."""
        return [pod for pod in self._pods if pod.spec.node_name not in self]

    def claims_elsewhere(self, claims: Sequence[Claim], driver: str) -> list[Claim]:
        """Return the claims of other nodes."""
        return [claim for claim in claims if not any(result.pool in self for result in claim.results_of(driver))]

    def problems(self) -> Iterator[ReportedProblem]:
        """Yield one problem for each group of nodes that are in the same state."""
        groups: dict[str, list[NodeState]] = defaultdict(list)
        for _, state in sorted(self._states.items()):
            groups[state.summary].append(state)
        for summary, states in groups.items():
            names = [state.name for state in states]
            message = f"node {some(names)}: {summary}"
            if self.have_every_controller and self._controller_nodes().intersection(names):
                message += "; the controller has not moved from there yet"
            # One advice serves all nodes of the group, so its commands have a placeholder instead of a node's name.
            example = replace(states[0], name="NAME") if len(states) > 1 else states[0]
            yield ReportedProblem(reason=NODE_DOWN, message=message, advice=example.advice)

    def notes(self, problems: Sequence[ReportedProblem]) -> Iterator[str]:
        """Yield a note if the user may not list Nodes, and a problem could come from a node that is down."""
        if not self._is_checked and any(problem.reason in _SYMPTOMS for problem in problems):
            yield "whether a whole node is down was not checked: you may not list nodes"

    def _controller_nodes(self) -> set[str]:
        return {pod.spec.node_name for pod in self._pods if pod.component == "controller"}


def without_failed_prepares(
    problems: Sequence[ReportedProblem], pod_uids: Collection[str], claims: Sequence[Claim]
) -> tuple[ReportedProblem, ...]:
    """Leave out the ``PrepareFailed`` problems of the pods with these UIDs, which wait for a node that is down.

    The agents that report those problems do not know about that node, so they cannot name the real cause.
    """
    waiting = {claim.uid for claim in claims if any(pod.uid in pod_uids for pod in claim.reserved_for)}
    kept = []
    for problem in problems:
        if not (problem.reason == "PrepareFailed" and problem.facts and problem.facts.claim_uid in waiting):
            kept.append(problem)
    return tuple(kept)
