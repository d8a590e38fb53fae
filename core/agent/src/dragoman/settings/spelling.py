"""Finds misspelt names of sections and device managers in the settings.

A *section* holds one plugin's settings. It stands in one of two *parts*: ``deviceManagerConfigs`` or ``pluginConfigs``.

An unknown name is allowed, because a plugin may be installed on other nodes only. A *near miss* of a known name is an
error, because it would silently withdraw the devices that were meant. The names of the *standard* plugins, which ship
with Dragoman, are known even where those are not installed.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence

from dragoman.model.devices.pools import PoolConfig
from dragoman.model.spelling import letters, near_miss
from dragoman.settings.installed import MANAGER_PART, PLUGIN_PART, Installed, section_part
from dragoman.standard.plugins import MANAGER_TYPES, PLUGIN_KEYS
from dragoman_hookspecs import DeviceManager, Fault
from dragoman_kit.schema import close_keys, dotted


def section_keys(installed: Installed) -> dict[str, set[str]]:
    """Return the settings keys of the standard and the installed plugins, by part."""
    keys = {MANAGER_PART: set(MANAGER_TYPES), PLUGIN_PART: set(PLUGIN_KEYS)}
    for descriptor in installed.descriptors:
        keys[section_part(descriptor)].add(descriptor.settings_key)
    return keys


def manager_types(installed: Installed) -> list[str]:
    """Return the types of the standard and the installed device managers."""
    return sorted({*MANAGER_TYPES.values(), *_keys_by_type(installed)})


def misspelt_section(part: str, key: str, installed: Installed) -> Fault | None:
    """Return an error if the key is a near miss, or belongs under the other part."""
    keys = section_keys(installed)
    other_part = PLUGIN_PART if part == MANAGER_PART else MANAGER_PART
    if key in keys[part] or may_be_unimported(key, [*keys[part], *keys[other_part]], installed):
        return None

    path = dotted((part, key))
    if key in keys[other_part]:
        return Fault(path, f"belongs under {other_part}")

    # A manager's type and its settings key may differ, and users confuse them.
    by_type = _keys_by_type(installed) if part == MANAGER_PART else {}
    if meant := by_type.get(key) or near_miss(key, keys[part]):
        return Fault(path, f"no installed plugin reads it; did you mean {meant}?")
    meant = near_miss(key, keys[other_part])
    return Fault(path, f"no installed plugin reads it; did you mean {other_part}.{meant}?") if meant else None


def misspelt_manager(name: str, installed: Installed) -> str | None:
    """Return an error message if the name is a near miss of a manager's type."""
    known = manager_types(installed)
    if may_be_unimported(name, known, installed):
        return None
    meant = near_miss(name, known)
    return f"{name!r} is not a known device manager; did you mean {meant}?" if meant else None


def filtered_managers(pools: Sequence[PoolConfig]) -> Iterator[tuple[str, str]]:
    """Yield the path and name of each manager that a pool's filter names."""
    for index, pool in enumerate(pools):
        for position, name in enumerate(pool.filter.device_managers if pool.filter else ()):
            yield f"pools[{index}].filter.deviceManagers[{position}]", name


def _keys_by_type(installed: Installed) -> Mapping[str, str]:
    return {plugin.type: plugin.settings_key for plugin in installed.descriptors if isinstance(plugin, DeviceManager)}


def may_be_unimported(name: str, known: Collection[str], installed: Installed) -> bool:
    """Return whether a name may belong to a plugin that was not imported, and so is no misspelling.

    Such a plugin is blocked or broken, or it is only *declared*: known by name, without being installed here. Its key
    and type are not known, but most plugins are named like their entry point.
    """
    if name in installed.declared and name not in known:
        return True

    # Names are compared by their letters. A name that is also spelt like a known one is taken as its misspelling.
    unimported = [entry for entry, descriptors in installed.by_name.items() if not descriptors]
    is_like_unimported = letters(name) in map(letters, (*unimported, *installed.declared))
    return is_like_unimported and letters(name) not in map(letters, known)


def suggestion(word: str, known: Sequence[str]) -> str:
    """Return ``; did you mean x?`` for a word that is close to a known one, else ""."""
    close = close_keys(word, known)
    return f"; did you mean {close[0]}?" if close else ""
