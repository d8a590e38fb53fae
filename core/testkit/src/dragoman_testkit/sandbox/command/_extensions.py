"""Loads what plugins add to ``dragoman sandbox``: kinds, settings and pod admission.

In a cluster, these come from the plugin's part of the Helm chart.
"""

from __future__ import annotations

import functools
from collections.abc import Mapping, Sequence
from importlib.metadata import entry_points
from typing import Any, Protocol

from dragoman_hookspecs import JsonObject


class Extension(Protocol):
    """The module that an entry point of the group ``dragoman.sandbox`` names."""

    KINDS: Sequence[Mapping[str, Any]]
    """Each has ``group``, ``version``, ``kind`` and ``plural``, and may have ``namespaced`` and ``short_names``."""
    SETTINGS: JsonObject
    """Defaults below the sandbox's settings."""

    def admit_pod(self, pod: JsonObject, settings: JsonObject) -> JsonObject:
        """Return the pod to store, without changing the argument. Raises ``DragomanError`` to refuse it."""


@functools.cache
def installed() -> Sequence[Extension]:
    """Return the extensions of the installed plugins."""
    return [entry.load() for entry in sorted(entry_points(group="dragoman.sandbox"), key=lambda entry: entry.name)]


def objects(settings: JsonObject) -> list[JsonObject]:
    """Return the objects to create when the sandbox starts. An extension need not have the function ``objects``."""
    created: list[JsonObject] = []
    for extension in installed():
        if hasattr(extension, "objects"):
            created += extension.objects(settings)
    return created


def admit_pod(settings: JsonObject, pod: JsonObject) -> JsonObject:
    """Pass a new pod through all extensions. Raises ``DragomanError``."""
    for extension in installed():
        pod = extension.admit_pod(pod, settings)
    return pod
