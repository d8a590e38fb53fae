"""Reads which of a pod's addresses belong to one link, and which to its other links.

Linux accepts packets and answers ARP for each of a pod's addresses on every link. The nftables rules that enforce a
link's network policies need these addresses, so that a second link is no way around those policies.

The module also announces a pod's addresses, to correct neighbours that have learnt one with the wrong link's MAC.
"""

import contextlib
import socket
from collections.abc import Iterable
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv6Address, ip_interface
from typing import Final

from dragoman_hookspecs import Attachment, DeviceError, Netns
from dragoman_kit import netns
from dragoman_kit.netlink import Entry, LinkInfo, Netlink
from dragoman_kit.pod import announce

type Address = IPv4Address | IPv6Address

_LOOPBACK_INDEX: Final = 1
_NO_ARP: Final = 0x80  # the link flag IFF_NOARP


@dataclass(frozen=True, slots=True, kw_only=True)
class Addresses:
    """A pod's addresses, as seen from one of its links.

    An address on ``lo`` or on a link without ARP, such as a virtual IP, is in neither set: it is meant for any link.
    """

    own: frozenset[Address] = frozenset()
    """The addresses that only this link has."""
    others: frozenset[Address] = frozenset()
    """The IPv4 addresses that only other links have. They serve only to filter ARP, so IPv6 is left out."""


def read_addresses(link: Attachment) -> Addresses:
    """Read the addresses of a link's pod. The link need not be in the pod yet.

    Raises ``DeviceError``, or ``FileNotFoundError`` once the pod is gone.
    """
    with netns.opened(link.netns) as handle:
        try:
            with Netlink.inside(handle) as netlink:
                links, entries = netlink.links(), netlink.addresses(0)  # index 0: of all links
        except OSError as error:
            raise DeviceError(f"cannot read the pod's addresses: {error}") from error

    index = next((info.index for info in links if info.name == link.interface), None)
    other_arp_links = {info.index for info in links if info.index != index and _has_arp(info)}
    on_this_link = {ip_interface(address).ip for address in link.addresses}
    on_this_link |= {_address(entry) for entry in entries if entry["index"] == index}
    on_other_links = {_address(entry) for entry in entries if entry["index"] in other_arp_links}

    only_here = on_this_link - on_other_links
    only_elsewhere = on_other_links - on_this_link
    return Addresses(
        # An IPv6 link-local address is valid only on its own link, so no other link is a way to it.
        own=frozenset(address for address in only_here if not (address.version == 6 and address.is_link_local)),
        others=frozenset(address for address in only_elsewhere if address.version == 4),
    )


def announce_addresses(namespace: Netns, interfaces: Iterable[str]) -> None:
    """Send gratuitous ARP on these links, because a neighbour may have learnt one link's address with another's MAC."""
    with contextlib.suppress(OSError), netns.opened(namespace) as handle, Netlink.inside(handle) as netlink:
        for info in filter(None, map(netlink.link, interfaces)):
            ipv4 = [
                str(_address(entry)) for entry in netlink.addresses(info.index) if entry["family"] == socket.AF_INET
            ]
            is_ethernet = (info.mac or "").count(":") == 5  # a MAC of six bytes
            if info.up and is_ethernet:
                announce(namespace, info, ipv4)


def _has_arp(link: LinkInfo) -> bool:
    return link.index != _LOOPBACK_INDEX and not link.flags & _NO_ARP


def _address(entry: Entry) -> Address:
    return ip_interface(entry.get("local") or entry["address"]).ip
