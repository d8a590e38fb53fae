"""Find duplicate keys in an object's JSON text, which the API server reports with unknown fields.

The API server looks for duplicates only in the API's own structs and maps, so raw JSON such as a driver's parameters
may repeat keys. The value of a repeated key can differ: this library reads only the last one, whereas the API server
merges the values if they are structs or maps.

A ``Schema`` has the ``Type`` of each field of each struct. A type's ``kind`` is a word such as ``struct``, ``list`` or
``pointer``, and ``of`` is the type of its elements or of what it points to.
"""

import json
from collections.abc import Iterator
from typing import Any

from dragoman_allocator.validation.types import Schema, Type


class _Members(tuple[tuple[str, Any], ...]):
    """A JSON object as its (key, value) pairs in document order, including duplicates."""

    __slots__ = ()


def repeated(text: bytes, kind: str, types: Schema) -> list[str]:
    """Return the paths of duplicate keys in an object of this kind."""
    has_duplicates = False

    def members(pairs: list[tuple[str, Any]]) -> _Members:
        nonlocal has_duplicates
        has_duplicates = has_duplicates or len(pairs) != len(dict(pairs))
        return _Members(pairs)

    try:
        document = json.loads(text, object_pairs_hook=members)
    except ValueError, RecursionError:
        return []  # it does not decode as the API either
    if not has_duplicates:
        return []
    return list(dict.fromkeys(_paths(document, Type("struct", kind), types, path="")))


def _paths(value: Any, kind: Type, types: Schema, path: str) -> Iterator[str]:
    while kind.kind == "pointer":
        kind = kind.of

    if kind.kind == "list" and type(value) is list:
        for index, item in enumerate(value):
            yield from _paths(item, kind.of, types, f"{path}[{index}]")
    elif kind.kind in ("struct", "map") and isinstance(value, _Members):
        seen: set[str] = set()
        for key, member in value:
            inner = types[kind.name].get(key) if kind.kind == "struct" else kind.of
            if inner is None:
                continue
            at = f"{path}.{key}" if path else key
            if key in seen:
                yield at
            seen.add(key)
            yield from _paths(member, inner, types, at)
