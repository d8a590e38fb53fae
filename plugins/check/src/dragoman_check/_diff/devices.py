"""Predicts what becomes of a published device under a node's new settings, for ``dragoman config diff``.

Only the device's attributes in its ResourceSlice are known. The device's attribute ``ENTRY`` names the entry that
offers it. A *pool* is a device pool of the settings, whose *filter* picks devices. A *form* is the device as it may
look afterwards: its JSON with one possible set of attributes, such as its new ``pool``. A ``Merged`` is a node's
settings, with what its ConfigFragments add.

Managers do not run here, so the prediction follows these rules:

- A device is gone if its manager is turned off, no longer names it, or loses its entry.
- It stays if neither its entry nor the rest of the manager's settings changes.
- A NIC or VF still exists when its entry is gone, so another entry may offer it.
- Its new pool is found by comparing each pool's filter with the attributes that show what the filter tests.

Everything else is left open: a ``Fate`` lists each form that the device may have. If no class selects any of these
forms, that result is certain even though the pool is not.
"""

import contextlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, fields, replace
from enum import Enum, auto
from typing import Any, Final, NamedTuple

from dragoman.model.devices.pools import PoolConfig, PoolFilter, matches
from dragoman.model.slices.attribute_json import attribute_json
from dragoman.reload.fragments.composition import is_usable
from dragoman.reload.fragments.placement import DEFAULT_POOL
from dragoman.settings.installed import MANAGER_PART, Installed
from dragoman.settings.sections import decode_section
from dragoman_check._diff.nodes import Labels, Merged
from dragoman_hookspecs import Device, DeviceManager, InvalidConfig, JsonObject, json_key
from dragoman_kit.entries import ATTRIBUTE as ENTRY
from dragoman_kit.json_access import object_at, objects_at, text_at

_FILTERED: Final = {
    "deviceManagers": ("deviceManager",),
    "ifNames": ("ifName", "kernelIfName"),
    "pfNames": ("pfName",),
    "parentIfNames": ("parentIfName",),
    "pciAddrs": ("resource.kubernetes.io/pciBusID",),
    "vendorIDs": ("vendor",),
    "deviceIDs": ("deviceID", "product"),
    "drivers": ("driver",),
}
"""The attributes that show what each field of a filter is compared with."""
READ_ATTRIBUTES: Final = frozenset({"pool", "parentMtu", ENTRY}.union(*_FILTERED.values()))
"""All attributes that the prediction reads."""
_PARENT: Final = "parentIfName"
_NO_POOLS: Final = PoolConfig(name="", filter=PoolFilter())
"""Stands in when the settings have no pools. Every device is then published, with the pool ""."""


class _Answer(Enum):
    YES = auto()
    NO = auto()
    UNKNOWN = auto()
    """Only the node can know."""


class Fate(NamedTuple):
    """What may become of a device after the change."""

    forms: Sequence[JsonObject]
    """Each form in which it may be offered. Empty if it is certainly withdrawn."""
    may_go: bool
    """Whether it may be withdrawn."""


@dataclass(frozen=True, slots=True)
class _Section:
    """A manager's settings, split into the parts that decide which devices it offers."""

    runs: bool
    """Whether the manager is usable and not blocked."""
    entries: Sequence[JsonObject]
    """The entries in all its lists."""
    rest: Mapping[str, Any]
    """The other keys, without ``enabled``."""
    names: frozenset[str] | None
    """The names of its devices, or None if the settings alone do not decide them."""

    def entries_of(self, device: JsonObject) -> list[JsonObject]:
        """Return the entries that may offer the device: those with its entry's name, and with no other parent."""
        name, parent = attribute(device, ENTRY), attribute(device, _PARENT)
        entries = []
        for entry in self.entries:
            entry_parent = entry.get(_PARENT)
            has_other_parent = parent and entry_parent and entry_parent != parent
            if _name(entry) == name and not has_other_parent:
                entries.append(entry)
        return entries


class _SectionChange(NamedTuple):
    """A manager's settings before and after the change."""

    old: _Section
    new: _Section


