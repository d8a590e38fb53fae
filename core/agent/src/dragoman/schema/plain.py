"""A fast path for valid values of plain types, so that an agent with valid input never imports pydantic (9 MB).

It only ever accepts. For a wrong value or an unusual type it raises ``Undecided``, and pydantic decides and explains.
"""

from __future__ import annotations

import copy
import dataclasses
import enum
import functools
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from types import NoneType, UnionType
from typing import Any, Literal, Union, get_args, get_origin

from dragoman.schema.types import field_types
from dragoman_hookspecs import json_key

_Convert = Callable[[Any], Any]
_OWN_METADATA = frozenset({"host_only", "class_only"})
"""pydantic reads constraints from the other keys of a field's metadata."""
_COLLECTIONS: Mapping[Any, type] = {tuple: tuple, list: list, frozenset: frozenset, Sequence: list}


class Undecided(Exception):
    """The fast path does not accept this type or value."""


def converter(hint: Any, *, instances: bool = False) -> _Convert:
    """Return a function that decodes JSON values as ``hint``, or checks ``instances``. Both raise ``Undecided``."""
    try:
        return _converter(hint, instances=instances)
    except (NameError, TypeError, ValueError, RecursionError) as error:
        raise Undecided from error


@functools.cache
def _converter(hint: Any, *, instances: bool) -> _Convert:
    if hint is Any:
        return _same if instances else copy.deepcopy
    by_type: dict[type, list[_Convert]] = {}
    for member in get_args(hint) if get_origin(hint) in (Union, UnionType) else (hint,):
        for type_, function in _forms(member, instances=instances).items():
            by_type.setdefault(type_, []).append(function)
    if not instances:  # pydantic chooses among union members that have the same JSON type
        by_type = {type_: functions for type_, functions in by_type.items() if len(functions) == 1}
    unchanged = {type_ for type_, functions in by_type.items() if functions == [_same]}

    def convert(value: Any) -> Any:
        if type(value) in unchanged:
            return value
        for function in by_type.get(type(value), ()):
            try:
                return function(value)
            except Undecided:
                continue
        raise Undecided

    return convert


def _forms(hint: Any, *, instances: bool) -> Mapping[type, _Convert]:
    """Return a function for each exact type that a value of this hint can arrive as."""
    if get_origin(hint) is not None:
        return _generic_forms(get_origin(hint), get_args(hint), instances=instances)
    if hint in (str, int, bool, NoneType):
        return {hint: _same}
    if hint is float:
        return {float: _same, int: functools.partial(_create, float)}
    if hint is Path and not instances:
        return {str: Path}
    if isinstance(hint, enum.EnumType):
        members: list[enum.Enum] = list(hint)
        return {hint: _same} if instances else _choices({member.value: member for member in members})
    return _dataclass_forms(hint, instances=instances)


def _generic_forms(origin: Any, args: tuple[Any, ...], *, instances: bool) -> Mapping[type, _Convert]:
    if origin is Literal:
        return _choices({each: each for each in args})
    if origin in (dict, Mapping) and args[:1] == (str,):
        key, item = (_converter(each, instances=instances) for each in args)
        return {dict: lambda value: {key(name): item(each) for name, each in value.items()}}
    if origin in _COLLECTIONS and args and args[1:] == ((...,) if origin is tuple else ()):
        item, collection = _converter(args[0], instances=instances), _COLLECTIONS[origin]
        given = ((list, tuple) if origin is Sequence else (origin,)) if instances else (list,)
        return dict.fromkeys(given, lambda value: _create(collection, map(item, value)))
    raise Undecided


def _dataclass_forms(cls: Any, *, instances: bool) -> Mapping[type, _Convert]:
    if not _is_plain_dataclass(cls):
        raise Undecided
    names = {json_key(field.name): field.name for field in dataclasses.fields(cls)}
    fields = {key: _converter(hint, instances=instances) for key, hint in field_types(cls).items()}

    def check(value: Any) -> Any:
        for key, name in names.items():
            fields[key](getattr(value, name, dataclasses.MISSING))
        return value

    def decode(value: dict[str, Any]) -> Any:
        if not value.keys() <= names.keys():
            raise Undecided
        return _create(cls, **{names[key]: fields[key](each) for key, each in value.items()})

    return {cls: check} if instances else {dict: decode}


def _is_plain_dataclass(cls: Any) -> bool:
    """Return whether it is a dataclass that uses none of pydantic's fields, validators or configuration."""
    if not isinstance(cls, type) or not dataclasses.is_dataclass(cls):
        return False
    fields = dataclasses.fields(cls)
    members = [item for base in cls.__mro__[:-1] for item in vars(base).items()]
    members += [(field.name, field.default) for field in fields]
    return all(field.init and field.metadata.keys() <= _OWN_METADATA for field in fields) and not any(
        "pydantic" in name or "pydantic" in type(value).__module__ for name, value in members
    )


def _choices(choices: Mapping[Any, Any]) -> Mapping[type, _Convert]:
    if any(type(key) is not str for key in choices):
        raise Undecided
    return {str: functools.partial(_create, choices.__getitem__)}


def _create(factory: Callable[..., Any], /, *args: Any, **fields: Any) -> Any:
    try:
        return factory(*args, **fields)
    except KeyboardInterrupt:
        raise
    except BaseException as error:  # the checks of a plugin's class may even raise SystemExit
        raise Undecided from error


def _same(value: Any) -> Any:
    return value
