"""What the checks of settings know about the plugins of this installation.

A plugin's *descriptor* declares its settings class and its *settings key*. The plugin's *section* of the settings is
under that key, in ``deviceManagerConfigs`` for a manager and in ``pluginConfigs`` for any other plugin.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from packaging.utils import canonicalize_name

from dragoman.settings.sections import is_disabled
from dragoman_hookspecs import Descriptor, DeviceManager
from dragoman_hookspecs.descriptors import Schema
from dragoman_kit.wording import some

MANAGER_PART: Final = "deviceManagerConfigs"
PLUGIN_PART: Final = "pluginConfigs"


@dataclass(frozen=True, slots=True)
class Installed:
    """The installed plugins, as far as their descriptors tell."""

    descriptors: Sequence[Descriptor] = ()
    """The descriptors that could be imported."""
    by_name: Mapping[str, Sequence[Descriptor]] = field(default_factory=dict)
    """By the canonical name of every entry point and distribution, also of those that are blocked or broken."""
    broken: Sequence[str] = ()
    """The cause for each plugin whose settings key is unknown because it could not be imported."""
    declared: frozenset[str] = frozenset()
    """The names that the chart's values give to third parties, which need not be installed here."""

    @property
    def availability(self) -> str:
        """The end of a sentence that begins "no plugin with this key". A broken plugin may have that key."""
        return f"can be loaded here ({some(self.broken, 2)})" if self.broken else "is installed here"

    @property
    def managers(self) -> dict[str, DeviceManager]:
        """The device managers, by settings key."""
        return {each.settings_key: each for each in self.descriptors if isinstance(each, DeviceManager)}

    def named(self, names: Iterable[str]) -> list[Descriptor]:
        """Return the descriptors of these entry points or distributions."""
        return [descriptor for name in names for descriptor in self.by_name.get(canonicalize_name(name), ())]


def section_part(descriptor: Descriptor) -> str:
    """Return the top-level key of the settings that holds a plugin's section."""
    return MANAGER_PART if isinstance(descriptor, DeviceManager) else PLUGIN_PART


def is_unconfigured(section: object) -> bool:
    """Return whether a section is absent or only turns its plugin off. Both are valid whatever the plugin requires."""
    return section is None or (isinstance(section, Mapping) and len(section) == 1 and is_disabled(section))


def section_schemas(installed: Sequence[Descriptor]) -> dict[str, dict[str, Schema]]:
    """Return the plugins' settings classes, by ``deviceManagerConfigs`` or ``pluginConfigs`` and settings key."""
    schemas: dict[str, dict[str, Schema]] = {MANAGER_PART: {}, PLUGIN_PART: {}}
    for descriptor in installed:
        schemas[section_part(descriptor)].setdefault(descriptor.settings_key, descriptor.settings)
    return schemas
