"""Finds the keys that restrict something and are written without a value, and keeps them from allowing everything.

An empty template variable or a commented-out list leaves such a key. A field declares that this is an error with the
metadata ``NOT_EMPTY`` or ``NOT_NULL``, and ``decode`` then raises.

Stored settings must load all the same. So the field's class, or one around it, can define the class method
``if_empty(rest)``. It gets the object's other keys, and returns the JSON to read in its place, which must allow
nothing. For example, the selector ``{drivers: [ice], macs: []}`` is read as one that matches no link.
"""

import dataclasses
import functools
from collections.abc import Iterator, Mapping
from typing import Any, Final

from dragoman_hookspecs import Fault, json_key
from dragoman_kit.schema._annotations import field_types, nested_types, types_at
from dragoman_kit.schema._paths import Segment, below, dotted

_KEY: Final = "refused"
NOT_EMPTY: Final[Mapping[str, object]] = frozendict({_KEY: (None, [])})
"""Metadata of a field for which a null and an empty list are errors, because they would lift a restriction."""
NOT_NULL: Final[Mapping[str, object]] = frozendict({_KEY: (None,)})
"""The same for a null alone, where an empty list allows nothing."""

type Path = tuple[Segment, ...]


def empty_errors(hint: Any, data: object, path: str = "") -> list[Fault]:
    """Return an error for each empty value that its field refuses. ``data`` is JSON for the type ``hint``."""
    return [empty_error(below(path, dotted(keys)), value) for keys, value in _find(hint, data)]


def empty_error(path: str, value: object) -> Fault:
    """Return the error for the empty ``value`` of a key that restricts something."""
    state = "has no value (null)" if value is None else "is empty"
    return Fault(path, f"{state}, which would lift a restriction; give it a value, or remove the key if none is meant")


def empty_paths(hint: Any, data: object) -> list[Path]:
    """Return the keys and indexes that lead to each error of ``empty_errors``."""
    return [keys for keys, _ in _find(hint, data)]


def _find(hint: Any, data: object, base: Path = ()) -> Iterator[tuple[Path, object]]:
    for key, value, children in _parts(hint, data):
        if children is None:
            yield (*base, key), value
        for child in children or ():
            yield from _find(child, value, (*base, key))


def closed(hint: Any, data: Any) -> Any:
    """Return ``data`` with each object that has such an error replaced by the result of its class's ``if_empty``."""
    parts = list(_parts(hint, data))
    if not parts:
        return data

    result = dict(data) if isinstance(data, Mapping) else list(data)
    for key, _, children in parts:
        for child in children or ():
            result[key] = closed(child, result[key])  # type: ignore[index]  # the key is of this container

    cls = next((member for member in types_at(hint) if hasattr(member, "if_empty")), None)
    if cls is None or not isinstance(result, dict):
        return result
    empty_keys = {keys[0] for keys in empty_paths(hint, result)}
    rest = {key: value for key, value in result.items() if key not in empty_keys}
    return cls.if_empty(rest) if empty_keys else result


def _parts(hint: Any, data: object) -> Iterator[tuple[Segment, Any, list[Any] | None]]:
    """Yield each key or index of ``data`` with its value and its types. The types are None if the value is refused."""
    if not isinstance(data, Mapping | list) or not _has_restrictions(hint):
        return
    fields = [field for cls in types_at(hint) if dataclasses.is_dataclass(cls) for field in dataclasses.fields(cls)]
    refused = {json_key(field.name): field.metadata.get(_KEY, ()) for field in fields}
    for key, value in data.items() if isinstance(data, Mapping) else enumerate(data):
        yield key, value, None if value in refused.get(str(key), ()) else types_at(hint, (key,))


def _has_restrictions(hint: Any) -> bool:
    """Return whether a type has such a field at any depth. Most have none, and their data need not be searched."""
    return any(map(_class_has_restrictions, _dataclasses_in(hint)))


def _dataclasses_in(hint: Any) -> list[type]:
    return [each for each in nested_types(hint) if isinstance(each, type) and dataclasses.is_dataclass(each)]


@functools.cache
def _class_has_restrictions(cls: type) -> bool:
    seen: set[type] = set()  # a class may contain itself
    pending = [cls]
    while pending:
        cls = pending.pop()
        if cls not in seen:
            if any(_KEY in field.metadata for field in dataclasses.fields(cls)):
                return True
            seen.add(cls)
            pending += [inner for hint in field_types(cls).values() for inner in _dataclasses_in(hint)]
    return False
