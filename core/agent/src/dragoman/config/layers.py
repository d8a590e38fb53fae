"""Merges layers of settings: later wins key by key, lists are replaced, null resets a key to its default.

dynaconf only merges. Its loaders are unused: they evaluate tokens (``@format``, ``@read_file``), run Python files,
change the case of keys and parse text as TOML. Keys and values are wrapped so that it finds no string to interpret.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import reduce
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_kit import packages
from dragoman_kit.schema import dotted

packages.spare("dynaconf")  # its loaders and their bundled parsers take 4 MB

Path = tuple[str, ...]
"""Keys from the top to a value."""


@dataclass(frozen=True, slots=True)
class Layer:
    """One source of settings. ``name`` appears in messages: a path, or ``environment DRAGOMAN_X``."""

    name: str
    data: Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class _Opaque:
    """A value that is replaced as a whole."""

    value: Any


@dataclass(frozen=True, slots=True)
class _Key:
    """A key that is compared exactly. dynaconf ignores the case of strings and reserves some of them."""

    name: str


def merge(layers: Sequence[Layer]) -> JsonObject:
    """Merge the layers. Nulls are kept, for ``without_nulls``."""
    from dynaconf.utils import object_merge  # noqa: PLC0415 - after packages.spare

    merged: JsonObject = _unwrap(reduce(object_merge, (_wrap(layer.data) for layer in layers), {}))
    return merged


def without_nulls(data: Mapping[str, Any], known: Callable[[Path], object], base: Path = ()) -> JsonObject:
    """Drop null keys so that their default applies. Unknown ones stay, to be reported."""
    return {
        key: without_nulls(value, known, (*base, key)) if isinstance(value, Mapping) else value
        for key, value in data.items()
        if value is not None or not known((*base, key))
    }


def resets(layers: Sequence[Layer]) -> Iterator[str]:
    """Yield a warning for each null that drops an object or list of the layers below it.

    In YAML, a key whose body is commented out is such a null.
    """
    for index, layer in enumerate(layers):
        nulls = [path for path, value in walk(layer.data) if value is None]
        lower = dict(walk(merge(layers[:index]))) if nulls else {}
        for path in nulls:
            if lower.get(path) and isinstance(lower[path], Mapping | list):
                dropped = [(*path, key) for key in lower[path]] if isinstance(lower[path], Mapping) else [path]
                known = origins(layers[:index])
                names = ", ".join(f"{dotted(each)} of {known[dotted(each)]}" for each in dropped)
                yield f"{layer.name}: {dotted(path)} is empty (null), which resets {names}; remove the key to keep that"


def origins(layers: Sequence[Layer]) -> dict[str, str]:
    """Return for each path the name of the last layer that mentions it. A list has one origin, that of the whole."""
    return {dotted(path): layer.name for layer in layers for path, _ in walk(layer.data)}


def origin(known: Mapping[str, str], path: str, default: str) -> str:
    """Return the layer of a path, or of the nearest object around it that a layer mentions."""
    while path:
        if path in known:
            return known[path]
        path = path[: max(path.rfind("."), path.rfind("["), 0)]
    return default


def walk(data: Mapping[str, Any], base: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield the path and value of every key, parents first."""
    for key, value in data.items():
        path = (*base, key)
        yield path, value
        if isinstance(value, Mapping):
            yield from walk(value, path)


def _wrap(value: Any) -> Any:
    return {_Key(key): _wrap(item) for key, item in value.items()} if isinstance(value, Mapping) else _Opaque(value)


def _unwrap(value: Any) -> Any:
    return {key.name: _unwrap(value[key]) for key in value} if isinstance(value, Mapping) else value.value
