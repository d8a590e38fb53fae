"""The Python classes that represent CEL's values while an expression runs.

bool, int, float (double), str, bytes, None (null) and list stand for themselves. The other types have classes of their
own, because an int64, a uint64 and a bool must never be mistaken for one another. A value's exact class decides its CEL
type; ``KINDS`` has the table. *Upstream* is cel-go, the implementation that Kubernetes uses.
"""

from collections.abc import Iterator
from typing import Any, Final

from dragoman_allocator._saturating import SaturatingQuantity
from dragoman_allocator.cel.errors import Abort, EvaluationError
from dragoman_allocator.cel.types import (
    BOOL,
    BYTES,
    DOUBLE,
    DURATION,
    INT,
    LIST,
    MAP,
    NULL,
    OPTIONAL,
    QUANTITY,
    SEMVER,
    STRING,
    TIMESTAMP,
    TYPE,
    UINT,
    Type,
)
from dragoman_allocator.quantity import Quantity
from dragoman_allocator.semver import Version

type Value = Any

INT_MIN: Final = -(2**63)
INT_MAX: Final = 2**63 - 1
UINT_MAX: Final = 2**64 - 1
MISSING = sentinel("MISSING")
"""Stands for the absence of a value, because None is CEL's null."""


class Uint(int):
    """A uint64."""

    __slots__ = ()


class Duration(int):
    """Nanoseconds of a duration, within 64 bits."""

    __slots__ = ()


class Timestamp(int):
    """Nanoseconds since 1970; the years are 1 to 9999. ``offset`` is that of the zone it was written in, in seconds."""

    offset = 0

    def at(self, offset: int) -> Timestamp:
        """Set the offset with which the timestamp is printed, and return the timestamp."""
        self.offset = offset
        return self


class Joined(list[Value]):
    """The result of ``+`` on two non-empty lists. In ``==``, elements that cannot be compared are an error."""

    __slots__ = ()


class Growing(list[Value]):
    """The accumulator of a loop that starts with ``[]``: ``+`` adds to it in place."""

    __slots__ = ()


class Map(dict[Value, Value]):
    """A map.

    The dict's keys are not always CEL's keys; ``key_of`` converts them. A string is kept as it is. Numbers and other
    simple values become pairs of class and value, because Python would treat 1, 1u, 1.0 and true as one key. Any other
    value is wrapped in ``_Identity``, because two such values are different keys even if they are equal.
    """

    __slots__ = ()

    @classmethod
    def of(cls, entries: dict[Value, Value]) -> Map:
        """Create a map from CEL keys and values."""
        return cls((key_of(key), value) for key, value in entries.items())

    def look_up(self, key: Value) -> Value:
        """Return the value or ``MISSING``; a number finds the entry of another numeric class that is equal to it."""
        if type(key) is str:
            return self.get(key, MISSING)
        if not self:  # upstream does not hash the key for an empty map, so an unhashable one is no error
            return MISSING

        value = self.get(key_of(key), MISSING)
        if value is MISSING and type(key) in NUMBERS:
            return self._look_up_number(key)
        return value

    def _look_up_number(self, key: Value) -> Value:
        if type(key) is float and not key.is_integer():
            return MISSING
        for cls in (int, Uint):
            value = self.get((cls, int(key)), MISSING)
            if value is not MISSING:
                return value
        return MISSING

    def cel_keys(self) -> Iterator[Value]:
        """Return the keys as CEL sees them."""
        return map(_cel_key, self)


class GrowingMap(Map):
    """The accumulator of a loop that starts with ``{}``: entries are added in place."""

    __slots__ = ()


class Named(Map):
    """A device's attributes or capacities in one domain, by name. ``unreadable`` names the invalid attributes."""

    __slots__ = ("unreadable",)

    def __init__(self) -> None:
        super().__init__()
        self.unreadable: tuple[str, ...] = ()

    def look_up(self, key: Value) -> Value:
        """Return the value or ``MISSING``. Raises ``EvaluationError`` for an attribute that is ``unreadable``."""
        if type(key) is not str:
            return MISSING
        if key in self.unreadable:
            raise EvaluationError(f"attribute {key}: value is invalid or its type is not supported by this version")
        return self.get(key, MISSING)


class Domains(Named):
    """``device.attributes`` or ``device.capacity``, by domain. Looking up an unknown domain returns an empty map."""

    __slots__ = ()

    def look_up(self, key: Value) -> Value:
        """Return the attributes of the domain, none if it has none."""
        return self.get(key, NO_ENTRIES) if type(key) is str else NO_ENTRIES


NO_ENTRIES: Final = Named()


class _Identity:
    """A key that is found only by the very same value, as lists, maps and quantities are in Kubernetes."""

    __slots__ = ("value",)

    def __init__(self, value: Value) -> None:
        self.value = value

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Identity) and self.value is other.value

    def __hash__(self) -> int:
        return id(self.value)


def key_of(key: Value) -> Value:
    """Return what a ``Map`` holds for a key. Raises ``Abort`` for bytes and versions, which upstream cannot hash."""
    cls = type(key)
    if cls is str:
        return key
    if cls in _KEYS_BY_VALUE:
        return cls, key
    if cls in UNHASHABLE:
        raise Abort(f"internal error: runtime error: hash of unhashable type {type_of(key).name}")
    return _Identity(key)


def _cel_key(stored: Value) -> Value:
    """Undo ``key_of``."""
    if type(stored) is str:
        return stored
    if type(stored) is tuple:
        _, key = stored
        return key
    return stored.value


_KEYS_BY_VALUE: Final[set[type]] = {bool, int, Uint, float, Duration, Timestamp, type(None), Type}
"""The classes whose values are stored as pairs of class and value when they are keys."""
UNHASHABLE: Final[set[type]] = {bytes, Version}


class Optional:
    """A value that may be missing (``value`` is then ``MISSING``)."""

    __slots__ = ("value",)

    def __init__(self, value: Value) -> None:
        self.value = value


NONE: Final = Optional(MISSING)


class Sum:
    """The result of ``add`` or ``sub`` on a quantity. ``sum == quantity`` works, but ``quantity == sum`` is an error.

    Kubernetes behaves so because its sum is a pointer to a quantity. It matters, as ``!=`` turns the error into true.
    """

    __slots__ = ("quantity",)

    def __init__(self, quantity: Quantity) -> None:
        self.quantity = quantity


KINDS: Final[dict[type, Type]] = {
    bool: BOOL,
    int: INT,
    Uint: UINT,
    float: DOUBLE,
    str: STRING,
    bytes: BYTES,
    type(None): NULL,
    list: LIST,
    Joined: LIST,
    Growing: LIST,
    Map: MAP,
    GrowingMap: MAP,
    Named: MAP,
    Domains: MAP,
    Optional: OPTIONAL,
    Type: TYPE,
    Duration: DURATION,
    Timestamp: TIMESTAMP,
    Quantity: QUANTITY,
    SaturatingQuantity: QUANTITY,
    Sum: QUANTITY,
    Version: SEMVER,
}
LISTS: Final = frozenset((list, Joined, Growing))
MAPS: Final = frozenset((Map, GrowingMap, Named, Domains))
NUMBERS: Final = frozenset((int, Uint, float))


def register(cls: type, kind: Type) -> None:
    """Register a library's class as the representation of a CEL type."""
    KINDS[cls] = kind


def type_of(value: Value) -> Type:
    """Return the type of a value; lists, maps and optionals have ``dyn`` parameters."""
    return KINDS[type(value)]
