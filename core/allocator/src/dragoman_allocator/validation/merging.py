"""Merge the errors of the handwritten and of the declared rules into the API server's answer (KEP-5073).

Many rules exist in both forms. The declared error then replaces the handwritten one, if that is marked as ``covered``
and both have the same type, path and origin.
"""

from __future__ import annotations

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
    """Return the errors that the API server answers, sorted; each message of a rule written by hand comes once."""
    replacing = {
        (one.type, path, one.origin) for one in declared if one.declared for path in (one.field, _normal(one.field))
    }
    once = {str(one): one for one in reversed(list(by_hand))}.values()
    kept = [one for one in once if not (one.covered and _is_replaced(one, replacing))]
    return sorted([*kept, *declared], key=lambda one: (one.field, one.type, one.detail, str(one.bad_value)))


def _is_replaced(one: FieldError, replacing: set[tuple[str, str, str]]) -> bool:
    if one.type == INVALID and not one.origin:
        return False
    return (one.type, one.field, one.origin) in replacing


def _normal(path: str) -> str:
    """Return the v1 form of a path."""
    for pattern, replacement in _RULES:
        normal = pattern.sub(replacement, path)
        if normal != path:
            return normal
    return path
