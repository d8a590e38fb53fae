"""Finds the devices that stop being published because a later layer of settings sets ``pools``.

Without pools every device is published, so a node's first pool withdraws all devices that it does not match. The check
works on *entries*: the items of a manager's settings, such as one macvlan parent. Only a node knows its devices, so an
entry is reported only if its text shows that no filter can match.

A *layer* is one source of settings, such as a file, and a later one wins. The *standard* managers are those that ship
with Dragoman.
"""

import contextlib
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from dragoman.model.devices.pools import PoolConfig, matches
from dragoman.settings import list_items
from dragoman.settings.installed import MANAGER_PART
from dragoman.settings.losses import UnpooledEntries
from dragoman.settings.sections import is_disabled
from dragoman.standard.managers import ALL_FILTER_FIELDS, FILTER_FIELDS, PARENT_KEYS
from dragoman.standard.plugins import MANAGER_TYPES
from dragoman_hookspecs import Device, FilterValue, InvalidConfig, JsonObject, Match
from dragoman_kit import schema
from dragoman_kit.json_access import object_at, objects_at, text_at


@dataclass(frozen=True, slots=True)
class PoolChange:
    """A layer that sets ``pools``, and the settings before it."""

    layer: str
    below: JsonObject
    """The merged values of the earlier layers."""
    origins: Mapping[str, str]
    """The layer that has set each path in ``below``."""


@dataclass(frozen=True, slots=True)
class _Entry:
    """An entry of a manager's list, or a whole section that has no list."""

    key: str
    """The manager's settings key."""
    label: str
    """What messages call the entry."""
    parent: str = ""
    """The name of the parent link, if the entry states it."""

    def may_be_published(self, pools: Sequence[PoolConfig]) -> bool:
        """Return whether the pools could match a device of this entry, taking every unknown value as a match."""
        values: dict[str, FilterValue] = dict.fromkeys(FILTER_FIELDS.get(self.key, ALL_FILTER_FIELDS), Match.ALWAYS)
        if self.parent:
            values["parentIfNames"] = self.parent
        # A stand-in for any device of this entry: it matches every filter field that its manager supports.
        device = Device(name="any", identity="any", filter_values=values)

        if self.key in MANAGER_TYPES:
            types = {MANAGER_TYPES[self.key]}
        else:  # A third-party manager can have any type but a standard one.
            named = {name for pool in pools if pool.filter for name in pool.filter.device_managers}
            types = {self.key, *named.difference(MANAGER_TYPES.values())}
        return not pools or any(matches(pool.filter, device, type_) for pool in pools for type_ in types)


def unpooled_entries(
    changes: Sequence[PoolChange], merged: JsonObject, pools: Sequence[PoolConfig]
) -> Iterator[UnpooledEntries]:
    """Yield the entries of the ``merged`` settings that no pool can match, but that were published before a change."""
    if not changes:
        return
    unpooled = {entry for entry, _ in _entries(merged) if not entry.may_be_published(pools)}

    # Blame each entry on the latest layer before which it could still be published.
    for change in reversed(changes):
        earlier_pools = _pools(change.below)
        lost: dict[tuple[str, str], list[_Entry]] = defaultdict(list)
        """The entries that this change withdraws, by the layer that has set them and their manager's settings key."""
        for entry, paths in _entries(change.below):
            if entry in unpooled and entry.may_be_published(earlier_pools):
                unpooled.remove(entry)
                lower = next(change.origins[path] for path in paths if path in change.origins)
                lost[lower, entry.key].append(entry)

        for (lower, _), entries in lost.items():
            labels = [entry.label for entry in entries]
            yield UnpooledEntries(("pools",), change.layer, lower, labels, _filter_for(entries))


def _entries(settings: JsonObject) -> Iterator[tuple[_Entry, list[str]]]:
    """Yield each entry of the enabled managers, with its own path and the paths of its list and its section."""
    for key, section in object_at(settings, MANAGER_PART).items():
        if not isinstance(section, Mapping) or is_disabled(section):
            continue
        section_path = schema.dotted((MANAGER_PART, key))

        lists = [name for name, value in section.items() if isinstance(value, list)]
        # Only the standard managers' lists are known to hold entries. Any other section counts as one entry.
        if key not in MANAGER_TYPES or not lists:
            if any(value for name, value in section.items() if name != "enabled"):
                yield _Entry(key, f"the section {key}"), [section_path]
            continue

        for name in lists:
            list_path = schema.dotted((MANAGER_PART, key, name))
            for index, item in enumerate(objects_at(section, name)):
                entry = _Entry(key, f"{key} {list_items.label(item)}", _parent(key, item))
                yield entry, [f"{list_path}[{index}]", list_path, section_path]


def _parent(key: str, item: JsonObject) -> str:
    names = (text_at(item, name) for name in PARENT_KEYS.get(key, ()))
    return next(filter(None, names), "")


def _pools(settings: JsonObject) -> list[PoolConfig]:
    pools: list[PoolConfig] = []
    for item in objects_at(settings, "pools"):
        with contextlib.suppress(InvalidConfig):  # a list that a later layer replaces is never checked
            pools.append(schema.decode(PoolConfig, item))
    return pools


def _filter_for(entries: Sequence[_Entry]) -> dict[str, list[str]]:
    """Return a pool filter that would match these entries, which belong to one manager."""
    key = entries[0].key
    pool_filter = {"deviceManagers": [MANAGER_TYPES.get(key, "ITS_TYPE")]}
    if all(entry.parent for entry in entries):
        pool_filter["parentIfNames"] = list(dict.fromkeys(entry.parent for entry in entries))
    return pool_filter
