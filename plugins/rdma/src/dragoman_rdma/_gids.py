"""Finds the RoCE v2 GID indexes of a link's addresses, for the device's metadata.

A GID is an RDMA port's address. The kernel derives one from each IP address of the port's link, and lists them in a
table in sysfs. An application selects its source address by the index in that table.
"""

import time
from collections.abc import Collection, Sequence
from ipaddress import IPv6Address, ip_interface
from pathlib import Path

from dragoman_hookspecs import Attached
from dragoman_kit.hardware import list_folder, read_attribute

_POLL_SECONDS = 0.02


def attributes(ports: Sequence[Path], link: Attached, deadline: float) -> dict[str, int]:
    """Return the link's GID indexes as metadata.

    The kernel adds a GID shortly after its address, so a missing one is awaited until the monotonic ``deadline``.
    """
    wanted = _gids_of(link)
    ports = [port for port in ports if read_attribute(port / "link_layer") == "Ethernet"]
    if not (wanted and ports):
        return {}

    while True:
        indexes = _indexes(ports, link.interface, wanted.values())
        index_by_attribute = {name: indexes[gid] for name, gid in wanted.items() if gid in indexes}
        if len(index_by_attribute) == len(wanted) or time.monotonic() >= deadline:
            return index_by_attribute
        time.sleep(_POLL_SECONDS)


def _gids_of(link: Attached) -> dict[str, str]:
    """Return the GID whose index each metadata attribute reports, as sysfs prints it.

    ``rdmaGidIndex`` is for the link's first IPv4 address, or its first IPv6 address if it has none.
    """
    addresses = [ip_interface(cidr).ip for cidr in (*link.ips, *link.autoconfigured)]
    # A GID is an IPv6 address. That of an IPv4 address is its IPv4-mapped form.
    ipv4 = [IPv6Address(f"::ffff:{address}") for address in addresses if address.version == 4]
    ipv6 = [address for address in addresses if address.version == 6 and not address.is_link_local]
    candidates = {"rdmaGidIndex": ipv4 or ipv6, "rdmaGidIndexIPv6": ipv6}
    return {name: gids[0].packed.hex(":", bytes_per_sep=2) for name, gids in candidates.items() if gids}


def _indexes(ports: Sequence[Path], interface: str, gids: Collection[str]) -> dict[str, int]:
    """Return the index of each GID that the ports have for this interface.

    A GID with several entries is left out: another pod has the same address and interface name, in another VLAN.
    """
    indexes_by_gid: dict[str, list[int]] = {gid: [] for gid in gids}
    for port in ports:
        for entry in list_folder(port / "gids"):
            gid = read_attribute(entry)
            if (
                gid in indexes_by_gid
                and read_attribute(port / "gid_attrs/types" / entry.name) == "RoCE v2"
                and read_attribute(port / "gid_attrs/ndevs" / entry.name) == interface
            ):
                indexes_by_gid[gid].append(int(entry.name))
    return {gid: indexes[0] for gid, indexes in indexes_by_gid.items() if len(indexes) == 1}
