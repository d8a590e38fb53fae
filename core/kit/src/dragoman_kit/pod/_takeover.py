"""The packets with which a standby takes over its addresses: a probe while it is muted, and announcements afterwards.

Addresses have prefix lengths. A link's ``identity`` is the key under which its ARP packets are counted. ``urgent``
marks a takeover's first probe and its announcement, which do not wait for the ARP budget.
"""

import contextlib
import ipaddress
import socket
import struct
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from dragoman_hookspecs import AddressConflict, DeviceError, Netns
from dragoman_kit import netns
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.pod import _carrier, _conflicts, _muting, _neighbours
from dragoman_kit.pod._arp_budget import Account
from dragoman_kit.pod._arp_schedule import Priority
from dragoman_kit.pod._attached import require_link
from dragoman_kit.pod._holders import HolderSearch, recent_samples
from dragoman_kit.pod._packets import checksum

_ROUND_SECONDS = 0.05
"""How long each round of the probe waits. Nobody serves the addresses meanwhile."""
_REPEAT_SECONDS = 1.1
"""When the announcements are sent once more. Neighbours that miss them keep the old MAC for minutes."""
_SCOPE_LINK, _TENTATIVE = 253, 0x40
_ALL_HOSTS = "224.0.0.1"
_IGMP_QUERY, _IGMP_QUERY_REST = bytes([0x11, 1]), bytes(8)
"""An IGMPv3 query for all groups, to be answered within 0.1 s: the bytes before and after its checksum."""


def probe_muted(
    target: Netns, interface: str, addresses: Sequence[str], *, identity: str, urgent: bool = False
) -> dict[str, str]:
    """Return the MAC of each other machine that has one of a muted link's addresses, by the bare address.

    A switch that answers from its cache and a router with proxy ARP do not count. A silent probe takes 0.15 s, and
    the time that it waits for the ARP budget. Raises ``DeviceError``, also without carrier.
    """
    with step(f"probe on link {interface}"):
        link = _carrier.wait_for_carrier(target, read_link(target, interface).index, 0)
        if link is None:
            raise DeviceError(f"link {interface} has no carrier; check the cable")
        if not _conflicts.can_probe(link):
            return {}

        host_link = probing_host_link(target, link)
        try:
            _conflicts.refuse_node_addresses(link, addresses, host_link.index if host_link else None)
        except AddressConflict as conflict:
            return dict(conflict.holders)

        priority = Priority.TAKEOVER if urgent else Priority.RUNNING
        account = Account(target=target, link=link, identity=identity, priority=priority)
        sender_netns, sender = (netns.own(), host_link) if host_link else (target, link)
        mark, versions = 0 if host_link else _muting.PROBE_MARK, _neighbours.versions_of(addresses)
        with _neighbours.resolver(sender_netns, sender, versions, account, mark=mark) as resolver:
            holders = HolderSearch(
                resolver=resolver,
                samples=recent_samples(identity),
                addresses=[ipaddress.ip_interface(address) for address in addresses],
                round_seconds=_ROUND_SECONDS,
                own_macs=(sender.mac, link.mac),
            ).run()

        afterwards = read_link(target, interface)
        if not afterwards.carrier or afterwards.carrier_losses != link.carrier_losses:
            raise DeviceError(f"link {interface} has lost its carrier during the probe")
        return {address: holder.mac for address, holder in holders.items()}


def announce_link(
    target: Netns, interface: str, addresses: Sequence[str], *, identity: str, router: bool, urgent: bool = False
) -> None:
    """Announce the addresses of a link that was muted, now and a second later. Raises ``DeviceError``.

    The link also reports its multicast groups, and asks for the router advertisements that it has missed. Announcements
    that have to wait do so in the background.
    """
    with step(f"announce the addresses of link {interface}"):
        link = read_link(target, interface)
        if not link.up or not _neighbours.is_ethernet(link):
            return

        link = _carrier.wait_for_carrier(target, link.index, 0) or link
        if urgent:
            account = Account(target=target, link=link, identity=identity, priority=Priority.TAKEOVER)
            _neighbours.send_announcements(account, addresses, router=router)
        else:
            _neighbours.announce(target, link, addresses, router=router)
        _neighbours.announce_on_carrier(target, link.index, addresses, router=router, delay=_REPEAT_SECONDS)

        _report_groups(target, link)
        if source := _soliciting_address(target, link):
            _neighbours.solicit_routers(target, link, source)


def read_link(target: Netns, interface: str) -> LinkInfo:
    """Return a pod's link. Raises ``DeviceError`` or ``OSError``."""
    with netns.opened(target) as handle, Netlink.inside(handle) as inside:
        return require_link(inside, interface)


def probing_host_link(target: Netns, link: LinkInfo) -> LinkInfo | None:
    """Return the link of the node that probes in place of a pod's link, as it does in ``move_in``, or None."""
    if link.kind not in ("ipvlan", "veth"):
        return None
    with Netlink() as host:
        lower = _carrier.lower_on_host(host, target, link)
        if lower is None or link.kind == "ipvlan":
            return lower
        bridge = _conflicts.blocking_bridge(host, replace(link, lower=lower.index))
        return host.link_at(bridge) if bridge else None


def _report_groups(target: Netns, link: LinkInfo) -> None:
    """Make the pod's kernel report its multicast groups, since a switch that snoops forwards only reported ones."""
    with netns.opened(target) as handle, netns.entered(handle):
        # The kernel repeats its MLD reports after any change of the link, even one to the same value.
        with Netlink() as inside:
            inside.set_link(link.index, group=link.group)

        # For IGMP it needs a query. With a TTL of 0, that stays in the pod. If it fails, the network's next one serves.
        query = _IGMP_QUERY + checksum(_IGMP_QUERY + _IGMP_QUERY_REST) + _IGMP_QUERY_REST
        with contextlib.suppress(OSError), socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_IGMP) as igmp:
            igmp.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, struct.pack("=8xi", link.index))
            igmp.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_TTL, 0)
            igmp.sendto(query, (_ALL_HOSTS, 0))


def _soliciting_address(target: Netns, link: LinkInfo) -> str | None:
    """Return the link-local address from which to solicit routers, or None if the link is not to.

    While that address is tentative, the kernel has yet to send its own solicitation.
    """
    with netns.opened(target) as handle, netns.entered(handle), Netlink() as inside:
        usable = [
            str(entry["address"])
            for entry in inside.addresses(link.index)
            if entry["family"] == socket.AF_INET6 and entry["scope"] == _SCOPE_LINK and not entry["flags"] & _TENTATIVE
        ]
        if not usable or Path("/proc/sys/net/ipv6/conf", link.name, "accept_ra").read_text().strip() == "0":
            return None
    return usable[0]
