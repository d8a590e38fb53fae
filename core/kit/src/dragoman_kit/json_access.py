"""Reads parts of JSON data that nothing has validated, such as a manifest in a file.

Each function follows ``keys`` through nested objects. If a step is missing, null or of another type, the result is
empty. A part that exists is not copied. To report such mistakes instead, use ``dragoman_kit.schema``.
"""

from collections.abc import Mapping
from typing import Any

from dragoman_hookspecs import JsonObject

__all__ = ["list_at", "object_at", "objects_at", "text_at"]


def object_at(data: object, *keys: str) -> JsonObject:
    """Return the object under the keys, or an empty one."""
    value = _value_at(data, keys)
    return value if isinstance(value, dict) else {}


def list_at(data: object, *keys: str) -> list[Any]:
    """Return the list under the keys, or an empty one."""
    value = _value_at(data, keys)
    return value if isinstance(value, list) else []


def objects_at(data: object, *keys: str) -> list[JsonObject]:
    """Return those items of the list under the keys that are objects."""
    return [item for item in list_at(data, *keys) if isinstance(item, dict)]


def text_at(data: object, *keys: str) -> str:
    """Return the string under the keys, or an empty one."""
    value = _value_at(data, keys)
    return value if isinstance(value, str) else ""


def _value_at(data: object, keys: tuple[str, ...]) -> object:
    for key in keys:
        if not isinstance(data, (dict, Mapping)):  # The test for a dict takes a fraction of the time.
            return None
        data = data.get(key)
    return data
