"""Names the package of a standard plugin in messages about its absence."""

from __future__ import annotations

from dragoman.model.standard_plugins import PACKAGES


def package_note(place: str, name: str) -> str:
    """Return a remark to append, or "" for a third-party plugin. ``place`` is the key under which users name it."""
    package = PACKAGES.get(f"{place}.{name}")
    return f" (the plugin is in the package {package})" if package else ""
