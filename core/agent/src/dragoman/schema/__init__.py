"""Strict decoding of JSON-like data into frozen dataclasses: settings and opaque parameters."""

from dragoman.schema.decoding import (
    cast,
    check_schema,
    decode,
    encode,
    json_errors,
    keys,
    type_errors,
)
from dragoman.schema.types import UnusableSchema

__all__ = ["UnusableSchema", "cast", "check_schema", "decode", "encode", "json_errors", "keys", "type_errors"]
