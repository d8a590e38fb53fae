"""Look up the attribute values that a claim's constraints compare, and cache them per device.

A constraint, such as ``matchAttribute``, demands that a claim's devices have equal or distinct values of an attribute.
The attribute is either published by the driver, or derived by a CEL expression of the request (Kubernetes 1.37,
KEP-6080). An ``Attribute`` is the API's struct, with one optional field for each type of value and of list.
"""

from contextlib import suppress
from typing import Final, Literal

from dragoman_allocator import semver
from dragoman_allocator.allocation.devices import DeviceRecord
from dragoman_allocator.cel import CompileError, Environment, EvaluationError
from dragoman_allocator.errors import AllocationFailed, InvalidInput
from dragoman_allocator.objects import Attribute
from dragoman_allocator.phrases import Phrase

type Scalar = tuple[str, int | bool | str]
type ValueSet = tuple[str, frozenset[int | bool | str]]
type Value = Scalar | ValueSet | Literal["unknown"]
"""An attribute as (type, value), or as (type, set of values) if list attributes are on.

It is ``UNKNOWN`` if the attribute has no value of a supported type.
"""

UNKNOWN: Final = "unknown"


class AttributeTable:
    """A cache of one published attribute's value on each device."""

    def __init__(self, name: str, *, lists: bool, strict: bool = False) -> None:
        """Start an empty cache for the attribute ``name``.

        With ``lists``, the feature DRAListTypeAttributes is on, so every value is a set. With ``strict``, as in
        Kubernetes 1.38, a value that cannot be compared is an error instead of ``UNKNOWN``.
        """
        self._strict = strict
        self._name = name
        self._domain, self._slash, self._name_without_domain = name.partition("/")
        self._lists = lists
        self._values: dict[DeviceRecord, Value | None] = {}

    def value(self, device: DeviceRecord) -> Value | None:
        """Return the device's value, or None if it lacks the attribute. The driver's own domain may be left out.

        Raises ``AllocationFailed`` if ``strict`` and the value cannot be compared.
        """
        try:
            return self._values[device]
        except KeyError:
            attribute = self._find(device)
            if attribute is None:
                value = None
            elif self._strict:
                value = _checked(attribute, self._name, device, lists=self._lists)
            else:
                value = comparable(attribute, lists=self._lists)
            self._values[device] = value
            return value

    def _find(self, device: DeviceRecord) -> Attribute | None:
        attributes = device.spec.attributes or {}
        attribute = attributes.get(self._name)
        driver = device.id[0]
        # The driver's own attributes may be published without the domain.
        if attribute is None and self._slash and self._domain == driver:
            return attributes.get(self._name_without_domain)
        return attribute


class DerivedTable:
    """A cache of one derived attribute's value on each device. ``AttributeTable`` explains the flags."""

    def __init__(self, expression: str, environment: Environment, *, lists: bool, strict: bool = False) -> None:
        self._strict = strict
        self._expression = expression
        self._environment = environment
        self._lists = lists
        self._values: dict[DeviceRecord, Value] = {}

    def value(self, name: str, device: DeviceRecord) -> Value:
        """Return the expression's value for the device. ``name`` is only for errors. Raises ``AllocationFailed``."""
        value = self._values.get(device)
        if value is None:
            attribute = self._derive(name, device)
            if not self._strict:
                value = comparable(attribute, lists=self._lists)
            elif self._lists and attribute.strings == []:
                # An empty list is a valid result here, which ``_checked`` would reject as having no value.
                value = "string", frozenset()
            else:
                value = _checked(attribute, name, device, lists=self._lists)
            self._values[device] = value
        return value

    def _derive(self, name: str, device: DeviceRecord) -> Attribute:
        try:
            program = self._environment.compile(self._expression, derived=True)
        except CompileError as problem:
            raise AllocationFailed(f"compile derived attribute {name} failed: {problem}") from problem
        try:
            return program.derive(device.id[0], device.spec)
        except EvaluationError as problem:
            raise AllocationFailed(
                Phrase(f"evaluate derived attribute {name} on device ", device.path, f" failed: {problem}")
            ) from problem


def comparable(attribute: Attribute, *, lists: bool) -> Value:
    """Return an attribute in the form that constraints compare."""
    return _as_set(attribute) if lists else _as_scalar(attribute)


def _checked(attribute: Attribute, name: str, device: DeviceRecord, *, lists: bool) -> Value:
    """Return the form that 1.38 compares, in which versions have no build metadata. Raises ``AllocationFailed``."""
    value: Value = _scalar_as_in_1_38(attribute)
    if lists and value == UNKNOWN:
        value = _as_set(attribute)

    if value != UNKNOWN:
        kind, content = value
        elements = content if isinstance(content, frozenset) else frozenset((content,))
        # An invalid version falls through to the error below.
        with suppress(InvalidInput):
            if kind == "version":
                elements = frozenset(_without_build_metadata(str(version)) for version in elements)
            return (kind, elements) if lists else (kind, next(iter(elements)))
    raise AllocationFailed(Phrase("device ", device.path, f": unsupported attribute value for {name}"))


def _without_build_metadata(version: str) -> str:
    """Return ``1.2.3`` for ``1.2.3+build5``. Raises ``InvalidInput``."""
    return semver.parse(version).text.partition("+")[0]


def _scalar_as_in_1_38(attribute: Attribute) -> Scalar | Literal["unknown"]:
    """Return the attribute's single value. If several types are set, 1.38 prefers a number or boolean to a string."""
    if attribute.int_ is not None:
        return "int", attribute.int_
    if attribute.bool_ is not None:
        return "bool", attribute.bool_
    return _as_scalar(attribute)


def _as_scalar(attribute: Attribute) -> Scalar | Literal["unknown"]:
    if attribute.string is not None:
        return "string", attribute.string
    if attribute.int_ is not None:
        return "int", attribute.int_
    if attribute.bool_ is not None:
        return "bool", attribute.bool_
    if attribute.version is not None:
        return "version", attribute.version
    return UNKNOWN


def _as_set(attribute: Attribute) -> Value:
    if attribute.ints:
        return "int", frozenset(attribute.ints)
    if attribute.bools:
        return "bool", frozenset(attribute.bools)
    if attribute.strings:
        return "string", frozenset(attribute.strings)
    if attribute.versions:
        return "version", frozenset(attribute.versions)
    scalar = _as_scalar(attribute)
    if scalar == UNKNOWN:
        return UNKNOWN
    kind, content = scalar
    return kind, frozenset((content,))
