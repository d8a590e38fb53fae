"""Base classes that implement the hooks of a device manager.

``NetdevManager`` is for any device that is a link. ``EntryManager`` adds all that a Network needs. ``StackedManager``
is for links that share the wire of a parent interface, such as macvlan, ipvlan and vlan. ``InPodManager`` is for links
that are created inside the pod, such as a bond.
"""

from dragoman_kit.managers._companions import Mover
from dragoman_kit.managers._entries import Entry, EntryManager, EntrySettings, ParentEntry
from dragoman_kit.managers._in_pod import InPodManager, Port
from dragoman_kit.managers._netdev import NetdevManager
from dragoman_kit.managers._parent_state import STACKED_ATTRIBUTES, StackedParameters
from dragoman_kit.managers._stacked import StackedManager
from dragoman_kit.managers._stacked_settings import LINKS, NamedParent, Parent, check_distinct, numbered_names, vlan_ids

__all__ = [
    "LINKS",
    "STACKED_ATTRIBUTES",
    "Entry",
    "EntryManager",
    "EntrySettings",
    "InPodManager",
    "Mover",
    "NamedParent",
    "NetdevManager",
    "Parent",
    "ParentEntry",
    "Port",
    "StackedManager",
    "StackedParameters",
    "check_distinct",
    "numbered_names",
    "vlan_ids",
]
