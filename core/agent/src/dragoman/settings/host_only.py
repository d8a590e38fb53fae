"""Finds the settings that only a node's own files and environment may set: host paths, programs and credentials.

A NodeConfig that sets such a *host-only* field is refused. In this module, a ``hint`` is the type annotation of a
settings class or of one of its fields. ``types_at(hint, path)`` returns the types that the value at a path below it may
have, which are several for a union.
"""

import dataclasses
from collections.abc import Iterable, Iterator, Mapping
from pathlib import PurePath
from typing import Any

from dragoman_hookspecs import HOST_ONLY, json_key
from dragoman_kit.schema import Segment, field_types, keys, nested_types, types_at


def host_only_keys(hint: Any) -> set[str]:
    """Return the keys of a dataclass that are marked ``HOST_ONLY`` or hold paths."""
    restricted = set()
    for cls in types_at(hint):
        if not (isinstance(cls, type) and dataclasses.is_dataclass(cls)):
            continue
        for field in dataclasses.fields(cls):
            key = json_key(field.name)
            is_marked = HOST_ONLY.items() <= field.metadata.items()
            if is_marked or _holds_path(field_types(cls)[key]):
                restricted.add(key)
    return restricted


def host_only_paths(hint: Any, data: object, base: tuple[Segment, ...] = ()) -> Iterator[tuple[Segment, ...]]:
    """Yield the path of each host-only field that ``data`` sets, or resets by making an enclosing object null."""
    if hint is Any:
        return
    if data is None:
        yield from _reset_paths(hint, base, enclosing=())
        return

    children: Iterable[tuple[Any, object]] = ()
    if isinstance(data, Mapping):
        children = data.items()
    elif isinstance(data, list):
        children = enumerate(data)

    restricted = host_only_keys(hint)
    for key, value in children:
        if key in restricted:
            yield (*base, key)
        else:
            for child in types_at(hint, (key,)):
                yield from host_only_paths(child, value, (*base, key))


def _reset_paths(hint: Any, base: tuple[Segment, ...], enclosing: tuple[Any, ...]) -> Iterator[tuple[Segment, ...]]:
    """Yield the paths of all host-only fields below a type. ``enclosing`` ends the descent into a recursive type."""
    if hint in enclosing:
        return
    for key in keys(hint):
        if key in host_only_keys(hint):
            yield (*base, key)
        else:
            for child in types_at(hint, (key,)):
                yield from _reset_paths(child, (*base, key), (*enclosing, hint))


def _holds_path(hint: Any) -> bool:
    return any(isinstance(each, type) and issubclass(each, PurePath) for each in nested_types(hint))
