"""Look up a device's attributes and capacities, whose names can be written with or without a domain.

A name without a domain belongs to the device's driver: ``links`` is ``net.dragoman.dev/links`` on Dragoman's devices.
"""

from collections.abc import Mapping


def full_name(name: str, driver: str) -> str:
    """Return the name with its domain."""
    return name if "/" in name else f"{driver}/{name}"


def spellings(named: Mapping[str, object], driver: str) -> dict[str, str]:
    """Map each key's full name to the key as written. If both spellings are present, the one with the domain wins."""
    keys_by_full_name: dict[str, str] = {}
    for name in named:
        qualified = full_name(name, driver)
        if name == qualified or qualified not in keys_by_full_name:
            keys_by_full_name[qualified] = name
    return keys_by_full_name


def look_up[Value](named: Mapping[str, Value], name: str, driver: str) -> Value | None:
    """Return the value under either spelling of the name."""
    key = spellings(named, driver).get(full_name(name, driver))
    return None if key is None else named[key]
