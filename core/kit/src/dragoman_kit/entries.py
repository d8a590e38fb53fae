"""Names for the *entries* of a manager's settings: the items of a list such as ``ifaces``, which each yield devices.

A ConfigFragment can add entries to a node only if they have names. The dataclass of such an entry has the fields
``name`` and ``optional``, and its devices have the attribute ``entry``.
"""

from collections.abc import Iterator, Sequence

from dragoman_hookspecs import Device, Fault, JsonObject, values
from dragoman_hookspecs.rules import dns_label

__all__ = ["ATTRIBUTE", "MAX_DEVICES", "SHARED_VLANS", "has_shared_vlans", "name_faults", "with_shared_vlans"]

ATTRIBUTE = "entry"
"""The attribute with the name of a device's entry."""
MAX_DEVICES = 65536
"""The most devices that one manager may offer. The agent refuses settings whose ``device_count`` adds up to more."""
SHARED_VLANS = "shared-vlans-"
"""Begins the name of an entry from ``with_shared_vlans``. For Networks, ``network-`` comes before it."""
_ALL_VLANS = "1-4094"
_LINKS_PER_TRUNK = 10_000
"""Enough for 250 pods with 32 networks each, so that the networks do not compete."""


def with_shared_vlans(manager: str, entry: JsonObject) -> JsonObject | None:
    """Return the entry, without a name, that all VLAN networks of this one's parent can share. None if there is none.

    The scheduler runs a class's selector on each device of hundreds of nodes for every pod, so the number of devices
    must not grow with that of the networks. The shared entry offers all VLANs, and each network's class fixes one.
    """
    common = {key: value for key, value in entry.items() if key != "name"} | {"vlans": [_ALL_VLANS]}
    if manager == "bridge":
        return common
    # The other modes need the node's own VLAN link: passthru takes it over, and l3 needs its address.
    mode = str(entry.get("mode", "")).lower()
    can_add_vlan_link = {"macvlan": mode != "passthru", "ipvlan": mode in ("", "l2")}.get(manager)
    is_shared = values.BOOLEAN.normalise(entry.get("shared")) is True
    return common | {"count": _LINKS_PER_TRUNK} if can_add_vlan_link and is_shared else None


def has_shared_vlans(device: Device) -> bool:
    """Return whether the device is of an entry from ``with_shared_vlans``, and so reserves no VLAN by offering it."""
    is_marked = str(device.attributes.get(ATTRIBUTE, "")).removeprefix("network-").startswith(SHARED_VLANS)
    return is_marked and list(device.private.get("vlans", ())) == [_ALL_VLANS]


def name_faults(key: str, names: Sequence[str]) -> Iterator[Fault]:
    """Yield an error for each invalid or repeated name in the list with this JSON key. Empty names are skipped."""
    first_index: dict[str, int] = {}
    for index, name in enumerate(names):
        if name and (message := dns_label(name)):
            yield Fault(f"{key}[{index}].name", message)
        elif name and first_index.setdefault(name, index) != index:
            yield Fault(f"{key}[{index}].name", f"{name} is the name of {key}[{first_index[name]}] already")
