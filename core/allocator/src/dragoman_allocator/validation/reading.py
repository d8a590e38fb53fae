"""Decode an object as the API server does, collecting unknown fields instead of failing on them.

This is the first step of validation. It follows Go's decoder down to its error messages, and returns plain values:

- a dict for a struct, without the fields that are missing, null or zero. Structs that cannot be missing are filled in;
- a ``Map`` for a map, and a list, str, int or bool for those;
- ``Quantity``, ``Instant`` for a timestamp, and ``Json`` for raw JSON.

``same`` compares two such values as the API server does.

The reader walks the JSON along a ``Schema``, which has the ``Type`` of each field of each Go struct. A type's ``kind``
is a word such as ``struct``, ``list`` or ``pointer``, and ``of`` is the type of its elements or of what it points to.
The version ``CORE`` stands for Kubernetes' core API ``v1``, as opposed to ``resource.k8s.io/v1``.
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

import msgspec

from dragoman_allocator._saturating import text_parser
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.quantity import InvalidQuantity, Quantity
from dragoman_allocator.texts import well_formed
from dragoman_allocator.validation.instants import Instant
from dragoman_allocator.validation.repetitions import repeated
from dragoman_allocator.validation.types import CORE, GROUP, KINDS, Schema, Type, schema

_MEMBERS: Final = msgspec.json.Decoder(dict[str, msgspec.Raw])
_ITEMS: Final = msgspec.json.Decoder(list[msgspec.Raw])
_TEXT: Final = msgspec.json.Decoder(str)
_BOUNDS: Final = {"int64": 63, "int32": 31}
"""The number of bits of each integer type, without the sign."""
_INLINE: Final = {"opaque": "DeviceConfiguration"}
"""Fields that Go has in an embedded struct, with the name of that struct, which appears in error messages."""


TOO_DEEP: Final = "the object is nested too deeply"
MAX_REPORTED: Final = 100
"""Maximum number of unknown fields reported, in document order. The same limit applies to duplicates."""


class DecodeError(InvalidInput):
    """The object does not match the API's types. The message is the API server's."""


class UnknownKind(DecodeError):
    """The version has no such kind. ``summary`` leaves out the place in the API server's source."""

    def __init__(self, kind: str, api_version: str) -> None:
        self.summary = f'no kind "{kind}" is registered for version "{api_version}"'
        super().__init__(f'{self.summary} in scheme "pkg/runtime/scheme.go:111"')


class Map(dict[str, Any]):
    """A map of the API, as opposed to a struct."""


class Json(bytes):
    """JSON that the API keeps as it was written (``runtime.RawExtension``)."""


@dataclass(slots=True)
class Reading:
    """A decoded object: its ``value``, and the paths of unknown and duplicate fields in document order."""

    kind: str
    version: str
    value: JsonObject
    unknown: list[str] = field(default_factory=list)
    repeated: list[str] = field(default_factory=list)


def read(text: bytes | memoryview, features: Features | None = None) -> Reading:
    """Decode one object. Raises ``DecodeError``."""
    try:
        return _read(msgspec.Raw(well_formed(bytes(text))), features or Features())
    except RecursionError:
        raise DecodeError(TOO_DEEP) from None


def _read(raw: msgspec.Raw, features: Features) -> Reading:
    kind, version = _identity(raw)
    types = schema(version, since_1_38=features.since("1.38"))
    reader = _Reader(types, text_parser(features))
    value = reader.struct(raw, kind, _Place())
    if reader.mismatch:
        raise DecodeError(reader.mismatch)

    if version == CORE:
        # The schema has only those fields of a pod that concern claims, so it cannot tell which fields are unknown.
        return Reading(kind, version, value)
    unknown = list(dict.fromkeys(reader.unknown))[:MAX_REPORTED]
    return Reading(kind, version, value, unknown, repeated(bytes(raw), kind, types)[:MAX_REPORTED])


def _identity(raw: msgspec.Raw) -> tuple[str, str]:
    """Return the object's kind and version. Raises ``DecodeError`` if they are missing or unknown."""
    try:
        members = _MEMBERS.decode(raw)
        header = [_TEXT.decode(members.get(name, msgspec.Raw(b'""'))) for name in ("kind", "apiVersion")]
    except msgspec.MsgspecError as error:
        raise DecodeError(f"couldn't get version/kind; json parse error: {error}") from None
    for name, value in zip(("Kind", "apiVersion"), header, strict=True):
        if not value:
            raise DecodeError(f"Object '{name}' is missing in '{bytes(raw).decode(errors='replace')}'")

    kind, api = header
    if api == "v1" and kind in KINDS[CORE]:
        return kind, CORE
    group, _, version = api.rpartition("/")
    if group != GROUP or version == CORE or kind not in KINDS.get(version, ()):
        raise UnknownKind(kind, api)
    return kind, version


