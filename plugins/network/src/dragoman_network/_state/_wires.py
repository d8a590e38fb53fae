"""Finds the parent and the VLANs of a Network's fragment, from the stored objects alone.

The written Network cannot say that: it may be invalid, and the fragment may be of an earlier version.
"""

from collections.abc import Iterable
from typing import Final

from dragoman_hookspecs import JsonObject, values
from dragoman_kit.annotations import ClosedWire, FragmentAnnotations
from dragoman_kit.generated import fragment_entries
from dragoman_kit.json_access import list_at, object_at, objects_at, text_at
from dragoman_network._state._stored import Stored

_ALL_VLANS: Final = range(1, 4095)


def wire_of(fragment: JsonObject, stored: Stored) -> ClosedWire:
    """Return where the pods of a fragment are connected."""
    annotations = FragmentAnnotations(fragment)
    entry = next((item for items in fragment_entries(fragment).values() for item in items), {})
    vlans = {annotations.vlan} if annotations.vlan else _vlans(list_at(entry, "vlans"))

    # The entry of VFs names no VLAN. So an outdated fragment keeps those that the class had.
    key = ("ConfigFragment", fragment["metadata"]["name"])
    if not vlans and key in stored.in_force().objects:
        vlans = _of_class(stored.parameters)
    elif not vlans and (before := annotations.record.closed_wire):
        vlans = set(before.vlans)
    return ClosedWire(parent=_parent(entry), vlans=tuple(sorted(vlans)))


def _parent(entry: JsonObject) -> str:
    match objects_at(entry, "pfs"):
        case [{"ifNames": [str(name)]}]:
            return name
    return text_at(entry, "parentIfName") or text_at(entry, "ifName")


def _of_class(parameters: JsonObject) -> set[int]:
    """Return the class's VLAN, and those from which it lets claims choose."""
    limit = object_at(parameters, "allowed", "vlan")
    chosen = [parameters.get("vlan"), *list_at(limit, "values")]
    if limit.get("min") or limit.get("max"):
        chosen.append(f"{limit.get('min') or _ALL_VLANS[0]}-{limit.get('max') or _ALL_VLANS[-1]}")
    return _vlans(chosen)


def _vlans(items: Iterable[object]) -> set[int]:
    """Return the IDs in a list such as ``[7, "100-199"]``, without what is not a VLAN."""
    valid = (item for item in items if isinstance(item, int | str) and not values.VLANS.error(item))
    return {vlan for item in valid for vlan in values.VLANS.parse(item) if vlan}