class Transition:
    """Compares a node's present and new settings, to predict which devices stay, move, go or appear."""

    def __init__(self, before: Merged, after: Merged, installed: Installed, driver: str) -> None:
        self._before, self._after, self._driver = before, after, driver
        managers = [descriptor for descriptor in installed.descriptors if isinstance(descriptor, DeviceManager)]
        self._sections = {
            manager.type: _SectionChange(_section(before, manager, installed), _section(after, manager, installed))
            for manager in managers
        }
        """Each installed manager's settings before and after the change, by the manager's type."""
        old, new = _unread_sections(before, managers), _unread_sections(after, managers)
        self.unknown_sections = sorted(key for key in {*old, *new} if old.get(key) != new.get(key))
        """The changed sections of managers that are not installed here."""

    def fate(self, name: str, device: JsonObject, labels: Labels) -> Fate:
        """Return what becomes of a device once no claim holds it. ``labels`` are those of its node."""
        offered = self._is_still_offered(name, device)
        stays = offered is _Answer.YES
        if self._has_unseen_entry(device):
            # Its entry cannot be followed, so the device keeps its present form, and is safe only if no pool changes.
            same_pools = self._before.loaded.settings.pools == self._after.loaded.settings.pools
            return Fate([device], may_go=not (stays and same_pools))

        # First the forms that it may have with its present entry, then those with each entry that may take it over.
        own = Fate([], may_go=True) if offered is _Answer.NO else self._placed(device, device, labels)
        forms = list(own.forms)
        for entry in self._other_takers(device, stays=stays):
            attributes = {key: value for key, value in device["attributes"].items() if key != ENTRY}
            if entry:
                attributes[ENTRY] = {"string": entry}
            forms += self._placed(device, device | {"attributes": attributes}, labels).forms
        return Fate(forms, may_go=own.may_go or not stays)

    def prospects(self) -> Iterator[dict[str, str]]:
        """Yield the known attributes of each kind of device that may be published for the first time.

        ``{}`` stands for a device about which nothing is known, so that any class may select it.
        """
        if self.unknown_sections:
            yield {}

        for manager, (old, new) in self._sections.items():
            # An empty set of names means that the manager is known to offer nothing, while None means unknown.
            if not new.runs or new.names == frozenset():
                continue

            # New devices can come from a new or changed entry, or from any entry if the manager's other settings
            # change. An empty entry stands in for a manager that has none.
            is_reconfigured = (old.runs, old.rest) != (new.runs, new.rest)
            entries = [entry for entry in new.entries if is_reconfigured or entry not in old.entries]
            if is_reconfigured and not entries:
                entries = [{}]
            for entry in entries:
                yield from self._prospects_of(manager, entry)

        # If there were pools, a device that matched none was not published. A new filter may take it.
        if old_pools := self._before.loaded.settings.pools:
            for pool in self._after.loaded.settings.pools or [_NO_POOLS]:
                if all(pool.filter != known.filter for known in old_pools):
                    yield {"pool": pool.name}

    def label_keys(self) -> list[str]:
        """Return the node labels that pools turn into attributes."""
        added = (pool for entry in self._after.composition.added.values() for pool in entry.pools)
        values = (value for pool in (*self._after.loaded.settings.pools, *added) for value in pool.attributes.values())
        return sorted({value.from_node_label for value in values if value.from_node_label})

    def _prospects_of(self, manager: str, entry: JsonObject) -> Iterator[dict[str, str]]:
        """Yield the known attributes of an entry's devices, once for each pool that may take them."""
        known = {"deviceManager": manager, ENTRY: _name(entry)}
        if entry.get(_PARENT):
            known[_PARENT] = entry[_PARENT]
        device = {"attributes": {name: {"string": value} for name, value in known.items()}}
        for pool in self._pools(self._after, device):
            if _matches(pool.filter, device, present=None) is not _Answer.NO:
                yield known | {"pool": pool.name}

    def _has_unseen_entry(self, device: JsonObject) -> bool:
        """Return whether the device's entry is missing from the settings that can be read here.

        The entry may be in the node's own ``conf.d``, for example, and may bring its own pools.
        """
        sections = self._sections.get(attribute(device, "deviceManager"))
        if not attribute(device, ENTRY):
            return False
        return sections is None or not sections.old.entries_of(device)

    def _placed(self, published: JsonObject, device: JsonObject, labels: Labels) -> Fate:
        """Return which pool may take a device that its manager still offers.

        ``published`` is the device as it is published now, and ``device`` as the manager offers it after the change.
        """
        old, new = self._pools(self._before, published), self._pools(self._after, device)
        if old == new:
            return Fate([device], may_go=False)

        present = next((pool for pool in old if pool.name == attribute(published, "pool")), None)
        # A device is in the first pool that matches, so the filters before its present pool are known not to match.
        passed_over = [pool.filter for pool in old[: old.index(present)]] if present else []

        forms = []
        for pool in new:
            verdict = _Answer.NO if pool.filter in passed_over else _matches(pool.filter, device, present)
            if verdict is not _Answer.NO:
                forms.append(self._moved(device, present, pool, labels))
            if verdict is _Answer.YES:
                return Fate(forms, may_go=False)
        return Fate(forms, may_go=True)

    def _other_takers(self, device: JsonObject, *, stays: bool) -> set[str]:
        """Return the names of other entries that may offer a NIC or VF afterwards; "" stands for any without a name.

        If the device's own entry still offers it (``stays``), only a new or changed entry can take it away.
        """
        sections = self._sections.get(attribute(device, "deviceManager"))
        is_hardware = attribute(device, "driver") or attribute(device, "vendor")
        if sections is None or not is_hardware or not sections.new.runs:
            return set()

        old, new = sections
        if stays:
            return {_name(entry) for entry in new.entries if entry not in old.entries} - {attribute(device, ENTRY)}
        takers = {_name(entry) for entry in new.entries}
        if new.rest:
            takers.add("")  # the manager's other keys may select the device without an entry
        return takers

    def _is_still_offered(self, name: str, device: JsonObject) -> _Answer:
        """Return whether the device's manager still offers it under the new settings, whatever the pools do."""
        sections = self._sections.get(attribute(device, "deviceManager"))
        if sections is None:  # its manager is not installed here
            return _Answer.UNKNOWN if self.unknown_sections else _Answer.YES
        old, new = sections
        if old == new:
            return _Answer.YES

        old_entries, new_entries = old.entries_of(device), new.entries_of(device)
        loses_entry = bool(old_entries) and not new_entries
        loses_name = new.names is not None and name not in new.names
        if not new.runs or loses_entry or loses_name:
            return _Answer.NO
        if new.names and _without_numbers(old.rest, *old_entries) == _without_numbers(new.rest, *new_entries):
            return _Answer.YES  # the manager still names the device, and only numbers such as a count have changed
        # If the device's entry is not known, all entries must be unchanged.
        relevant_entries = old_entries or old.entries
        is_untouched = old.rest == new.rest and all(entry in new.entries for entry in relevant_entries)
        return _Answer.YES if is_untouched else _Answer.UNKNOWN

    @staticmethod
    def _pools(node: Merged, device: JsonObject) -> list[PoolConfig]:
        """Return the pools that the device tries, in order."""
        # An entry that a fragment has added uses that fragment's pools instead of the node's.
        if added := node.composition.added.get((attribute(device, "deviceManager"), attribute(device, ENTRY))):
            return [*added.pools, DEFAULT_POOL]
        return sorted(node.loaded.settings.pools, key=lambda pool: pool.name) or [_NO_POOLS]

    def _moved(self, device: JsonObject, old: PoolConfig | None, new: PoolConfig, labels: Labels) -> JsonObject:
        """Return the device with the name and attributes of the ``new`` pool in place of those of the ``old`` one."""
        domain = f"{self._driver}/"
        outdated = {name.removeprefix(domain) for name in old.attributes} if old else set()
        attributes = {name: value for name, value in device["attributes"].items() if name not in outdated}
        for name, wanted in new.attributes.items():
            with contextlib.suppress(ValueError):  # the agent leaves out a label of the wrong type
                if (value := wanted.resolve(labels)) is not None:
                    attributes.setdefault(name.removeprefix(domain), attribute_json(value))
        return device | {"attributes": attributes | {"pool": {"string": new.name}}}


