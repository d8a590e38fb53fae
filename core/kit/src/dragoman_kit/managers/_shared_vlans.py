"""Recognizes and guards the device that all of Multus's VLAN networks on one bridge or trunk share.

That device offers every VLAN only so that its entry in the settings need not change when networks come and go. No
administrator has granted those VLANs. So the device does not keep other devices from using them, and only a class that
stands for a Multus definition may use the device.

The device is marked by a prefix in its entry's name. A new setting would not do, because agents before 0.1.4 must offer
the device too, and would refuse a setting that they do not know.
"""

from __future__ import annotations

from dragoman_hookspecs import CheckConfig, Device, InvalidConfig
from dragoman_kit import entries


def has_shared_vlans(device: Device) -> bool:
    """Return whether it is such a device: its entry has the marked name, and it offers every VLAN."""
    is_marked = str(device.attributes.get(entries.ATTRIBUTE, "")).startswith(entries.SHARED_VLANS)
    return is_marked and list(device.private.get("vlans", ())) == ["1-4094"]


def foreign_class_error(request: CheckConfig) -> InvalidConfig | None:
    """Refuse such a device to a class that does not stand for a Multus definition.

    The class of a definition is recognized by its parameter ``reportAs``, which a claim cannot set.
    """
    if not has_shared_vlans(request.device) or request.allocation.parameters.report_as:
        return None
    return InvalidConfig.at(
        "",
        f"device {request.device.name} serves only the VLANs of Multus definitions; use a definition's class, or let "
        "this class select its own devices by pool or entry",
    )
