"""Finds the links of one pod that are in the same subnet, and keeps their addresses apart in ARP.

By default, Linux answers ARP on any link for the addresses of all its links. With two links in one subnet, other hosts
could then learn the wrong link's MAC for an address.
"""

import contextlib
import ipaddress
import struct
from collections.abc import Iterable

from dragoman_kit.netlink import Entry, Netlink, _configure, _prefilters, nlattr

_AF_INET, _IFLA_INET_CONF = 2, 1
_ARP_SETTINGS = {
    18: 2,  # arp_announce=2: in a request, prefer a source address of the sending link
    19: 1,  # arp_ignore=1: answer only for addresses of the receiving link
}
"""The wanted value of each setting, by the setting's number (``IPV4_DEVCONF_*`` in linux/ip.h)."""


def is_routable(address: Entry) -> bool:
    """Return whether an address is valid beyond its link."""
    return bool(address["scope"] < _prefilters.SCOPE_LINK)


def subnet(address: Entry) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    """Return the subnet of an address."""
    return ipaddress.ip_network((address["address"], address["prefixlen"]), strict=False)


def host(address: Entry) -> ipaddress.IPv4Network | ipaddress.IPv6Network:
    """Return an address as a network with only that address: a /32 or a /128."""
    return ipaddress.ip_network(_configure.own_ip(address))


def peers(inside: Netlink, index: int) -> set[int]:
    """Return the other links that have an address in a subnet of this one."""
    addresses = inside.addresses(0, where=_prefilters.is_routable_address)  # index 0: of all links
    own = {subnet(entry) for entry in addresses if entry["index"] == index}
    return {entry["index"] for entry in addresses if entry["index"] != index and subnet(entry) in own}


def separate_arp(inside: Netlink, indexes: Iterable[int]) -> None:
    """Make each of these links use, and answer for, only its own addresses in ARP.

    A setting that is no longer at its default of 0 is left as it is. The settings are written through netlink, which
    unlike /proc/sys works from any thread and needs no writable mount.
    """
    for index in indexes:
        with contextlib.suppress(OSError):  # another link may leave the pod at any time
            # The fingerprint begins with the link's IPv4 settings: an array of 32-bit values, from setting number 1 on.
            current_settings = inside.sysctl_fingerprint(index)
            changes = [
                nlattr.pack(number, struct.pack("=I", value))
                for number, value in _ARP_SETTINGS.items()
                if struct.unpack_from("=I", current_settings, 4 * (number - 1)) == (0,)
            ]
            if changes:
                inside.set_link(index, af_spec=nlattr.pack(_AF_INET, nlattr.pack(_IFLA_INET_CONF, *changes)))
