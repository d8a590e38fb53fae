"""Checks of name formats, lengths and ranges, for the validation rules that Kubernetes generates from its API types.

Each check takes a value and its path, and returns the errors. An error's *origin*, its last argument here, is the name
of the rule that found it. Messages and origins are those of ``k8s.io/apimachinery/pkg/api/validate``. A function of
``names`` returns what is wrong with a name, and ``complaints`` turns those texts into errors.
"""

import re
from collections.abc import Callable
from dataclasses import replace
from typing import Final

from dragoman_allocator import names
from dragoman_allocator.quantity import Quantity
from dragoman_allocator.validation.errors import Errors, complaints, invalid, not_supported, too_long
from dragoman_allocator.validation.formats import CASELESS, LABEL_KEY, LONG, MANY_SLASHES, POOL, QUALIFIED, SHORT, UUID

_EXTENDED: Final = "format=k8s-extended-resource-name"
_UUID: Final = re.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")

type Check = Callable[[str, str], Errors]


def short(value: str, path: str) -> Errors:
    """Check the format ``k8s-short-name``: a DNS label."""
    return complaints(path, value, names.label(value, names.BYTES), SHORT)


def long(value: str, path: str) -> Errors:
    """Check the format ``k8s-long-name``: a DNS subdomain."""
    return complaints(path, value, names.subdomain(value, names.BYTES), LONG)


def caseless(value: str, path: str) -> Errors:
    """Check the format ``k8s-long-name-caseless``: a DNS subdomain that may have upper case letters."""
    return complaints(path, value, names.subdomain_of_any_case(value), CASELESS)


def label_key(value: str, path: str) -> Errors:
    """Check the format ``k8s-label-key``."""
    return complaints(path, value, names.label_key(value), LABEL_KEY)


def uuid(value: str, path: str) -> Errors:
    """Check the format ``k8s-uuid``."""
    is_uuid = _UUID.fullmatch(value)
    return [] if is_uuid else [invalid(path, value, "must be a lowercase UUID in 8-4-4-4-12 format", UUID)]


def pool(value: str, path: str) -> Errors:
    """Check the format ``k8s-resource-pool-name``: DNS subdomains joined by slashes."""
    errors = [too_long(path, names.POOL_LENGTH, POOL)] if names.size(value) > names.POOL_LENGTH else []
    for index, part in enumerate(value.split("/")):
        if part:
            texts = [f"segment {index}: {text}" for text in names.subdomain(part, names.BYTES)]
            errors += complaints(path, part, texts, POOL)
        else:
            errors.append(invalid(path, value, f"segment {index}: must not be empty", POOL))
    return errors


def extended_resource(value: str, path: str) -> Errors:
    """Check the format ``k8s-extended-resource-name``, such as ``example.com/nic``."""
    texts: list[str] = []
    if "/" not in value:
        texts.append("a name must be a domain-prefixed path, such as 'example.com/my-prop'")
    elif "kubernetes.io/" in value:
        texts.append('must not have "kubernetes.io/" domain')
    if value.startswith("requests."):
        texts.append('must not have "requests." prefix')
    # The name must stay valid with the prefix "requests.", which it gets in a ResourceQuota.
    return complaints(path, value, [*texts, *names.label_key(f"requests.{value}")], _EXTENDED)


def qualified(value: str, path: str) -> Errors:
    """Check the format ``k8s-resource-fully-qualified-name``: ``domain/name``. Two or more slashes pass unchecked."""
    errors = [] if value.count("/") > 1 else _parts(value, path)
    if "/" not in value:
        text = "a fully qualified name must be a domain and a name separated by a slash"
        errors.append(invalid(path, value, text))
    return [replace(error, origin=QUALIFIED) for error in errors]


def qualified_since_1_38(value: str, path: str) -> Errors:
    """Check as ``qualified`` does, but reject more than one slash, as 1.38 does."""
    return [invalid(path, value, MANY_SLASHES, QUALIFIED)] if value.count("/") > 1 else qualified(value, path)


def not_negative(value: Quantity, path: str) -> Errors:
    """Refuse a quantity below zero."""
    return [invalid(path, value.text, "must be greater than or equal to 0", "minimum")] if value.sign < 0 else []


def not_false(value: object, path: str) -> Errors:
    """Refuse ``false`` where a field may only be true or absent."""
    return [] if value else [invalid(path, value, "must not be equal to false", "neq")]


def _parts(value: str, path: str) -> Errors:
    domain, slash, name = value.partition("/")
    if not slash:
        return _identifier(value, path)

    errors: Errors = []
    if not domain:
        errors.append(invalid(path, "", "prefix must not be empty"))
    elif names.size(domain) > names.DRIVER_LENGTH:
        errors.append(too_long(path, names.DRIVER_LENGTH))
    if domain:
        errors += complaints(path, domain, [f"prefix: {text}" for text in names.subdomain(domain, names.BYTES)])
    return errors + (_identifier(name, path) if name else [invalid(path, "", "name must not be empty")])


def _identifier(value: str, path: str) -> Errors:
    errors = [too_long(path, names.IDENTIFIER_LENGTH)] if names.size(value) > names.IDENTIFIER_LENGTH else []
    return errors + complaints(path, value, names.identifier(value))


def at_most(limit: int) -> Check:
    """Return a check that a string has at most ``limit`` characters."""

    def check(value: str, path: str) -> Errors:
        return [too_long(path, limit, "maxLength", "characters")] if len(value) > limit else []

    return check


def bytes_at_most(limit: int) -> Check:
    """Return a check that a string has at most ``limit`` bytes."""

    def check(value: str, path: str) -> Errors:
        return [too_long(path, limit, "maxBytes")] if names.size(value) > limit else []

    return check


def one_of(values: tuple[str, ...]) -> Check:
    """Return a check that a string is one of ``values``."""

    def check(value: str, path: str) -> Errors:
        return [] if value in values else [not_supported(path, value, values)]

    return check


def at_least(limit: int) -> Callable[[int, str], Errors]:
    """Return a check that a number is at least ``limit``."""

    def check(value: int, path: str) -> Errors:
        text = f"must be greater than or equal to {limit}"
        return [invalid(path, value, text, "minimum")] if value < limit else []

    return check


def number_at_most(limit: int) -> Callable[[int, str], Errors]:
    """Return a check that a number is at most ``limit``."""

    def check(value: int, path: str) -> Errors:
        text = f"must be less than or equal to {limit}"
        return [invalid(path, value, text, "maximum")] if value > limit else []

    return check
