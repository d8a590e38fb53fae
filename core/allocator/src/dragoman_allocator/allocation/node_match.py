"""Decide whether a slice or a device is available on a node, by its node name, ``allNodes`` or node selector.

Node selectors (core/v1 NodeSelector) are evaluated as the scheduler evaluates node affinity.
"""

from collections.abc import Mapping

from dragoman_allocator.allocation.node_selectors import integer, problem
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.objects import Node, NodeSelector, NodeSelectorRequirement, NodeSelectorTerm


def node_matches(node: Node, node_name: str | None, all_nodes: bool | None, selector: NodeSelector | None) -> bool:
    """Return whether the scope of a slice or device includes the node. A missing scope includes none.

    Raises ``InvalidInput`` for a selector that the API server would reject.
    """
    if node_name:
        return node.metadata.name == node_name
    if all_nodes:
        return True
    return selector is not None and selector_matches(selector, node)


def selector_matches(selector: NodeSelector, node: Node) -> bool:
    """Return whether any term matches the node. An empty term matches none. Raises ``InvalidInput``."""
    if error := problem(selector):
        raise InvalidInput(f"failed to parse node selector: {error}")
    terms = [term for term in selector.node_selector_terms if term.match_expressions or term.match_fields]
    return any(_holds(term, node) for term in terms)


def _holds(term: NodeSelectorTerm, node: Node) -> bool:
    labels = node.metadata.labels or {}
    if not all(_label_holds(requirement, labels) for requirement in term.match_expressions or ()):
        return False
    if not node.metadata.name:
        return True  # the scheduler skips ``matchFields`` for a node without a name
    return all(_field_holds(requirement, node.metadata.name) for requirement in term.match_fields or ())


def _label_holds(requirement: NodeSelectorRequirement, labels: Mapping[str, str]) -> bool:
    value = labels.get(requirement.key)
    values = requirement.values or []
    match requirement.operator:
        case "In":
            return value in values
        case "NotIn":
            return value not in values
        case "Exists":
            return value is not None
        case "DoesNotExist":
            return value is None

    # Only Gt and Lt remain, because the selector has been validated.
    number, bound = integer(value or ""), integer(values[0])
    if number is None or bound is None:
        return False
    return number > bound if requirement.operator == "Gt" else number < bound


def _field_holds(requirement: NodeSelectorRequirement, name: str) -> bool:
    """Evaluate one entry of ``matchFields``. The name is a node's only field, and any other reads as empty."""
    value = name if requirement.key == "metadata.name" else ""
    is_listed = value in (requirement.values or ())
    return is_listed if requirement.operator == "In" else not is_listed
