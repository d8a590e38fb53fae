"""What the checks of settings know about the plugins of this installation."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final

from packaging.utils import canonicalize_name

from dragoman.model.sections import is_disabled
from dragoman_hookspecs import Descriptor, DeviceManager
from dragoman_hookspecs.descriptors import Schema
from dragoman_kit.wording import some

MANAGER_PART: Final = "deviceManagerConfigs"
PLUGIN_PART: Final = "pluginConfigs"


@dataclass(frozen=True, slots=True)
class Installed:
    """The descriptors that could be imported.

    ``by_name`` has the canonical name of every entry point and distribution, also of those that are blocked or broken.
    ``broken`` has the cause for each plugin whose settings key is unknown because it could not be imported.
    ``declared`` are the names that the chart's values give to third parties, which need not be installed here.
    """

    descriptors: Sequence[Descriptor] = ()
    by_name: Mapping[str, Sequence[Descriptor]] = field(default_factory=dict)
    broken: Sequence[str] = ()
    declared: frozenset[str] = frozenset()

    @property
    def availability(self) -> str:
        """The end of a sentence that begins "no plugin with this key". A broken plugin may have that key."""
        return f"can be loaded here ({some(self.broken, 2)})" if self.broken else "is installed here"

    def named(self, names: Iterable[str]) -> list[Descriptor]:
        """Return the descriptors of these entry points or distributions."""
        return [each for name in names for each in self.by_name.get(canonicalize_name(name), ())]


def section_part(descriptor: Descriptor) -> str:
    """Return the top-level key of the settings that holds a plugin's section."""
    return MANAGER_PART if isinstance(descriptor, DeviceManager) else PLUGIN_PART


def is_unconfigured(section: object) -> bool:
    """Return whether a section is absent or only turns its plugin off. Both are valid whatever the plugin requires."""
    return section is None or (isinstance(section, Mapping) and len(section) == 1 and is_disabled(section))


def section_schemas(installed: Sequence[Descriptor]) -> dict[str, dict[str, Schema]]:
    """Return the plugins' settings classes, by ``deviceManagerConfigs`` or ``pluginConfigs`` and settings key."""
    schemas: dict[str, dict[str, Schema]] = {MANAGER_PART: {}, PLUGIN_PART: {}}
    for each in installed:
        schemas[section_part(each)].setdefault(each.settings_key, each.settings)
    return schemas
