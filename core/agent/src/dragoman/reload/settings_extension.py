"""The interface through which ConfigFragments add entries to the settings of the device managers.

An *entry* is an item of a list in a manager's settings, such as one that offers 16 macvlan links.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Protocol

from dragoman.model.allocations.records import AllocationRow
from dragoman.model.devices.host_links import Topology
from dragoman.model.devices.pools import PoolConfig
from dragoman.settings import Settings
from dragoman_hookspecs import Allocation, Device, Inventory

Lists = Mapping[str, Inventory]
"""What the managers have found, by their type."""


class DevicePlacement(Protocol):
    """Decides which devices of added entries are offered, in which pools, and to which classes."""

    def adjust(self, lists: Lists, rows: Sequence[AllocationRow], topology: Topology | None) -> Lists:
        """Return the lists without the added devices that must not be offered."""

    def pools(self, device: Device, manager: str) -> Sequence[PoolConfig]:
        """Return the pools for an added device, or nothing for one of the node's own."""

    def class_refusal(self, manager: str, allocation: Allocation) -> str:
        """Return why an added device does not serve the allocation's class, or ""."""


class SettingsExtension(Protocol):
    """A fixed set of entries. Both methods get the node's own settings."""

    def extend(self, settings: Settings) -> Settings:
        """Return the settings for the plugins. It may be called on any thread."""

    def placement(self, settings: Settings) -> DevicePlacement:
        """Return the rules for the added devices. It is called whenever the inventory is read."""
