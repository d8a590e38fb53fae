"""Names devices and requests for messages. A Network's user has written neither name, so the Network stands for both.

allocated                                   in a message
network-lan-0a63b750f8-mv, class lan        the device of network lan
0000-3b-02-0, class lan                     device 0000-3b-02-0 of network lan
container-0-request-1, class lan            the limit on lan
"""

import re
from typing import Final

from dragoman_hookspecs import Allocation, Device
from dragoman_kit import entries
from dragoman_kit.networks import NETWORK_ENTRY

__all__ = ["OF_LIMIT", "device", "is_generated", "network", "network_of", "of_allocation", "request"]

OF_LIMIT: Final = re.compile(r"container-(\d+)-request-\d+")
"""Matches the name that the scheduler gives to the request for a limit. Its group is the container's index."""


def is_generated(device_name: str) -> bool:
    """Return whether a device is named after the entry of a Network."""
    return NETWORK_ENTRY.match(device_name) is not None


def network(entry: object, device_class: str) -> str:
    """Return the Network of an allocated device with this attribute ``entry``, or ""."""
    return device_class if NETWORK_ENTRY.fullmatch(str(entry)) else ""


def network_of(allocated: Device, device_class: str) -> str:
    """Return the Network of an allocated device, or "". Several may share the device, so the class decides."""
    return network(allocated.attributes.get(entries.ATTRIBUTE), device_class)


def device(name: str, network_name: str = "") -> str:
    """Return a device's title, with its Network if that is known."""
    if is_generated(name):
        return f"the device of network {network_name}" if network_name else "a Network's device"
    return f"device {name} of network {network_name}" if network_name else f"device {name}"


def of_allocation(allocation: Allocation) -> str:
    """Return the title of an allocated device."""
    return device(allocation.device.name, network_of(allocation.device, allocation.device_class))


def request(name: str, device_class: str) -> str:
    """Return a request's title."""
    return f"the limit on {device_class}" if device_class and OF_LIMIT.fullmatch(name) else f"request {name}"
