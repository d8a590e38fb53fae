"""Finds the list that takes a Network's entry, and checks that a plugin's manager can serve the Network."""

from collections.abc import Iterator, Mapping
from typing import Final

from dragoman_hookspecs import DeviceManager, Fault, JsonObject
from dragoman_kit import entry_lists, schema
from dragoman_kit.json_access import text_at
from dragoman_network.spec import ENTRY_LISTS, NetworkSpec

_UNKNOWN_LIST: Final = "entries"
"""Lets a Network be checked and explained without its plugin. Such a fragment is never stored."""


def entry_list(spec: NetworkSpec, of_manager: str) -> str:
    """Return the key of the list that takes the entry. ``of_manager`` is the one that the manager names, or ""."""
    return spec.entry_list or ENTRY_LISTS.get(spec.type) or of_manager or _UNKNOWN_LIST


def needed_manager(network: JsonObject) -> str:
    """Return the key of the manager whose descriptor must name the list, or "" if the Network itself says enough."""
    key = text_at(network, "spec", "type")
    return "" if key in ENTRY_LISTS or text_at(network, "spec", "entryList") else key


def named_list(network: JsonObject, managers: Mapping[str, DeviceManager]) -> str:
    """Return the ``entry_list`` of a Network's manager, or ""."""
    manager = managers.get(needed_manager(network))
    return manager.entry_list if manager else ""


def faults(spec: NetworkSpec, managers: Mapping[str, DeviceManager]) -> Iterator[Fault]:
    """Yield what a plugin's manager lacks for this Network, if the manager is among these."""
    manager = managers.get(spec.type)
    if manager is None or spec.type in ENTRY_LISTS:
        return

    key = spec.entry_list or manager.entry_list
    cls = entry_lists.entry_class(manager, key)
    if spec.entry_list and cls is None and manager.entry_list:
        yield Fault("spec.entryList", f"manager {spec.type} takes its entries in {manager.entry_list}; remove the key")
    elif error := entry_lists.error(manager, key):
        path = "spec.entryList" if spec.entry_list else "spec.type"
        advice = "" if key else "; without it, write the list's key as the Network's entryList"
        yield Fault(path, f"manager {spec.type} cannot serve a Network: {error}{advice}")
    elif cls is not None:
        yield from _parent_faults(spec, cls)


def _parent_faults(spec: NetworkSpec, cls: type) -> Iterator[Fault]:
    keys = schema.keys(cls)
    lacks = f"its class {cls.__name__} lacks the field"
    if spec.selectors and "selectors" not in keys:
        yield Fault("spec.selectors", f"manager {spec.type} takes no selectors: {lacks} selectors")
    if "parentIfName" not in keys and (spec.parent or any(group.parent for group in spec.groups)):
        path = "spec.parent" if spec.parent else "spec.groups"
        yield Fault(path, f"manager {spec.type} takes no parent: {lacks} parent_if_name")
