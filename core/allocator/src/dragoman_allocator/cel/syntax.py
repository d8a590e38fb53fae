"""The nodes of a CEL expression's syntax tree, after macros are expanded.

``parser`` builds the tree, ``checker`` adds types and overloads to it, and ``plan`` turns it into closures.
"""

from dataclasses import dataclass, field
from typing import Any

from dragoman_allocator.cel.types import Type


@dataclass(slots=True, kw_only=True, eq=False)
class Node:
    """The base class of all nodes."""

    at: int = 0
    """The offset in the expression's text."""
    depth: int = 0
    """How deep operators and selections are nested in the node."""
    type: Type | None = None
    """The type of its value, once the checker has set it."""


@dataclass(slots=True, eq=False)
class Literal(Node):
    """A value written in the expression."""

    value: Any = None


@dataclass(slots=True, eq=False)
class Ident(Node):
    """A name."""

    name: str
    stands_for: Type | None = None
    """Set by the checker if the name is that of a type."""
    root: bool = False
    """Set by the checker if the name is the variable ``device``, and not that of a loop."""


@dataclass(slots=True, eq=False)
class Select(Node):
    """``operand.field``, or ``has(operand.field)`` if ``test`` is set."""

    operand: Node
    field: str
    test: bool = False
    ident: Ident | None = None
    """Set by the checker if the whole selection is one dotted name, such as ``net.IP``."""


@dataclass(slots=True, eq=False)
class Call(Node):
    """A function, operator or method; ``overloads`` are those that the checker found to fit."""

    function: str
    args: list[Node]
    target: Node | None = None
    overloads: list[str] = field(default_factory=list)


@dataclass(slots=True, eq=False)
class ListNode(Node):
    """``[a, ?b]``; ``optional`` holds the positions of elements with a question mark."""

    elements: list[Node]
    optional: frozenset[int] = frozenset()


@dataclass(slots=True, eq=False)
class Entry:
    """``key: value`` or ``?key: value`` of a map."""

    key: Node
    value: Node
    optional: bool = False


@dataclass(slots=True, eq=False)
class MapNode(Node):
    """A map literal: ``{key: value}``."""

    entries: list[Entry]


@dataclass(slots=True, eq=False)
class MessageNode(Node):
    """The construction of a protobuf message, ``name{field: value}``, which the checker refuses."""

    name: str
    fields: list[tuple[str, Node]]


@dataclass(slots=True, eq=False)
class Fold(Node):
    """A loop over a list or map with an accumulator, into which macros such as ``all`` expand."""

    range: Node
    variable: str
    variable2: str | None
    """The second variable of the macros that take a key and a value."""
    accumulator: str
    init: Node
    """The accumulator's initial value."""
    condition: Node
    """Evaluated before each iteration. The loop ends if it is false."""
    step: Node
    """The accumulator's next value."""
    result: Node
