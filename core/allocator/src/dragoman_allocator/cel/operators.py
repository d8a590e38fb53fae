"""Implement CEL's equality, ordering, ``in`` and arithmetic on values.

They follow cel-go, the implementation that Kubernetes uses, in the rules for operands of mixed types and in the errors
for an overflow of 64 bits. A value's exact Python class decides its CEL type: ``Uint``, ``Duration`` and ``Timestamp``
are subclasses of ``int``. Calls of ``work`` count towards a limit on an evaluation's time and memory.

Some of those classes mark how a value came about. A ``Joined`` list is the result of ``+``. A ``Growing`` list is one
that a loop is building, and is extended in place. A ``Sum`` is the result of arithmetic on quantities. ``MISSING``
stands for no value. ``no_such_overload()`` is CEL's error for operands of unsuitable types.
"""

from collections.abc import Callable
from math import copysign, inf, isnan, nan
from typing import Final

from dragoman_allocator._saturating import SaturatingQuantity
from dragoman_allocator.cel import work
from dragoman_allocator.cel.errors import EvaluationError, no_such_overload
from dragoman_allocator.cel.types import Type
from dragoman_allocator.cel.values import (
    INT_MAX,
    INT_MIN,
    LISTS,
    MAPS,
    MISSING,
    NUMBERS,
    UINT_MAX,
    Duration,
    Growing,
    Joined,
    Map,
    Named,
    Optional,
    Sum,
    Timestamp,
    Uint,
    Value,
    key_of,
)
from dragoman_allocator.quantity import Quantity
from dragoman_allocator.semver import Version

_PLAIN: Final = frozenset((bool, int, Uint, str, bytes, Duration, Timestamp))
"""The classes for which Python's ``==`` is CEL's, if both values have the same class."""
_ORDERED: Final = frozenset((bool, int, Uint, float, str, bytes, Duration, Timestamp))
_QUANTITIES: Final = (Quantity, SaturatingQuantity)
WRAPPERS: dict[type, tuple[tuple[type, ...], Callable[[Value, Value], bool]]] = {
    **dict.fromkeys(_QUANTITIES, (_QUANTITIES, lambda a, b: a == b)),
    Sum: (_QUANTITIES, lambda a, b: a.quantity == b),
    Version: ((Version,), lambda a, b: a == b),
}
"""For each class that a library adds to CEL: the classes with which it can be compared, and how."""


def register_equality(cls: type, equal_values: Callable[[Value, Value], bool]) -> None:
    """Register how two values of a library's class are compared. Any other type on the right is then an error."""
    WRAPPERS[cls] = ((cls,), equal_values)


def equal(a: Value, b: Value) -> bool:
    """Return whether ``a == b``.

    Raises ``EvaluationError`` if a value of a library's type, such as a quantity, is compared with another type.
    """
    cls = type(a)
    if cls is type(b) and cls in _PLAIN:
        return bool(a == b)
    if a is None or b is None:
        return a is b
    return same(a, b)


def same(a: Value, b: Value) -> bool:
    """Return whether two values are equal, as a search in a list decides it.

    Unlike in ``equal``, null gets no special treatment, so comparing a quantity with null is an error.
    """
    cls = type(a)
    if cls in _PLAIN and cls is type(b):
        if cls is str:
            work.characters(min(len(a), len(b)))
        return bool(a == b)

    if cls in WRAPPERS:
        others, compare_values = WRAPPERS[cls]
        if type(b) not in others:
            raise no_such_overload()
        return compare_values(a, b)
    for classes, compare_values in _EQUALITIES:
        if cls in classes:
            return type(b) in classes and compare_values(a, b)
    return False


def _equal_numbers(a: Value, b: Value) -> bool:
    return not _unordered(a, b) and _compare_numbers(a, b) == 0


def _equal_lists(a: list[Value], b: list[Value]) -> bool:
    work.container(len(a))
    if len(a) != len(b):
        return False

    failure: EvaluationError | None = None
    for first, second in zip(a, b, strict=True):
        try:
            if not equal(first, second):
                return False
        except EvaluationError as error:
            failure = failure or error
    # cel-go reports the error only for a list that ``+`` has built. For any other, it ignores such elements.
    if failure is not None and type(a) is Joined:
        raise failure
    return True


def _equal_maps(a: Map, b: Map) -> bool:
    work.container(len(a))
    if len(a) != len(b):
        return False

    for key, value in zip(a.cel_keys(), a.values(), strict=True):
        other = b.look_up(key)
        if other is MISSING:
            return False
        try:
            if not equal(value, other):
                return False
        except EvaluationError:
            continue  # values that cannot be compared do not make the maps unequal
    return True


