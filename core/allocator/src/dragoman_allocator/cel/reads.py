"""Finds what an expression reads of a device, and the constants that it compares that with."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from dragoman_allocator.cel.parser import parse
from dragoman_allocator.cel.syntax import Call, Fold, Ident, ListNode, Literal, Node, Select

Path = tuple[str, ...]
_Names = Mapping[str, Path | None]
"""The variables in scope, each with the part of the device that it stands for."""


@dataclass(frozen=True, slots=True)
class Read:
    """A ``path`` below ``device``, such as ``("attributes", DOMAIN, NAME)``, and the strings that it should equal."""

    path: Path
    expected: tuple[str, ...] = ()


def reads(expression: str) -> list[Read]:
    """Return the reads whose keys are constants. Raises ``CompileError``."""
    try:
        return list(dict.fromkeys(_reads(parse(expression), {"device": ()})))
    except RecursionError:
        return []


def _reads(node: Node, names: _Names) -> Iterator[Read]:
    if read := _as_read(node, names):
        yield read
    elif isinstance(node, Fold):
        # cel.bind is a loop whose accumulator has the bound name.
        inner = {**names, node.variable: None, node.accumulator: _path(node.init, names)}
        yield from _reads(node.range, names)
        yield from _reads(node.result, inner)
    else:
        for operand in _operands(node):
            yield from _reads(operand, names)


def _as_read(node: Node, names: _Names) -> Read | None:
    match node:
        case (
            Call("_==_", [operand, Literal(str(value))])
            | Call("_==_", [Literal(str(value)), operand])
            | Call("includes", [Literal(str(value))], Node() as operand)
        ):
            path, expected = _path(operand, names), [value]
        case Call("@in", [operand, ListNode(elements)]):
            constants = [each.value for each in elements if isinstance(each, Literal)]
            path, expected = _path(operand, names), [each for each in constants if isinstance(each, str)]
        case Call("@in", [Literal(str(value)), operand]):
            path, expected = _path(operand, names), [value]
            if path and len(path) < 3:  # a map, so this tests for a key
                return Read((*path, value))
        case _:
            path, expected = _path(node, names), []
    return Read(path, tuple(expected)) if path else None


def _path(node: Node, names: _Names) -> Path | None:
    match node:
        case Ident(name):
            return names.get(name)
        case Select(operand, key) | Call("_[_]" | "_[?_]" | "_?._", [operand, Literal(str(key))]):
            parent = _path(operand, names)
            return None if parent is None else (*parent, key)
        case Call("orValue" | "value", _, Node() as optional):
            return _path(optional, names)
    return None


def _operands(node: Node) -> Sequence[Node]:
    match node:
        case Call(_, arguments, target):
            return [target, *arguments] if target else arguments
        case Select(operand):
            return [operand]
        case ListNode(elements):
            return elements
    return ()
