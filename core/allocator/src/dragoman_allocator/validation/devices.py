"""Validate the devices of a ResourceSlice by the handwritten rules: attributes, capacity, counters, taints and scope.

A device's *scope* is the nodes that it selects. It has one only if its slice sets ``perDeviceNodeSelection``.

*Handwritten* rules are those that Kubernetes has as Go code; *declared* ones are generated from tags on its API types.
``covered`` marks an error that is dropped if a declared rule reports it too. Its *origin* is that rule's name.

Devices are plain JSON values. Each check takes a value and its path, and returns the errors. ``formats.listed``
checks a list's length and each of its items, and ``formats.unique`` also rejects duplicates.
"""

from dataclasses import dataclass
from typing import Final

from dragoman_allocator import names, semver
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation import allocatable, formats, nodes, policies, tolerations
from dragoman_allocator.validation.binding import binding
from dragoman_allocator.validation.errors import (
    Errors,
    covered,
    forbidden,
    invalid,
    required,
    too_long,
    too_many,
)
from dragoman_allocator.validation.reading import same

MOST_MEMBERS: Final = 32
"""The limit for a device's attributes and capacities together."""
MOST_VALUES: Final = 48
"""The limit for a device's attribute values, where each element of a list counts as one."""
MOST_CONSUMPTIONS: Final = 2
MOST_COUNTERS: Final = 32
MOST_TAINTS: Final = 16
VALUE_SIZE: Final = 64
VERSION_DIGITS: Final = 18

SCALARS: Final = ("int", "bool", "string", "version")
LISTS: Final = ("ints", "bools", "strings", "versions")
_SCOPES: Final = ("nodeName", "nodeSelector", "allNodes")
_ONE_SCOPE: Final = (
    "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true"
    " in the ResourceSlice spec"
)
_NO_SCOPE: Final = (
    "`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true"
    " in the ResourceSlice spec"
)


@dataclass(frozen=True, slots=True)
class Devices:
    """Checks the devices of one slice."""

    features: Features
    per_device: bool
    """Whether the slice sets ``perDeviceNodeSelection``."""
    before: dict[str, JsonObject]
    """The stored devices by name. Their capacity and taints are not checked again if they are unchanged."""

    def device(self, value: JsonObject, path: str) -> Errors:
        """Check one device."""
        name = value.get("name", "")
        old = self.before.get(name)
        errors = formats.label(name, f"{path}.name") + _sizes(value, path)
        errors += _keyed(value.get("attributes", {}), f"{path}.attributes", self._attribute, self.features)

        if old is None or not same(old.get("capacity"), value.get("capacity")):
            errors += self._capacity(value, f"{path}.capacity")
        if old is None or not same(old.get("taints"), value.get("taints")):
            taints = value.get("taints", [])
            errors += formats.listed(taints, f"{path}.taints", MOST_TAINTS, tolerations.taint, size_covered=False)

        consumed = value.get("consumesCounters", [])
        errors += formats.unique(
            consumed, f"{path}.consumesCounters", MOST_CONSUMPTIONS, _consumption, key="counterSet"
        )
        # From 1.38 on, the slice's validation calls ``scope`` in a pass of its own.
        if not self.features.since("1.38"):
            errors += self.scope(value, path)
        errors += binding(value, path)
        return errors + allocatable.resources(value, path, self.features)

    def scope(self, value: JsonObject, path: str) -> Errors:
        """Check the nodes that a device selects."""
        if not self.per_device:
            return _no_scope(value, path)
        errors = _scope(value, path)
        terms = value.get("nodeSelector", {}).get("nodeSelectorTerms", [])
        if self.features.since("1.38") and "nodeSelector" in value and len(terms) != 1:
            text = "must have exactly one node selector term"
            errors.append(invalid(f"{path}.nodeSelector.nodeSelectorTerms", terms, text))
        return errors

    def _attribute(self, value: JsonObject, path: str) -> Errors:
        return attribute(value, path, _short_version if self.features.since("1.38") else _version)

    def _capacity(self, value: JsonObject, path: str) -> Errors:
        shareable = value.get("allowMultipleAllocations")

        def check_capacity(capacity: JsonObject, at: str) -> Errors:
            if "requestPolicy" not in capacity:
                return []
            if not shareable:
                return [forbidden(f"{at}.requestPolicy", "allowMultipleAllocations must be true")]
            return policies.policy(capacity["value"], capacity["requestPolicy"], f"{at}.requestPolicy", self.features)

        return _keyed(value.get("capacity", {}), path, check_capacity, self.features)