def _equal_optionals(a: Optional, b: Optional) -> bool:
    if a.value is MISSING or b.value is MISSING:
        return a.value is b.value
    return same(a.value, b.value)


_EQUALITIES: Final[tuple[tuple[frozenset[type], Callable[[Value, Value], bool]], ...]] = (
    (NUMBERS, _equal_numbers),
    (LISTS, _equal_lists),
    (MAPS, _equal_maps),
    (frozenset((Optional,)), _equal_optionals),
    (frozenset((Type,)), lambda a, b: a.name == b.name),
    (frozenset((type(None),)), lambda _, __: True),
)


def contains(elements: list[Value], value: Value) -> bool:
    """Return whether a list has an element equal to the value. Elements that cannot be compared with it are skipped."""
    work.container(len(elements))
    for element in elements:
        try:
            if same(value, element):
                return True
        except EvaluationError:
            continue
    return False


def is_in(value: Value, container: Value) -> bool:
    """Return whether ``value in container`` for lists and maps. Raises ``EvaluationError`` for others."""
    cls = type(container)
    if cls in LISTS:
        return contains(container, value)
    if cls in MAPS:
        return has_key(container, value)
    raise no_such_overload()


def has_key(entries: Map, key: Value) -> bool:
    """Return whether the map has the key.

    For ``device.attributes`` (a ``Named`` map), reading an unknown domain succeeds, but ``in`` is false for it.
    """
    if isinstance(entries, Named):
        return type(key) is str and key in entries
    return entries.look_up(key) is not MISSING


def _unordered(a: Value, b: Value) -> bool:
    return (type(a) is float and isnan(a)) or (type(b) is float and isnan(b))


def _compare_numbers(a: float, b: float) -> int:
    """Return -1, 0 or 1 for two numbers of any classes. If one is a double, they are compared as doubles."""
    if type(a) is not float and type(b) is float:
        return -_compare_numbers(b, a)
    if type(a) is float and type(b) is not float:
        # If the double is beyond the range of the other's integer type, that alone decides the order.
        low, high = (0.0, float(UINT_MAX)) if type(b) is Uint else (float(INT_MIN), float(INT_MAX))
        if not low <= a <= high:
            return -1 if a < low else 1
        b = float(b)
    return (a > b) - (a < b)


def compare(a: Value, b: Value) -> int:
    """Return -1, 0 or 1 for values that have an order. Raises ``EvaluationError`` for others, and for NaN."""
    cls = type(a)
    if cls in NUMBERS:
        if type(b) not in NUMBERS:
            raise no_such_overload()
        if _unordered(a, b):
            raise EvaluationError("NaN values cannot be ordered")
        return _compare_numbers(a, b)

    if cls not in _ORDERED or cls is not type(b):
        raise no_such_overload()
    if cls in (str, bytes):
        work.characters(min(len(a), len(b)))
    if cls is str:
        # Go compares strings by their UTF-8 bytes.
        a, b = a.encode("utf-8", "surrogatepass"), b.encode("utf-8", "surrogatepass")
    return int(a > b) - int(a < b)


def is_ordered(value: Value) -> bool:
    """Return whether values of this type have an order."""
    return type(value) in _ORDERED


_BOUNDS: Final[dict[type, tuple[int, int, str]]] = {
    int: (INT_MIN, INT_MAX, "integer overflow"),
    Uint: (0, UINT_MAX, "unsigned integer overflow"),
    Duration: (INT_MIN, INT_MAX, "integer overflow"),
    Timestamp: (-62135596800 * 10**9, 253402300799 * 10**9 + 999_999_999, "timestamp overflow"),
}
"""For each integer class, its range and the error beyond it. Timestamps are nanoseconds, in the years 1 to 9999."""


def bounded(cls: type, value: int) -> Value:
    """Return the integer as a value of the class ``cls``. Raises ``EvaluationError`` beyond that class's range."""
    low, high, message = _BOUNDS[cls]
    if not low <= value <= high:
        raise EvaluationError(message)
    return value if cls is int else cls(value)


def add(a: Value, b: Value) -> Value:
    """Return ``a + b`` of numbers, strings, bytes, lists, durations and points in time. Raises ``EvaluationError``."""
    cls = type(a)
    if cls is type(b):
        if cls in _BOUNDS and cls is not Timestamp:
            return bounded(cls, int(a) + int(b))
        if cls is float:
            return a + b
        if cls in (str, bytes):
            work.characters(len(a) + len(b))
            return a + b

    if cls in LISTS and type(b) in LISTS:
        return _join(a, b)
    if cls is Timestamp and type(b) is Duration:
        return _moved(a, int(b))
    if cls is Duration and type(b) is Timestamp:
        return _moved(b, int(a))
    raise no_such_overload()


