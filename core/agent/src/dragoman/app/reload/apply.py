"""Passes changed settings to all running plugins or, if one refuses its section, to none.

The new sections are tried first. A plugin that only refuses the removal of its section is disabled and keeps the old
one (see ``kept_sections``). Any other refusal rolls all plugins back to the settings in force.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace

from dragoman.app.kept_sections import KeptSections
from dragoman.app.live_settings import LiveSettings
from dragoman.config import Settings
from dragoman.config.verdict import host_only_errors
from dragoman.hooks import Hooks
from dragoman.model.installed import Installed
from dragoman.plugins import LoadedPlugin, PluginSet, Sections
from dragoman.plugins.sections import section_path
from dragoman_hookspecs import Fault, InvalidConfig


async def apply_sections(
    hooks: Hooks, plugins: PluginSet, live: LiveSettings, new: Settings, recover: Callable[[str], None]
) -> None:
    """Apply the sections of ``new``, and call ``recover`` for each recreated manager. Raises ``InvalidConfig``."""
    recreated: set[str] = set()

    async def apply(sections: Sections) -> tuple[dict[str, str], list[str]]:
        """Return by path why plugins refused, and the paths of those that then failed to start."""
        applied = await hooks.apply_settings(sections)
        recreated.update(applied.recreated)

        # The plugins of one entry point share its name.
        failed = [
            plugin for plugin in plugins if plugin.status.name in applied.failures and not _runs_with(plugin, sections)
        ]
        down = [
            plugin for plugin in plugins if plugin.status.name in applied.down and plugin.status.name in applied.changed
        ]
        names = {section_path(plugin.descriptor): plugin.status.name for plugin in failed}
        reasons = {path: f"plugin {name} keeps its settings: {applied.failures[name]}" for path, name in names.items()}
        return reasons, [section_path(plugin.descriptor) for plugin in down]

    sections = live.kept.sections(new)
    refused, down = await apply(sections)

    # Removing a section must always be possible, unless its plugin is required.
    required = set(map(section_path, plugins.installed.named(new.required_plugins)))
    removed = {path for path in (*refused, *down) if live.is_removal(path, sections.configured(path))} - required
    if removed:
        sections = live.kept.sections(new, removed)
        refused, _ = await apply(sections)

    # Roll back.
    if refused:
        tried = sections
        sections = _disabling(live.kept.sections(live.extend(live.now)), _never_checked(plugins, live), tried)
        if stuck := (await apply(sections))[0]:
            # These plugins were created for the refused settings, and cannot run with the old ones.
            sections = _disabling(sections, stuck, tried)
            await apply(sections)

    live.kept = KeptSections.of(plugins, sections)
    for manager in sorted(recreated):
        recover(manager)
    if refused:
        raise InvalidConfig(Fault(path, reason) for path, reason in refused.items())


def _never_checked(plugins: PluginSet, live: LiveSettings) -> list[str]:
    """Return the paths of the sections in which the NodeConfig in force has values that only a node's files may set.

    Such a section was accepted unchecked, because its plugin was installed later.
    """
    spec = live.node_config["spec"] if live.node_config else {}
    return [section_path(plugin) for plugin in plugins.descriptors if host_only_errors(spec, Installed([plugin]))]


def _disabling(sections: Sections, paths: Iterable[str], tried: Sections) -> Sections:
    """Return ``sections`` with the plugins at ``paths`` disabled, and running with their section from ``tried``."""
    return replace(sections, kept={**sections.kept, **{path: tried.configured(path) for path in paths}})


def _runs_with(plugin: LoadedPlugin, sections: Sections) -> bool:
    try:
        return sections.open(plugin.descriptor) == (plugin.enabled, plugin.settings)
    except InvalidConfig:
        return False
