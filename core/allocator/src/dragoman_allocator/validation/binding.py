"""Validate binding conditions and ``skipNodeOperations``, which appear both in slices and in allocation results.

A device's ``bindingConditions`` must all be true before the scheduler binds the pod to its node. If one of its
``bindingFailureConditions`` becomes true, the scheduler gives up.
"""

from __future__ import annotations

from typing import Final

from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation import formats
from dragoman_allocator.validation.errors import Errors, invalid

MOST_CONDITIONS: Final = 4
_BEFORE: Final = "bindingConditions"
_FAILED: Final = "bindingFailureConditions"
_NOT_ALONE: Final = "NodePrepareResources cannot be skipped unless NodeUnprepareResources is also skipped"


def binding(value: JsonObject, path: str) -> Errors:
    """Check the binding conditions and the failure conditions: both or neither are set, and no entry occurs twice."""
    conditions, failure_conditions = value.get(_BEFORE, []), value.get(_FAILED, [])
    errors: Errors = []
    for name, entries in ((_BEFORE, conditions), (_FAILED, failure_conditions)):
        # Check the list's length and each entry's format, then look for duplicates, which no declared rule does.
        errors += formats.listed(entries, f"{path}.{name}", MOST_CONDITIONS, formats.label_key)
        errors += formats.repeated(entries, f"{path}.{name}", by_rule=False)
    errors += [
        invalid(f"{path}.{_FAILED}[{index}]", condition, f"{_FAILED} must not overlap with {_BEFORE}")
        for index, condition in enumerate(failure_conditions)
        if condition in conditions
    ]

    if failure_conditions and not conditions:
        errors.append(invalid(f"{path}.{_BEFORE}", conditions, f"{_BEFORE} are required to use {_FAILED}"))
    if conditions and not failure_conditions:
        errors.append(invalid(f"{path}.{_FAILED}", failure_conditions, f"{_FAILED} are required to use {_BEFORE}"))
    return errors


def node_operations(value: JsonObject, path: str) -> Errors:
    """Check what the kubelet is told to skip (1.37, DRAOptionalNodeOperations)."""
    skipped = value.get("skipNodeOperations", [])
    if "NodePrepareResources" in skipped and not {"NodeUnprepareResources", "*"} & {*skipped}:
        return [invalid(f"{path}.skipNodeOperations", skipped, _NOT_ALONE)]
    return []
