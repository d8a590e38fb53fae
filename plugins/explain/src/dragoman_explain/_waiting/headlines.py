"""Words the first line of an answer. The detailed and the brief form of a report share these phrases."""

from collections.abc import Iterable, Sequence

from dragoman_allocator.phrases import Phrase, joined
from dragoman_explain._model.report import NodeOutcome, State


def blocked(reasons: Iterable[str], bound_to: str, nodes: Sequence[NodeOutcome]) -> str:
    """Describe a subject that is stuck whichever devices are free."""
    where = f"on node {bound_to} " if bound_to else ""
    would_fit = any(node.state is State.FITS for node in nodes) and not any(node.fatal for node in nodes)
    then = f"; once that is fixed, it would fit on {fitting_nodes(nodes)}" if would_fit else ""
    return Phrase(f"stuck {where}because ", joined("; ", reasons), then)


def fitting_nodes(nodes: Sequence[NodeOutcome]) -> str:
    """Name the nodes on which a subject fits. There must be one."""
    if len(nodes) == 1:
        return f"node {nodes[0].node}"
    fits = [node for node in nodes if node.state is State.FITS]
    return f"{len(fits)} of {len(nodes)} nodes, first {fits[0].node}"
