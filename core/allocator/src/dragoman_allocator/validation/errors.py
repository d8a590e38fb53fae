"""``FieldError``, which every validation rule returns, and a constructor for each type of error.

Types and wording are those of ``k8s.io/apimachinery/pkg/util/validation/field``.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from dataclasses import field as member
from typing import Any, Final

NOT_FOUND: Final = "FieldValueNotFound"
REQUIRED: Final = "FieldValueRequired"
DUPLICATE: Final = "FieldValueDuplicate"
INVALID: Final = "FieldValueInvalid"
NOT_SUPPORTED: Final = "FieldValueNotSupported"
FORBIDDEN: Final = "FieldValueForbidden"
TOO_LONG: Final = "FieldValueTooLong"
TOO_MANY: Final = "FieldValueTooMany"
INTERNAL: Final = "InternalError"

IMMUTABLE: Final = "field is immutable"
NOT_NEGATIVE: Final = "must be greater than or equal to 0"

WORDS: Final = {
    NOT_FOUND: "Not found",
    REQUIRED: "Required value",
    DUPLICATE: "Duplicate value",
    INVALID: "Invalid value",
    NOT_SUPPORTED: "Unsupported value",
    FORBIDDEN: "Forbidden",
    TOO_LONG: "Too long",
    TOO_MANY: "Too many",
    INTERNAL: "Internal error",
}
"""How a message to people names each type; ``type`` itself is what ``Status.details.causes[].reason`` holds."""


@dataclass(frozen=True, slots=True)
class FieldError:
    """What is wrong with one field.

    Kubernetes has *handwritten* rules, as Go code, and *declared* rules, generated from tags on its API types
    (KEP-5073). Where both report the same problem, only the declared error is kept. The last three attributes only
    serve to find such pairs, and are not part of the API server's answer.
    """

    field: str
    """The field's path, such as ``spec.devices[0].attributes[a-b]``."""
    type: str
    """One of this module's constants, such as ``INVALID``."""
    detail: str = ""
    bad_value: Any = ""
    origin: str = member(default="", compare=False)
    """The name of the rule, such as ``maxItems``, which a handwritten error and its declared counterpart share."""
    covered: bool = member(default=False, compare=False)
    """Whether this is a handwritten error that a declared one may replace."""
    declared: bool = member(default=False, compare=False)
    """Whether this is a declared error that replaces its handwritten counterpart."""

    def __str__(self) -> str:
        return f"{self.field}: {self.message}"

    @property
    def message(self) -> str:
        """The error without its path."""
        shown = "" if self.type in _WITHOUT_VALUE else f": {_shown(self.bad_value)}"
        return f"{WORDS[self.type]}{shown}" + (f": {self.detail}" if self.detail else "")


_WITHOUT_VALUE: Final = frozenset({REQUIRED, FORBIDDEN, TOO_LONG, INTERNAL})

type Errors = list[FieldError]


def _shown(value: Any) -> str:
    if isinstance(value, bool):
        return str(value).lower()
    return f'"{value}"' if isinstance(value, str) else str(value)


def required(path: str, detail: str = "") -> FieldError:
    """Return the error of a missing value."""
    return FieldError(path, REQUIRED, detail)


def invalid(path: str, value: Any, detail: str, origin: str = "") -> FieldError:
    """Return the error of a value that a rule refuses."""
    return FieldError(path, INVALID, detail, value, origin)


def forbidden(path: str, detail: str = "") -> FieldError:
    """Return the error for a value that is not allowed here."""
    return FieldError(path, FORBIDDEN, detail)


def duplicate(path: str, value: Any) -> FieldError:
    """Return the error for a duplicate value."""
    return FieldError(path, DUPLICATE, "", value)


def not_found(path: str, value: Any) -> FieldError:
    """Return the error for a dangling reference."""
    return FieldError(path, NOT_FOUND, "", value)


def not_supported(path: str, value: str, supported: Iterable[str]) -> FieldError:
    """Return the error of a value that is not one of the known ones."""
    return FieldError(
        path, NOT_SUPPORTED, "supported values: " + ", ".join(f'"{choice}"' for choice in supported), value
    )


def too_long(path: str, limit: int, origin: str = "", unit: str = "bytes") -> FieldError:
    """Return the error of a text with more than ``limit`` bytes or characters."""
    return FieldError(path, TOO_LONG, f"may not be more than {limit} {unit}", "<value omitted>", origin)


def too_many(path: str, count: int, limit: int, origin: str = "maxItems") -> FieldError:
    """Return the error of a list with more than ``limit`` items."""
    return FieldError(path, TOO_MANY, f"must have at most {limit} items", count, origin)


def covered(errors: Iterable[FieldError], origin: str | None = None) -> Errors:
    """Mark handwritten errors as replaceable by those of a declared rule. ``origin``, if given, names that rule."""
    return [replace(error, covered=True, origin=error.origin if origin is None else origin) for error in errors]


def complaints(path: str, value: Any, texts: Iterable[str], origin: str = "") -> Errors:
    """Return an "Invalid value" error for each message that a check in ``names`` returned."""
    return [invalid(path, value, text, origin) for text in texts]
