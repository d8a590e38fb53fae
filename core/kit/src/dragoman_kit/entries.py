"""Names for the *entries* of a manager's settings: the items of a list such as ``ifaces``, which each yield devices.

A ConfigFragment can add entries to a node only if they have names. The dataclass of such an entry has the fields
``name`` and ``optional``, and its devices have the attribute ``entry``.
"""

from collections.abc import Iterator, Sequence

from dragoman_hookspecs import Fault
from dragoman_hookspecs.rules import dns_label

__all__ = ["ATTRIBUTE", "MAX_DEVICES", "SHARED_VLANS", "name_faults"]

ATTRIBUTE = "entry"
"""The attribute with the name of a device's entry."""
MAX_DEVICES = 65536
"""The most devices that one manager may offer. The agent refuses settings whose ``device_count`` adds up to more."""
SHARED_VLANS = "shared-vlans-"
"""Begins the name of the entry whose device offers all VLANs to the VLAN networks of Multus.

That device keeps no VLAN from other devices.
"""


def name_faults(key: str, names: Sequence[str]) -> Iterator[Fault]:
    """Yield an error for each invalid or repeated name in the list with this JSON key. Empty names are skipped."""
    first_index: dict[str, int] = {}
    for index, name in enumerate(names):
        if name and (message := dns_label(name)):
            yield Fault(f"{key}[{index}].name", message)
        elif name and first_index.setdefault(name, index) != index:
            yield Fault(f"{key}[{index}].name", f"{name} is the name of {key}[{first_index[name]}] already")
