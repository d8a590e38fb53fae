"""Loads what plugins add to ``dragoman sandbox``: kinds, settings, objects and pod admission.

In a cluster, these come from the plugin's part of the Helm chart. An entry point of the group ``dragoman.sandbox``
names a module that has any of the names in the testkit's README.
"""

import functools
from collections.abc import Mapping
from importlib.metadata import entry_points
from typing import Any

from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_testkit.sandbox.apiserver.resources import Resource


@functools.cache
def _provided(name: str) -> Mapping[str, Any]:
    """Return the value of a name in each extension that has it, by the extension's module."""
    entries = sorted(entry_points(group="dragoman.sandbox"), key=lambda entry: entry.name)
    modules = {entry.value: entry.load() for entry in entries}
    return {path: getattr(module, name) for path, module in modules.items() if hasattr(module, name)}


def kinds() -> dict[Resource, tuple[str, ...]]:
    """Return the kinds to serve, each with its short names. Raises ``DragomanError``."""
    short_names_by_kind = {}
    for module, entries in _provided("KINDS").items():
        try:
            for entry in entries:
                fields = dict(entry)
                short_names = fields.pop("short_names", ())
                short_names_by_kind[Resource(**fields)] = tuple(short_names)
        except (TypeError, ValueError) as error:
            raise DragomanError(
                f"{module}.KINDS must be a list of mappings with group, version, kind and plural, and optionally "
                f"namespaced, status and short_names: {error}"
            ) from error
    return short_names_by_kind


def default_settings() -> list[JsonObject]:
    """Return the defaults that go below the sandbox's settings."""
    return list(_provided("SETTINGS").values())


def objects(settings: JsonObject) -> list[JsonObject]:
    """Return the objects to create when the sandbox starts."""
    return [obj for function in _provided("objects").values() for obj in function(settings)]


def admit_pod(settings: JsonObject, pod: JsonObject) -> JsonObject:
    """Pass a new pod through all extensions. Raises ``DragomanError``."""
    for admit in _provided("admit_pod").values():
        pod = admit(pod, settings)
    return pod
