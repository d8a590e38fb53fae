"""Validate binding conditions and ``skipNodeOperations``, which appear both in slices and in allocation results.

A device's ``bindingConditions`` must all be true before the scheduler binds the pod to its node. If one of its
``bindingFailureConditions`` becomes true, the scheduler gives up.
"""

from typing import Final

from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.validation import formats
from dragoman_allocator.validation.errors import Errors, invalid

MOST_CONDITIONS: Final = 4
_CONDITIONS: Final = "bindingConditions"
_FAILURES: Final = "bindingFailureConditions"
_NOT_ALONE: Final = "NodePrepareResources cannot be skipped unless NodeUnprepareResources is also skipped"


def binding(value: JsonObject, path: str) -> Errors:
    """Check the binding conditions and the failure conditions: both or neither are set, and no entry occurs twice."""
    conditions, failure_conditions = value.get(_CONDITIONS, []), value.get(_FAILURES, [])
    errors: Errors = []
    for name, entries in ((_CONDITIONS, conditions), (_FAILURES, failure_conditions)):
        # Check the list's length and each entry's format.
        errors += formats.listed(entries, f"{path}.{name}", MOST_CONDITIONS, formats.label_key)
        # ``by_rule=False``: none of the rules that Kubernetes generates from its API types reports these duplicates.
        errors += formats.repeated(entries, f"{path}.{name}", by_rule=False)
    errors += [
        invalid(f"{path}.{_FAILURES}[{index}]", condition, f"{_FAILURES} must not overlap with {_CONDITIONS}")
        for index, condition in enumerate(failure_conditions)
        if condition in conditions
    ]

    if failure_conditions and not conditions:
        errors.append(invalid(f"{path}.{_CONDITIONS}", conditions, f"{_CONDITIONS} are required to use {_FAILURES}"))
    if conditions and not failure_conditions:
        text = f"{_FAILURES} are required to use {_CONDITIONS}"
        errors.append(invalid(f"{path}.{_FAILURES}", failure_conditions, text))
    return errors


def node_operations(value: JsonObject, path: str) -> Errors:
    """Check what the kubelet is told to skip (1.37, DRAOptionalNodeOperations)."""
    skipped = value.get("skipNodeOperations", [])
    skips_unprepare = "NodeUnprepareResources" in skipped or "*" in skipped
    if "NodePrepareResources" in skipped and not skips_unprepare:
        return [invalid(f"{path}.skipNodeOperations", skipped, _NOT_ALONE)]
    return []
