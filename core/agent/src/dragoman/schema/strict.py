"""Strict validation by pydantic, which defines what is valid. Imported only when the fast path cannot decide."""

from __future__ import annotations

import functools
import json
from collections.abc import Sequence
from typing import Any

from pydantic import ConfigDict, TypeAdapter, ValidationError
from pydantic.errors import PydanticUndefinedAnnotation, PydanticUserError

from dragoman.schema.messages import from_errors
from dragoman.schema.types import UnusableSchema, dotted
from dragoman_hookspecs import Fault, InvalidConfig, json_key

_CONFIG = ConfigDict(strict=True, extra="forbid", alias_generator=json_key)
# Plugins return instances, whose fields can hold anything and need validation too.
_INSTANCES = ConfigDict(strict=True, revalidate_instances="always", arbitrary_types_allowed=True)


def decode(hint: Any, data: object) -> Any:
    """Decode a JSON value. Raises ``InvalidConfig``, ``UnusableSchema``, or what a ``__post_init__`` raises."""
    try:
        return adapter(hint).validate_json(json.dumps([data]))[0]
    except ValidationError as error:
        entries = [{**entry, "loc": entry["loc"][1:]} for entry in error.errors(include_url=False)]
        raise InvalidConfig(from_errors(hint, data, entries)) from None


def type_errors(hint: Any, value: object) -> Sequence[Fault]:
    """Check an instance against a type."""
    try:
        adapter(hint, instances=True).validate_python([value])
    except ValidationError as error:
        return [
            Fault(dotted(entry["loc"][1:]), entry["msg"].replace("Input should", "must"))
            for entry in error.errors(include_url=False)
        ]
    return []


@functools.cache
def adapter(hint: Any, *, instances: bool = False) -> TypeAdapter[list[Any]]:
    """Return the validator of a list of that type. Raises ``UnusableSchema``."""
    # pydantic applies a config to a standard dataclass only through an enclosing type, hence the list.
    try:
        built = TypeAdapter(list[hint], config=_INSTANCES if instances else _CONFIG)
        built.rebuild(raise_errors=True)  # a name that is not known would be left for the first use
    except (PydanticUserError, PydanticUndefinedAnnotation, NameError, TypeError) as error:
        first = str(error).partition("\n")[0]
        raise UnusableSchema(f"the fields of {hint!r} cannot be read from JSON: {first}") from error
    return built
