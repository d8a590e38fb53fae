"""The packets with which a standby takes over its addresses: a probe while it is muted, and announcements afterwards.

Addresses have prefix lengths. A link's ``identity`` is the key under which its ARP packets are counted.
"""

import contextlib
import ipaddress
import socket
import struct
import time
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from dragoman_hookspecs import AddressConflict, DeviceError, Netns
from dragoman_kit import netns
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_kit.pod import _conflicts, _muting, _neighbours, _probe_history
from dragoman_kit.pod._attached import require_link
from dragoman_kit.pod._holders import HolderSearch
from dragoman_kit.pod._packets import checksum

_ROUND_SECONDS = 0.05
"""How long each round of the probe waits. Nobody serves the addresses meanwhile."""
_POLL_SECONDS = 0.02
_REPEAT_SECONDS = 1.1
"""When the announcements are sent once more. Neighbours that miss them keep the old MAC for minutes."""
_SCOPE_LINK, _TENTATIVE = 253, 0x40
_ALL_HOSTS = "224.0.0.1"
_IGMP_QUERY, _IGMP_QUERY_REST = bytes([0x11, 1]), bytes(8)
"""An IGMPv3 query for all groups, to be answered within 0.1 s: the bytes before and after its checksum."""


def probe_muted(target: Netns, interface: str, addresses: Sequence[str], *, identity: str) -> dict[str, str]:
    """Return the MAC of each other machine that has one of a muted link's addresses, by the bare address.

    A switch that answers from its cache and a router with proxy ARP do not count. A silent probe takes 0.15 s. After
    other probes, it may first wait a second for the limit on ARP. Raises ``DeviceError``, also without carrier.
    """
    with step(f"probe on link {interface}"):
        link = _read_link(target, interface)
        if not link.carrier:
            raise DeviceError(f"link {interface} has no carrier; check the cable")
        if not _conflicts.can_probe(link):
            return {}

        host_link = _probing_host_link(link)
        try:
            _conflicts.refuse_node_addresses(link, addresses, host_link.index if host_link else None)
        except AddressConflict as conflict:
            return dict(conflict.holders)

        history = _probe_history.of(identity)
        history.forget_old_samples()
        sender_netns, sender = (netns.own(), host_link) if host_link else (target, link)
        mark = 0 if host_link else _muting.PROBE_MARK
        with _neighbours.resolver(sender_netns, sender, addresses, mark=mark) as resolver:
            search = HolderSearch(
                resolver=resolver,
                history=history,
                addresses=[ipaddress.ip_interface(address) for address in addresses],
                round_seconds=_ROUND_SECONDS,
                own_macs=(sender.mac, link.mac),
            )
            while not search.may_start():
                resolver.listen(_POLL_SECONDS)  # What arrives before the probe is no answer to it.
            return {address: holder.mac for address, holder in search.run().items()}


def announce_link(target: Netns, interface: str, addresses: Sequence[str], *, identity: str, router: bool) -> None:
    """Announce the addresses of a link that was muted, now and a second later. Raises ``DeviceError``.

    The link also reports its multicast groups, and asks for the router advertisements that it has missed.
    """
    with step(f"announce the addresses of link {interface}"):
        link = _read_link(target, interface)
        if not link.up or not _neighbours.is_ethernet(link):
            return

        history = _probe_history.of(identity)
        arp_packets = sum(":" not in address for address in addresses)
        while history.delay_for(arp_packets):
            time.sleep(_POLL_SECONDS)
        for _ in range(arp_packets):
            history.record_arp()
        _neighbours.announce(target, link, addresses, router=router)
        _neighbours.announce_on_carrier(target, link.index, addresses, router=router, delay=_REPEAT_SECONDS)

        _report_groups(target, link)
        if source := _soliciting_address(target, link):
            _neighbours.solicit_routers(target, link, source)


def _read_link(target: Netns, interface: str) -> LinkInfo:
    with netns.opened(target) as handle, Netlink.inside(handle) as inside:
        return require_link(inside, interface)


def _probing_host_link(link: LinkInfo) -> LinkInfo | None:
    """Return the link of the node that probes in place of a pod's link, as it does in ``move_in``, or None."""
    if link.kind not in ("ipvlan", "veth") or not link.lower_elsewhere:
        return None
    _, index = link.lower_elsewhere
    with Netlink() as host:
        lower = host.link_at(index)
        if link.kind == "ipvlan":
            return lower
        is_peer = lower and lower.lower_elsewhere and lower.lower_elsewhere[1] == link.index
        bridge = _conflicts.blocking_bridge(host, replace(link, lower=index)) if is_peer else None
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
