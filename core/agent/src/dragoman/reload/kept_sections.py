"""Lets a user remove a plugin's section from the settings, even if the plugin cannot run without one.

A *section* is one plugin's part of the settings, and is known by its path, such as ``deviceManagerConfigs.macvlan``.
If it is removed, the plugin is disabled, and runs with the section that it had, so that its devices can still be freed.

In a ``Sections`` object, ``configured`` returns what the settings have now, and ``kept`` overrides that with old
sections.
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from dragoman.plugins import PluginSet, Sections
from dragoman.plugins.sections import section_path
from dragoman.settings import Settings


@dataclass(frozen=True, slots=True)
class KeptSections:
    """The plugins' last working sections, by their path in the settings."""

    working: Mapping[str, Any] = field(default_factory=dict)
    """The section with which each plugin runs."""
    removed: Mapping[str, Any] = field(default_factory=dict)
    """For each removed section, what the settings now have in its place. That may be nothing, or what a lower layer of
    the settings has. The section counts as removed until that changes."""

    @classmethod
    def of(cls, plugins: PluginSet, sections: Sections) -> KeptSections:
        """Record the sections with which the plugins now run."""
        paths = [section_path(plugin.descriptor) for plugin in plugins]
        return cls(
            working={path: sections.kept.get(path, sections.configured(path)) for path in paths},
            removed={path: sections.configured(path) for path in paths if path in sections.kept},
        )

    def sections(self, settings: Settings, removing: Iterable[str] = ()) -> Sections:
        """Return the plugins' sections. Those that are still removed, or are in ``removing``, keep their old value."""
        sections = Sections.of(settings)
        still_removed = [path for path, remainder in self.removed.items() if sections.configured(path) == remainder]
        return replace(
            sections, kept={path: self.working[path] for path in (*still_removed, *removing) if path in self.working}
        )

    def without_unused(self, in_use: Collection[str]) -> KeptSections:
        """Forget the removed sections of the plugins that have nothing left to free."""
        unused = self.removed.keys() - set(in_use)
        return KeptSections(
            working={path: section for path, section in self.working.items() if path not in unused},
            removed={path: section for path, section in self.removed.items() if path not in unused},
        )
