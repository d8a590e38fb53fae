"""Finds objects in a manifest whose kind, and so whose structure, is unknown."""

from collections.abc import Iterator
from typing import Any

from dragoman_hookspecs import JsonObject


def nested_objects(value: Any, path: str = "") -> Iterator[tuple[str, JsonObject]]:
    """Yield the JSON objects at any depth, each with its path. A path is "" or ends in a dot: ``spec.ports[0].``."""
    if isinstance(value, dict):
        yield path, value
        for key, child in value.items():
            if key != "managedFields":  # The API server's record of who wrote each field repeats their names.
                yield from nested_objects(child, f"{path}{key}.")
    elif isinstance(value, list):
        for index, child in enumerate(value):
            yield from nested_objects(child, f"{path[:-1]}[{index}].")