def attribute(device: JsonObject, name: str) -> str:
    """Return a text attribute, or ""."""
    return text_at(device, "attributes", name, "string")


def _name(entry: JsonObject) -> str:
    return str(entry.get("name") or "")


def _unread_sections(node: Merged, managers: Sequence[DeviceManager]) -> dict[str, list[object]]:
    """Return what the settings and the fragments have for other managers than these, by settings key."""
    own = node.loaded.settings.device_manager_configs
    sections: dict[str, list[object]] = {
        key: [own[key]] for key in own.keys() - {manager.settings_key for manager in managers}
    }
    for fragment in node.fragments:
        for key in fragment.unknown:
            sections.setdefault(key, []).append(object_at(fragment.source, "spec", "spec", MANAGER_PART, key))
    return sections


def _without_numbers(*parts: Mapping[str, Any]) -> list[JsonObject]:
    return [{key: value for key, value in part.items() if type(value) is not int} for part in parts]


def _section(node: Merged, manager: DeviceManager, installed: Installed) -> _Section:
    settings = node.composition.settings
    section = settings.device_manager_configs.get(manager.settings_key) or {}
    # Every list of mappings in the section is taken for a list of entries, whatever its key.
    lists = {key: objects_at(section, key) for key in section}
    names = None
    if manager.device_names:
        with contextlib.suppress(InvalidConfig):
            _, decoded = decode_section(manager.settings, section, "")
            names = manager.device_names(decoded)
    return _Section(
        names=None if names is None else frozenset(names),
        runs=is_usable(node.loaded.settings, manager) and manager not in installed.named(settings.blocked_plugins),
        entries=[entry for key in sorted(lists) for entry in lists[key]],
        rest={key: value for key, value in section.items() if value != lists[key] and key != "enabled"},
    )


def _matches(pool_filter: PoolFilter | None, device: JsonObject, present: PoolConfig | None) -> _Answer:
    """Return whether a filter takes a device that is in the ``present`` pool, as far as its attributes show."""
    if pool_filter is None:
        return _Answer.NO

    verdict = _Answer.YES
    for field in fields(pool_filter):
        key = json_key(field.name)
        wanted = getattr(pool_filter, field.name)
        matched = getattr(present.filter, field.name) if present and present.filter else ()
        # A field matches if it is not set, or if it has all the values by which the present pool took the device.
        if not wanted or (matched and set(matched) <= set(wanted)):
            continue

        # Otherwise the agent's own matching is run for this one field, on a fake device with the published values.
        values = frozenset(attribute(device, name) for name in _FILTERED[key]) - {""}
        probe = Device(name="probe", identity="probe", filter_values={key: values})
        # A link on a parent shows the PCI address of that parent, which is not its own.
        if not values or (key == "pciAddrs" and attribute(device, _PARENT)):
            verdict = _Answer.UNKNOWN
        elif not matches(replace(PoolFilter(), **{field.name: wanted}), probe, attribute(device, "deviceManager")):
            return _Answer.NO
    return verdict
