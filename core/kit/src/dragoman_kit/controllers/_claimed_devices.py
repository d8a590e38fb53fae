"""Finds out whether a claim has a device of a ConfigFragment, so that an outdated fragment lasts as long as its pods.

A fragment adds entries, and each device has the name of its entry as an attribute. That name has a hash of the entry's
settings, its VLANs among them. If networks share the VLANs of one entry, the class has the VLAN instead.
"""

import functools
import sys
from collections.abc import Callable, Collection, Iterable, Mapping
from typing import NamedTuple

from dragoman_hookspecs import JsonObject, select_parameters
from dragoman_kit import entries
from dragoman_kit.claims import allocated_devices
from dragoman_kit.json_access import objects_at, text_at


class ClaimedDevice(NamedTuple):
    """A device that is allocated to a claim."""

    device_class: str
    node: str
    name: str
    entry: str | None
    """Its entry when it was prepared. None until then."""
    vlan: int
    """The VLAN that its class had at the allocation, or 0."""
    has_link: bool
    """Whether it is prepared, and has not joined the link of another request."""

    @classmethod
    def all_in(cls, claim: JsonObject, driver: str) -> tuple[ClaimedDevice, ...]:
        """Return the driver's devices in a claim's allocation."""
        statuses = [status for status in objects_at(claim, "status", "devices") if status["driver"] == driver]
        prepared = {
            status["device"]: text_at(status, "data", "advertised", "attributes", entries.ATTRIBUTE, "string")
            for status in statuses
        }
        links = {(status["device"], status.get("shareID")) for status in statuses}

        devices = []
        for device in allocated_devices(claim, driver):
            # The driver's DRA pool is named after the node. Many claims have the same texts.
            device_class, node, name = map(sys.intern, (device.device_class, device.pool, device.name))
            entry = sys.intern(prepared.get(name, "")) or None
            of_class, _ = select_parameters(device.config, driver, device.request)
            vlan = next((each["vlan"] for each in of_class if isinstance(each.get("vlan"), int)), 0)
            has_link = (name, device.share_id) in links and not device.is_admin
            devices.append(cls(device_class, node, name, entry, vlan, has_link))
        return tuple(devices)

    def may_be_of(self, names: Collection[str], published: Callable[[str], Iterable[Mapping[str, str]]]) -> bool:
        """Return False if the device is known to come from none of these entries.

        ``published(node)`` returns the ``entries_by_device`` of each slice of a node.
        """
        entry = self.entry or next((part[self.name] for part in published(self.node) if self.name in part), None)
        return entry is None or entry in names


def entries_by_device(resource_slice: JsonObject) -> Mapping[str, str]:
    """Return the entry of each device in a ResourceSlice, which is "" for a device of no entry."""
    pairs = (
        (sys.intern(device["name"]), sys.intern(text_at(device, "attributes", entries.ATTRIBUTE, "string")))
        for device in objects_at(resource_slice, "spec", "devices")
    )
    return _shared_mapping(tuple(pairs))


@functools.lru_cache(maxsize=256)
def _shared_mapping(pairs: tuple[tuple[str, str], ...]) -> Mapping[str, str]:
    """Return one object for equal slices. Most nodes have the same devices."""
    return dict(pairs)
