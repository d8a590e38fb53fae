"""Appends the entries of ConfigFragments to a node's settings.

A manager's *section* is its part of the settings. A fragment that does not fit, for example because an entry's name is
taken, is left out without affecting the others. Fragments come in the order of their precedence, the oldest first.
"""

import contextlib
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from dragoman.model.conflicts.contest import EntryKey
from dragoman.model.devices.pools import PoolConfig
from dragoman.reload.fragments.fragment import KIND, Entry, Fragment, as_added, entry_classes
from dragoman.settings import Loaded, Settings
from dragoman.settings.installed import MANAGER_PART
from dragoman.settings.sections import decode_section, is_disabled
from dragoman_hookspecs import DeviceManager, Fault, InvalidConfig
from dragoman_kit import schema
from dragoman_kit.wording import some

_OWN = "the node's settings"


@dataclass
class Added:
    """An entry that the node's own settings lack, and the fragments that have it, the oldest first.

    The properties are cached, because thousands of Networks may share one entry.
    """

    entry: Entry
    fragments: list[Fragment]

    @cached_property
    def pools(self) -> list[PoolConfig]:
        """The pools of the fragments, in the order in which a device tries them."""
        return [pool for fragment in self.fragments for pool in sorted(fragment.pools, key=lambda pool: pool.name)]

    @cached_property
    def by_network(self) -> Mapping[str, Sequence[Fragment]]:
        """The fragments of each Network."""
        fragments: dict[str, list[Fragment]] = {}
        for fragment in self.fragments:
            if network := fragment.network:
                fragments.setdefault(network, []).append(fragment)
        return fragments

    @cached_property
    def origin(self) -> str:
        """The objects that the fragments were generated from, such as ``network default/storage``, or ""."""
        origins = (fragment.annotations.origin for fragment in self.fragments)
        return some(list(dict.fromkeys(filter(None, origins))))


@dataclass(frozen=True, slots=True, kw_only=True)
class Composition:
    """The result of adding fragments to a node's settings."""

    settings: Settings
    """The extended settings."""
    added: Mapping[EntryKey, Added] = field(default_factory=dict)
    """The entries that were added, in the order of precedence."""
    accepted: Sequence[Fragment] = ()
    """The fragments that were added, in the order of precedence."""
    left_out: Mapping[Fragment, Sequence[Fault]] = field(default_factory=dict)
    """The fragments that were not added, each with the reasons."""

    def on_top_of(self, loaded: Loaded) -> Loaded:
        """Return the extended settings, with the origins of what was added."""
        origins = dict(loaded.origins)
        for added in self.added.values():
            path = f"{MANAGER_PART}.{added.entry.manager.settings_key}.{added.entry.key}"
            source = f"{added.entry.name} of {KIND} {added.fragments[0].name}"
            origins[path] = f"{origins[path]}, {source}" if path in origins else source
        return replace(loaded, settings=self.settings, origins=origins)


def compose(settings: Settings, fragments: Sequence[Fragment]) -> Composition:
    """Add the fragments in order. Their entries for a manager that is disabled or misconfigured are ignored."""
    managers = {entry.manager.type: entry.manager for fragment in fragments for entry in fragment.entries}
    # The node's own entries, for each manager that can run.
    usable = {
        type_: own_entries(settings, manager) for type_, manager in managers.items() if is_usable(settings, manager)
    }
    left_out: dict[Fragment, Sequence[Fault]] = {fragment: fragment.faults for fragment in fragments if fragment.faults}
    accepted: list[Fragment] = []
    result = Composition(settings=settings)

    # A manager's settings class validates only a whole section. So try all fragments at once, and halve a batch that
    # fails. That finds the few bad fragments without decoding the section once for each fragment.
    batches = [[fragment for fragment in fragments if not fragment.faults]]
    while batches:
        batch = batches.pop()
        try:
            result = _combine(settings, usable, [*accepted, *batch])
            accepted += batch
        except InvalidConfig as error:
            if len(batch) > 1:
                middle = len(batch) // 2
                batches += [batch[middle:], batch[:middle]]  # a stack, so the older half is tried first
            else:
                left_out[batch[0]] = error.faults
    return replace(result, accepted=accepted, left_out=left_out)


def own_entries(settings: Settings, manager: DeviceManager) -> dict[str, Any]:
    """Return the named entries of a manager's section, decoded as those of a fragment are."""
    section = settings.device_manager_configs.get(manager.settings_key) or {}
    by_name = {}
    for key, cls in entry_classes(manager).items():
        items = section.get(key)
        if not isinstance(items, list | tuple):
            continue
        for item in items:
            if isinstance(item, Mapping) and item.get("name"):
                with contextlib.suppress(InvalidConfig):
                    value: Any = schema.decode(cls, as_added(cls, dict(item)))
                    by_name[str(value.name)] = value
    return by_name


