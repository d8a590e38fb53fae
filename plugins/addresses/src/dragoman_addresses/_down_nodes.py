"""Looks up the state of nodes for ``dragoman explain`` and ``status``."""

from dragoman_addresses.controller._conflicts import DownNode
from dragoman_hookspecs import ObjectReader
from dragoman_kit.commands.kinds import NODES
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.nodes import NodeState


@once_per_reader
def node_states(objects: ObjectReader) -> dict[str, NodeState]:
    """Return the nodes by name, or none if they cannot be listed."""
    return {node.name: node for node in map(NodeState.of, objects.list(NODES) or ())}


def down_nodes(objects: ObjectReader) -> DownNode:
    """Return a function that looks up a node if it is down. The Nodes are listed when it is first called."""

    def down(name: str) -> NodeState | None:
        node = node_states(objects).get(name)
        return node if node and node.is_down else None

    return down
