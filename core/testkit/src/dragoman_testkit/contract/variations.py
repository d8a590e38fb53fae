"""Generates settings that differ from given ones in a single value.

The contract suite for managers uses them to check that the hooks ``device_metadata`` and ``container_edits`` return the
same for a prepared device, whatever the manager's settings are now.
"""

import contextlib
from collections.abc import Iterator, Mapping
from dataclasses import fields, is_dataclass, replace
from typing import Any


def variations(value: Any) -> Iterator[Any]:
    """Yield copies of a value with one leaf changed or one collection emptied, except those that its class rejects."""
    if isinstance(value, bool):
        yield not value
    elif isinstance(value, int | float):
        yield from (value + 1, value - 1)
    elif isinstance(value, str):
        yield value[:-1] + ("2" if value.endswith("1") else "1")
    elif isinstance(value, tuple | list):
        yield value[:0]  # an empty one of the same type
        for index, item in enumerate(value):
            for other in variations(item):
                yield type(value)([*value[:index], other, *value[index + 1 :]])
    elif isinstance(value, Mapping):
        yield {}
        for key, item in value.items():
            yield from ({**value, key: other} for other in variations(item))
    elif is_dataclass(value):
        yield from _field_variations(value)


def _field_variations(value: Any) -> Iterator[Any]:
    for field in fields(value):
        for other in variations(getattr(value, field.name)):
            with contextlib.suppress(Exception):
                yield replace(value, **{field.name: other})
