"""Decode the JSON of API objects into the structs of ``objects``, and encode structs as JSON.

Input may be v1, v1beta2, v1beta1 or v1alpha3 of ``resource.k8s.io``. There are two paths. The fast path lets msgspec
decode v1 directly into structs. If that fails, or the version is old, the slow path goes through plain values: it
converts the version and replaces nulls with zero values, and it is the one that reports errors. v1beta2 does not count
as old, because it has the shape of v1.

A ``BareNumber`` is a float that keeps its JSON text, because ``1e3`` and ``1000.0`` are different quantities to the
API. A parameter ``kind`` is the Python type to decode into, and not the object's field of that name.
"""

import re
from collections.abc import Callable, Mapping
from functools import cache
from typing import Any, Final

import msgspec

from dragoman_allocator import conversion
from dragoman_allocator import defaults as api_defaults
from dragoman_allocator.errors import InvalidMember
from dragoman_allocator.nulls import without_nulls
from dragoman_allocator.objects import PoolStatusRequest, Struct
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.quantity import BareNumber, Quantity

type Json = bytes | bytearray | memoryview | str
"""JSON text."""


class _Head(msgspec.Struct, rename="camel"):
    """The fields that identify an object or a list, with a list's items still undecoded."""

    api_version: str | None = None
    kind: str | None = None
    items: msgspec.Raw = msgspec.Raw(b"null")


def decode[T: Struct](kind: type[T], json: Json | Mapping[str, Any], *, defaults: bool = True) -> T:
    """Decode one object into the struct ``kind``, according to its ``apiVersion`` (default v1).

    As in Kubernetes, unknown fields are ignored and null is the zero value. ``defaults`` applies the API server's
    defaults. Raises ``InvalidMember``, an ``InvalidInput``, for invalid JSON, a field of the wrong type, another kind
    or an unknown version.
    """
    decoded = _from_mapping(kind, json) if isinstance(json, Mapping) else _from_text(kind, json)
    if defaults:
        api_defaults.fill(kind, (decoded,))
    return decoded


def decode_list[T: Struct](kind: type[T], json: Json | list[Any] | None, *, defaults: bool = True) -> list[T]:
    """Decode a list of objects: a JSON array, a ``List`` object of the API, or plain values. None is an empty list.

    The ``kind`` field of the items is not checked in the text of a v1 list that decodes directly. Raises
    ``InvalidMember`` as ``decode`` does.
    """
    if json is None:
        return []
    decoded = _items(kind, json, version=None) if isinstance(json, list) else _list_from_text(kind, json)
    if defaults:
        api_defaults.fill(kind, decoded)
    return decoded


def to_json(struct: Struct) -> JsonObject:
    """Convert to plain JSON values. A quantity that was written as a number becomes a ``BareNumber``."""
    plain: JsonObject = _ANY.decode(encode(struct))
    return plain


def encode(value: Any) -> bytes:
    """Return compact JSON of a struct, or of plain values that hold structs."""
    return _ENCODER.encode(value)


def reading[A](read: Callable[[Any], A], json: Any) -> A:
    """Call ``read``, a decoder of msgspec, on ``json``, and raise its errors as ``InvalidMember``."""
    try:
        return read(json)
    except RecursionError:
        raise InvalidMember("nested too deeply") from None
    except msgspec.ValidationError as error:
        raise _error_with_path(str(error)) from None
    except (msgspec.MsgspecError, ValueError) as error:  # ValueError: an integer of thousands of digits
        raise InvalidMember(f"no JSON that can be read: {error}") from None


def read[A](kind: type[A], json: Json | msgspec.Raw) -> A:
    """Decode JSON text into any type that msgspec supports, without version conversion or defaults.

    Bare numbers and null are handled as in ``decode``. Raises ``InvalidMember``.
    """
    untyped_kind: Any = kind  # for the type checker, which does not accept ``type[A]`` as a key of the cache
    decoder: msgspec.json.Decoder[A] = _decoder(untyped_kind)
    try:
        return decoder.decode(json)
    except msgspec.MsgspecError, RecursionError, ValueError:
        pass  # Take the slow path, which accepts nulls and reports errors.
    return reading(lambda json: decoder.decode(encode(without_nulls(kind, _ANY.decode(json)))), json)


@cache
def _decoder(kind: Any) -> msgspec.json.Decoder[Any]:
    return msgspec.json.Decoder(kind, float_hook=BareNumber.of)


def _encoded(value: Any) -> msgspec.Raw | str:
    if isinstance(value, BareNumber):
        return msgspec.Raw(value.text.encode())
    if isinstance(value, Quantity):
        return value.text
    raise TypeError(f"{type(value).__name__} has no JSON form")


