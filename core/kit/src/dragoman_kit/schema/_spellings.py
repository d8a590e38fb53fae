"""Rewrites the values in JSON data to their normal form, such as ``"3"`` to ``3`` where the type is ``int``.

``dragoman_hookspecs.values`` defines the *formats*: which spellings a kind of value has. A *hint* is a type annotation.
"""

import contextlib
import enum
import functools
from collections.abc import Sequence
from types import NoneType
from typing import Annotated, Any, Literal, get_args, get_origin

from dragoman_hookspecs import values
from dragoman_kit.schema._annotations import annotations_at, types_at, unaliased
from dragoman_kit.schema._paths import Segment

_BY_TYPE: dict[Any, values.Format[Any]] = {int: values.INTEGER, float: values.NUMBER, bool: values.BOOLEAN}


def normalise(hint: Any, data: Any, path: Sequence[Segment] = ()) -> Any:
    """Return a copy of ``data``, which is at ``path`` of the type. What is invalid or ambiguous stays as it is."""
    return _Place(annotations_at(hint, path)).normalise(data)


def format_of(hint: Any) -> values.Format[Any] | None:
    """Return the format of a type that is not a union, or None if its values have only one spelling."""
    hint = unaliased(hint)
    if get_origin(hint) is not Annotated:
        return _format_of_type(hint)
    base, *metadata = get_args(hint)
    # A format is itself a pydantic validator. If the last validator is a plugin's own, that gets the value as typed.
    validators = [marker for marker in metadata if hasattr(marker, "__get_pydantic_core_schema__")]
    if not validators:
        return _format_of_type(base)
    return validators[-1] if isinstance(validators[-1], values.Format) else None


def _format_of_type(hint: Any) -> values.Format[Any] | None:
    if isinstance(hint, enum.EnumType):
        members: list[enum.Enum] = list(hint)
        return _format_of_choices(*(member.value for member in members))
    if get_origin(hint) is Literal:
        return _format_of_choices(*get_args(hint))
    return _BY_TYPE.get(hint) if isinstance(hint, type) else None


def _format_of_choices(*choices: Any) -> values.Format[Any] | None:
    types = set(map(type, choices))
    if types == {str}:
        return _one_of(*choices)
    return _BY_TYPE.get(types.pop()) if len(types) == 1 else None


_one_of = functools.cache(values.one_of)


class _Place(dict[Segment, "_Place"]):
    """The types that a value can have. The items of a long list share one, so that each type is looked up once.

    Indexed with a key or an index, it returns the place of that part of the value.
    """

    def __init__(self, hints: Sequence[Any]) -> None:
        self._hints = () if Any in hints else hints

    def normalise(self, data: Any) -> Any:
        if not self._hints:
            return data
        if isinstance(data, dict):
            return {key: self[key].normalise(item) for key, item in data.items()}
        if isinstance(data, list):
            # From this index on the types are the same, even for a tuple of a fixed length.
            last = max(len(get_args(bare)) for hint in self._hints for bare in types_at(hint))
            return [self[min(index, last)].normalise(item) for index, item in enumerate(data)]
        if data is None or not self._formats:
            return data

        # Rewrite the value only if all formats that can read it agree on its meaning.
        readings: dict[str, Any] = {}  # by repr, because True == 1
        for value_format in self._formats:
            with contextlib.suppress(ValueError):
                reading = value_format.parse(data)
                readings[repr(reading)] = reading
        return next(iter(readings.values())) if len(readings) == 1 else data

    @functools.cached_property
    def _formats(self) -> list[values.Format[Any]]:
        formats = [format_of(hint) for hint in self._hints if hint is not NoneType]
        # A type without a format takes the value as it is. So "4" stays text for int | str.
        return [] if None in formats else list(filter(None, formats))

    def __missing__(self, segment: Segment) -> _Place:
        self[segment] = _Place([each for hint in self._hints for each in annotations_at(hint, (segment,))])
        return self[segment]
