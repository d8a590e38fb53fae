"""Names the package of a standard plugin in messages about its absence."""

from dragoman.standard.plugins import PACKAGES

INSTALL_OR_UNBLOCK = "install the plugin where the agent runs, or remove it from blockedPlugins"


def package_note(place: str, name: str) -> str:
    """Return a remark to append, or "" for a third-party plugin. ``place`` is the key under which users name it."""
    package = PACKAGES.get(f"{place}.{name}")
    return f" (the plugin is in the package {package})" if package else ""


def no_plugin_for(place: str, name: str) -> str:
    """Return the message for a plugin that is not loaded."""
    return f"the node has no plugin for {name}, or blocks it{package_note(place, name)}"