@dataclass(frozen=True, slots=True)
class _Place:
    """The reader's position in the object, in the two forms that error messages need."""

    path: str = ""
    """The full path, for unknown fields."""
    struct: str = ""
    """The name of the enclosing struct, for values of a wrong type."""
    fields: str = ""
    """The path without list indexes and map keys, for values of a wrong type."""

    def field(self, struct: str, name: str) -> _Place:
        """Return the position of the field ``name`` of the struct at this position."""
        outer = ".".join(part for part in (self.fields, _INLINE.get(name), name) if part)
        return _Place(f"{self.path}.{name}" if self.path else name, struct, outer)

    def inside(self, key: str) -> _Place:
        """Return the position of a list's item or a map's entry. ``key`` is written as ``[0]`` or ``.name``."""
        return _Place(self.path + key, self.struct, self.fields)

    def mismatch(self, what: str, wanted: str) -> str:
        return f"json: cannot unmarshal {what} into Go struct field {self.struct}.{self.fields} of type {wanted}"


class _Reader:
    """Decodes JSON by a schema. It records all unknown fields, and in ``mismatch`` the first value of a wrong type."""

    def __init__(self, types: Schema, parse: Callable[[str], Quantity]) -> None:
        self._parse = parse
        self.mismatch = ""
        self.unknown: list[str] = []
        self._types = types

    def struct(self, raw: msgspec.Raw, name: str, place: _Place) -> JsonObject:
        """Decode an object as the Go struct ``name``, and record the keys that are not among its fields."""
        fields, values = self._types[name], {}
        for key, member in _members(raw):
            if key not in fields:
                self.unknown.append(f"{place.path}.{key}" if place.path else key)
                continue
            value = self.value(member, fields[key], place.field(name, key))
            if value is not None:
                values[key] = value
        return self._filled(values, fields)

    def _filled(self, values: JsonObject, fields: Mapping[str, Type]) -> JsonObject:
        """Add the structs and quantities that cannot be missing, and remove the zero values of plain types."""
        for key, kind in fields.items():
            if key not in values and kind.kind in ("struct", "Quantity"):
                values[key] = self.zero(kind)
        return {key: value for key, value in values.items() if value or fields[key].kind not in _ZERO_IS_MISSING}

    def zero(self, kind: Type) -> Any:
        """Return the zero value of a type."""
        if kind.kind == "struct":
            return self._filled({}, self._types[kind.name])
        if kind.kind == "Quantity":
            return self._parse("0")
        python_type = {"list": list, "map": Map, "text": str, "bool": bool}.get(kind.kind, int)
        return python_type()

    def value(self, raw: msgspec.Raw, kind: Type, place: _Place) -> Any:
        """Decode a value. Return None for null, and for a value of a wrong type, which is recorded in ``mismatch``."""
        text = bytes(raw).strip()
        if text == b"null":
            return None

        if kind.kind == "pointer":
            return self._pointer(raw, kind, place)
        if kind.kind == "Quantity":
            return _quantity(text, self._parse)
        if kind.kind in _OWN_READERS:
            return _OWN_READERS[kind.kind](text, place)

        if kind.kind not in _KINDS_BY_FIRST_CHARACTER[text[:1]]:
            self._wrong(text, kind, place)
            return None
        # Each remaining kind of type has a method of its name below.
        return getattr(self, f"_{kind.kind}")(raw, kind, place)

    def _pointer(self, raw: msgspec.Raw, kind: Type, place: _Place) -> Any:
        pointee = self.value(raw, kind.of, place)
        # A time that is not set stays missing. Any other pointer that is present has at least the zero value.
        if pointee is None and kind.of.kind != "Time":
            return self.zero(kind.of)
        return pointee

    def _struct(self, raw: msgspec.Raw, kind: Type, place: _Place) -> JsonObject:
        return self.struct(raw, kind.name, place)

    def _list(self, raw: msgspec.Raw, kind: Type, place: _Place) -> list[Any]:
        items = [self.value(item, kind.of, place.inside(f"[{index}]")) for index, item in enumerate(_ITEMS.decode(raw))]
        return [self.zero(kind.of) if item is None else item for item in items]

    def _map(self, raw: msgspec.Raw, kind: Type, place: _Place) -> Map:
        entries = Map()
        for key, member in _members(raw):
            value = self.value(member, kind.of, place.inside(f".{key}"))
            entries[key] = self.zero(kind.of) if value is None else value
        return entries

    def _text(self, raw: msgspec.Raw, _kind: Type, _place: _Place) -> str:
        return _TEXT.decode(raw)

    def _bool(self, raw: msgspec.Raw, _kind: Type, _place: _Place) -> bool:
        return bytes(raw).strip() == b"true"

    def _int64(self, raw: msgspec.Raw, kind: Type, place: _Place) -> int | None:
        text = bytes(raw).strip()
        limit = 1 << _BOUNDS[kind.kind]
        if re.fullmatch(rb"-?\d{1,19}", text):  # no fraction or exponent; 64 bits hold at most 19 digits
            number = int(text)
            if -limit <= number < limit:
                return number
        self._wrong(text, kind, place, exact=True)
        return None

    _int32 = _int64

    def _wrong(self, text: bytes, kind: Type, place: _Place, *, exact: bool = False) -> None:
        """Record a value of a wrong type, unless one is recorded already. ``exact`` quotes the number itself."""
        if not self.mismatch:
            what = f"number {text.decode()}" if exact else _what(text)
            self.mismatch = place.mismatch(what, kind.shown)


