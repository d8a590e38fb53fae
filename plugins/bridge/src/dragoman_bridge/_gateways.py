"""Adds and removes gateway addresses: the node's own addresses in a pod network, on a bridge or its VLAN link.

Ours are marked with a protocol number, and no other is ever deleted. An address that would take over a network or a
router of the node is refused.
"""

import contextlib
import os
import re
import socket
from collections.abc import Collection, Iterator, Sequence
from ipaddress import IPv4Address, IPv4Interface, IPv6Address, IPv6Interface, ip_address, ip_interface
from itertools import chain
from pathlib import Path
from uuid import uuid4

from dragoman_bridge import _node_routes
from dragoman_bridge._ports import stable_mac
from dragoman_hookspecs import DeviceError
from dragoman_kit.host import node_endpoints, subnet_use
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, address_entry, sysctl

_PROTOCOL = 215
"""The ``IFA_PROTO`` that marks our addresses. Kernels before 5.18 drop it, so there they count as the node's."""
_IFA_F_NODAD = 0x02
"""Skips IPv6's duplicate address detection, so that the address is usable at once."""
_SCOPE_LINK = 253
_NO_MAC = "00:00:00:00:00:00"


def missing(netlink: Netlink, link: LinkInfo | None, wanted: Sequence[str]) -> list[str]:
    """Return the wanted addresses that a link lacks. Raises ``OSError``, like all functions here."""
    present = set(map(_interface, netlink.addresses(link.index))) if link and wanted else set()
    return [address for address in wanted if ip_interface(address) not in present]


def refuse_takeover(netlink: Netlink, link: LinkInfo | None, wanted: Sequence[str]) -> None:
    """Raise ``DeviceError`` if a new address would take over a router of the node, or a network that it uses."""
    index = link.index if link else None
    for address in map(ip_interface, missing(netlink, link, wanted)):
        use = subnet_use(netlink, address)
        overlaps = _overlaps(netlink, index, address, use.addresses)
        route_conflicts = _node_routes.conflicts(netlink, index, address, use.routes)
        reason = next(chain(overlaps, route_conflicts), None)
        if reason is not None:
            advice = "use another subnet, or remove gatewayAddresses (isGateway) if that network has a router"
            raise DeviceError(f"gateway address {address} {reason}; {advice}")


def _overlaps(
    netlink: Netlink, index: int | None, address: IPv4Interface | IPv6Interface, entries: Sequence[Entry]
) -> Iterator[str]:
    """Yield how the address overlaps the node's addresses, ``entries``, each as the end of a sentence about it.

    ``index`` is the link that is to get the address, if that link exists yet.
    """
    node_ips = set(map(ip_address, node_endpoints().addresses))
    for entry in entries:
        other = _interface(entry)
        # Two kinds of address claim no subnet: a single address, like kube-proxy's for each Service, which brings no
        # route, and an IPv6 link-local address, which every link has. They matter only if they are the Node's own IP.
        is_single = other.network.num_addresses == 1
        is_link_local = other.version == 6 and other.is_link_local
        if (is_single or is_link_local) and other.ip not in node_ips:
            continue
        if entry["index"] == index and _is_ours(entry):  # another gateway address of the same link
            continue
        if _overlap(address, other):
            holder = netlink.link_at(entry["index"])
            where = f" on {holder.name}" if holder else ""
            yield f"overlaps the node's address {other}{where}"


def add(netlink: Netlink, proc: Path, link: LinkInfo, wanted: Sequence[str]) -> None:
    """Add the addresses that are missing, and forward what arrives on the link."""
    for entry in map(address_entry, missing(netlink, link, wanted)):
        if link.kind == "bridge":
            # Setting a bridge's MAC pins it. Otherwise it follows the ports, and the pods' ARP entries go stale.
            netlink.set_link(link.index, address=stable_mac(str(uuid4())) if link.mac == _NO_MAC else link.mac)

        is_ipv6 = entry["family"] == socket.AF_INET6
        # For IPv6, use the sysctl `force_forwarding`. Writing the sysctl `forwarding` would delete the default routes
        # that the node has from router advertisements.
        family, leaf = ("ipv6", "force_forwarding") if is_ipv6 else ("ipv4", "forwarding")
        sysctl.write_existing(proc, family, link.name, {leaf: "1"})

        flags = _IFA_F_NODAD if is_ipv6 else 0
        with contextlib.suppress(FileExistsError):
            netlink.add_address(entry | {"index": link.index, "proto": _PROTOCOL, "flags": flags})


def remove(netlink: Netlink, link: LinkInfo) -> None:
    """Delete our addresses, except where the kernel would delete the node's secondary addresses with them."""
    kept = list(of_the_node(netlink, link))
    for entry in filter(_is_ours, netlink.addresses(link.index)):
        if not any(_overlap(_interface(entry), other) for other in kept):
            # It may be gone: the kernel deletes the other addresses of a subnet together with the first one.
            with contextlib.suppress(OSError):
                netlink.delete_address(entry)


def of_the_node(netlink: Netlink, link: LinkInfo) -> Iterator[IPv4Interface | IPv6Interface]:
    """Yield the addresses that someone else gave to a link."""
    entries = netlink.addresses(link.index)
    return (_interface(entry) for entry in entries if not _is_ours(entry) and entry["scope"] != _SCOPE_LINK)


def added(netlink: Netlink, link: LinkInfo, wanted: Collection[str]) -> list[IPv4Address | IPv6Address]:
    """Return a link's addresses that Dragoman has added. A claim may also name one that the node had before."""
    entries = netlink.addresses(link.index)
    if _kernel_marks_addresses():
        return [_interface(entry).ip for entry in entries if _is_ours(entry)]
    likely = {ip_interface(address).ip for address in wanted} - set(map(ip_address, node_endpoints().addresses))
    return [address.ip for address in map(_interface, entries) if address.ip in likely]


def _kernel_marks_addresses() -> bool:
    major, minor = map(int, re.findall(r"\d+", os.uname().release)[:2])
    return (major, minor) >= (5, 18)


def _is_ours(entry: Entry) -> bool:
    return entry.get("proto") == _PROTOCOL


def _interface(entry: Entry) -> IPv4Interface | IPv6Interface:
    return ip_interface(f"{entry.get('local', entry['address'])}/{entry['prefixlen']}")


def _overlap(one: IPv4Interface | IPv6Interface, other: IPv4Interface | IPv6Interface) -> bool:
    return one.ip in other.network or other.ip in one.network
