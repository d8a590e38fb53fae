"""Shared code of the managers that create links on a parent interface: macvlan, ipvlan and vlan."""

from dragoman_kit.stacked._parent_state import StackedParameters
from dragoman_kit.stacked.manager import StackedManager
from dragoman_kit.stacked.settings import NamedParent, Parent, check_distinct

__all__ = ["NamedParent", "Parent", "StackedManager", "StackedParameters", "check_distinct"]
