"""Analyse CEL selectors without a device: which attributes they read, and which values they ask for.

The parse tree is reduced to a formula of *and* and *or* over tests of single attributes. Negations are pushed down to
the tests, and variables are replaced by their values, so equivalent spellings give the same answers. A part that is not
understood counts as possibly true. So "cannot match" is certain, and "may match" is not.

In the tree, operators are calls with names such as ``_&&_``, and macros have become ``Fold`` loops. A ``Call`` has a
function, arguments and, for a method, the value before the dot. ``Select`` is ``a.b``, or ``has(a.b)`` with ``test``.
An *outcome* is the result, true or false, that a part must have. ``_?._`` and ``_[?_]`` are the *optional* forms of
selection and indexing, which yield an empty value instead of an error if the key is missing. ``@in`` is ``in``.

For example, ``!(device.attributes["d"].type != "vf")`` becomes one test: the value at the *path*
``("attributes", "d", "type")`` equals ``"vf"``.
"""

import functools
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

from dragoman_allocator.cel.errors import CompileError
from dragoman_allocator.cel.macros import UNUSED
from dragoman_allocator.cel.parser import parse
from dragoman_allocator.cel.syntax import Call, Fold, Ident, ListNode, Literal, Node, Select

type Path = tuple[str, ...]

_DRIVER: Final = ("driver",)
_ABSENT = sentinel("_ABSENT")
"""Stands for the value of a missing attribute."""
_UNKNOWN = sentinel("_UNKNOWN")
"""Stands for a value that the expression does not spell out."""
_MAX_STEPS: Final = 10_000
"""The limit for reducing one expression, because variables and conditionals can double the formula at each level."""


@dataclass(frozen=True, slots=True)
class Read:
    """A value of the device that a selector reads, and the strings with which it compares that value."""

    path: Path
    """The keys below ``device``, such as ``("attributes", DOMAIN, NAME)``."""
    expected: tuple[str, ...] = ()
    """The strings that the value is tested to equal."""
    excluded: tuple[str, ...] = ()
    """The strings that the value is tested to differ from."""


def reads(expression: str) -> list[Read]:
    """Return what an expression reads of the device, as far as the keys are constants. Raises ``CompileError``."""
    all_reads = []
    for test in _formula(expression).tests():
        strings = tuple(value for value in test.values if isinstance(value, str))
        all_reads.append(Read(test.path, expected=strings) if test.equals else Read(test.path, excluded=strings))
    return list(dict.fromkeys(all_reads))


class Selection:
    """What several selectors together ask of the attributes in one driver's domain. Invalid selectors are ignored."""

    def __init__(self, expressions: Iterable[str], driver: str) -> None:
        self._driver = driver
        formulas = []
        for expression in expressions:
            try:
                formulas.append(_formula(expression))
            except CompileError:
                continue
        self._formula = _all(formulas)

    @property
    def attributes(self) -> list[str]:
        """The names of the attributes that are read."""
        paths = (test.path for test in self._formula.tests())
        return list(dict.fromkeys(path[-1] for path in paths if path == self._path(path[-1])))

    @property
    def names_driver(self) -> bool:
        """Whether the selectors ask for this driver's devices.

        They do if they test for its name or need an attribute in its domain, and do not rule the driver out.
        """
        is_named = self._driver in self._named(_DRIVER) or any(map(self.needs, self.attributes))
        return is_named and self.allows({})

    def allows(self, values: Mapping[str, object]) -> bool:
        """Return whether a device of the driver with these attribute values may match."""
        known = {self._path(name): value for name, value in values.items()}
        return self._formula.may_hold({_DRIVER: self._driver, **known})

    def needs(self, attribute: str) -> bool:
        """Return whether no device without this attribute matches."""
        return not self.allows({attribute: _ABSENT})

    def wanted(self, attribute: str) -> list[object]:
        """Return the values that the selectors ask the attribute to have, including those of mere alternatives."""
        return [value for value in self._named(self._path(attribute)) if self.allows({attribute: value})]

    def required(self, attribute: str) -> list[str]:
        """Return the strings of which the attribute must be one. Return an empty list if other values may match too."""
        if self.allows({attribute: _UNKNOWN}):
            return []
        return [value for value in self.wanted(attribute) if isinstance(value, str)]

    def _named(self, path: Path) -> list[object]:
        """Return the values that the selectors test ``path`` to equal."""
        tests = [test for test in self._formula.tests() if test.path == path and test.equals]
        return list(dict.fromkeys(value for test in tests for value in test.values))

    def _path(self, attribute: str) -> Path:
        return "attributes", self._driver, attribute


