"""Turn the type-checked tree of a CEL expression into nested closures that evaluate it.

cel-go, the implementation that Kubernetes uses, calls this step planning.

The closures come from ``attributes``, ``calls`` and ``folds``. An ``Attribute`` here is cel-go's name for a chain of
selections and indexes, such as ``device.capacity["d"].links``, and a ``Fold`` is the loop into which a macro expands.

Constant parts are evaluated at compile time exactly where cel-go does so. That decides which parts cost nothing at run
time, and which errors are found before any device is evaluated.

Each closure takes a ``Frame``, the state of one evaluation: the device, the loops' variables, and the cost so far,
which Kubernetes limits. A chain starts at a *root*, such as a variable, and reading that costs ``base_cost``. Operators
are calls with names such as ``_[_]``, in which ``_`` stands for an operand.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Final

from dragoman_allocator.cel import calls, folds
from dragoman_allocator.cel.attributes import Attribute, Evaluate, Step, valid_key
from dragoman_allocator.cel.costs import NEW_LIST, NEW_MAP, Frame, price_of
from dragoman_allocator.cel.errors import Abort, EvaluationError, ProgramError
from dragoman_allocator.cel.functions import Function
from dragoman_allocator.cel.operators import Members
from dragoman_allocator.cel.syntax import Call, Fold, Ident, ListNode, Literal, MapNode, Node, Select
from dragoman_allocator.cel.values import MISSING, Map, Optional, Value, key_of, type_of

CONVERSIONS: Final = frozenset(
    ("bool", "bytes", "double", "duration", "dyn", "int", "string", "timestamp", "type", "uint")
)
"""The functions that are evaluated at compile time if their argument is a constant."""


@dataclass(frozen=True, slots=True)
class Plan:
    """How one node of an expression is evaluated."""

    run: Evaluate
    constant: Value = MISSING
    """The node's value, if it is known at compile time."""
    attribute: Attribute | None = None
    """The chain of selections and indexes, if the node is one. A parent node can extend it."""

    @property
    def known(self) -> bool:
        """Whether the value is known already."""
        return self.constant is not MISSING


def constant(value: Value) -> Plan:
    """Return the plan for a value that is known at compile time."""
    return Plan(lambda _: value, value)


def chain(attribute: Attribute) -> Plan:
    """Return the plan for a chain of selections and indexes."""
    return Plan(attribute.evaluation(), attribute=attribute)


