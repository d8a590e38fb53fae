"""Compares a manifest with the stored object field by field, for ``dragoman config diff``.

What the API server adds, drops or respells, such as a default or the notation of a quantity, is no difference.
"""

import contextlib
import json
from collections.abc import Iterator
from typing import Any, Final

from dragoman_allocator import quantity
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.features import NEWEST, Features
from dragoman_allocator.validation import normal, reading
from dragoman_allocator.validation.instants import Instant
from dragoman_check._diff.report import Field
from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import object_at
from dragoman_kit.redaction import redact
from dragoman_kit.schema import dotted

type _Path = tuple[str | int, ...]

_FEATURES: Final = Features.of("all", NEWEST)
_CRD_DEFAULTS: Final = {"protocol": "TCP", "limit": normal.LIMIT}
"""Defaults that CRDs fill in: for the port of a network policy, and for a ResourcePoolStatusRequest."""


def changed(before: JsonObject, after: JsonObject) -> list[Field]:
    """Return the fields that differ, without secrets."""
    old, new = _content(before), _content(after)
    differences = list(_differences(old, new))
    if not differences:
        return []

    if visible := list(_differences(redact(old), redact(new))):
        return visible
    # Only secrets differ, so name the fields without their values.
    return [Field(field.path, before=None, after=None) for field in differences]


def not_stored(given: Any, stored: Any, path: _Path = ()) -> Iterator[_Path]:
    """Yield the paths of the ``given`` values that the ``stored`` workload lacks or has differently.

    A value that only the stored workload has is not reported, because it may be a default of the API server.
    """
    if isinstance(given, dict):
        for key, value in given.items():
            yield from not_stored(value, object_at(stored).get(key), (*path, key))
    elif isinstance(given, list) and isinstance(stored, list) and len(given) == len(stored):
        for index, item in enumerate(given):
            yield from not_stored(item, stored[index], (*path, index))
    elif "resources" in path:  # a container's requests and limits, whose quantities the API server may respell
        if _amount(given) != _amount(stored):
            yield path
    elif given is not None and given != stored:
        are_both_zero = not given and not stored  # the API server leaves out zero values, such as 0, "" or false
        if not are_both_zero:
            yield path


def without_zeros(value: Any) -> Any:
    """Return part of a built-in object without the nulls, empty texts and empty lists that the API server drops."""
    if isinstance(value, dict):
        return {key: without_zeros(item) for key, item in value.items() if item not in (None, "", [])}
    return list(map(without_zeros, value)) if isinstance(value, list) else value


def _differences(before: Any, after: Any, path: _Path = ()) -> Iterator[Field]:
    if isinstance(before, dict) and isinstance(after, dict):
        in_parameters = "parameters" in path
        for key in before | after:
            is_on_one_side = (key in before) != (key in after)
            # In parameters, null differs from a missing key, because it removes what the class sets. Elsewhere the API
            # server drops a null.
            if in_parameters and is_on_one_side:
                yield Field(dotted((*path, key)), before.get(key), after.get(key))
            else:
                default = None if in_parameters else _CRD_DEFAULTS.get(key)
                yield from _differences(before.get(key, default), after.get(key, default), (*path, key))
    elif isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
        for index, item in enumerate(before):
            yield from _differences(item, after[index], (*path, index))
    elif before != after:
        yield Field(dotted(path), before, after)


def _content(body: JsonObject) -> JsonObject:
    """Return the parts of an object that are compared: its labels, annotations and normalized spec."""
    spec = object_at(body, "spec")
    # An object of DRA is brought into the normal form in which the API server stores it, with its defaults.
    with contextlib.suppress(InvalidInput):  # only DRA's kinds can be read
        text = json.dumps({"apiVersion": body["apiVersion"], "kind": body["kind"], "spec": spec})
        spec = _plain(normal.internal(reading.read(text.encode(), _FEATURES))["spec"])
    return {"metadata": {key: object_at(body, "metadata", key) for key in ("labels", "annotations")}, "spec": spec}


def _plain(value: Any) -> Any:
    """Turn a decoded DRA object into JSON data, without empty collections and the times that the server sets."""
    if isinstance(value, Instant) or (isinstance(value, reading.Map | list) and not value):
        return None
    match value:
        case reading.Json():
            return json.loads(value)
        case quantity.Quantity():
            return value.text
        case dict():
            return {key: _plain(item) for key, item in value.items()}
        case list():
            return list(map(_plain, value))
    return value


def _amount(value: Any) -> object:
    """Return a value for comparison: parsed if it is a quantity, and None if it is zero or empty."""
    with contextlib.suppress(quantity.InvalidQuantity):
        if isinstance(value, str | int | float):
            return quantity.parse(value) or None
    return value or None