def is_usable(settings: Settings, manager: DeviceManager) -> bool:
    """Return whether the node's own section for a manager lets it run."""
    section = settings.device_manager_configs.get(manager.settings_key)
    if not section:
        return True
    if is_disabled(section):
        return False
    try:
        enabled, _ = decode_section(manager.settings, section, "")
    except InvalidConfig:
        return False
    return enabled


def _combine(settings: Settings, usable: Mapping[str, Mapping[str, Any]], fragments: Sequence[Fragment]) -> Composition:
    """Add all of the fragments. ``usable`` has the node's own entries by manager. Raises ``InvalidConfig``."""
    added: dict[EntryKey, Added] = {}
    # Each pool name that is taken, with its pool and where that is. Fragments may repeat an identical pool. The node's
    # own pools are None here, which equals no pool, so a fragment can never use one of their names.
    pools: dict[str, tuple[PoolConfig | None, str]] = {pool.name: (None, _OWN) for pool in settings.pools}
    for fragment in fragments:
        if faults := [*_add_entries(added, usable, fragment), *_add_pools(pools, fragment)]:
            raise InvalidConfig(faults)

    sections = _extended_sections(settings, added)
    return Composition(settings=replace(settings, device_manager_configs=sections) if added else settings, added=added)


def _extended_sections(settings: Settings, added: Mapping[EntryKey, Added]) -> dict[str, dict[str, Any]]:
    """Return the managers' sections with the entries appended. Raises ``InvalidConfig`` if one no longer decodes."""
    entries_by_list: dict[tuple[str, str], list[Entry]] = {}
    for addition in added.values():
        entry = addition.entry
        entries_by_list.setdefault((entry.manager.settings_key, entry.key), []).append(entry)

    sections = {key: dict(section) for key, section in settings.device_manager_configs.items()}
    for (section_key, list_key), entries in entries_by_list.items():
        section = sections.setdefault(section_key, {})
        own_items = list(section.get(list_key) or ())
        section[list_key] = [*own_items, *(entry.raw for entry in entries)]
        try:
            decode_section(entries[0].manager.settings, section, f"{MANAGER_PART}.{section_key}")
        except InvalidConfig as error:
            faults = (_in_fragment(fault, list_key, len(own_items), entries) for fault in error.faults)
            raise InvalidConfig(faults) from None
    return sections


def _add_entries(
    added: dict[EntryKey, Added], usable: Mapping[str, Mapping[str, Any]], fragment: Fragment
) -> Iterator[Fault]:
    """Put the fragment's entries into ``added``. Yield a fault for each whose name is taken by a different entry.

    An entry that is identical to the node's own, or to an earlier fragment's, is no error, and is not added twice.
    """
    for entry in fragment.entries:
        own = usable.get(entry.manager.type)
        if own is None:
            continue  # its manager cannot run

        if entry.name in own:
            first_value, first_source = own[entry.name], _OWN
        else:
            addition = added.setdefault((entry.manager.type, entry.name), Added(entry, fragments=[]))
            addition.fragments.append(fragment)
            first_value, first_source = addition.entry.value, addition.fragments[0].title
        if entry.value != first_value:
            yield Fault(f"{entry.path}.name", f"{entry.name} is the name of a different entry in {first_source}")


def _add_pools(pools: dict[str, tuple[PoolConfig | None, str]], fragment: Fragment) -> Iterator[Fault]:
    """Put the fragment's pools into ``pools``. Yield a fault for each whose name is taken by a different pool."""
    for index, pool in enumerate(fragment.pools):
        other, source = pools.setdefault(pool.name, (pool, f"{KIND} {fragment.name}"))
        if other != pool:
            yield Fault(f"spec.spec.pools[{index}].name", f"{pool.name} is the name of another pool in {source}")


def _in_fragment(fault: Fault, key: str, first: int, entries: Sequence[Entry]) -> Fault:
    """Return the fault with a path in the fragment, if its path in the extended section leads to an added entry.

    The added ``entries`` begin at index ``first`` of the list ``key``.
    """
    match = re.search(rf"\.{re.escape(key)}\[(?P<index>\d+)\](?P<rest>.*)", fault.path)
    if match:
        position = int(match["index"]) - first
        if 0 <= position < len(entries):
            return Fault(entries[position].path + match["rest"], fault.message)
    return fault