class Planner:
    """Plans one expression. Afterwards, ``slots`` is how many variables of loops a ``Frame`` needs room for."""

    def __init__(self, functions: Mapping[str, Function]) -> None:
        self._functions = functions
        self._scopes: list[dict[str, Evaluate]] = []
        """For each enclosing loop, innermost last, the closures that read its variables."""
        self._plans: dict[int, Plan] = {}
        """The plans so far, by the ``id()`` of their node, because macros may use a node twice."""
        self.slots = 0
        self._visit: dict[type[Node], Callable[[Any], Plan]] = {
            Literal: lambda node: constant(node.value),
            Ident: self._ident,
            Select: self._select,
            Call: self._call,
            ListNode: self._list,
            MapNode: self._map,
            Fold: self._fold,
        }
        self._special: dict[str, Callable[[Call], Plan]] = {
            "_[_]": self._index,
            "_[?_]": self._index,
            "_?._": self._index,
            "_?_:_": self._conditional,
            "_&&_": self._logical,
            "_||_": self._logical,
            "_==_": self._equality,
            "_!=_": self._equality,
            "@not_strictly_false": self._strict,
            "@in": self._membership,
            "or": self._or_value,
            "orValue": self._or_value,
        }

    def plan(self, node: Node) -> Plan:
        """Return the plan for a node. Raises ``ProgramError`` if evaluating its constants fails."""
        planned = self._plans.get(id(node))
        if planned is None:
            planned = self._plans[id(node)] = self._visit[type(node)](node)
        return planned

    def _ident(self, node: Ident) -> Plan:
        """Plan a name: that of a type (``stands_for``), the variable ``device`` (``root``), or a loop's variable."""
        if node.stands_for is not None:
            return constant(node.stands_for)
        if node.root:
            return chain(Attribute(lambda frame: frame.device, base_cost=1))
        read = next(scope[node.name] for scope in reversed(self._scopes) if node.name in scope)
        return chain(Attribute(read, base_cost=1))

    def _select(self, node: Select) -> Plan:
        # ``ident`` is set if the whole of ``a.b`` is one declared name, such as ``net.IP``.
        if node.ident is not None:
            return self._ident(node.ident)
        attribute = self._chain(node.operand).then(Step(node.field))
        if node.test:  # ``has(a.b)``
            attribute = Attribute(attribute.root, attribute.base_cost, attribute.steps, test=True)
        return chain(attribute)

    def _chain(self, node: Node) -> Attribute:
        """Return the node as a chain to which a step can be added."""
        planned = self.plan(node)
        if planned.attribute is None or planned.attribute.test:
            return Attribute(planned.run, base_cost=1)
        return planned.attribute

    def _call(self, node: Call) -> Plan:
        return self._special.get(node.function, self._function)(node)

    def _index(self, node: Call) -> Plan:
        """Plan ``a[key]``, or one of the optional forms ``a[?key]`` and ``a.?key``, as one more step of a chain."""
        optional = node.function != "_[_]"
        key = self.plan(node.args[1])
        if key.known and not valid_key(key.constant):
            raise _unplanned(f"invalid qualifier type: {type_of(key.constant).name}")

        if key.known:
            step = Step(key.constant, optional=optional)
        elif key.attribute is not None and not key.attribute.test:
            # If the key is a chain itself, its root is not charged for.
            step = Step(evaluate=key.attribute.evaluation(counted=False), optional=optional)
        else:
            step = Step(evaluate=key.run, optional=optional)
        return chain(self._chain(node.args[0]).then(step))

    def _conditional(self, node: Call) -> Plan:
        condition = self.plan(node.args[0]).run
        then, other = (self._branch(arg) for arg in node.args[1:])
        # cel-go treats ``?:`` as a chain with a free root. It does not charge for the root of a branch either.
        return chain(Attribute(calls.conditional(condition, then, other), base_cost=0))

    def _branch(self, node: Node) -> Evaluate:
        planned = self.plan(node)
        if planned.attribute is None:
            return planned.run
        return planned.attribute.evaluation(counted=False)

    def _logical(self, node: Call) -> Plan:
        terms = tuple(self.plan(arg).run for arg in node.args)
        return Plan(calls.conjunction(terms) if node.function == "_&&_" else calls.disjunction(terms))

    def _equality(self, node: Call) -> Plan:
        left, right = (self.plan(arg).run for arg in node.args)
        return Plan(calls.equality(left, right) if node.function == "_==_" else calls.inequality(left, right))

    def _strict(self, node: Call) -> Plan:
        return Plan(calls.not_strictly_false(self.plan(node.args[0]).run))

    def _membership(self, node: Call) -> Plan:
        """Plan ``x in y``. A constant list is indexed now, if ``Members`` supports its elements."""
        value, container = (self.plan(arg) for arg in node.args)
        if node.overloads == ["in_list"] and container.known:
            if not container.constant:
                return constant(False)
            if Members.fit(container.constant):
                return Plan(calls.membership(value.run, Members(container.constant)))
        return self._function(node)

    def _or_value(self, node: Call) -> Plan:
        if node.target is None:
            return self._function(node)
        first, second = self.plan(node.target).run, self.plan(node.args[0]).run
        return Plan(calls.or_value(first, second) if node.function == "orValue" else calls.or_optional(first, second))

    def _function(self, node: Call) -> Plan:
        operands = node.args if node.target is None else [node.target, *node.args]
        args = [self.plan(operand) for operand in operands]
        function = self._functions[node.function]
        # If the type checker found several possible overloads (signatures), one is chosen at run time.
        overload = node.overloads[0] if len(node.overloads) == 1 else None
        run = calls.implementation(function, overload, [arg.constant for arg in args])
        planned = Plan(calls.call(run, tuple(arg.run for arg in args), price_of(node.function, overload)))
        if node.function in CONVERSIONS and len(args) == 1 and args[0].known:
            return _fold_constant(planned)
        return planned

    def _list(self, node: ListNode) -> Plan:
        elements = [self.plan(element) for element in node.elements]
        run = _list_of(tuple(element.run for element in elements), node.optional)
        if all(element.known for element in elements):
            return _fold_constant(Plan(run))
        return Plan(run)

    def _map(self, node: MapNode) -> Plan:
        entries = [(self.plan(entry.key), self.plan(entry.value), entry.optional) for entry in node.entries]
        run = _map_of(tuple((key.run, value.run, optional) for key, value, optional in entries))
        if all(key.known and value.known for key, value, _ in entries):
            return _fold_constant(Plan(run))
        return Plan(run)

    def _slot(self) -> int:
        """Reserve a place for one more variable in the ``Frame``, and return its index."""
        self.slots += 1
        return self.slots - 1

    def _fold(self, node: Fold) -> Plan:
        """Plan a loop over ``range``. Its accumulator starts as ``init``, and ``step`` updates it for each element."""
        init, over = self.plan(node.init).run, self.plan(node.range).run
        accumulator, first = self._slot(), self._slot()
        second = self._slot() if node.variable2 is not None else None
        accumulator_scope = {node.accumulator: folds.accumulator(accumulator, init)}
        loop_scope = {node.variable: folds.variable(first)}
        if node.variable2 is not None and second is not None:
            loop_scope[node.variable2] = folds.variable(second)

        # The result sees the accumulator, but not the loop's variables.
        self._scopes += (accumulator_scope, loop_scope)
        condition, step = self.plan(node.condition).run, self.plan(node.step).run
        self._scopes.pop()
        result = self.plan(node.result).run
        self._scopes.pop()

        if second is None:
            return Plan(folds.loop(over, (accumulator, first), condition, step, result))
        return Plan(folds.loop_over_entries(over, (accumulator, first, second), condition, step, result))


