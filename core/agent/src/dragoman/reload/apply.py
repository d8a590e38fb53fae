"""Passes changed settings to all running plugins or, if one refuses its section, to none.

A *section* is one plugin's part of the settings, and is known by its path. The new sections are tried first. If a
plugin only refuses that its section was removed, it is disabled and *keeps* the old section, so that its devices can
still be freed. Any other refusal rolls all plugins back to the settings in force.
"""

from collections.abc import Callable, Iterable
from dataclasses import replace
from typing import NamedTuple

from dragoman.plugins import LoadedPlugin, PluginSet, Sections
from dragoman.plugins.hooks import Hooks
from dragoman.plugins.sections import section_path
from dragoman.reload.kept_sections import KeptSections
from dragoman.reload.live_settings import LiveSettings
from dragoman.settings import Settings
from dragoman.settings.installed import Installed
from dragoman.settings.verdict import host_only_errors
from dragoman_hookspecs import Fault, InvalidConfig


class _Outcome(NamedTuple):
    """What went wrong when the plugins got a set of sections."""

    refused: dict[str, str]
    """Why plugins refused their sections, by path."""
    not_started: list[str]
    """The paths of the plugins that accepted a new section, and then failed to start."""


async def apply_sections(
    hooks: Hooks, plugins: PluginSet, live: LiveSettings, new: Settings, recover: Callable[[str], None]
) -> None:
    """Apply the sections of ``new``, and call ``recover`` for each recreated manager. Raises ``InvalidConfig``.

    ``live`` holds the settings in force. ``live.kept.sections`` takes the sections out of settings, and puts the kept
    ones in the place of those that were removed.
    """
    recreated: set[str] = set()

    async def apply(sections: Sections) -> _Outcome:
        applied = await hooks.apply_settings(sections)
        recreated.update(applied.recreated)

        outcome = _Outcome(refused={}, not_started=[])
        for plugin in plugins:
            name, path = plugin.status.name, section_path(plugin.descriptor)
            # The plugins of one entry point share its name, so check which of them has not taken its section.
            if name in applied.failures and not _runs_with(plugin, sections):
                outcome.refused[path] = f"plugin {name} keeps its settings: {applied.failures[name]}"
            if name in applied.down and name in applied.changed:
                outcome.not_started.append(path)
        return outcome

    sections = live.kept.sections(new)
    refused, not_started = await apply(sections)

    # Removing a section must always be possible, unless its plugin is required. So try again with those kept.
    required = set(map(section_path, plugins.installed.named(new.required_plugins)))
    removed = {path for path in (*refused, *not_started) if live.is_removal(path, sections.configured(path))} - required
    if removed:
        sections = live.kept.sections(new, removing=removed)
        refused = (await apply(sections)).refused

    # Roll back.
    if refused:
        tried = sections
        in_force = live.kept.sections(live.extend(live.now))
        sections = _disabling(in_force, never_checked(plugins, live), tried)
        stuck = (await apply(sections)).refused
        if stuck:
            # These plugins were created for the refused settings, and cannot run with the old ones.
            sections = _disabling(sections, stuck, tried)
            await apply(sections)

    live.kept = KeptSections.of(plugins, sections)
    for manager in sorted(recreated):
        recover(manager)
    if refused:
        raise InvalidConfig(Fault(path, reason) for path, reason in refused.items())


def never_checked(plugins: PluginSet, live: LiveSettings) -> list[str]:
    """Return the paths of the sections in which the NodeConfig in force has values that only a node's files may set.

    Such a section was accepted unchecked, because its plugin was installed later. A rollback must not pass it on.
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
