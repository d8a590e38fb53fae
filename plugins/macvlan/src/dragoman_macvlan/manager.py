"""The macvlan manager. The kit's ``StackedManager`` creates the links; this module adds their devices and mode."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from dragoman_hookspecs import Allocation, Device
from dragoman_kit.managers import StackedManager
from dragoman_kit.netlink import LinkInfo
from dragoman_macvlan.settings import Iface


class Macvlan(StackedManager[Iface]):
    """Offers macvlan links, each of which has a MAC of its own on the parent's network."""

    type = "macvlan"

    def devices(self, iface: Iface, parent: LinkInfo, links: Sequence[LinkInfo]) -> Iterator[Device]:
        """Yield the devices of a parent, with names such as ``eth1-mv0``.

        A passthru link receives all of the parent's traffic and sets its MAC, so its device *takes over* the parent.
        """
        for device in self.numbered_devices(iface, "-mv", mode=iface.mode):
            yield replace(device, takes_over=(parent.name,)) if iface.mode == "passthru" else device

    def link_options(self, allocation: Allocation) -> Mapping[str, object]:
        """Return the mode that the device had when it was allocated."""
        return {"macvlan_mode": allocation.device.attributes["mode"]}
