"""Validates JSON data against dataclasses, with pydantic: settings, parameters and the specs of custom resources.

A key is its field's name in camel case (``dragoman_hookspecs.json_key``); unknown keys are refused. Values may have any
spelling that ``dragoman_hookspecs.values`` defines, such as ``"3"`` for an ``int``. Lists become tuples or frozensets.
Every error has the path of its key, and possible secrets are removed from its message. That also holds for the errors
that a ``__post_init__`` raises as ``InvalidConfig``.

``decode`` and ``encode`` convert between JSON and instances. ``keys`` and ``types_at`` look into a class. ``dotted``
and ``below`` format the path of an error, and ``close_keys`` finds the keys that a misspelt one resembles.
"""

from dragoman_kit.schema._annotations import annotations_at, field_types, keys, nested_types, types_at
from dragoman_kit.schema._empty_values import NOT_EMPTY, NOT_NULL, empty_error, empty_errors, empty_paths
from dragoman_kit.schema._encoding import encode
from dragoman_kit.schema._json import json_errors
from dragoman_kit.schema._messages import MISSING_KEY
from dragoman_kit.schema._paths import Segment, below, close_keys, dotted, unknown_key
from dragoman_kit.schema._spellings import format_of, normalise
from dragoman_kit.schema._validation import UnusableSchema, check_schema, decode, type_errors

__all__ = [
    "MISSING_KEY",
    "NOT_EMPTY",
    "NOT_NULL",
    "Segment",
    "UnusableSchema",
    "annotations_at",
    "below",
    "check_schema",
    "close_keys",
    "decode",
    "dotted",
    "empty_error",
    "empty_errors",
    "empty_paths",
    "encode",
    "field_types",
    "format_of",
    "json_errors",
    "keys",
    "nested_types",
    "normalise",
    "type_errors",
    "types_at",
    "unknown_key",
]
