"""Finds the parts of a Python value that JSON cannot represent."""

import datetime as dt
import math
from collections.abc import Iterable, Iterator
from typing import Final

from dragoman_hookspecs import Fault, InvalidConfig
from dragoman_kit.schema._paths import Segment, dotted

_MAX_DEPTH: Final = 128
"""Levels of nesting. pydantic's JSON parser stops at 200, with an error that has no path."""


def json_errors(value: object) -> list[Fault]:
    """Return an error for each non-string key, tuple, date, NaN or other object, or one if it is nested too deeply."""
    if _is_plain(value):
        return []
    try:
        return list(_errors(value, ()))
    except InvalidConfig as error:
        return list(error.faults)


def _is_plain(root: object) -> bool:
    """Return True for the usual JSON, which needs no closer look. This saves building the path of each value."""
    # Depth first, so that a value that contains itself reaches the limit at once.
    pending: list[tuple[Iterable[object], int]] = [((root,), 0)]
    while pending:
        values, depth = pending.pop()
        if depth > _MAX_DEPTH:
            return False
        for value in values:
            if isinstance(value, dict):
                for key in value:
                    if not (isinstance(key, str) and key.isascii()):
                        return False
                pending.append((value.values(), depth + 1))
            elif isinstance(value, list):
                pending.append((value, depth + 1))
            elif not (value.isascii() if isinstance(value, str) else value is None or isinstance(value, int)):
                return False
    return True


def _errors(value: object, path: tuple[Segment, ...]) -> Iterator[Fault]:
    if len(path) > _MAX_DEPTH:
        # Raised, to end the search: a value that contains itself twice has too many paths to visit.
        raise InvalidConfig.at(dotted(path[:3]), f"is nested too deeply: the limit is {_MAX_DEPTH} levels")
    if isinstance(value, dict):
        for key, item in value.items():
            if not isinstance(key, str):
                yield Fault(dotted(path), f"has a key that is not text: {key!r}; put it in quotes")
            else:
                yield from _text_errors(key, path)
                yield from _errors(item, (*path, key))
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from _errors(item, (*path, index))
    elif isinstance(value, str):
        yield from _text_errors(value, path)
    elif isinstance(value, float) and not math.isfinite(value):
        yield Fault(dotted(path), f"is {value}, which JSON does not have")
    elif value is not None and not isinstance(value, (bool, int, float)):
        hint = "; put it in quotes" if isinstance(value, dt.date | dt.time) else ""
        yield Fault(dotted(path), f"is a Python {type(value).__name__}, which JSON does not have{hint}")


def _text_errors(value: str, path: tuple[Segment, ...]) -> Iterator[Fault]:
    if not value.isascii() and any("\ud800" <= character <= "\udfff" for character in value):
        yield Fault(dotted(path), "holds bytes that are not UTF-8")
