"""Reads and writes permanent neighbour entries, with which a node and its pods find each other without ARP or NDP.

The functions raise ``OSError``.
"""

from contextlib import suppress
from ipaddress import ip_address

from dragoman_kit.netlink import Netlink
from dragoman_node_access._routes import Ip, family_of

_PERMANENT = 0x80
"""NUD_PERMANENT, the state of a neighbour entry that never expires."""


def read(netlink: Netlink, index: int) -> dict[Ip, str]:
    """Return the MAC of each permanent neighbour of a link."""
    entries = (entry for entry in netlink.neighbours(index) if entry["state"] & _PERMANENT)
    return {ip_address(entry["dst"]): entry.get("lladdr", "") for entry in entries}


def add(netlink: Netlink, index: int, address: Ip, mac: str | None) -> None:
    """Add or replace an entry."""
    entry = {"family": family_of(address), "ifindex": index, "dst": str(address)}
    netlink.add_neighbour(entry | {"state": _PERMANENT, "lladdr": mac})


def remove(netlink: Netlink, index: int, address: Ip) -> None:
    """Remove an entry if it exists."""
    with suppress(FileNotFoundError):
        netlink.delete_neighbour({"family": family_of(address), "ifindex": index, "dst": str(address)})
