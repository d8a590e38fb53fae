"""Encodes dataclasses as JSON values."""

import dataclasses
import enum
import json
from collections.abc import Mapping, Set
from pathlib import PurePath
from typing import Any

from dragoman_hookspecs import JsonObject, json_key


def encode(instance: object) -> JsonObject:
    """Return the inverse of ``decode``, without the fields that have their default."""
    assert dataclasses.is_dataclass(instance)
    assert not isinstance(instance, type)
    values = {field: getattr(instance, field.name) for field in dataclasses.fields(instance)}
    return {json_key(field.name): _plain(value) for field, value in values.items() if value != _default(field)}


def _plain(value: Any) -> Any:
    match value:
        case enum.Enum():
            return value.value
        case PurePath():
            return str(value)
        case Mapping():
            return {key: _plain(item) for key, item in value.items()}
        case Set():
            return sorted(map(_plain, value), key=json.dumps)
        case tuple() | list():
            return [_plain(item) for item in value]
    return encode(value) if dataclasses.is_dataclass(value) else value


def _default(field: dataclasses.Field[Any]) -> Any:
    return field.default if field.default_factory is dataclasses.MISSING else field.default_factory()
