"""Find the parts of a CEL selector because of which a device does not match, for explanations to users.

The expression is split at ``&&``, ``||`` and ``?:`` by its tokens, so that each part keeps the user's spelling. Each
part is then compiled and evaluated on its own.

For example, if ``a && (b || c)`` is false although ``a`` is true, the parts are ``b`` and ``c``. Inside
``cel.bind(name, value, body)``, a part may use ``name``, so it is wrapped in the same bindings when it is compiled.

An ``_Operand`` is a run of tokens while it is being split. The result is a tree of ``_Node``, and a node that is to
blame is returned as a ``Part``. Their field ``program`` is CEL source text.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise
from typing import Final

from dragoman_allocator.cel.devices import device_value, to_bool
from dragoman_allocator.cel.environment import Environment
from dragoman_allocator.cel.errors import CompileError, EvaluationError
from dragoman_allocator.cel.lexer import Token, tokens
from dragoman_allocator.cel.values import Map, Value
from dragoman_allocator.objects import Device
from dragoman_allocator.semver import Version

MISSING: Final = "(missing)"
_DEEPEST: Final = 32
"""Levels that are taken apart; anything deeper counts as one operand."""
_OPENING: Final = ("(", "[", "{")
_CLOSING: Final = (")", "]", "}")
_LONGEST_CHAIN: Final = 15
"""How many tokens after ``device`` are read. The longest chain, ``.attributes[?"DOMAIN"][?"NAME"]``, has fewer."""


@dataclass(frozen=True, slots=True)
class Part:
    """An operand of a selector that is false for a device, or fails on it."""

    text: str
    error: str
    """The error message, or "" if the operand is false."""
    values: Mapping[str, str]
    """What the operand reads of the device, by name, as text."""
    program: str = ""
    """The operand as an expression of its own, with the names that are bound around it."""


@dataclass(frozen=True, slots=True)
class _Operand:
    """A run of an expression's tokens, with the name and value of each ``cel.bind`` call around it."""

    tokens: tuple[Token, ...]
    bindings: tuple[tuple[str, str], ...] = ()

    @property
    def text(self) -> str:
        """The tokens on one line, without comments."""
        pieces = [self.tokens[0].text]
        for before, token in pairwise(self.tokens):
            # Keep one space wherever the user's text has anything between two tokens.
            if token.at > before.at + len(before.text):
                pieces.append(" ")
            pieces.append(token.text)
        return "".join(pieces)

    def cut(self, start: int, stop: int | None = None) -> _Operand:
        """Return the tokens from ``start`` to ``stop``, with the same bindings."""
        return _Operand(self.tokens[start:stop], self.bindings)

    def split(self, kind: str) -> list[_Operand]:
        """Split at the tokens of a kind that are outside all brackets."""
        depth = 0
        cuts = [-1]  # the indexes of the separators, as if there were one before the first token
        for index, token in enumerate(self.tokens):
            depth += _depth_change(token)
            # The question mark of a.?b is no operator.
            if depth == 0 and token.kind == kind and self.tokens[index - 1].kind != ".":
                cuts.append(index)
        return [self.cut(start + 1, stop) for start, stop in pairwise([*cuts, len(self.tokens)])]

    def inside(self, *opening: str) -> _Operand | None:
        """Return the tokens inside a bracket that spans the whole operand, or None if there is no such bracket.

        ``opening`` are the tokens with which the operand must begin, up to and including the opening bracket.
        """
        if tuple(token.text for token in self.tokens[: len(opening)]) != opening:
            return None
        inner = self.cut(len(opening), -1)
        depth = 0
        for token in inner.tokens:
            depth += _depth_change(token)
            if depth < 0:  # the bracket closes early, as in (a) && (b)
                return None
        return inner


def _depth_change(token: Token) -> int:
    if token.kind in _OPENING:
        return 1
    return -1 if token.kind in _CLOSING else 0


@dataclass(frozen=True, slots=True)
class _Node:
    """A node of the tree into which a selector is split."""

    text: str
    program: str
    """The node as an expression that can be compiled on its own."""
    operator: str = ""
    """``&&``, ``||``, ``?`` (with the condition and both branches as operands), or "" for a leaf."""
    operands: Sequence[_Node] = ()
    reads: Sequence[tuple[str, str]] = ()
    """For a leaf, the name of each value that it reads, and an expression for that value."""


def failing_parts(environment: Environment, expression: str, driver: str, device: Device) -> list[Part]:
    """Return the smallest operands that make a selector false or make it fail. The list is empty if it is true.

    ``&&``, ``||``, ``?:``, brackets and ``cel.bind`` are taken apart. Raises ``CompileError``, or ``EvaluationError``
    for a device with an invalid attribute.
    """
    environment.compile(expression)  # raises if the selector is invalid
    evaluation = _Evaluation(environment, device_value(driver, device, environment.features))
    return list(evaluation.failing(_parse(expression)))


