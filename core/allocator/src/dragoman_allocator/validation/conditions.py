"""Validate a list of status conditions (``metav1.Condition``) by the API server's handwritten rules.

Kubernetes also has *declared* rules, generated from tags on its API types. ``covered`` marks an error that is dropped
if a declared rule reports it too. An error's *origin* is the name of that rule. A function of ``names`` returns what is
wrong with a name, and ``complaints`` turns those texts into errors.
"""

from typing import Final

from dragoman_allocator import names
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation.errors import (
    Errors,
    complaints,
    covered,
    duplicate,
    invalid,
    not_supported,
    required,
    too_long,
)

REASON_SIZE: Final = 1024
MESSAGE_SIZE: Final = 32 * 1024
_STATUSES: Final = ("False", "True", "Unknown")


def check(conditions: list[JsonObject], path: str) -> Errors:
    """Check each condition, and that no two have the same type."""
    errors: Errors = []
    seen: set[str] = set()
    for index, condition in enumerate(conditions):
        kind = condition.get("type", "")
        if kind in seen:
            errors += covered([duplicate(f"{path}[{index}]", kind)])
        seen.add(kind)
        errors += _condition(condition, f"{path}[{index}]")
    return errors


def _condition(condition: JsonObject, path: str) -> Errors:
    kind, status = condition.get("type", ""), condition.get("status", "")
    if kind:
        errors = complaints(f"{path}.type", kind, names.label_key(kind), origin="format=k8s-label-key")
    else:
        errors = covered([required(f"{path}.type", "is required")])

    if not status:
        errors += covered([required(f"{path}.status")])
    elif status not in _STATUSES:
        errors += covered([not_supported(f"{path}.status", status, _STATUSES)])

    if condition.get("observedGeneration", 0) < 0:
        text = "must be greater than or equal to zero"
        error = invalid(f"{path}.observedGeneration", condition["observedGeneration"], text)
        errors += covered([error], origin="minimum")
    if not condition.get("lastTransitionTime"):
        errors += covered([required(f"{path}.lastTransitionTime")])
    errors += _reason(condition.get("reason", ""), f"{path}.reason")
    if names.size(condition.get("message", "")) > MESSAGE_SIZE:
        errors.append(too_long(f"{path}.message", MESSAGE_SIZE))
    return errors


def _reason(reason: str, path: str) -> Errors:
    if not reason:
        return covered([required(path)])
    errors = complaints(path, reason, names.reason(reason))
    if names.size(reason) > REASON_SIZE:
        errors.append(too_long(path, REASON_SIZE))
    return errors