def _unplanned(message: str) -> ProgramError:
    return ProgramError(f"program instantiation failed: {message}")


def _fold_constant(planned: Plan) -> Plan:
    """Evaluate a plan now, at compile time, and return its value as a constant."""
    try:
        return constant(planned.run(Frame(device=None, slots=0)))
    except (EvaluationError, Abort) as error:
        raise _unplanned(str(error)) from None


def _list_of(elements: tuple[Evaluate, ...], optional: frozenset[int]) -> Evaluate:
    """Return the closure that builds a list. ``optional`` has the indexes of the elements written as ``?x``."""

    def run(frame: Frame) -> list[Value]:
        frame.cost += NEW_LIST
        return [element(frame) for element in elements]

    def run_optional(frame: Frame) -> list[Value]:
        frame.cost += NEW_LIST
        values = []
        for index, element in enumerate(elements):
            value = element(frame)
            if index in optional:
                if type(value) is not Optional:
                    raise EvaluationError("cannot initialize optional list element from non-optional value")
                if value.value is MISSING:
                    continue
                value = value.value
            values.append(value)
        return values

    return run_optional if optional else run


def _map_of(entries: tuple[tuple[Evaluate, Evaluate, bool], ...]) -> Evaluate:
    """Return the closure that builds a map. Each entry is a key, a value, and whether it is written as ``?key``."""

    def run(frame: Frame) -> Map:
        frame.cost += NEW_MAP
        result = Map()
        for key_run, value_run, optional in entries:
            key, value = key_of(key_run(frame)), value_run(frame)
            if optional:
                if type(value) is not Optional:
                    raise EvaluationError("cannot initialize optional entry from non-optional value")
                value = value.value
            if value is MISSING:
                result.pop(key, None)
            else:
                result[key] = value
        return result

    return run
