"""Turns pydantic's validation errors into ``Fault`` objects: a message for users, with the path of the value.

``hint`` is the type that the data was validated against. A path is a sequence of keys and list indexes.
"""

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from dragoman_hookspecs import Fault, InvalidConfig, values
from dragoman_kit.redaction import REDACTED, is_secret, redact
from dragoman_kit.schema._annotations import keys
from dragoman_kit.schema._paths import Segment, below, dotted, unknown_key

_EXPECTED = {
    "string_type": "text",
    "int_type": "a whole number",
    "int_from_float": "a whole number",
    "float_type": "a number",
    "bool_type": "true or false",
    "tuple_type": "a list",
    "list_type": "a list",
    "set_type": "a list",
    "frozen_set_type": "a list",
    "dict_type": "an object",
    "mapping_type": "an object",
    "dataclass_type": "an object",
    "dataclass_exact_type": "an object",
    "none_required": "null",
}
"""What a value must be, by the type of pydantic's error."""
MISSING_KEY = "is missing"
"""The message of the fault for a required key that is absent."""
_ADVICE: Mapping[str, Callable[[object], str]] = {
    "string_type": values.quote_advice,
    "int_type": values.INTEGER.advice,
    "float_type": values.NUMBER.advice,
}


class _Mismatch(NamedTuple):
    """A value is not of the type, or among the choices, that it must be."""

    path: str
    expected: str
    found: str
    advice: str = ""

    @property
    def message(self) -> str:
        advice = f"; {self.advice}" if self.advice else ""
        return f"must be {self.expected}, not {self.found}{advice}"


def from_errors(hint: Any, data: object, errors: Iterable[Mapping[str, Any]]) -> list[Fault]:
    """Turn the errors of pydantic into faults; those of several union members at one path become one."""
    by_path: dict[str, list[Fault | _Mismatch]] = {}
    for error in errors:
        path = _real_path(data, error)
        for fault in _faults(hint, path, error):
            by_path.setdefault(fault.path, []).append(fault)
    return [_merge(path, faults) for path, faults in by_path.items()]


def shown(value: object, path: Sequence[Segment] = ()) -> str:
    """Format the value at ``path`` for a message, shortened.

    Secrets are removed before the text is cut, because a part of a secret could not be recognized later.
    """
    match value:
        case dict():
            return "an object"
        case list() | tuple() | set() | frozenset():
            return "a list"
        case int() | float() | str() if any(is_secret(str(step)) for step in path):
            return REDACTED
        case None | bool() | int() | float() | str():
            text = json.dumps(redact(value), ensure_ascii=False)
            return text if len(text) <= 60 else text[:57] + "..."
    return f"a Python {type(value).__name__}"


def _real_path(data: Any, error: Mapping[str, Any]) -> tuple[Segment, ...]:
    """Return an error's path in the data. pydantic's location has further steps, such as the names of union members."""
    path: list[Segment] = []
    # A step that is not in the data is dropped, except for the last one of these errors, which names the key at fault.
    is_about_key = error["type"] in {"missing", "unexpected_keyword_argument"}
    for position, step in enumerate(error["loc"], start=1):
        if _holds(data, step):
            data = data[step]
            path.append(step)
        elif is_about_key and position == len(error["loc"]):
            path.append(step)
    return tuple(path)


def _holds(data: Any, step: Segment) -> bool:
    if isinstance(data, dict):
        return step in data
    return isinstance(data, list) and step in range(len(data))


def _faults(hint: Any, path: Sequence[Segment], error: Mapping[str, Any]) -> Sequence[Fault | _Mismatch]:
    cause = error.get("ctx", {}).get("error")
    if isinstance(cause, InvalidConfig):
        return [Fault(below(dotted(path), fault.path), fault.message) for fault in cause.faults]
    return [_fault(hint, path, error)]


def _fault(hint: Any, path: Sequence[Segment], error: Mapping[str, Any]) -> Fault | _Mismatch:
    kind, place = error["type"], dotted(path)
    if kind == "missing":
        return Fault(place, MISSING_KEY)
    if kind == "unexpected_keyword_argument":
        return Fault(place, unknown_key(str(path[-1]), keys(hint, path[:-1])))
    if kind in ("value_error", "assertion_error"):
        cause = error["ctx"]["error"]
        return Fault(place, str(cause) or f"is refused ({type(cause).__name__})")
    actual = shown(error["input"], path)
    if expected := _expected(error):
        return _Mismatch(place, expected, actual, _ADVICE[kind](error["input"]) if kind in _ADVICE else "")
    return Fault(place, f"{error['msg'].replace('Input should', 'must')}, not {actual}")


def _expected(error: Mapping[str, Any]) -> str:
    """Return what the value must be, or "" if pydantic words its demand in another way."""
    if error["type"] in ("enum", "literal_error"):
        return str(error["ctx"]["expected"])
    return _EXPECTED.get(error["type"]) or str(error["msg"]).partition("Input should be ")[2]


def _merge(path: str, faults: Sequence[Fault | _Mismatch]) -> Fault:
    """Join alternatives: ``must be text, not 1.5`` and ``must be null, not 1.5``."""
    distinct = list(dict.fromkeys(faults))
    mismatches = [fault for fault in distinct if isinstance(fault, _Mismatch)]
    are_all_mismatches = len(mismatches) == len(distinct)
    have_same_value = len({mismatch.found for mismatch in mismatches}) == 1
    if len(distinct) > 1 and are_all_mismatches and have_same_value:
        # The advice is left out, because the advice for one alternative may be wrong for another.
        expected = " or ".join(mismatch.expected for mismatch in mismatches)
        return Fault(path, _Mismatch(path, expected, mismatches[0].found).message)
    return Fault(path, "; ".join(fault.message for fault in distinct))
