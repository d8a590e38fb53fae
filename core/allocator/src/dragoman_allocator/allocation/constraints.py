"""A claim's ``matchAttribute`` and ``distinctAttribute`` constraints, as the search checks them.

Each constraint is a stack. The search pushes the attribute's value when it takes a device, and pops it when it
backtracks. Each kind has one class for single values, and one for the sets that list attributes need.

A value is a pair of the attribute's type and its content, or ``UNKNOWN`` if the attribute has no supported type.
"""

from collections.abc import Iterable
from typing import Protocol

from dragoman_allocator.allocation.attributes import UNKNOWN, Value


class Constraint(Protocol):
    """The state of one constraint during one search for devices."""

    attribute: str

    def applies(self, names: Iterable[str]) -> bool:
        """Return whether it applies to a request that goes by one of these names."""

    def push(self, value: Value) -> bool:
        """Add a device's value if the constraint allows it. Otherwise return False and change nothing."""

    def pop(self) -> None:
        """Remove the device that was added last."""


class _Named:
    """The base of all constraints: the attribute, and the requests to which it applies (all, if none is named)."""

    def __init__(self, attribute: str, requests: Iterable[str]) -> None:
        self.attribute = attribute
        self._requests = frozenset(requests)

    def applies(self, names: Iterable[str]) -> bool:
        """See ``Constraint``."""
        return not self._requests or not self._requests.isdisjoint(names)


class MatchScalar(_Named):
    """``matchAttribute``: all devices have the first device's value. The first may have any, even ``UNKNOWN``."""

    def __init__(self, attribute: str, requests: Iterable[str]) -> None:
        super().__init__(attribute, requests)
        self._value: Value = UNKNOWN
        self._count = 0

    def push(self, value: Value) -> bool:
        """See ``Constraint``."""
        if not self._count:
            self._value = value
        elif value == UNKNOWN or value != self._value:
            return False
        self._count += 1
        return True

    def pop(self) -> None:
        """See ``Constraint``."""
        self._count -= 1


class MatchSets(_Named):
    """``matchAttribute`` with DRAListTypeAttributes: all devices have an element in common."""

    def __init__(self, attribute: str, requests: Iterable[str]) -> None:
        super().__init__(attribute, requests)
        self._common: list[Value] = []
        """For each device, the elements that it and all earlier devices have in common."""

    def push(self, value: Value) -> bool:
        """See ``Constraint``."""
        if value == UNKNOWN:
            return False
        if self._common:
            common = _shared(self._common[-1], value)
            if common is None:
                return False
            value = common
        self._common.append(value)
        return True

    def pop(self) -> None:
        """See ``Constraint``."""
        self._common.pop()


class DistinctScalars(_Named):
    """``distinctAttribute``: no two devices have the same value. Only the first device may have ``UNKNOWN``."""

    def __init__(self, attribute: str, requests: Iterable[str]) -> None:
        super().__init__(attribute, requests)
        self._values: list[Value] = []

    def push(self, value: Value) -> bool:
        """See ``Constraint``."""
        if self._values and (value == UNKNOWN or value in self._values):
            return False
        self._values.append(value)
        return True

    def pop(self) -> None:
        """See ``Constraint``."""
        self._values.pop()


class DistinctSets(_Named):
    """``distinctAttribute`` with DRAListTypeAttributes: no two devices have an element in common."""

    def __init__(self, attribute: str, requests: Iterable[str]) -> None:
        super().__init__(attribute, requests)
        self._values: list[Value] = []

    def push(self, value: Value) -> bool:
        """See ``Constraint``."""
        if value == UNKNOWN or any(_shared(other, value) is not None for other in self._values):
            return False
        self._values.append(value)
        return True

    def pop(self) -> None:
        """See ``Constraint``."""
        self._values.pop()


def _shared(left: Value, right: Value) -> Value | None:
    """Return the intersection of two sets of values, or None if it is empty or their types differ."""
    left_type, left_elements = left[0], left[1]
    right_type, right_elements = right[0], right[1]
    if left_type != right_type:
        return None
    if not isinstance(left_elements, frozenset) or not isinstance(right_elements, frozenset):
        return None
    common = left_elements & right_elements
    return (left_type, common) if common else None
