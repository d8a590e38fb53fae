"""The plugins' sections of the settings: ``deviceManagerConfigs.<key>`` and ``pluginConfigs.<key>``."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from dragoman.settings import Settings
from dragoman.settings.installed import MANAGER_PART, PLUGIN_PART, section_part
from dragoman.settings.sections import decode_section, is_disabled
from dragoman_hookspecs import Descriptor


@dataclass(frozen=True, slots=True, kw_only=True)
class Sections:
    """The plugins' sections as the settings hold them, not yet decoded.

    A section that is empty (None) means the same as none: the plugin is on, with its defaults.
    """

    managers: Mapping[str, Any] = field(default_factory=dict)
    """The sections of device managers, by settings key."""
    others: Mapping[str, Any] = field(default_factory=dict)
    """The sections of all other plugins, by settings key."""
    kept: Mapping[str, Any] = field(default_factory=dict)
    """By path, sections that were removed from the settings although their plugin cannot run without them. Such a
    plugin keeps its old section, and is disabled."""

    @classmethod
    def of(cls, settings: Settings) -> Sections:
        """Return the parts of the settings that belong to plugins."""
        return cls(managers=settings.device_manager_configs, others=settings.plugin_configs)

    def configured(self, path: str) -> Any:
        """Return the section that the settings have at this path, or None."""
        part, _, key = path.partition(".")
        return (self.managers if part == MANAGER_PART else self.others).get(key)

    def turns_off(self, path: str) -> bool:
        """Return whether the section at this path disables its plugin. This runs none of the plugin's code."""
        section = self.configured(path)
        return path in self.kept or (isinstance(section, Mapping) and is_disabled(section))

    def open(self, descriptor: Descriptor) -> tuple[bool, Any]:
        """Decode a plugin's section: whether it is enabled, and its settings. Raises ``InvalidConfig`` with paths."""
        path = section_path(descriptor)
        enabled, settings = decode_section(descriptor.settings, self.kept.get(path, self.configured(path)), path)
        was_removed = path in self.kept
        return enabled and not was_removed, settings

    def why_disabled(self, descriptor: Descriptor) -> str:
        """Return the reason for the status of a plugin that is not enabled."""
        path = section_path(descriptor)
        cause = f"its settings in {path} were removed" if path in self.kept else f"{path}.enabled is false"
        return f"{cause}: only what is prepared is served"

    def paths(self) -> Iterator[tuple[str, str]]:
        """List path and key of every section."""
        for part, sections in ((MANAGER_PART, self.managers), (PLUGIN_PART, self.others)):
            for key in sections:
                yield f"{part}.{key}", key


def section_path(descriptor: Descriptor) -> str:
    """Return the place of a plugin's section in the settings."""
    return f"{section_part(descriptor)}.{descriptor.settings_key}"