@dataclass(frozen=True, slots=True)
class _Test:
    """A leaf of the formula: the value at ``path`` is one of ``values`` or, without ``equals``, none of them.

    With no ``values``, a test without ``equals`` passes for any value, and a test with ``equals`` for none.
    """

    path: Path
    values: tuple[object, ...] = ()
    equals: bool = False
    holds_if_absent: bool = False
    """Whether the test passes on a device that lacks the value."""

    def may_hold(self, known: Mapping[Path, object]) -> bool:
        """Return whether the test can pass on a device of which only the values in ``known`` are known."""
        if self.path not in known:
            return True
        value = known[self.path]
        if value is _ABSENT:
            return self.holds_if_absent
        is_listed = value in self.values
        return is_listed if self.equals else not is_listed

    def tests(self) -> Iterator[_Test]:
        yield self


@dataclass(frozen=True, slots=True)
class _Junction:
    """An *and* (with ``needs_all``) or an *or* of formulas. An empty *and* is true, and an empty *or* false."""

    parts: Sequence[_Formula]
    needs_all: bool

    def may_hold(self, known: Mapping[Path, object]) -> bool:
        results = (part.may_hold(known) for part in self.parts)
        return all(results) if self.needs_all else any(results)

    def tests(self) -> Iterator[_Test]:
        for part in self.parts:
            yield from part.tests()


type _Formula = _Test | _Junction


def _all(parts: Iterable[_Formula]) -> _Formula:
    return _Junction(tuple(parts), needs_all=True)


@functools.lru_cache(maxsize=1024)
def _formula(expression: str) -> _Formula:
    try:
        return _Reducer().reduce(_Term(parse(expression), {}), outcome=True)
    except RecursionError:
        return _all(())  # too complex, so assume that any device may match


class _Term(NamedTuple):
    """A node, and the values of the variables in its scope."""

    node: Node
    scope: Mapping[str, _Term]

    def child(self, node: Node, variables: Mapping[str, _Term] | None = None) -> _Term:
        """Return the term for a part of this node, with ``variables`` added to the scope.

        If the part is a variable, return the term for which the variable stands.
        """
        scope = {**self.scope, **variables} if variables else self.scope
        return scope[node.name] if isinstance(node, Ident) and node.name in scope else _Term(node, scope)


class _Reducer:
    """Reduces the tree of one expression to a formula. Raises ``RecursionError`` after ``_MAX_STEPS``."""

    def __init__(self) -> None:
        self._steps = 0

    def reduce(self, term: _Term, *, outcome: bool) -> _Formula:
        """Return what must hold for the term to have this outcome. An error is neither outcome."""
        self._steps += 1
        if self._steps > _MAX_STEPS:
            raise RecursionError
        return self._logic(term, outcome=outcome) or _test(term, outcome=outcome) or self._not_understood(term)

    def _logic(self, term: _Term, *, outcome: bool) -> _Formula | None:
        """Reduce a logical operator, a conditional, a binding or a quantifier. Return None for any other node."""

        def part(node: Node, variables: Mapping[str, _Term] | None = None, *, outcome: bool = outcome) -> _Formula:
            return self.reduce(term.child(node, variables), outcome=outcome)

        formula: _Formula | None = None
        match term.node:
            case Literal(bool(value)):
                # An empty *and* (always true) if the literal is the wanted outcome, otherwise an empty *or* (never).
                formula = _Junction((), needs_all=value == outcome)
            case Call("!_" | "dyn" as function, [operand]):  # ``dyn(x)`` is just ``x``
                formula = part(operand, outcome=outcome if function == "dyn" else not outcome)
            case Call("_&&_" | "_||_" as operator, operands):
                formula = _Junction(list(map(part, operands)), needs_all=_needs_all(operator, outcome=outcome))
            case Call("_==_" | "_!=_" as operator, [operand, Literal(bool(value))] | [Literal(bool(value)), operand]):
                is_negation = (operator, value) in (("_==_", False), ("_!=_", True))
                formula = part(operand, outcome=not outcome if is_negation else outcome)
            case Call("_?_:_", [condition, then, otherwise]):
                if_true = _all([part(condition, outcome=True), part(then)])
                if_false = _all([part(condition, outcome=False), part(otherwise)])
                formula = _Junction([if_true, if_false], needs_all=False)
            case Fold() as binding if binding.variable == UNUSED:
                # ``cel.bind(name, value, body)`` is a loop with that accumulator, initial value and result.
                formula = part(binding.result, {binding.accumulator: term.child(binding.init)})
            case Fold(items, variable, None, step=Call("_&&_" | "_||_" as operator, [_, body])):  # all, exists
                # Only a loop over a list literal is understood. It is unrolled, with one formula per element.
                if elements := _elements(term.child(items)):
                    rounds = [part(body, {variable: element}) for element in elements]
                    formula = _Junction(rounds, needs_all=_needs_all(operator, outcome=outcome))
        return formula

    def _not_understood(self, term: _Term) -> _Formula:
        """Reduce a term whose meaning is not known to tests that only say which values it reads.

        Such a test passes for any value. It fails for a missing value only if that is a direct, non-optional operand,
        because the term is then an error.
        """
        tests = []
        for operand in map(term.child, _operands(term.node)):
            is_strict = bool(_path(operand)) and not _is_optional(operand)
            inner = self.reduce(operand, outcome=True)
            tests += [_Test(test.path, holds_if_absent=not is_strict) for test in inner.tests()]
        return _all(tests)


