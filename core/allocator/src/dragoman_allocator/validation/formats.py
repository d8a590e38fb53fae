"""Building blocks of the handwritten rules: checks of name formats, and of lists and their items.

*Handwritten* rules are those that Kubernetes has as Go code; *declared* ones are generated from tags on its API types.
Many rules exist in both forms. A handwritten error that is marked as ``covered`` gives way to a declared error with the
same *origin*, which is the rule's name. The ``format=`` constants are such origins.

A check takes a value and its path, and returns the errors. A function of ``names`` returns what is wrong with a name,
and ``complaints`` turns those texts into errors.
"""

import re
from collections.abc import Callable, Iterable
from typing import Any, Final

from dragoman_allocator import names
from dragoman_allocator.features import Features
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation.errors import (
    Errors,
    FieldError,
    complaints,
    covered,
    duplicate,
    invalid,
    required,
    too_long,
    too_many,
)

POOL: Final = "format=k8s-resource-pool-name"
QUALIFIED: Final = "format=k8s-resource-fully-qualified-name"
SHORT: Final = "format=k8s-short-name"
LONG: Final = "format=k8s-long-name"
CASELESS: Final = "format=k8s-long-name-caseless"
LABEL_KEY: Final = "format=k8s-label-key"
UUID: Final = "format=k8s-uuid"

MANY_SLASHES: Final = "must not contain more than one slash"

KEY_SIZE: Final = names.DRIVER_LENGTH + 1 + names.IDENTIFIER_LENGTH
"""The longest map key, in bytes, that a path shows in full."""

_HEX: Final = "[0-9a-fA-F]"
_UUID: Final = f"{_HEX}{{8}}-{_HEX}{{4}}-{_HEX}{{4}}-{_HEX}{{4}}-{_HEX}{{12}}"
_NOT_NORMAL: Final = (
    "uid must be in RFC 4122 normalized form, `xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx`"
    " with lowercase hexadecimal characters"
)


def driver(value: str, path: str) -> Errors:
    """Check a driver name; upper case is tolerated."""
    if not value:
        return [required(path)]
    errors = [too_long(path, names.DRIVER_LENGTH)] if names.size(value) > names.DRIVER_LENGTH else []
    return errors + complaints(path, value, names.subdomain(names.lowered(value)))


def driver_covered(value: str, path: str) -> Errors:
    """Check a driver name where a declared rule checks it as well."""
    origin_by_type = {"FieldValueInvalid": CASELESS, "FieldValueTooLong": "maxLength"}
    errors: Errors = []
    for error in driver(value, path):
        errors += covered([error], origin=origin_by_type.get(error.type, ""))
    return errors


def pool(value: str, path: str) -> Errors:
    """Check a pool name: subdomains joined by slashes."""
    if not value:
        return [required(path)]
    errors = [too_long(path, names.POOL_LENGTH, POOL)] if names.size(value) > names.POOL_LENGTH else []
    for part in value.split("/"):
        errors += complaints(path, part, names.subdomain(part), POOL)
    return errors


def label(value: str, path: str) -> Errors:
    """Check a device, request, counter or counter set name."""
    return complaints(path, value, names.label(value), SHORT)


def label_key(value: str, path: str) -> Errors:
    """Check a label key."""
    return complaints(path, value, names.label_key(value), LABEL_KEY)


def identifier(value: str, path: str) -> Errors:
    """Check a C identifier and its length."""
    errors = [too_long(path, names.IDENTIFIER_LENGTH)] if names.size(value) > names.IDENTIFIER_LENGTH else []
    return errors + complaints(path, value, names.identifier(value))


def qualified(value: str, path: str, features: Features = Features()) -> Errors:
    """Check the name of an attribute or capacity; before 1.38, nothing is checked with two or more slashes."""
    if value.count("/") > 1:
        return [invalid(path, value, MANY_SLASHES)] if features.since("1.38") else []

    domain, slash, name = value.partition("/")
    if not slash:
        return identifier(value, path)
    errors = driver(domain, path) if domain else [invalid(path, "", "the domain must not be empty")]
    return errors + (identifier(name, path) if name else [invalid(path, "", "the name must not be empty")])