@dataclass(frozen=True, slots=True)
class _Evaluation:
    """Evaluates the nodes of a split selector on one device."""

    environment: Environment
    device: Value

    def failing(self, node: _Node) -> Iterator[Part]:
        """Yield the smallest parts because of which the node is false or an error. Yield nothing if it is true."""
        verdict = self._verdict(node)
        if verdict is True:
            return

        if node.operator == "?":
            condition, then, otherwise = node.operands
            condition_verdict = self._verdict(condition)
            branch = then if condition_verdict else otherwise  # not used if the condition is an error
            # Blame the condition if it is an error, or in ``a ? b : false``, which is another spelling of ``a && b``.
            is_error = isinstance(condition_verdict, str)
            is_guard = condition_verdict is False and branch.text == "false"
            yield from self.failing(condition if is_error or is_guard else branch)
        elif causes := [operand for operand in node.operands if self._verdict(operand) == verdict]:
            # An error beside a false operand of && is ignored, so only operands with the node's own outcome count.
            for cause in causes:
                yield from self.failing(cause)
        else:  # A leaf, or a node whose outcome none of its operands shares.
            values = {name: shown for name, program in node.reads if (shown := self._shown(program))}
            error = verdict if isinstance(verdict, str) else ""
            yield Part(node.text, error, values, node.program)

    def _verdict(self, node: _Node) -> bool | str:
        """Return the node's result, or its error message."""
        try:
            return to_bool(self.environment.compile(node.program).value(self.device))
        except (CompileError, EvaluationError) as error:
            return str(error)

    def _shown(self, program: str) -> str:
        """Return an expression's value as text, or "" if it is not worth showing."""
        try:
            value = self.environment.compile(program).value(self.device)
        except EvaluationError:
            return MISSING
        except CompileError:
            return ""
        return "" if isinstance(value, Map) else _written(value)


def _written(value: Value) -> str:
    if isinstance(value, list):
        return f"[{', '.join(map(_written, value))}]"
    if isinstance(value, bool | int | str):
        return json.dumps(value, ensure_ascii=False)
    return value.text if isinstance(value, Version) else str(value)


@lru_cache(256)
def _parse(expression: str) -> _Node:
    return _node(_Operand(tuple(tokens(expression)[:-1])), _DEEPEST)  # the last token only marks the end


def _node(operand: _Operand, levels: int) -> _Node:
    """Split an operand into a tree that is at most ``levels`` deep."""
    operator, operands = _operands(operand) if levels else ("", [])
    if len(operands) == 1:  # only brackets or a ``cel.bind`` were removed
        return _node(operands[0], levels - 1)
    reads = [] if operands else [(name, _program(path, operand)) for name, path in _reads(operand)]
    below = [_node(inner, levels - 1) for inner in operands]
    return _Node(operand.text, _program(operand.text, operand), operator, below, reads)


def _operands(operand: _Operand) -> tuple[str, list[_Operand]]:
    """Split at the operator that binds least, and return it with its operands. Otherwise unwrap one level, if any."""
    condition, *after_question_mark = operand.split("?")
    if after_question_mark:
        branches = operand.cut(len(condition.tokens) + 1)
        then = branches.split(":")[0]
        otherwise = branches.cut(len(then.tokens) + 1)
        return "?", [condition, then, otherwise]

    for operator in ("||", "&&"):
        operands = operand.split(operator)
        if len(operands) > 1:
            return operator, operands

    if arguments := operand.inside("cel", ".", "bind", "("):
        name, value, body = arguments.split(",")
        return "", [_Operand(body.tokens, (*operand.bindings, (name.text, value.text)))]
    inner = operand.inside("(")
    return "", [inner] if inner else []  # No operator, and one operand if there were brackets to remove.


def _reads(operand: _Operand) -> Iterator[tuple[str, str]]:
    """Yield the last name and the text of each chain of fields and keys that starts at the device or a bound name.

    For ``device.attributes["example.com"].mtu > 1500``, these are ``mtu`` and the text before the ``>``.
    """
    roots = {"device", *(name for name, _ in operand.bindings)}
    for start, root in enumerate(operand.tokens):
        is_field = start > 0 and operand.tokens[start - 1].kind == "."
        if root.text not in roots or is_field:
            continue

        # Drop the question marks of optional reads, so that a missing attribute is an error and is shown as missing.
        following = operand.tokens[start + 1 : start + 1 + _LONGEST_CHAIN]
        rest = [token for token in following if token.kind != "?"]
        name = path = root.text
        # Extend the chain by one ``.field`` or ``["key"]`` at a time.
        while length := _step_length(rest):
            name = rest[1].text.strip("\"'`")  # the token after the dot or the bracket
            path += "".join(token.text for token in rest[:length])
            rest = rest[length:]
        yield name, path


def _step_length(rest: Sequence[Token]) -> int:
    """Return the number of tokens of a leading field or constant key; 0 for anything else, such as a method."""
    match [token.kind for token in rest[:3]]:
        case ["[", "string", "]"]:
            return 3
        case [".", "ident" | "escaped", *after] if after != ["("]:
            return 2
    return 0


def _program(text: str, within: _Operand) -> str:
    """Return ``text`` as an expression of its own, inside the bindings of ``within``.

    ``dyn`` makes it compile as a selector whatever its type is.
    """
    for name, value in reversed(within.bindings):
        text = f"cel.bind({name}, {value}, {text})"
    return f"dyn({text})"
