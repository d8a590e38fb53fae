"""Build the closures that run the loops into which CEL's macros, such as ``all`` and ``map``, expand.

A loop keeps its variables and its accumulator, the result so far, in numbered *slots* of the ``Frame``, the state of
one evaluation. ``frame.check()`` aborts the evaluation if its cost so far is above the limit.

Each closure takes the frame and returns a value. ``over`` yields the list or map to loop over, ``condition`` says
whether to go on, ``step`` yields the next accumulator, and ``result`` the value of the whole loop. The accumulator's
slot holds ``MISSING`` until it is first read.
"""

from collections.abc import Iterable, Iterator

from dragoman_allocator.cel.attributes import Evaluate
from dragoman_allocator.cel.costs import Frame
from dragoman_allocator.cel.errors import EvaluationError
from dragoman_allocator.cel.values import LISTS, MAPS, MISSING, Growing, GrowingMap, Map, Value, type_of


class _Failure:
    """An error that is kept in a loop's accumulator instead of raised, because a later element may override it."""

    __slots__ = ("error",)

    def __init__(self, error: EvaluationError) -> None:
        self.error = error


def variable(slot: int) -> Evaluate:
    """Return the closure that reads a loop's variable."""
    return lambda frame: frame.slots[slot]


def accumulator(slot: int, init: Evaluate) -> Evaluate:
    """Return the closure that reads an accumulator. Its initial value is evaluated only on the first read."""

    def run(frame: Frame) -> Value:
        value = frame.slots[slot]
        if value is MISSING:
            value = frame.slots[slot] = _start(frame, init)
        if type(value) is _Failure:
            raise value.error.with_traceback(None)
        return value

    return run


def _start(frame: Frame, init: Evaluate) -> Value:
    """Return an accumulator's initial value. An empty list or map becomes one that can grow in place."""
    try:
        value = init(frame)
    except EvaluationError as error:
        return _Failure(error)
    if not value and type(value) in LISTS:
        return Growing()
    if not value and type(value) in MAPS:
        return GrowingMap()
    return value


def _finished(value: Value) -> Value:
    """Turn an accumulator that grew in place into an ordinary list or map."""
    if type(value) is Growing:
        return list(value)
    return Map(value) if type(value) is GrowingMap else value


def _goes_on(frame: Frame, condition: Evaluate) -> bool:
    try:
        return condition(frame) is not False
    except EvaluationError:
        return True


def _advance(frame: Frame, slot: int, condition: Evaluate, step: Evaluate) -> bool:
    """Run one iteration, or return False if the loop's condition ends it."""
    if not _goes_on(frame, condition):
        return False
    try:
        frame.slots[slot] = step(frame)
    except EvaluationError as error:
        frame.slots[slot] = _Failure(error)
    frame.check()
    return True


def loop(over: Evaluate, slots: tuple[int, int], condition: Evaluate, step: Evaluate, result: Evaluate) -> Evaluate:
    """Loop over the elements of a list or the keys of a map. ``slots`` are for the accumulator and the variable."""
    accumulated, element = slots

    def run(frame: Frame) -> Value:
        elements = over(frame)
        frame.slots[accumulated] = MISSING
        frame.check()
        for value in _elements(elements):
            frame.slots[element] = value
            if not _advance(frame, accumulated, condition, step):
                break
        return _finished(result(frame))

    return run


def _elements(value: Value) -> Iterator[Value]:
    if type(value) in LISTS:
        elements: Iterable[Value] = value
    elif type(value) in MAPS:
        elements = value.cel_keys()
    else:
        raise EvaluationError(f"got '{type_of(value).name}', expected iterable type")
    return iter(elements)


def loop_over_entries(
    over: Evaluate, slots: tuple[int, int, int], condition: Evaluate, step: Evaluate, result: Evaluate
) -> Evaluate:
    """Loop over the entries of a map, or over the elements of a list with their positions.

    ``slots`` are for the accumulator, the key or position, and the value.
    """
    accumulated, key, value = slots

    def run(frame: Frame) -> Value:
        entries = over(frame)
        frame.slots[accumulated] = MISSING
        frame.check()
        for entry_key, entry_value in _entries(entries):
            frame.slots[key] = entry_key
            frame.slots[value] = entry_value
            if not _advance(frame, accumulated, condition, step):
                break
        return _finished(result(frame))

    return run


def _entries(entries: Value) -> Iterator[tuple[Value, Value]]:
    if type(entries) in MAPS:
        return zip(entries.cel_keys(), entries.values(), strict=True)
    if type(entries) in LISTS:
        return iter(enumerate(entries))
    raise EvaluationError(f"unsupported comprehension range type: {type_of(entries).name}")