def capacity_names(amounts: JsonObject, path: str, features: Features) -> Errors:
    """Check the names of requested or consumed capacities. Before 1.38 they are not checked."""
    if not features.since("1.38"):
        return []
    return [error for name in amounts for error in qualified(name, path, features)]


def fully_qualified(value: str, path: str, features: Features = Features()) -> Errors:
    """Check a name that must have a domain. Upper case in the domain passes here; the declared rule rejects it."""
    errors = qualified(value, path, features)
    if "/" not in value:
        text = "a fully qualified name must be a domain and a name separated by a slash"
        errors.append(invalid(path, value, text))
    return covered(errors, QUALIFIED)


def uuid(value: str, path: str) -> Errors:
    """Check a share ID."""
    if message := _uuid_fault(value):
        return covered([invalid(path, value, f"error validating uid: {message}")], UUID)
    if names.size(value) != 36 or value != value.lower():
        return covered([invalid(path, value, _NOT_NORMAL)], UUID)
    return []


def _uuid_fault(value: str) -> str:
    """Return why the text is not a UUID in any notation (plain, without dashes, in braces, or as a URN), or ""."""
    # The length selects the notation: 32 without dashes, 36 plain, 38 in braces, 45 with the prefix "urn:uuid:".
    length = names.size(value)
    if length == 45 and value[:9].lower() != "urn:uuid:":
        return f'invalid urn prefix: "{value[:9]}"'
    if length == 38 and (value[0] != "{" or value[-1] != "}"):
        return "invalid bracketed UUID format"
    if length == 32:
        return "" if re.fullmatch(f"{_HEX}{{32}}", value) else "invalid UUID format"
    if length not in (36, 38, 45):
        return f"invalid UUID length: {length}"
    inner = {36: value, 38: value[1:-1], 45: value[9:]}[length]
    return "" if re.fullmatch(_UUID, inner) else "invalid UUID format"


def shown_key(key: str, limit: int = KEY_SIZE) -> str:
    """Return a map key as a path shows it: a long one without its middle."""
    raw = key.encode("utf-8", "surrogatepass")
    if len(raw) <= limit:
        return key
    kept = limit - len("...")
    head, tail = raw[: (kept + 1) // 2], raw[len(raw) - kept // 2 :]
    return (head + b"..." + tail).decode("utf-8", "replace")


type Check = Callable[[Any, str], Errors]


def listed(items: list[Any], path: str, most: int | None, check: Check, *, size_covered: bool = True) -> Errors:
    """Check every item of a list. If it has more than ``most`` items, report only that.

    ``size_covered`` means that a declared rule checks the size too.
    """
    if most is not None and len(items) > most:
        error = too_many(path, len(items), most)
        return covered([error]) if size_covered else [error]
    return [error for index, item in enumerate(items) for error in check(item, f"{path}[{index}]")]


def repeated(items: Iterable[Any], path: str, *, by_rule: bool = True) -> Errors:
    """Return an error for each duplicate item. ``by_rule`` means that a declared rule checks this too."""
    seen: set[Any] = set()
    errors: list[FieldError] = []
    for index, item in enumerate(items):
        if item in seen:
            errors.append(duplicate(f"{path}[{index}]", item))
        seen.add(item)
    return covered(errors) if by_rule else errors


def unique(items: list[JsonObject], path: str, most: int | None, check: Check, key: str = "name") -> Errors:
    """Check a list of objects as ``listed`` does, and that no two have the same ``key``."""
    if most is not None and len(items) > most:
        return covered([too_many(path, len(items), most)])
    return listed(items, path, most=None, check=check) + repeated((item.get(key, "") for item in items), path)


def unique_texts(items: list[str], path: str, most: int, check: Check) -> Errors:
    """Check a list of strings as ``listed`` does, and that none occurs twice."""
    if len(items) > most:
        return covered([too_many(path, len(items), most)])
    return listed(items, path, most=None, check=check) + repeated(items, path)
