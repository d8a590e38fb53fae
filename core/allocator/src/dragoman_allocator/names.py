"""Check names by the rules of the Kubernetes API. Most checks return a tuple of errors, empty for a valid name.

The messages match the ``detail`` of the API server's field errors. Lengths count UTF-8 bytes. The server's handwritten
rules call them characters and its declarative rules bytes; ``unit`` chooses the word.
"""

import re
from functools import lru_cache
from typing import Final

LABEL_LENGTH: Final = 63
SUBDOMAIN_LENGTH: Final = 253
DRIVER_LENGTH: Final = 63
IDENTIFIER_LENGTH: Final = 32
POOL_LENGTH: Final = 253
CHARACTERS: Final = "characters"
BYTES: Final = "bytes"

_LABEL: Final = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
_SUBDOMAIN: Final = rf"{_LABEL}(\.{_LABEL})*"
_SUBDOMAIN_OF_ANY_CASE: Final = _SUBDOMAIN.replace("a-z", "a-zA-Z\u017f\u212a")
"""``_SUBDOMAIN`` ignoring case, as the server matches it: the long s and the Kelvin sign also fold to letters."""
_IDENTIFIER: Final = "[A-Za-z_][A-Za-z0-9_]*"
_KEY: Final = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]"
_REASON: Final = "[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?"

_SUBDOMAIN_RULE: Final = (
    "subdomain must consist of {} characters, '-' or '.', and must start and end with an alphanumeric character"
)
_KEY_RULE: Final = (
    "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character"
)

type Complaints = tuple[str, ...]
"""The messages of the rules that a name breaks."""


def size(text: str) -> int:
    """Return the length in bytes of UTF-8; lone surrogates count three."""
    return len(text.encode("utf-8", "surrogatepass"))


def lowered(text: str) -> str:
    """Return the text in lower case, letter by letter as the server does: a capital I with a dot becomes one letter."""
    return text.replace("\u0130", "i").lower()


def _too_long(text: str, limit: int, unit: str = BYTES) -> Complaints:
    return (f"must be no more than {limit} {unit}",) if size(text) > limit else ()


def _regex(rule: str, pattern: str, *examples: str) -> str:
    """Return the server's message for a name that does not match ``pattern``."""
    # The odd comma before "or" is in the server's message too.
    example_text = " or ".join(f"'{example}', " for example in examples)
    return f"{rule} (e.g. {example_text}regex used for validation is '{pattern}')"


def _matches(pattern: str, text: str) -> bool:
    return re.fullmatch(pattern, text, re.ASCII) is not None


@lru_cache(maxsize=4096)
def label(name: str, unit: str = CHARACTERS) -> Complaints:
    """Check an RFC 1123 label: devices, counter sets, counters, requests."""
    errors = _too_long(name, LABEL_LENGTH, unit)
    if _matches(_LABEL, name):
        return errors
    if _matches(_SUBDOMAIN, name):
        return (*errors, "must not contain dots")
    rule = (
        "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', "
        "and must start and end with an alphanumeric character"
    )
    return (*errors, _regex(rule, _LABEL, "my-name", "123-abc"))


@lru_cache(maxsize=4096)
def subdomain(name: str, unit: str = CHARACTERS) -> Complaints:
    """Check an RFC 1123 subdomain: classes, nodes, names of most objects."""
    errors = _too_long(name, SUBDOMAIN_LENGTH, unit)
    if _matches(_SUBDOMAIN, name):
        return errors
    rule = "a lowercase RFC 1123 " + _SUBDOMAIN_RULE.format("lower case alphanumeric")
    return (*errors, _regex(rule, _SUBDOMAIN, "example.com"))


@lru_cache(maxsize=1024)
def subdomain_of_any_case(name: str) -> Complaints:
    """Check an RFC 1123 subdomain that may have upper case letters: drivers."""
    errors = _too_long(name, SUBDOMAIN_LENGTH)
    if _matches(_SUBDOMAIN_OF_ANY_CASE, name):
        return errors
    rule = "an RFC 1123 " + _SUBDOMAIN_RULE.format("alphanumeric")
    return (*errors, _regex(rule, _SUBDOMAIN, "Example.com"))


@lru_cache(maxsize=4096)
def identifier(name: str) -> Complaints:
    """Check the form of a C identifier, without its length."""
    if _matches(_IDENTIFIER, name):
        return ()
    rule = (
        "a valid C identifier must start with alphabetic character or '_', "
        "followed by a string of alphanumeric characters or '_'"
    )
    return (_regex(rule, _IDENTIFIER, "my_name", "MY_NAME", "MyName"),)


@lru_cache(maxsize=4096)
def label_key(name: str) -> Complaints:
    """Check a label key such as ``example.com/kind``: taint keys, binding conditions, condition types, finalizers."""
    examples = ("MyName", "my.name", "123-abc")
    prefix, slash, rest = name.partition("/")
    if "/" in rest:
        rule = _regex("a valid label key " + _KEY_RULE, _KEY, *examples)
        return (f"{rule} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')",)

    errors: Complaints = ()
    if slash:
        prefix_errors = subdomain(prefix, BYTES) if prefix else ("must be non-empty",)
        errors = tuple(f"prefix part {text}" for text in prefix_errors)

    key = rest if slash else name
    if not key:
        errors = (*errors, "name part must be non-empty")
    errors = (*errors, *(f"name part {text}" for text in _too_long(key, LABEL_LENGTH)))
    if _matches(_KEY, key):
        return errors
    return (*errors, "name part " + _regex(_KEY_RULE, _KEY, *examples))


@lru_cache(maxsize=4096)
def label_value(value: str) -> Complaints:
    """Check a label value, which may be empty: taint and toleration values."""
    errors = _too_long(value, LABEL_LENGTH)
    pattern = f"({_KEY})?"
    if _matches(pattern, value):
        return errors
    rule = (
        "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', "
        "and must start and end with an alphanumeric character"
    )
    return (*errors, _regex(rule, pattern, "MyValue", "my_value", "12345"))


def reason(text: str) -> Complaints:
    """Check the reason of a condition, without its length."""
    if _matches(_REASON, text):
        return ()
    rule = (
        "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric "
        "characters or '_,:', and must end with an alphanumeric character or '_'"
    )
    return (_regex(rule, _REASON, "my_name", "MY_NAME", "MyName", "ReasonA,ReasonB", "ReasonA:ReasonB"),)


def path_segment(name: str, *, whole: bool = True) -> Complaints:
    """Check that a name is a valid URL path segment, or a prefix of one if ``whole`` is false."""
    if whole and name in (".", ".."):
        return (f"may not be '{name}'",)
    return tuple(f"may not contain '{part}'" for part in ("/", "%") if part in name)


def extended_resource(name: str) -> bool:
    """Return whether the name is a valid extended resource: a label key with a domain other than kubernetes.io."""
    if "/" not in name or "kubernetes.io/" in name or name.startswith("requests."):
        return False
    # The name must stay a valid key with the prefix that a ResourceQuota puts before it.
    errors = label_key(f"requests.{name}")
    return not errors


def node_allocatable(name: str) -> bool:
    """Return whether devices may add to or take from this resource of a node (KEP-5517)."""
    return name in ("cpu", "memory") or name.startswith("hugepages-")
