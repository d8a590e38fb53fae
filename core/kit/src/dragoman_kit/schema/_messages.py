"""Turns pydantic's errors into messages with paths."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from dragoman_hookspecs import Fault, InvalidConfig, values
from dragoman_kit.redaction import REDACTED, is_secret, redact
from dragoman_kit.schema._annotations import keys
from dragoman_kit.schema._paths import Segment, below, dotted, unknown_key

_EXPECTED = {
    "string_type": "must be text",
    "int_type": "must be a whole number",
    "int_from_float": "must be a whole number",
    "float_type": "must be a number",
    "bool_type": "must be true or false",
    "tuple_type": "must be a list",
    "list_type": "must be a list",
    "set_type": "must be a list",
    "frozen_set_type": "must be a list",
    "dict_type": "must be an object",
    "mapping_type": "must be an object",
    "dataclass_type": "must be an object",
    "dataclass_exact_type": "must be an object",
    "none_required": "must be null",
}
_ADVICE: Mapping[str, Callable[[object], str]] = {
    "string_type": values.quote_advice,
    "int_type": values.INTEGER.advice,
    "float_type": values.NUMBER.advice,
}


def from_errors(hint: Any, data: object, errors: Iterable[Mapping[str, Any]]) -> list[Fault]:
    """Turn the errors of pydantic into faults; those of several union members at one path become one."""
    found: dict[str, list[Fault]] = {}
    for error in errors:
        path = _real_path(data, error)
        for fault in _faults(hint, path, error):
            found.setdefault(fault.path, []).append(fault)
    return [_merge(path, faults) for path, faults in found.items()]


def shown(value: object, path: Sequence[Segment] = ()) -> str:
    """Show the value at ``path`` in a message, shortened. Secrets go first: a part of one could not be found later."""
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
    """Drop the steps that are not in the data: pydantic puts names of union members and key marks into locations."""
    path: list[Segment] = []
    absent = error["type"] in {"missing", "unexpected_keyword_argument"}
    for position, step in enumerate(error["loc"], start=1):
        if _holds(data, step):
            data = data[step]
        elif not absent or position < len(error["loc"]):
            continue
        path.append(step)
    return tuple(path)


def _holds(data: Any, step: Segment) -> bool:
    return step in data if isinstance(data, dict) else isinstance(data, list) and step in range(len(data))


def _faults(hint: Any, path: Sequence[Segment], error: Mapping[str, Any]) -> list[Fault]:
    cause = error.get("ctx", {}).get("error")
    if isinstance(cause, InvalidConfig):
        return [Fault(below(dotted(path), fault.path), fault.message) for fault in cause.faults]
    return [Fault(dotted(path), _message(hint, path, error))]


def _message(hint: Any, path: Sequence[Segment], error: Mapping[str, Any]) -> str:
    kind = error["type"]
    special = _SPECIAL.get(kind)
    if special is not None:
        return special(hint, path, error)
    expected = _EXPECTED.get(kind) or error["msg"].replace("Input should", "must")
    advice = _ADVICE[kind](error["input"]) if kind in _ADVICE else ""
    return f"{expected}, not {shown(error['input'], path)}{advice and '; '}{advice}"


def _value_error(_hint: Any, _path: Sequence[Segment], error: Mapping[str, Any]) -> str:
    cause = error["ctx"]["error"]
    return str(cause) or f"is refused ({type(cause).__name__})"


def _choice(_hint: Any, path: Sequence[Segment], error: Mapping[str, Any]) -> str:
    return f"must be {error['ctx']['expected']}, not {shown(error['input'], path)}"


_SPECIAL: Mapping[str, Callable[[Any, Sequence[Segment], Mapping[str, Any]], str]] = {
    "missing": lambda _hint, _path, _error: "is missing",
    "unexpected_keyword_argument": lambda hint, path, _error: unknown_key(str(path[-1]), keys(hint, path[:-1])),
    "value_error": _value_error,
    "assertion_error": _value_error,
    "enum": _choice,
    "literal_error": _choice,
}


def _merge(path: str, faults: Sequence[Fault]) -> Fault:
    """Join alternatives: ``must be text, not 1.5`` and ``must be null, not 1.5``."""
    messages = list(dict.fromkeys(fault.message for fault in faults))
    starts, _, ends = zip(*(message.rpartition(", not ") for message in messages), strict=True)
    # Advice for one alternative may be wrong for another.
    found = {end.partition("; ")[0] for end in ends}
    if len(messages) > 1 and len(found) == 1 and all(starts):
        return Fault(path, f"{' or '.join(starts).replace(' or must be', ' or')}, not {found.pop()}")
    return Fault(path, "; ".join(messages))
