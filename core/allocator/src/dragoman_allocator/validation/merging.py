"""Merge the errors of the handwritten and of the declared rules into the API server's answer (KEP-5073).

*Handwritten* rules are those that Kubernetes has as Go code; *declared* ones are generated from tags on its API types.
Many rules exist in both forms. The declared error then replaces the handwritten one, if the handwritten error is marked
as ``covered`` and both have the same type, path and *origin*, which is the name of the rule.
"""

import re
from collections.abc import Iterable
from typing import Final

from dragoman_allocator.validation.errors import INVALID, Errors, FieldError

_OF_REQUEST: Final = "deviceClassName|selectors|allocationMode|count|adminAccess|tolerations|derivedAttributes"
_RULES: Final = (
    (re.compile(rf"spec\.devices\.requests\[(\d+)\]\.({_OF_REQUEST})"), r"spec.devices.requests[\1].exactly.\2"),
    (re.compile(r"spec\.devices\[(\d+)\]\.basic\."), r"spec.devices[\1]."),
)
"""Rewrites from the paths of v1beta1 to those of v1, which the errors of handwritten rules always have."""


def merged(by_hand: Iterable[FieldError], declared: Errors) -> Errors:
    """Return the errors that the API server reports, sorted. Each handwritten message appears only once."""
    replacing: set[tuple[str, str, str]] = set()
    for error in declared:
        if error.declared:
            replacing.add((error.type, error.field, error.origin))
            replacing.add((error.type, _normal(error.field), error.origin))

    # Reversed, so that the first of several errors with the same message is kept.
    distinct = {str(error): error for error in reversed(list(by_hand))}.values()
    kept = [error for error in distinct if not (error.covered and _is_replaced(error, replacing))]
    return sorted([*kept, *declared], key=lambda error: (error.field, error.type, error.detail, str(error.bad_value)))


def _is_replaced(error: FieldError, replacing: set[tuple[str, str, str]]) -> bool:
    # Many different rules report "Invalid value", so without an origin such an error has no known counterpart.
    if error.type == INVALID and not error.origin:
        return False
    return (error.type, error.field, error.origin) in replacing


def _normal(path: str) -> str:
    """Return the v1 form of a path."""
    for pattern, replacement in _RULES:
        normal = pattern.sub(replacement, path)
        if normal != path:
            return normal
    return path
