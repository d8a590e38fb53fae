"""Build the closures that evaluate CEL's operators and function calls, while an expression is compiled.

Each function here takes the closures of the operands and returns a new one. That closure adds the operation's cost to
the ``Frame``, the state of one evaluation, because Kubernetes limits the total cost. It treats errors as cel-go
(*upstream*) does: some operators ignore the error of an operand that does not matter.

An *overload* is one signature of a function. A *price* computes a call's cost from its arguments and its result. An
``Optional`` is CEL's optional value; an empty one holds ``MISSING``.
"""

from collections.abc import Sequence
from typing import Any

from dragoman_allocator.cel.attributes import Evaluate
from dragoman_allocator.cel.costs import Frame, Price, size
from dragoman_allocator.cel.errors import EvaluationError, ProgramError, no_such_overload
from dragoman_allocator.cel.functions import Function, Overload, Run
from dragoman_allocator.cel.operators import WRAPPERS, Members, equal
from dragoman_allocator.cel.regexes import InvalidPattern, compiled
from dragoman_allocator.cel.values import KINDS, MISSING, Optional, Value

FAILED = sentinel("FAILED")
"""Stands in for an argument or a result that is an error, when a call's cost is computed."""
_ALL_EVALUATED = 2
"""With up to this many arguments, upstream evaluates all of them and charges for the call, even if one fails."""
_PATTERNS = ("matches", "find", "findAll")
"""The functions whose second argument is a regular expression."""


def conjunction(terms: tuple[Evaluate, ...]) -> Evaluate:
    """Evaluate ``a && b && c``: false if any term is false, also where another one fails."""
    return _absorbing(terms, decisive=False)


def disjunction(terms: tuple[Evaluate, ...]) -> Evaluate:
    """Evaluate ``a || b || c``: true if any term is true, also where another one fails."""
    return _absorbing(terms, decisive=True)


def _absorbing(terms: tuple[Evaluate, ...], *, decisive: bool) -> Evaluate:
    """Evaluate terms until one has the value ``decisive``. If no term has it, raise the first error, if any."""
    other = not decisive

    def run(frame: Frame) -> bool:
        failure: EvaluationError | None = None
        for term in terms:
            try:
                value = term(frame)
            except EvaluationError as error:
                failure = failure or error
                continue
            if value is decisive:
                return not other  # which is ``decisive``
            if value is not other:  # not a boolean
                failure = failure or no_such_overload()
        if failure is not None:
            raise failure.with_traceback(None)
        return other

    return run


def conditional(condition: Evaluate, then: Evaluate, other: Evaluate) -> Evaluate:
    """Evaluate ``c ? a : b``."""

    def run(frame: Frame) -> Value:
        value = condition(frame)
        if value is True:
            return then(frame)
        if value is False:
            return other(frame)
        raise no_such_overload()

    return run


def _both(frame: Frame, first: Evaluate, second: Evaluate) -> tuple[Value, Value, EvaluationError | None]:
    """Return the values of two arguments, and the first error.

    The second is evaluated even if the first fails, because its cost still counts and may exceed the limit.
    """
    a = b = FAILED
    failure: EvaluationError | None = None
    try:
        a = first(frame)
    except EvaluationError as error:
        failure = error
    try:
        b = second(frame)
    except EvaluationError as error:
        failure = failure or error
    return a, b, failure


def equality(left: Evaluate, right: Evaluate) -> Evaluate:
    """Evaluate ``a == b``."""

    def run(frame: Frame) -> bool:
        a, b, failure = _both(frame, left, right)
        if type(a) in WRAPPERS:  # Kubernetes' own types, such as quantities
            frame.cost += 1
        else:
            frame.cost += (min(size(a), size(b)) + 9) // 10  # a tenth of the smaller operand's size, rounded up
        if failure is not None:
            raise failure.with_traceback(None)
        return equal(a, b)

    return run


def inequality(left: Evaluate, right: Evaluate) -> Evaluate:
    """Evaluate ``a != b``. It is true for values that cannot be compared, for which ``a == b`` is an error."""

    def run(frame: Frame) -> bool:
        a, b, failure = _both(frame, left, right)
        frame.cost += (min(size(a), size(b)) + 9) // 10  # a tenth of the smaller operand's size, rounded up
        if failure is not None:
            raise failure.with_traceback(None)
        try:
            return not equal(a, b)
        except EvaluationError:
            return True

    return run


def not_strictly_false(term: Evaluate) -> Evaluate:
    """Evaluate the condition of ``all`` and ``exists``: only false ends the loop."""

    def run(frame: Frame) -> bool:
        frame.cost += 1
        try:
            return term(frame) is not False
        except EvaluationError:
            return True

    return run


def membership(value: Evaluate, members: Members) -> Evaluate:
    """Evaluate ``x in [constants]``."""
    return lambda frame: members.holds(value(frame))


