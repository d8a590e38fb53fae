"""Converts the ledger's rows to JSON documents and back, without loss. The ledger and claim status store these.

msgspec converts most fields of a row from their type annotations. For a few union types, it cannot tell from the JSON
which member a value was. Each of those has a *form* in ``_FORMS``: a pair of functions that encode and decode it. Forms
are looked up by annotation, so a field that is added to a row is stored without a change in this module.

A document leaves out the fields that the ledger keeps in SQL columns. Unknown keys are ignored, and absent keys take
their default. So an older and a newer release can read each other's documents.
"""

import dataclasses
from collections.abc import Callable, Container, Mapping
from functools import cache
from typing import Any, NamedTuple, cast, get_type_hints

import msgspec

from dragoman_hookspecs import (
    AttributeValue,
    Device,
    DragomanError,
    FilterValue,
    InPlace,
    JsonObject,
    Link,
    Match,
    Prepared,
    Target,
)
from dragoman_hookspecs import Version as SemanticVersion


class NotStorable(DragomanError):
    """A row holds something that JSON cannot hold."""


class Malformed(ValueError):
    """A document is not one of the type asked for."""


def dump(value: Any, *, without: Container[str] = ()) -> bytes:
    """Encode a dataclass as a JSON document, without the fields that are kept elsewhere. Raises ``NotStorable``."""
    try:
        return msgspec.json.encode(_to_json(value, without))
    except (TypeError, ValueError, OverflowError, RecursionError) as error:
        raise NotStorable(f"{type(value).__name__} cannot be stored as JSON: {error}") from error


def load[T](type_: type[T], document: bytes | JsonObject, **kept: Any) -> T:
    """Decode a document, parsed or not. Raises ``Malformed``.

    ``kept`` are the fields that are stored outside the document. Their values are taken as they are.
    """
    try:
        parsed = msgspec.json.decode(document) if isinstance(document, bytes) else document
        return cast("T", _from_json(type_, parsed, **kept))
    except (msgspec.MsgspecError, TypeError, ValueError, KeyError, AttributeError, RecursionError) as error:
        raise Malformed(f"not a document of {type_.__name__}: {error}") from error


class _Form(NamedTuple):
    """How one type of field is written to JSON and read back."""

    encode: Callable[[Any], Any]
    decode: Callable[[Any], Any]


@cache
def _layout(type_: Any) -> tuple[type[msgspec.Struct], Mapping[str, _Form]]:
    """Return a struct that validates a dataclass's ordinary fields in one call, and the forms of the others."""
    hints = get_type_hints(type_)
    names = [field.name for field in dataclasses.fields(type_)]
    forms = {name: _FORMS[hints[name]] for name in names if hints[name] in _FORMS}
    # The default UNSET marks a key that the document lacks, so that the dataclass's own default applies.
    fields = [(name, Any if name in forms else hints[name], msgspec.UNSET) for name in names]
    return msgspec.defstruct(type_.__name__, fields), forms


def _to_json(value: Any, without: Container[str] = ()) -> dict[str, Any]:
    struct, forms = _layout(value.__class__)
    fields = {name: getattr(value, name) for name in struct.__struct_fields__ if name not in without}
    encoded = {name: form.encode(fields[name]) for name, form in forms.items() if name in fields}
    return fields | encoded


def _from_json(type_: Any, document: Any, **kept: Any) -> Any:
    struct, forms = _layout(type_)
    values = msgspec.structs.asdict(msgspec.convert(document, struct))
    fields = {name: item for name, item in values.items() if item is not msgspec.UNSET and name not in kept}
    decoded = {name: form.decode(fields[name]) for name, form in forms.items() if name in fields}
    return type_(**(fields | kept | decoded))


def _attribute_to_json(value: AttributeValue) -> Any:
    if isinstance(value, tuple):
        return [_attribute_to_json(member) for member in value]
    return {"version": value.text} if isinstance(value, SemanticVersion) else value


def _attribute_of_json(item: Any) -> AttributeValue:
    if isinstance(item, list):
        return cast("AttributeValue", tuple(_attribute_of_json(member) for member in item))
    if isinstance(item, dict):
        return SemanticVersion(msgspec.convert(item["version"], str))
    if not isinstance(item, (int, str)):
        raise TypeError(f"{item!r} is not an attribute value")
    return item


def _filter_to_json(value: FilterValue) -> Any:
    if isinstance(value, frozenset):
        return sorted(value)
    return {"match": value.value} if isinstance(value, Match) else value


def _filter_of_json(item: Any) -> FilterValue:
    if isinstance(item, dict):
        return Match(item["match"])
    return item if isinstance(item, str) else msgspec.convert(item, frozenset[str])


def _target_to_json(value: Target) -> Any:
    match value:
        case Link():
            return {"link": value}
        case InPlace():
            return {"inPlace": value}
    return None


def _target_of_json(item: Any) -> Target:
    if item is None:
        return None
    if "link" in item:
        return msgspec.convert(item["link"], Link)
    return msgspec.convert(item["inPlace"], InPlace)


def _for_values(form: Callable[[Any], Any]) -> Callable[[Mapping[str, Any]], dict[str, Any]]:
    return lambda items: {name: form(item) for name, item in items.items()}


def _optional(form: Callable[[Any], Any]) -> Callable[[Any], Any]:
    return lambda item: None if item is None else form(item)


_FORMS: Mapping[Any, _Form] = {
    Mapping[str, AttributeValue]: _Form(_for_values(_attribute_to_json), _for_values(_attribute_of_json)),
    Mapping[str, FilterValue]: _Form(_for_values(_filter_to_json), _for_values(_filter_of_json)),
    Target: _Form(_target_to_json, _target_of_json),
    Device: _Form(_to_json, lambda item: _from_json(Device, item)),
    Prepared | None: _Form(_optional(_to_json), _optional(lambda item: _from_json(Prepared, item))),
}