_ENCODER: Final = msgspec.json.Encoder(enc_hook=_encoded)
_ANY: Final = msgspec.json.Decoder(float_hook=BareNumber.of)
_HEAD: Final = msgspec.json.Decoder(_Head)
_RAWS: Final = msgspec.json.Decoder(list[msgspec.Raw] | None)
_MESSAGE: Final = re.compile(r"(.*?)(?: - at `\$\.?(.*)`)?", re.DOTALL)
"""Splits an error of msgspec, such as "Expected `str`, got `int` - at `$.spec.driver`", into its text and its path."""
_OLD_VERSION: Final = "v1(?:beta1|alpha)"
"""A regular expression for the versions that need conversion or are unknown: v1beta1, and any v1alpha."""
_KIND_NAMES: Final[Mapping[type[Struct], str]] = {PoolStatusRequest: "ResourcePoolStatusRequest"}
"""The API's ``kind`` for each struct whose class has a different name."""


def _error_with_path(message: str) -> InvalidMember:
    """Turn a validation message of msgspec into an error with the field's path."""
    what, place = _MESSAGE.fullmatch(message).groups(default="")  # type: ignore[union-attr]  # it matches any text
    what = what.replace("`", "").replace(BareNumber.__name__, "float")
    return InvalidMember(what[:1].lower() + what[1:], place)


def _from_text[T: Struct](kind: type[T], json: Json | msgspec.Raw, version: str | None = None) -> T:
    """Decode one object from text. ``version`` is that of the enclosing list, if there is one."""
    head = reading(_HEAD.decode, json)
    version = head.api_version or version
    _check(kind, version, head.kind)

    if version not in conversion.CONVERTED:
        try:
            decoded: T = _decoder(kind).decode(json)
        except msgspec.MsgspecError, RecursionError, ValueError:
            pass  # Take the slow path, which accepts null anywhere and reports errors.
        else:
            return decoded
    return _from_mapping(kind, reading(_ANY.decode, json), version)


def _from_mapping[T: Struct](kind: type[T], json: Mapping[str, Any], version: str | None = None) -> T:
    if not isinstance(json, Mapping):
        raise InvalidMember(f"expected an object, not {type(json).__name__}")
    version = json.get("apiVersion") or version
    _check(kind, version, json.get("kind"))
    json = conversion.from_version(version, kind, json)
    try:
        return msgspec.convert(json, kind)
    except msgspec.MsgspecError, RecursionError, ValueError:
        pass  # Take the slow path, which accepts null anywhere and reports errors.
    decoded: T = reading(lambda plain: msgspec.convert(without_nulls(kind, plain), kind), json)
    return decoded


def _list_from_text[T: Struct](kind: type[T], json: Json) -> list[T]:
    """Decode a JSON array, or the ``items`` of a ``List`` object."""
    version, items = None, json
    if _first_character(json) == "{":
        head = reading(_HEAD.decode, json)
        version, items = head.api_version, head.items
        if not (head.kind or "List").endswith("List"):
            raise InvalidMember(f"expected a list, not a {head.kind}")

    if not _mentions_old_shape(json):
        try:
            decoded: list[T] | None = _decoder(list[kind] | None).decode(items)  # type: ignore[valid-type]  # run time
        except msgspec.MsgspecError, RecursionError, ValueError:
            pass  # Take the slow path, which accepts nulls and reports errors.
        else:
            return decoded or []

    raw_items = reading(_RAWS.decode, items)
    return _items(kind, raw_items or [], version)


def _items[T: Struct](kind: type[T], items: list[Any], version: str | None) -> list[T]:
    return [_item(kind, item, index, version) for index, item in enumerate(items)]


def _item[T: Struct](kind: type[T], item: Any, index: int, version: str | None) -> T:
    decode_item = _from_text if isinstance(item, msgspec.Raw) else _from_mapping
    try:
        return decode_item(kind, item, version)
    except InvalidMember as error:
        raise error.below(f"[{index}]") from None


def _first_character(json: Json) -> str:
    """Return the first character after any white space, which tells an object from an array. Reads at most 100."""
    head = json[:100] if isinstance(json, str) else bytes(json[:100]).decode("ascii", "replace")
    return head.lstrip()[:1]


def _mentions_old_shape(json: Json) -> bool:
    """Return whether the text mentions v1beta1 or any alpha version.

    Such a list takes the slow path, which converts each item, or rejects it if its version is not known.
    """
    mention = re.search(_OLD_VERSION, json) if isinstance(json, str) else re.search(_OLD_VERSION.encode(), json)
    return mention is not None


def _check(kind: type[Struct], version: Any, name: Any) -> None:
    """Raise ``InvalidMember`` unless an object's ``apiVersion`` and ``kind`` (``name``) suit the struct ``kind``."""
    for value, at in ((version, "apiVersion"), (name, "kind")):
        if not isinstance(value, str | None):
            raise InvalidMember(f"expected str, got {type(value).__name__}", at)
    expected = _KIND_NAMES.get(kind, kind.__name__)
    if name and name != expected:
        raise InvalidMember(f"expected {expected}, not {name}", "kind")
    if version and version.startswith(f"{conversion.GROUP}/") and version not in conversion.VERSIONS:
        raise InvalidMember(f"{version} is not known, only {', '.join(sorted(conversion.VERSIONS))}", "apiVersion")