def _join(a: list[Value], b: list[Value]) -> list[Value]:
    if type(a) is Growing:
        a.extend(b)
        return a
    if not a:
        return b
    if not b:
        return a
    work.elements(len(a) + len(b))
    return Joined((*a, *b))


def _moved(moment: Timestamp, nanoseconds: int) -> Timestamp:
    """Return a timestamp that is later by ``nanoseconds``, with the same offset from UTC."""
    moved: Timestamp = bounded(Timestamp, int(moment) + nanoseconds)
    return moved.at(moment.offset)


def subtract(a: Value, b: Value) -> Value:
    """Return ``a - b``. Raises ``EvaluationError``."""
    cls, other = type(a), type(b)
    if cls is other:
        if cls is float:
            return a - b
        if cls is Timestamp:
            return bounded(Duration, int(a) - int(b))
        if cls in _BOUNDS:
            return bounded(cls, int(a) - int(b))
    if cls is Timestamp and other is Duration:
        return _moved(a, -int(b))
    raise no_such_overload()


def multiply(a: Value, b: Value) -> Value:
    """Return ``a * b`` of numbers. Raises ``EvaluationError``."""
    cls = type(a)
    if cls is not type(b) or cls not in NUMBERS:
        raise no_such_overload()
    return a * b if cls is float else bounded(cls, int(a) * int(b))


def divide(a: Value, b: Value) -> Value:
    """Return ``a / b``; integers are rounded towards zero. Raises ``EvaluationError``."""
    cls = type(a)
    if cls is not type(b) or cls not in NUMBERS:
        raise no_such_overload()
    if cls is float:
        return _divide_doubles(a, b)
    if b == 0:
        raise EvaluationError("division by zero")
    quotient = abs(int(a)) // abs(int(b))
    return bounded(cls, quotient if (a < 0) == (b < 0) else -quotient)


def _divide_doubles(a: float, b: float) -> float:
    if b:
        return a / b
    if isnan(b) or isnan(a) or a == 0:
        return nan
    # The divisor is 0.0 or -0.0, and its sign counts.
    return copysign(inf, a) * copysign(1.0, b)


def modulo(a: Value, b: Value) -> Value:
    """Return ``a % b`` with the sign of ``a``. Raises ``EvaluationError``."""
    cls = type(a)
    if cls is not type(b) or cls not in (int, Uint):
        raise no_such_overload()
    if b == 0:
        raise EvaluationError("modulus by zero")
    if a == INT_MIN and b == -1:
        raise EvaluationError("integer overflow")
    rest = abs(int(a)) % abs(int(b))
    return bounded(cls, rest if a >= 0 else -rest)


def negate(a: Value) -> Value:
    """Return ``-a`` of an int, double or duration. Raises ``EvaluationError``."""
    if type(a) is float:
        return -a
    if type(a) in (int, Duration):
        return bounded(type(a), -int(a))
    raise no_such_overload()


class Members:
    """The constants of ``x in [1, 2]`` as a set, which cel-go builds if all are numbers, strings or booleans."""

    __slots__ = ("_keys",)

    def __init__(self, elements: list[Value]) -> None:
        self._keys = {key for element in elements for key in _equal_keys(element)}

    @staticmethod
    def fit(elements: list[Value]) -> bool:
        """Return whether a list of constants is searched in this way."""
        return all(type(element) in (bool, int, Uint, float, str) for element in elements)

    def holds(self, value: Value) -> bool:
        """Return whether the value is one of them. Raises ``Abort`` for values that cannot be hashed."""
        key = key_of(value)
        return type(value) in _HASHED and key in self._keys


_HASHED: Final = frozenset((bool, int, Uint, float, str))


def _equal_keys(element: Value) -> list[Value]:
    """Return the keys of all values that equal the element: 1, 1u and 1.0 are equal.

    A number's key, as ``key_of`` returns it, is the pair of its class and its value.
    """
    cls = type(element)
    if cls is float and isnan(element):
        return []

    keys = [key_of(element)]
    if cls is float:
        if element.is_integer() and -(2.0**63) <= element < 2.0**64:
            keys += [(int, int(element)), (Uint, int(element))]
    elif cls in (int, Uint):
        keys += [(float, float(element)), (int, int(element)), (Uint, int(element))]
    return keys