def or_value(first: Evaluate, second: Evaluate) -> Evaluate:
    """Evaluate ``optional.orValue(value)``; the value only where it is needed."""

    def run(frame: Frame) -> Value:
        optional = first(frame)
        if type(optional) is not Optional:
            raise no_such_overload()
        return second(frame) if optional.value is MISSING else optional.value

    return run


def or_optional(first: Evaluate, second: Evaluate) -> Evaluate:
    """Evaluate ``optional.or(optional)``; the second only where it is needed."""

    def run(frame: Frame) -> Value:
        optional = first(frame)
        if type(optional) is not Optional:
            raise no_such_overload()
        return second(frame) if optional.value is MISSING else optional

    return run


def call(run: Run, args: tuple[Evaluate, ...], price: Price | None) -> Evaluate:
    """Evaluate a call: all arguments, then the function. Without a ``price``, the call costs 1."""
    if price is not None:
        return _priced(run, args, price)
    if len(args) == 1:
        return _unary(run, args[0])
    if len(args) == 2:
        return _binary(run, *args)

    def evaluate(frame: Frame) -> Value:
        frame.cost += 1
        return run(*[arg(frame) for arg in args])

    return evaluate


def _unary(run: Run, arg: Evaluate) -> Evaluate:
    def evaluate(frame: Frame) -> Value:
        frame.cost += 1
        return run(arg(frame))

    return evaluate


def _binary(run: Run, first: Evaluate, second: Evaluate) -> Evaluate:
    def evaluate(frame: Frame) -> Value:
        frame.cost += 1
        a, b, failure = _both(frame, first, second)
        if failure is not None:
            raise failure.with_traceback(None)
        return run(a, b)

    return evaluate


def _priced(run: Run, args: tuple[Evaluate, ...], price: Price) -> Evaluate:
    def evaluate(frame: Frame) -> Value:
        values, failure = _evaluated(frame, args)
        result: Value = FAILED
        if failure is None:
            try:
                result = run(*values)
            except EvaluationError as error:
                failure = error

        frame.cost += price(values, result)
        frame.check()  # aborts the evaluation if the cost is over the limit
        # Only now is the error raised, because a call that fails is charged too.
        if failure is not None:
            raise failure.with_traceback(None)
        return result

    return evaluate


def _evaluated(frame: Frame, args: tuple[Evaluate, ...]) -> tuple[tuple[Value, ...], EvaluationError | None]:
    """Return the arguments' values and the first error. With more than two arguments, an error is raised at once."""
    values: list[Value] = []
    failure: EvaluationError | None = None
    for arg in args:
        try:
            values.append(arg(frame))
        except EvaluationError as error:
            if len(args) > _ALL_EVALUATED:
                raise
            failure = failure or error
            values.append(FAILED)
    return tuple(values), failure


def implementation(function: Function, overload: str | None, constants: Sequence[Value]) -> Run:
    """Return the function that runs a call: the ``overload`` that the type checker chose, or one that fits at run time.

    ``constants`` are arguments known already (``MISSING`` if not); a constant regular expression is compiled here.
    Raises ``ProgramError``.
    """
    if function.name in _PATTERNS and type(constants[1]) is str:
        try:
            compiled(constants[1])
        except InvalidPattern as error:
            raise ProgramError(f"program instantiation failed: {error}") from None

    if function.run is not None:  # one implementation serves all overloads
        return function.run
    candidates = [
        candidate
        for candidate in function.overloads
        if candidate.run is not None and (overload is None or candidate.id == overload)
    ]
    return _dispatch(function.name, tuple(candidates))


def _dispatch(name: str, candidates: tuple[Overload, ...]) -> Run:
    """Return a function that calls the first candidate that accepts its arguments."""
    # The choice can be cached by the arguments' classes, unless it depends on the elements of a list or map.
    cacheable = not any(map(_checks_elements, candidates))
    chosen: dict[Any, Run] = {}

    def choose(args: tuple[Value, ...]) -> Run:
        for candidate in candidates:
            if candidate.takes(args) and candidate.run is not None:
                return candidate.run
        shown = ", ".join(KINDS[type(arg)].name for arg in args)
        raise EvaluationError(f"no such overload: {name}({shown})")

    def run(*args: Value) -> Value:
        if not cacheable:
            return choose(args)(*args)
        key = tuple([type(arg) for arg in args])
        overload_run = chosen.get(key)
        if overload_run is None:
            overload_run = chosen[key] = choose(args)
        return overload_run(*args)

    return run


def _checks_elements(overload: Overload) -> bool:
    """Return whether an overload checks types at run time (``guarded``) and has a parameter such as ``list<int>``."""
    return overload.guarded and any(param.params for param in overload.params)
