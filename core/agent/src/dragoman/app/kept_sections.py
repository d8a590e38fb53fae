"""Lets a user remove a plugin's section from the settings, even if the plugin cannot run without one.

The plugin is then disabled, and runs with the section that it had, so that its devices can still be freed.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from dragoman.app import wiring
from dragoman.config import Settings
from dragoman.plugins import PluginSet, Sections
from dragoman.plugins.sections import section_path


@dataclass(frozen=True, slots=True)
class KeptSections:
    """The plugins' last working sections, by their path in the settings."""

    working: Mapping[str, Any] = field(default_factory=dict)
    """The section with which each plugin runs."""
    removed: Mapping[str, Any] = field(default_factory=dict)
    """For each removed section, what the settings now have in its place."""

    @classmethod
    def of(cls, plugins: PluginSet, sections: Sections) -> KeptSections:
        """Record the sections with which the plugins now run."""
        paths = [section_path(plugin.descriptor) for plugin in plugins]
        return cls(
            {path: sections.kept.get(path, sections.configured(path)) for path in paths},
            {path: sections.configured(path) for path in paths if path in sections.kept},
        )

    def sections(self, settings: Settings, removing: Iterable[str] = ()) -> Sections:
        """Return the plugins' sections. Those that are still removed, or are in ``removing``, keep their old value."""
        sections = wiring.sections(settings)
        still_removed = [path for path, remainder in self.removed.items() if sections.configured(path) == remainder]
        return replace(
            sections, kept={path: self.working[path] for path in (*still_removed, *removing) if path in self.working}
        )

    def without_unused(self, in_use: Collection[str]) -> KeptSections:
        """Forget the removed sections of the plugins that have nothing left to free."""
        unused = self.removed.keys() - set(in_use)
        return KeptSections(
            {path: section for path, section in self.working.items() if path not in unused},
            {path: section for path, section in self.removed.items() if path not in unused},
        )
