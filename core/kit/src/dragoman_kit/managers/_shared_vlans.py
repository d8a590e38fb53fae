"""Recognizes and guards the device that all of Multus's VLAN networks on one bridge or trunk share.

It offers every VLAN only so that its entry need not change with the networks. No administrator has granted them, so it
reserves none against other devices, and a class that merely happens to select it gets none. The mark is in the entry's
name, because agents before 0.1.4 must offer the device too, and would refuse a new setting.
"""

from __future__ import annotations

from dragoman_hookspecs import CheckConfig, Device, InvalidConfig
from dragoman_kit import entries


def has_shared_vlans(device: Device) -> bool:
    """Return whether it is such a device: its entry has the marked name, and it offers every VLAN."""
    is_marked = str(device.attributes.get(entries.ATTRIBUTE, "")).startswith(entries.SHARED_VLANS)
    return is_marked and list(device.private.get("vlans", ())) == ["1-4094"]


def foreign_class_error(request: CheckConfig) -> InvalidConfig | None:
    """Refuse such a device to a class that names no network, whatever it asks for. A claim cannot set ``reportAs``."""
    if not has_shared_vlans(request.device) or request.allocation.parameters.report_as:
        return None
    return InvalidConfig.at(
        "",
        f"device {request.device.name} serves only the VLANs of Multus definitions; use a definition's class, or let "
        "this class select its own devices by pool or entry",
    )
