"""Reads the probe pod's link on the network under test, with its addresses and routes, from the kernel."""

import asyncio
import ipaddress
import socket
from collections.abc import Sequence
from typing import Final

from dragoman_connectivity._messages import Link, Route
from dragoman_connectivity._probe import neighbours
from dragoman_kit.netlink import Entry, LinkInfo, Netlink, gateway_of

_DAD_FAILED, _TENTATIVE = 0x08, 0x40
"""Flags of an IPv6 address whose duplicate address detection (DAD) has failed, or is still running."""
_UNICAST: Final = 1
"""The type of an ordinary route (``RTN_UNICAST``)."""
_LINK_LOCAL: Final = ipaddress.ip_network("fe80::/10")
_DAD_POLLS: Final = 50


async def describe(netlink: Netlink, name: str) -> Link:
    """Return the link once its addresses are usable, or after 5 s. Exits if the pod has no such link."""
    link = _require(netlink, name)
    for _ in range(_DAD_POLLS):
        addresses = [address for address in netlink.addresses(link.index) if not address["flags"] & _DAD_FAILED]
        chosen = _one_of_each_family(addresses)
        if chosen and not any(address["flags"] & _TENTATIVE for address in chosen):
            break
        await asyncio.sleep(0.1)

    usable = [address for address in chosen if not address["flags"] & _TENTATIVE]
    return Link(
        name=name,
        kind=link.kind or "",
        mac=link.mac or "",
        mtu=link.mtu,
        carrier=bool(link.carrier),
        addresses=tuple(f"{entry.get('local', entry['address'])}/{entry['prefixlen']}" for entry in usable),
        routes=tuple(dict.fromkeys(_route(entry) for entry in netlink.routes(link.index) if entry["type"] == _UNICAST)),
        asks_by_broadcast=neighbours.asks_by_broadcast(name),
    )


def carrier_losses(netlink: Netlink, name: str) -> int:
    """Return how often the link has lost its carrier since it was created. Exits if the pod has no such link."""
    return _require(netlink, name).carrier_losses


def _require(netlink: Netlink, name: str) -> LinkInfo:
    if (link := netlink.link(name)) is None:
        raise SystemExit(f"the pod has no link {name}")
    return link


def _one_of_each_family(addresses: Sequence[Entry]) -> list[Entry]:
    """Return the first address of each IP family. A network that assigns none is tested with link-local IPv6."""
    assigned = [entry for entry in addresses if ipaddress.ip_address(entry["address"]) not in _LINK_LOCAL]
    first: dict[int, Entry] = {}
    for entry in assigned or addresses:
        first.setdefault(entry["family"], entry)
    return [first[family] for family in sorted(first)]


def _route(entry: Entry) -> Route:
    default = "0.0.0.0" if entry["family"] == socket.AF_INET else "::"  # noqa: S104 - a destination
    return Route(
        destination=f"{entry.get('dst', default)}/{entry['dst_len']}",
        gateway=gateway_of(entry) or "",
        mtu=dict(entry.get("metrics", {}).get("attrs", ())).get("RTAX_MTU", 0),
    )
