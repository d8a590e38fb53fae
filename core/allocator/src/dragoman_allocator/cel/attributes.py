"""Evaluate CEL's chains of field selections and indexes, such as ``device.attributes["d"].?name``.

cel-go, the implementation that Kubernetes uses, calls such a chain an *attribute*. That has nothing to do with a
device's attributes. A chain is a root value and the steps from it. A plain step fails if it finds nothing. From the
first ``.?`` or ``[?`` on, or if the root is an optional value, the chain yields ``optional.none()`` instead.

Kubernetes limits what an evaluation may *cost*, so each closure adds to the cost in the ``Frame``, the state of one
evaluation, exactly what cel-go would count: 1 per step, plus the cost of reading the root.

An ``Optional`` wraps a value that may be absent. An empty one holds ``MISSING``, and ``NONE`` is such an empty one.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace

from dragoman_allocator.cel.costs import Frame
from dragoman_allocator.cel.errors import EvaluationError, NoSuchKey
from dragoman_allocator.cel.values import (
    INT_MAX,
    INT_MIN,
    LISTS,
    MAPS,
    MISSING,
    NONE,
    NUMBERS,
    Optional,
    Uint,
    Value,
    type_of,
)

type Evaluate = Callable[[Frame], Value]
"""A compiled part of an expression: a closure that returns its value, and adds its cost to the frame."""
_KEYS = (str, int, Uint, bool, float)


@dataclass(frozen=True, slots=True)
class Step:
    """One selection or index of a chain. Its key is the constant ``key``, or the result of ``evaluate``."""

    key: Value = None
    evaluate: Evaluate | None = None
    optional: bool = False
    """Whether the step is written as ``.?name`` or ``[?key]``."""

    def key_in(self, frame: Frame) -> Value:
        """Return the key. Raises ``EvaluationError`` if it has a type that cannot index a map or list."""
        if self.evaluate is None:
            return self.key
        key = self.evaluate(frame)
        if not valid_key(key):
            frame.cost += 1
            raise EvaluationError(f"invalid qualifier type: {type_of(key)}")
        return key


def valid_key(key: Value) -> bool:
    """Return whether the key has a type that can index a map or list."""
    return type(key) in _KEYS


@dataclass(frozen=True, slots=True)
class Attribute:
    """A chain: a root value and the steps that are taken from it."""

    root: Evaluate
    base_cost: int
    """What reading the root costs."""
    steps: tuple[Step, ...] = ()
    test: bool = False
    """Whether the chain is inside ``has(...)``, so that its last step only tests for presence."""

    def then(self, step: Step) -> Attribute:
        """Return the chain with one more step."""
        return replace(self, steps=(*self.steps, step))

    def evaluation(self, *, counted: bool = True) -> Evaluate:
        """Return the closure for the chain. Without ``counted`` the root is free, as in a branch of ``?:``."""
        cost = self.base_cost if counted else 0
        if self.test:
            if not counted:
                return _bare_presence(self.root, self.steps)
            # cel-go counts a presence test as 1 less than the selection that it tests.
            return _presence(self.root, self.steps, cost - 1)
        if not self.steps:
            return _root_only(self.root, cost) if cost else self.root
        if all(step.evaluate is None and not step.optional for step in self.steps):
            return _constant_steps(self.root, tuple(step.key for step in self.steps), cost)
        return _any_steps(self.root, self.steps, cost)


def _root_only(root: Evaluate, cost: int) -> Evaluate:
    def run(frame: Frame) -> Value:
        frame.cost += cost
        return root(frame)

    return run


def _constant_steps(root: Evaluate, keys: tuple[Value, ...], root_cost: int) -> Evaluate:
    """Return the closure for the usual case, in which all keys are constants and no step is optional."""
    total_cost = root_cost + len(keys)
    steps = tuple(Step(key) for key in keys)

    def run(frame: Frame) -> Value:
        value = root(frame)
        if type(value) is Optional:
            return walk(frame, value, steps, root_cost)

        # Pay for all steps at once, and refund those after a step that fails.
        frame.cost += total_cost
        taken = 0
        try:
            for key in keys:
                taken += 1
                value = step_to(value, key)
        except EvaluationError:
            frame.cost -= len(keys) - taken
            raise
        return value

    return run


def _any_steps(root: Evaluate, steps: tuple[Step, ...], cost: int) -> Evaluate:
    return lambda frame: walk(frame, root(frame), steps, cost)


def _presence(root: Evaluate, steps: tuple[Step, ...], cost: int) -> Evaluate:
    """Return the closure for ``has(...)``, which adds ``cost`` and always returns a bool."""
    bare = _bare_presence(root, steps)

    def run(frame: Frame) -> Value:
        frame.cost += cost
        value = bare(frame)
        if type(value) is Optional:
            return value.value is not MISSING
        return value

    return run


def _bare_presence(root: Evaluate, steps: tuple[Step, ...]) -> Evaluate:
    """Return the closure that tests whether the last step finds something, without the cost of the root.

    If an earlier step was optional, the answer is an optional instead of a bool. ``_presence`` turns that into a bool.
    A branch of ``?:`` uses this closure directly, and so returns the optional.
    """
    *before, last = steps

    def run(frame: Frame) -> Value:
        value = walk(frame, root(frame), tuple(before), cost=0)
        if type(value) is not Optional:
            frame.cost += 1
            return find(value, last.key) is not MISSING
        if value.value is MISSING or find(value.value, last.key) is MISSING:
            return NONE
        frame.cost += 1
        return Optional(None)  # present; the content does not matter

    return run


def walk(frame: Frame, value: Value, steps: tuple[Step, ...], cost: int) -> Value:
    """Take all steps from a value. A step that fails is paid for; an optional one that finds nothing is not."""
    frame.cost += cost
    optional = type(value) is Optional
    if optional:
        if value.value is MISSING:
            return value
        value = value.value

    for step in steps:
        optional = optional or step.optional
        key = step.key_in(frame)
        if optional:
            value = find(value, key)
            if value is MISSING:
                return NONE
            frame.cost += 1
        else:
            frame.cost += 1
            value = step_to(value, key)
    return Optional(value) if optional else value


def step_to(value: Value, key: Value) -> Value:
    """Return the entry or element. Raises ``EvaluationError`` if there is none."""
    entry = find(value, key)
    if entry is MISSING:
        if type(value) in LISTS:
            raise EvaluationError(f"index out of bounds: {printed(key)}")
        raise NoSuchKey(f"no such key: {printed(key)}")
    return entry


def find(value: Value, key: Value) -> Value:
    """Return the entry or element, or ``MISSING`` if there is none or the value is neither a map nor a list."""
    cls = type(value)
    if cls in MAPS:
        return value.look_up(key)
    if cls in LISTS:
        index = list_index(key)
        return value[index] if 0 <= index < len(value) else MISSING
    return MISSING


def list_index(key: Value) -> int:
    """Convert a key to a list index. Raises ``EvaluationError`` if it is not a whole number."""
    if type(key) is int:
        return key
    if type(key) not in NUMBERS:
        raise EvaluationError(f"unsupported index type '{type_of(key).name}' in list")
    if not INT_MIN <= key <= INT_MAX or key != int(key):
        raise EvaluationError(f"unsupported index value {printed(key)} in list")
    return int(key)


def printed(value: Value) -> str:
    """Print a key as error texts show it."""
    return str(value).lower() if type(value) is bool else str(value)
