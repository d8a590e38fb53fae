"""Finds the keys of a Network's ``entry`` that would silently override its ``vlan``, ``parent`` or ``selectors``."""

from collections.abc import Iterator

from dragoman_hookspecs import Fault, values
from dragoman_network.spec import ENTRY_LISTS, NetworkSpec
lazy from dragoman_kit.managers import vlan_ids


def faults(spec: NetworkSpec) -> Iterator[Fault]:
    """Yield an error for each such key. The keys of a manager that is not standard may mean anything."""
    if spec.type not in ENTRY_LISTS:
        return
    if spec.vlan and "vlans" in spec.entry:
        offered = vlan_ids([item for item in _items(spec.entry["vlans"]) if isinstance(item, int | str)])
        is_shared = values.BOOLEAN.normalise(spec.entry.get("shared")) is True
        if spec.vlan not in offered:
            yield Fault("spec.entry.vlans", f"contradicts vlan: {spec.vlan}; remove it, or add that VLAN")
        elif spec.type == "vlan" and len(offered) > 1 and not is_shared:
            yield Fault("spec.entry.vlans", f"contradicts vlan: {spec.vlan}, since pods get any of these; remove it")

    chosen_by = f"parent: {spec.parent}" if spec.parent else "selectors"
    for key, value in _choices(spec).items():
        if key in spec.entry and _items(spec.entry[key]) != _items(value):
            yield Fault(f"spec.entry.{key}", f"contradicts {chosen_by}; remove one of them")


def _choices(spec: NetworkSpec) -> dict[str, object]:
    """Return the keys of the entry that choose links, with the only value that agrees with the Network."""
    if spec.type == "netdev":
        return dict(spec.selectors[0]) if spec.selectors else {"ifNames": [spec.parent]}
    return {"selectors": spec.selectors} if spec.type in ("macvlan", "ipvlan", "vlan") else {}


def _items(value: object) -> list[object]:
    return list(value) if isinstance(value, list | tuple) else [value]
