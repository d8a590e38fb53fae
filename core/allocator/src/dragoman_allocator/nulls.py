"""Treat JSON null as Kubernetes does: as the field's zero value, or as unset for an optional field.

msgspec rejects a null that the type does not allow, so ``decode`` first replaces the nulls in the plain values. For
each type, a function that does so is built once from the type's annotations.
"""

from collections.abc import Callable, Mapping
from functools import cache, partial
from typing import Any, Final

from msgspec import inspect

type Mend = Callable[[Any], Any]
"""A function that returns a plain JSON value with its nulls replaced."""

_ZEROS: Final[Mapping[type[inspect.Type], Any]] = {
    inspect.StrType: "",
    inspect.IntType: 0,
    inspect.FloatType: 0.0,
    inspect.BoolType: False,
    inspect.ListType: [],
    inspect.DictType: {},
    inspect.StructType: {},
}


def without_nulls(kind: Any, json: Any) -> Any:
    """Replace null with the zero value wherever the type ``kind`` does not allow it.

    Values of the wrong type are kept, and unknown fields are dropped.
    """
    untyped_kind: Any = kind  # for the type checker, which does not accept a type as a key of the cache
    return _mend_type(untyped_kind)(json)


@cache
def _mend_type(kind: Any) -> Mend:
    return _mend(inspect.type_info(kind))


def _mend(info: inspect.Type) -> Mend:
    """Build the function that replaces the nulls in values of this type."""
    match info:
        case inspect.UnionType(types=types):
            # An optional type, ``X | None``.
            (inner,) = (member for member in types if not isinstance(member, inspect.NoneType))
            return _mend(inner)
        case inspect.StructType(fields=fields):
            required = {field.encode_name: _zero(field.type) for field in fields if field.required}
            return partial(_struct, {field.encode_name: _mend(field.type) for field in fields}, required)
        case inspect.ListType(item_type=item):
            return partial(_list, _mend(item), _zero(item))
        case inspect.DictType(value_type=value):
            return partial(_dict, _mend(value), _zero(value))
        case _:
            return lambda json: json


def _zero(info: inspect.Type) -> Any:
    """Return the type's zero value as plain JSON, or None for a type that accepts null, such as a quantity."""
    # A struct's zero value starts as ``{}``, and gets the zeros of its required fields by being mended.
    return _mend(info)(_ZEROS.get(type(info)))


def _struct(members: Mapping[str, Mend], required: Mapping[str, Any], json: Any) -> Any:
    """Drop an object's nulls, so that the fields get their defaults. ``required`` has the zeros for those with none."""
    if not isinstance(json, Mapping):
        return json
    present = {name: members[name](value) for name, value in json.items() if name in members and value is not None}
    return {**required, **present}


def _list(mend: Mend, zero: Any, json: Any) -> Any:
    return [zero if item is None else mend(item) for item in json] if isinstance(json, list) else json


def _dict(mend: Mend, zero: Any, json: Any) -> Any:
    if not isinstance(json, Mapping):
        return json
    return {name: zero if value is None else mend(value) for name, value in json.items()}
