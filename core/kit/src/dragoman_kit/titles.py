"""Names devices and requests for messages. A Network's user has written neither name, so the Network stands for both.

allocated                                   in a message
network-lan-0a63b750f8-mv, class lan        the device of network lan
0000-3b-02-0, class lan                     device 0000-3b-02-0 of network lan
container-0-request-1, class lan            the limit on lan
"""

import re
from collections.abc import Callable, Iterable
from typing import Final

from dragoman_hookspecs import Allocation
from dragoman_kit import entries
from dragoman_kit.networks import NETWORK_ENTRY

__all__ = [
    "OF_LIMIT",
    "device",
    "devices",
    "is_generated",
    "network_label",
    "of_allocation",
    "parent",
    "request",
]

OF_LIMIT: Final = re.compile(r"container-(\d+)-request-\d+")
"""Matches the name that the scheduler gives to the request for a limit. Its group is the container's index."""


def is_generated(device_name: str) -> bool:
    """Return whether a device is named after the entry of a Network."""
    return NETWORK_ENTRY.match(device_name) is not None


def network_label(allocation: Allocation) -> str:
    """Return the label ``network`` of a device's metrics: its Network, or the name that its class reports, or ""."""
    named = allocation.network or allocation.parameters.report_as
    return named.name if named else ""


def device(name: str, network_name: str = "") -> str:
    """Return a device's title, with its Network if that is known."""
    if is_generated(name):
        return f"the device of network {network_name}" if network_name else "a Network's device"
    return f"device {name} of network {network_name}" if network_name else f"device {name}"


def devices(allocated: Iterable[tuple[str, str]]) -> str:
    """Return one title for devices, each given by its name and its Network's, or "" for none.

    >>> devices([("eth2", ""), ("network-lan-0a63b750f8-mv", "lan"), ("eth1", "")])
    'device eth1, eth2 and the device of network lan'
    """
    pairs = sorted(allocated)
    named = ", ".join(name for name, _ in pairs if not is_generated(name))
    of_networks = (device(name, network) for name, network in pairs if is_generated(name))
    return " and ".join(filter(None, (named and device(named), *of_networks)))


def of_allocation(allocation: Allocation) -> str:
    """Return the title of an allocated device."""
    return device(allocation.device.name, allocation.network.name if allocation.network else "")


def parent(attribute: Callable[[str], str]) -> str:
    """Return what a Network calls a device's ``parent``, which may be the NIC itself, or "".

    ``attribute`` returns an attribute of the device, or "".
    """
    has_network_entry = NETWORK_ENTRY.fullmatch(attribute(entries.ATTRIBUTE))
    return attribute("parentIfName") or attribute("pfName") or (attribute("ifName") if has_network_entry else "")


def request(name: str, device_class: str) -> str:
    """Return a request's title."""
    return f"the limit on {device_class}" if device_class and OF_LIMIT.fullmatch(name) else f"request {name}"
