"""Facts about the standard device managers and their devices that no descriptor declares."""

from typing import Final

from dragoman_kit.networks import VfCount

_PCI_FIELDS: Final = ("pciAddrs", "vendorIDs", "deviceIDs", "drivers")
_VIRTUAL_FIELDS: Final = ("ifNames", "pfNames", "parentIfNames")

ALL_FILTER_FIELDS: Final = (*_VIRTUAL_FIELDS, *_PCI_FIELDS)
"""The fields of a pool filter that a manager can support."""

FILTER_FIELDS: Final = {
    "bond": _VIRTUAL_FIELDS,
    "bridge": _VIRTUAL_FIELDS,
    "dummy": ("ifNames", "pfNames"),
    "ipvlan": _VIRTUAL_FIELDS,
    "macvlan": _VIRTUAL_FIELDS,
    "netdev": ("ifNames", "pfNames", *_PCI_FIELDS),
    "rxQueue": ("ifNames",),
    "vlan": _VIRTUAL_FIELDS,
}
"""By settings key, the fields of a filter that a standard manager supports. Any other manager may support all."""

PARENT_KEYS: Final = {
    "bridge": ("ifName", "name"),
    "ipvlan": ("parentIfName",),
    "macvlan": ("parentIfName",),
    "vlan": ("parentIfName",),
}
"""By settings key, the keys of an entry that hold the value for ``parentIfNames``. The first that is set counts."""

REQUESTED_FIRST: Final = VfCount.DEVICE
"""The device that claims for VFs request before the VFs. It counts them, for Multus networks."""

NOT_MISSPELLINGS: Final = frozenset({"bridged", "vxlan", "wlan"})
"""Names that are one letter from a standard manager's, but are kinds of link, or were valid before that manager."""
