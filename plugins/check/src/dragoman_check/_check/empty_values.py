"""Finds the empty values among the chart's own values that allow a tenant more than a value would."""

from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_hookspecs import Fault, JsonObject
from dragoman_kit import schema
from dragoman_kit.json_access import object_at

_CLASS_VALUES: Final = ("pool", "selectors", "parameters")
_SWITCHES: Final = (
    "admission.enabled",
    "admission.actions",
    "admission.unknownParameters",
)
"""The chart's values that are off, or less strict, once Helm has removed them for a null."""


def in_chart_values(values: JsonObject) -> Iterator[Fault]:
    """Yield the errors in the chart's own values. Its settings and its classes' parameters are checked as such."""
    paths: list[Sequence[str]] = [switch.split(".") for switch in _SWITCHES]
    paths += [("deviceClasses", name, key) for name in object_at(values, "deviceClasses") for key in _CLASS_VALUES]
    for *parents, key in paths:
        parent = object_at(values, *parents)
        if key in parent and parent[key] in (None, "", []):
            yield schema.empty_error(schema.dotted((*parents, key)), parent[key])
