"""Convert between API objects and CEL values: a device into the variable ``device``, and a result back.

The result of a selector becomes a bool. A request can also *derive* an attribute with an expression, whose result
becomes an ``Attribute``. That is the API's struct, with one optional field for each type of value and of list.

``Map``, ``Named`` and ``Domains`` are CEL maps. An ``Optional`` is CEL's optional value, and ``MISSING`` is no value.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import Any, Final, NamedTuple

from dragoman_allocator import _saturating, quantity, semver
from dragoman_allocator._qualified import spellings
from dragoman_allocator.cel.errors import EvaluationError
from dragoman_allocator.cel.types import Type
from dragoman_allocator.cel.values import LISTS, MISSING, Domains, Map, Named, Optional, Value, type_of
from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.features import Features
from dragoman_allocator.objects import Attribute, Capacity, Device
from dragoman_allocator.semver import Version


def device_value(driver: str, device: Device, features: Features | None = None) -> Map:
    """Return the value of the variable ``device``. Names without a domain belong to the driver's.

    Before 1.38, an attribute of an unknown type or with an invalid version raises ``EvaluationError``, so that every
    expression fails on such a device. From 1.38 on, only the expressions that read that attribute fail.
    """
    attributes, capacity = device.attributes or {}, device.capacity or {}
    attribute, parse = _attribute, quantity.parse
    if features is not None and features.since("1.38"):
        # If a name is published both with and without the driver's domain, keep only the one with the domain.
        attributes = {name: attributes[name] for name in spellings(attributes, driver).values()}
        capacity = {name: capacity[name] for name in spellings(capacity, driver).values()}
        attribute, parse = _readable_attribute, _saturating.parse

    return Map(
        driver=driver,
        attributes=_by_domain(driver, attributes, attribute),
        capacity=_by_domain(driver, capacity, partial(_capacity, parse)),
        allowMultipleAllocations=bool(device.allow_multiple_allocations),
    )


def _by_domain(driver: str, named: Mapping[str, Any], convert: Callable[[str, Any], Value]) -> Domains:
    """Convert attributes or capacities, and group them by domain. ``convert`` returns ``MISSING`` if it cannot."""
    domains = Domains()
    for name, value in named.items():
        domain, identifier = name.split("/", 1) if "/" in name else (driver, name)
        entries = domains.get(domain)
        if entries is None:
            entries = domains[domain] = Named()
        if (converted := convert(name, value)) is MISSING:
            entries.unreadable += (identifier,)
        else:
            entries[identifier] = converted
    return domains


def _capacity(parse: _saturating.Parser, name: str, capacity: Capacity) -> Value:
    try:
        return parse(capacity.value)
    except InvalidInput as error:
        raise EvaluationError(f"capacity {name}: {error}") from None


def _attribute(name: str, attribute: Attribute) -> Value:
    """Convert an attribute as releases before 1.38 do. Raises ``EvaluationError`` if it is invalid or has no value."""
    for member in (*_LISTS, *_SCALARS):
        if (value := getattr(attribute, member)) is not None:
            return _member(name, member, value)
    raise EvaluationError(f"attribute {name}: unsupported attribute value")


def _readable_attribute(name: str, attribute: Attribute) -> Value:
    """Convert an attribute as 1.38 does, or return ``MISSING`` if it is invalid or has no value."""
    with suppress(EvaluationError):
        for member in (*_SCALARS, *_LISTS):
            value = getattr(attribute, member)
            if value is not None and value != []:
                return _member(name, member, value)
    return MISSING


def _member(name: str, member: str, value: Value) -> Value:
    """Return the CEL value for the field ``member`` of the attribute ``name``. Only versions need converting."""
    if member == "version":
        return _version(name, value)
    return [_version(name, text) for text in value] if member == "versions" else value


_LISTS: Final = ("ints", "bools", "strings", "versions")
_SCALARS: Final = ("int_", "bool_", "string", "version")


def _version(name: str, text: str) -> Version:
    try:
        return semver.parse(text)
    except InvalidInput as error:
        raise EvaluationError(f"attribute {name}: parse semantic version: {error}") from None


def to_bool(value: Value) -> bool:
    """Return a selector's result as a bool. Raises ``EvaluationError`` if it has another type."""
    result = _unwrapped(value)
    if type(result) is not bool:
        raise EvaluationError(
            f"CEL result of type {type_of(value).name} could not be converted to bool: it must be a bool"
        )
    return result


def _unwrapped(value: Value) -> Value:
    while type(value) is Optional:
        value = value.value
    return value


class _AttributeFields(NamedTuple):
    """The fields of an ``Attribute`` for one type of value, and that type's name in errors."""

    scalar: str
    plural: str
    type_name: str


_MEMBERS: Final = {
    bool: _AttributeFields("bool_", "bools", "bool"),
    int: _AttributeFields("int_", "ints", "int"),
    str: _AttributeFields("string", "strings", "string"),
}
_VERSION: Final = _AttributeFields("version", "versions", "semver")
_GO_TYPES: Final = {
    "double": "float64",
    "uint": "uint64",
    "bytes": "[]uint8",
    "null_type": "structpb.NullValue",
    "google.protobuf.Duration": "time.Duration",
    "google.protobuf.Timestamp": "time.Time",
    "kubernetes.Quantity": "*resource.Quantity",
    "map": "map[ref.Val]ref.Val",
    "list": "[]ref.Val",
}
"""Go's names for CEL's types, as the scheduler's errors have them."""


def to_attribute(value: Value) -> Attribute:
    """Convert a value to a derived attribute: bool, int, string, version or a list of one of them (KEP-6080).

    Raises ``EvaluationError`` for other values and for lists of several types.
    """
    if type(value) in LISTS:
        return _list_attribute(value)
    converted, fields = _converted(value)
    if fields is None:
        raise EvaluationError(f"unsupported CEL return type: {_go_type(value)}")
    return Attribute(**{fields.scalar: converted})


def _list_attribute(elements: list[Value]) -> Attribute:
    if not elements:
        return Attribute(strings=[])
    _, fields = _converted(elements[0])
    if fields is None:
        raise EvaluationError(f"unsupported list element type: {_go_type(elements[0])}")

    values = []
    for index, element in enumerate(elements):
        converted, element_fields = _converted(element)
        if element_fields != fields:
            raise EvaluationError(
                f"expected list element at index {index} to be {fields.type_name}, got {_go_type(element)}"
            )
        values.append(converted)
    members: dict[str, Any] = {fields.plural: values}
    return Attribute(**members)


def _converted(value: Value) -> tuple[Any, _AttributeFields | None]:
    """Return a value as an ``Attribute`` holds it, and the fields for its type, or None if there are none."""
    value = _unwrapped(value)
    if type(value) is Version:
        return value.text, _VERSION
    if type(value) is Type:
        return value.name, _MEMBERS[str]
    return value, _MEMBERS.get(type(value))


def _go_type(value: Value) -> str:
    value = _unwrapped(value)
    return "<nil>" if value is MISSING else _GO_TYPES.get(type_of(value).name, type_of(value).name)
