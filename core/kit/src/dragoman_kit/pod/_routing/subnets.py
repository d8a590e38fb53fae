"""Links of one pod that are in the same subnet, and the ARP settings that keep their addresses apart."""

from __future__ import annotations

import contextlib
import ipaddress
import struct
from collections.abc import Iterable

from dragoman_kit.netlink import Entry, Netlink, nlattr

_SCOPE_LINK = 253
_AF_INET, _IFLA_INET_CONF = 2, 1
_ARP_SETTINGS = {18: 2, 19: 1}
"""``arp_announce`` and ``arp_ignore`` by their numbers in ip.h: use, and answer for, only the link's own addresses."""


def is_routable(address: Entry) -> bool:
    """Return whether an address is valid beyond its link."""
    return bool(address["scope"] < _SCOPE_LINK)


def subnet(address: Entry) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    """Return the subnet of an address."""
    return ipaddress.ip_network((address["address"], address["prefixlen"]), strict=False)


def host(address: Entry) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    """Return an address as a network of its own."""
    return ipaddress.ip_network(address.get("local") or address["address"])


def peers(inside: Netlink, index: int) -> set[int]:
    """Return the other links that have an address in a subnet of this one."""
    addresses = [entry for entry in inside.addresses(0) if is_routable(entry)]
    own = {subnet(entry) for entry in addresses if entry["index"] == index}
    return {entry["index"] for entry in addresses if entry["index"] != index and subnet(entry) in own}


def separate_arp(inside: Netlink, indexes: Iterable[int]) -> None:
    """Keep links from answering ARP for each other, as Linux does by default. A mode other than 0 stays.

    Netlink, unlike /proc/sys, works from any thread and needs no writable mount.
    """
    for index in indexes:
        with contextlib.suppress(OSError):  # another link may leave the pod at any time
            present = inside.sysctl_fingerprint(index)  # begins with the values of IPv4, numbered from 1
            changes = [
                nlattr.pack(number, struct.pack("=I", value))
                for number, value in _ARP_SETTINGS.items()
                if struct.unpack_from("=I", present, 4 * (number - 1)) == (0,)
            ]
            if changes:
                inside.set_link(index, af_spec=nlattr.pack(_AF_INET, nlattr.pack(_IFLA_INET_CONF, *changes)))
