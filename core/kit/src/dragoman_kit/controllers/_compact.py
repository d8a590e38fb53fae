"""Makes the values in an informer's cache smaller. A cluster's objects repeat the same keys, names and settings."""

import functools
import sys
from collections.abc import Hashable
from typing import Any, Final, cast

from dragoman_hookspecs import JsonObject

_MAX_DEPTH: Final = 12
"""Deeper parts are users' free-form values, which may be nested beyond Python's recursion limit."""


def compact(body: JsonObject) -> JsonObject:
    """Return a copy of an object that shares its strings with others, and lacks ``managedFields``.

    The result can still be sent as an update: the API server then keeps the stored ``managedFields``.
    """
    metadata = {key: value for key, value in body["metadata"].items() if key != "managedFields"}
    return cast("JsonObject", _interned(body | {"metadata": metadata}, _MAX_DEPTH))


def shared[T: Hashable](value: T) -> T:
    """Return one object for equal immutable values. Use it for those that many objects have in common."""
    return cast("T", _first_seen(value))


@functools.lru_cache(maxsize=8192, typed=True)
def _first_seen(value: Hashable) -> Hashable:
    return value


def _interned(value: Any, depth: int) -> Any:
    if type(value) is str:
        return sys.intern(value)
    if depth and isinstance(value, dict):
        return {sys.intern(key): _interned(item, depth - 1) for key, item in value.items()}
    if depth and isinstance(value, list):
        return [_interned(item, depth - 1) for item in value]
    return value