def _sizes(value: JsonObject, path: str) -> Errors:
    """Check the number of a device's attributes and capacities, and of its attribute values."""
    attributes = value.get("attributes", {})
    members = len(attributes) + len(value.get("capacity", {}))
    errors: Errors = []
    if members > MOST_MEMBERS:
        text = f"the total number of attributes and capacities must not exceed {MOST_MEMBERS}"
        errors.append(invalid(path, members, text))

    value_count = 0
    for attribute_value in attributes.values():
        elements = sum(len(attribute_value.get(name, ())) for name in LISTS)
        value_count += max(elements, 1)  # an attribute without a list counts as one value
    if value_count > MOST_VALUES:
        errors.append(invalid(path, value_count, f"the total number of attribute values must not exceed {MOST_VALUES}"))
    return errors


def _keyed(values: dict[str, JsonObject], path: str, check: formats.Check, features: Features) -> Errors:
    """Check a map of attributes or capacities: each key as a qualified name, and each value with ``check``."""
    errors: Errors = []
    for key, value in values.items():
        errors += formats.qualified(key, path, features) + check(value, f"{path}[{formats.shown_key(key)}]")
    return errors


def attribute(value: JsonObject, path: str, version: formats.Check | None = None) -> Errors:
    """Check that an attribute has exactly one value, and its size and form. ``version`` is the check for versions."""
    version = version or _version
    errors: Errors = []
    if "string" in value:
        errors += _text(value["string"], f"{path}.string")
    if "version" in value:
        errors += version(value["version"], f"{path}.version")

    for name in LISTS:
        if name in value and not value[name]:
            errors.append(invalid(f"{path}.{name}", value[name], "must not be empty if specified"))
    errors += formats.listed(value.get("strings", []), f"{path}.strings", most=None, check=_listed_text)
    errors += formats.listed(value.get("versions", []), f"{path}.versions", most=None, check=version)

    present = [name for name in (*SCALARS, *LISTS) if name in value]
    if len(present) != 1:
        shown = value if present else ""
        errors += covered([invalid(path, shown, "exactly one value must be specified")], origin="union")
    return errors


def _text(value: str, path: str) -> Errors:
    return [too_long(path, VALUE_SIZE)] if names.size(value) > VALUE_SIZE else []


def _listed_text(value: str, path: str) -> Errors:
    return covered(_text(value, path), origin="maxBytes")


def _version(value: str, path: str) -> Errors:
    text = "must be a string compatible with semver.org spec 2.0.0"
    errors = [] if semver.is_version(value) else [invalid(path, value, text)]
    return errors + _text(value, path)


def _short_version(value: str, path: str) -> Errors:
    """Check a version as 1.38 does, which limits the digits of its numbers."""
    text = "must be a string compatible with semver.org spec 2.0.0, with at most 18 digits in numbers"
    # A version has the form RELEASE-LABELS+BUILD. Numbers in the build metadata are not limited.
    release, _, labels = value.partition("+")[0].partition("-")
    numbers = [part for part in f"{release}.{labels}".split(".") if part.isdigit()]
    is_valid = semver.is_version(value) and all(len(number) <= VERSION_DIGITS for number in numbers)
    return ([] if is_valid else [invalid(path, value, text)]) + _text(value, path)


def counters(value: JsonObject, path: str) -> Errors:
    """Check the counters of a set or a consumption. Their amounts are left to the declared rules."""
    counters_by_name = value.get("counters", {})
    if not counters_by_name:
        return covered([required(f"{path}.counters")])
    if len(counters_by_name) > MOST_COUNTERS:
        return [too_many(f"{path}.counters", len(counters_by_name), MOST_COUNTERS, origin="")]
    return covered(error for name in counters_by_name for error in formats.label(name, f"{path}.counters"))


def _consumption(value: JsonObject, path: str) -> Errors:
    name, at = value.get("counterSet", ""), f"{path}.counterSet"
    return covered(formats.label(name, at) if name else [required(at)]) + counters(value, path)


def _scope(value: JsonObject, path: str) -> Errors:
    errors: Errors = []
    if "nodeName" in value:
        at, name = f"{path}.nodeName", value["nodeName"]
        errors += nodes.name(name, at) if name else [invalid(at, name, "must not be empty")]
    if "nodeSelector" in value:
        errors += nodes.selector(value["nodeSelector"], f"{path}.nodeSelector")
    if "allNodes" in value and not value["allNodes"]:
        errors.append(invalid(f"{path}.allNodes", False, "must be either unset or set to true"))

    # An empty name or false does not count as set, but an empty selector does.
    chosen = [f"`{name}`" for name in _SCOPES if value.get(name) or (name == "nodeSelector" and name in value)]
    if not chosen:
        errors.append(required(path, _ONE_SCOPE))
    elif len(chosen) > 1:
        errors.append(invalid(path, f"{{{', '.join(chosen)}}}", _ONE_SCOPE))
    return errors


def _no_scope(value: JsonObject, path: str) -> Errors:
    return [invalid(path, None, _NO_SCOPE)] if any(name in value for name in _SCOPES) else []
