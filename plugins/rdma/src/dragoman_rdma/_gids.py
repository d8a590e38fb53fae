"""Finds the RoCE v2 GIDs of a link's addresses."""

from __future__ import annotations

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
        found = {name: indexes[gid] for name, gid in wanted.items() if gid in indexes}
        if len(found) == len(wanted) or time.monotonic() >= deadline:
            return found
        time.sleep(_POLL_SECONDS)


def _gids_of(link: Attached) -> dict[str, str]:
    """Return the GID of each attribute, as sysfs prints it."""
    addresses = [ip_interface(each).ip for each in (*link.ips, *link.autoconfigured)]
    ipv4 = [IPv6Address(f"::ffff:{each}") for each in addresses if each.version == 4]
    ipv6 = [each for each in addresses if each.version == 6 and not each.is_link_local]
    candidates = {"rdmaGidIndex": ipv4 or ipv6, "rdmaGidIndexIPv6": ipv6}
    return {name: each[0].packed.hex(":", 2) for name, each in candidates.items() if each}


def _indexes(ports: Sequence[Path], interface: str, gids: Collection[str]) -> dict[str, int]:
    """Leave out a GID with several entries: another pod has the same address and interface name, in another VLAN."""
    found: dict[str, list[int]] = {gid: [] for gid in gids}
    for port in ports:
        for entry in list_folder(port / "gids"):
            if (
                (gid := read_attribute(entry)) in found
                and read_attribute(port / "gid_attrs/types" / entry.name) == "RoCE v2"
                and read_attribute(port / "gid_attrs/ndevs" / entry.name) == interface
            ):
                found[gid].append(int(entry.name))
    return {gid: indexes[0] for gid, indexes in found.items() if len(indexes) == 1}