def _needs_all(operator: str, *, outcome: bool) -> bool:
    """Return whether every operand must have the outcome: true for ``&&``, or false for ``||`` (De Morgan's laws)."""
    return outcome if operator == "_&&_" else not outcome


def _test(term: _Term, *, outcome: bool) -> _Test | None:
    """Reduce a test of one value of the device, or return None if the term is not one."""
    if path := _tested_for_presence(term):
        # With no values to compare, this passes either for any value that is present, or only for a missing one.
        return _Test(path, equals=not outcome, holds_if_absent=not outcome)

    match term.node:
        case Call("_==_" | "_!=_" as operator, [first, second]):
            left, right = term.child(first), term.child(second)
            equals = outcome if operator == "_==_" else not outcome
            # The device's value may be on either side.
            left_test = _compare(left, [_constant(right)], equals=equals)
            return left_test or _compare(right, [_constant(left)], equals=equals)
        case Call("@in", [operand, items]) if elements := _elements(term.child(items)):
            return _compare(term.child(operand), list(map(_constant, elements)), equals=outcome)
        case Call("@in", [element, operand]) | Call("includes", [element], Node() as operand):
            return _compare(term.child(operand), [_constant(term.child(element))], equals=outcome)
    # A value that is used as a condition by itself is a boolean, which must equal the outcome.
    return _compare(term, [outcome], equals=True)


def _tested_for_presence(term: _Term) -> Path | None:
    """Return the path whose presence the term tests, by ``has()``, ``hasValue()`` or ``in``. Otherwise return None."""
    match term.node:
        case Select(operand, key, test=True):
            return _below(_path(term.child(operand)), key)
        case Call("hasValue", [], Node() as optional):
            return _path(term.child(optional))
        case Call("@in", [name, operand]):
            parent = _path(term.child(operand))
            if parent and len(parent) < 3:  # three keys, (attributes, DOMAIN, NAME), lead to a value and not to a map
                return _below(parent, _constant(term.child(name)))
    return None


def _compare(operand: _Term, values: Sequence[object], *, equals: bool) -> _Test | None:
    """Return the test of ``operand`` against ``values``, or None unless it reads the device and all are constants."""
    path = _path(operand)
    if not path or _UNKNOWN in values:
        return None

    # Decide what happens on a device that lacks the value. ``orValue`` compares its fallback instead. An empty optional
    # differs from every value. Any other read is an error, so the test does not pass.
    match operand.node:
        case Call("orValue", [fallback]):
            default = _constant(operand.child(fallback))
            holds_if_absent = default is _UNKNOWN or (default in values) == equals
        case _:
            holds_if_absent = _is_optional(operand) and not equals
    return _Test(path, tuple(values), equals, holds_if_absent)


def _path(term: _Term) -> Path | None:
    """Return the keys below ``device`` that the term reads, or None if it is not such a chain of constant keys."""
    match term.node:
        case Ident("device"):
            return ()
        case Select(operand, key, test=False):
            return _below(_path(term.child(operand)), key)
        case Call("_[_]" | "_[?_]" | "_?._", [operand, index]):
            return _below(_path(term.child(operand)), _constant(term.child(index)))
        case Call("orValue" | "value", _, Node() as operand) | Call("dyn", [operand]):
            return _path(term.child(operand))
    return None


def _below(parent: Path | None, key: object) -> Path | None:
    return (*parent, key) if parent is not None and isinstance(key, str) else None


def _is_optional(term: _Term) -> bool:
    """Return whether reading a path succeeds although the device lacks it."""
    match term.node:
        case Select(operand) | Call("_[_]" | "dyn", [operand, *_]):
            return _is_optional(term.child(operand))
        case Call("_[?_]" | "_?._" | "orValue"):
            return True
    return False


def _constant(term: _Term) -> object:
    """Return the value of a string, integer or boolean literal, and ``_UNKNOWN`` for anything else."""
    match term.node:
        case Literal(str() | int() as value):
            return value
        case Call("of", [operand], Ident("optional")):
            return _constant(term.child(operand))
    return _UNKNOWN


def _elements(term: _Term) -> list[_Term]:
    """Return the elements of a list literal. Return none for any other term, or if an element is optional."""
    if isinstance(term.node, ListNode) and not term.node.optional:
        return [term.child(element) for element in term.node.elements]
    return []


def _operands(node: Node) -> Sequence[Node]:
    match node:
        case Call(_, arguments, target):
            return [target, *arguments] if target else arguments
        case Select(operand) | Fold(operand):
            return [operand]
        case ListNode(elements):
            return elements
    return ()
