"""Finds the sections of a NodeConfig or ClusterConfig that only ``dragoman controller`` reads.

The controller takes its settings from its own files and environment, so such a section has no effect. It is an error
for ``config check``. An agent reports it, and applies the rest of the object.
"""

from collections.abc import Mapping
from typing import Any

from dragoman.settings.installed import PLUGIN_PART, Installed, section_part
from dragoman_hookspecs import Commands, Controller, Fault
from dragoman_kit.json_access import object_at

_MESSAGE = (
    "has no effect here, because the controller reads only its own settings; move it to the chart's values, or to the "
    "controller's settings file"
)


def errors(spec: Any, installed: Installed) -> list[Fault]:
    """Return an error for each controller's section that sets anything in the spec of a NodeConfig."""
    sections = object_at(spec, PLUGIN_PART)
    return [Fault(f"{PLUGIN_PART}.{key}", _MESSAGE) for key in sorted(settings_keys(installed)) if sections.get(key)]


def without(spec: Any, installed: Installed) -> Any:
    """Return the spec of a NodeConfig without the controllers' sections."""
    sections, keys = object_at(spec, PLUGIN_PART), settings_keys(installed)
    if not isinstance(spec, Mapping) or keys.isdisjoint(sections):
        return spec
    return {**spec, PLUGIN_PART: {key: section for key, section in sections.items() if key not in keys}}


def settings_keys(installed: Installed) -> set[str]:
    """Return the settings keys of the controllers, except those that a plugin on the node shares."""
    plugins = [plugin for plugin in installed.descriptors if section_part(plugin) == PLUGIN_PART]
    on_node = {plugin.settings_key for plugin in plugins if not isinstance(plugin, Controller | Commands)}
    return {plugin.settings_key for plugin in plugins if isinstance(plugin, Controller)} - on_node
