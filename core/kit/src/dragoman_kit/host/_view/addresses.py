"""The addresses in the *host view*, the cache of the host's network state that the kernel's events keep current.

This module decodes the messages itself, because kube-proxy's IPVS mode adds an address for every Service, which is too
many for pyroute2's decoder. The kernel reports every removal of an address. But it reports a new IPv6 address that it
configures itself only after duplicate address detection.
"""

import socket
from ipaddress import IPv4Network, IPv6Network, ip_address, ip_network
from typing import NamedTuple

from dragoman_kit.host._view.part import Part, link_index
from dragoman_kit.netlink import Netlink, _prefilters, nlattr, wire
from dragoman_kit.netlink._subscription import ADDRESSES, NEWADDR, Event, Subscription

_RTM_GETADDR = 22
# Offsets in an address message.
_FAMILY, _PREFIX_LENGTH, _ATTRIBUTES = 16, 17, 24
_IFA_ADDRESS, _IFA_LOCAL = 1, 2


class _Assignment(NamedTuple):
    """One occurrence of an address. A link can have an IPv4 address several times, with different prefixes or peers."""

    link: int
    prefix_length: int
    peer: bytes


class Addresses(Part):
    """The addresses of all links."""

    _assignments: dict[str, tuple[_Assignment, ...]]
    _with_subnet: set[str]
    """The addresses that have a subnet: those that are neither a /32 or /128 nor IPv6 link-local."""

    def read(self, netlink: Netlink) -> list[str]:
        """Return each address once, without its prefix length."""
        with self._current(netlink):
            return list(self._assignments)

    def holders(self, netlink: Netlink, address: str) -> set[int]:
        """Return the links that have an address."""
        with self._current(netlink):
            return {assignment.link for assignment in self._assignments.get(_text(ip_address(address).packed), ())}

    def links_in(self, netlink: Netlink, network: IPv4Network | IPv6Network) -> set[int]:
        """Return the links with a subnet that overlaps the network. Single and IPv6 link-local addresses have none."""
        with self._current(netlink):
            return {
                assignment.link
                for address in self._with_subnet
                for assignment in self._assignments[address]
                if ip_network((address, assignment.prefix_length), strict=False).overlaps(network)
            }

    def _subscribe(self) -> Subscription:
        return Subscription(ADDRESSES)

    def _load(self, netlink: Netlink) -> None:
        self._assignments, self._with_subnet = {}, set()
        for message in filter(_prefilters.is_ip, netlink.dump(wire.ADDRESS, _RTM_GETADDR, {})):
            self._apply(Event(NEWADDR, message, namespace=None))

    def _apply(self, event: Event) -> bool:
        """Add or remove the event's address. Return True, which means that no new dump is needed."""
        message = event.message
        local, peer = local_and_peer(message)
        # Only in IPv4 does the peer distinguish two occurrences of an address.
        if message[_FAMILY] != socket.AF_INET or peer == local:
            peer = b""
        address = _text(local)
        changed = _Assignment(link_index(message), message[_PREFIX_LENGTH], peer)

        assignments = tuple(assignment for assignment in self._assignments.pop(address, ()) if assignment != changed)
        if event.type == NEWADDR:
            assignments = (*assignments, changed)
        if assignments:
            self._assignments[address] = assignments

        has_subnet = any(assignment.prefix_length < 8 * len(local) for assignment in assignments)
        if has_subnet and not address.startswith("fe80:"):
            self._with_subnet.add(address)
        else:
            self._with_subnet.discard(address)
        return True


def local_and_peer(message: bytes) -> tuple[bytes, bytes]:
    """Return the packed addresses in a message. Without a peer, both are the same."""
    attributes = dict(nlattr.split(message, _ATTRIBUTES))
    local = attributes.get(_IFA_LOCAL) or attributes[_IFA_ADDRESS]
    return local, attributes.get(_IFA_ADDRESS, local)


def _text(packed: bytes) -> str:
    return socket.inet_ntop(socket.AF_INET if len(packed) == 4 else socket.AF_INET6, packed)