def _members(raw: msgspec.Raw) -> list[tuple[str, msgspec.Raw]]:
    return list(_MEMBERS.decode(raw).items())


def _what(text: bytes) -> str:
    """Return Go's name for the type of a JSON value."""
    names = {b'"': "string", b"{": "object", b"[": "array", b"t": "bool", b"f": "bool"}
    return names.get(text[:1], "number")


def _quantity(text: bytes, parse: Callable[[str], Quantity]) -> Quantity:
    inner = text[1:-1] if text[:1] == b'"' else text
    try:
        return parse(inner.strip().decode())
    except InvalidQuantity:
        raise DecodeError(_refusal(inner.strip().decode())) from None


def _refusal(text: str) -> str:
    """Return the API server's error message for an invalid quantity."""
    # The first pattern is a number followed by anything made of suffix characters; the second is a valid suffix.
    form = re.fullmatch(r"[+-]?0*\d*(?:\.\d*)?([eEinumkKMGTP]*[+-]?\d*)", text, re.ASCII)
    if form is None or not text:
        return "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
    # If the suffix is valid, the fault must be in the number.
    if re.fullmatch(r"[numkMGTPE]?|[KMGTPE]i|[eE][+-]?\d+", form[1], re.ASCII):
        return "unable to parse numeric part of quantity"
    return "unable to parse quantity's suffix"


def _instant(text: bytes, place: _Place) -> Instant:
    if text[:1] != b'"':
        raise DecodeError(place.mismatch(_what(text), "string"))
    try:
        return Instant.parse(_TEXT.decode(text))
    except ValueError as error:
        raise DecodeError(str(error)) from None


def _json(text: bytes, _place: _Place) -> Json:
    return Json(text)


_OWN_READERS: Final[Mapping[str, Callable[[bytes, _Place], Any]]] = {"Time": _instant, "Raw": _json}
"""Types that read their JSON themselves, whatever it is."""
_ZERO_IS_MISSING: Final = frozenset({"text", "int64", "int32", "bool", "Raw", "Time"})
"""Types whose zero value is the same as a missing field."""
_NUMBERS: Final = frozenset({"int64", "int32"})
_KINDS_BY_FIRST_CHARACTER: Final = {
    b'"': frozenset({"text"}),
    b"{": frozenset({"struct", "map"}),
    b"[": frozenset({"list"}),
    b"t": frozenset({"bool"}),
    b"f": frozenset({"bool"}),
    **dict.fromkeys((digit.to_bytes(1, "big") for digit in b"-0123456789"), _NUMBERS),
}
"""The types that a JSON value can have, by its first character."""


def same(left: Any, right: Any) -> bool:
    """Return whether the API server treats two values as equal. An empty list or map equals a missing one."""
    if isinstance(left, dict) and isinstance(right, dict):
        return all(same(left.get(key), right.get(key)) for key in left.keys() | right.keys())
    if isinstance(left, list) and isinstance(right, list):
        return len(left) == len(right) and all(map(same, left, right, strict=True))
    if _is_empty(left) and _is_empty(right):
        return True
    return type(left) is type(right) and bool(left == right)


def _is_empty(value: Any) -> bool:
    return value is None or (isinstance(value, list | Map) and not value)
