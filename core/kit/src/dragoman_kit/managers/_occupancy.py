"""Finds macvlan, ipvlan and vlan devices that cannot work on one parent at the same time.

A link, or a VLAN of it, carries macvlan links, or ipvlan links of one mode, or is itself handed out as a vlan link.
The kernel refuses the other combinations, except that a new ipvlan link silently changes the mode of its siblings.
"""

from __future__ import annotations

import functools
from collections.abc import Callable
from typing import NamedTuple

from dragoman_hookspecs import Device
from dragoman_kit.managers._shared_vlans import has_shared_vlans
from dragoman_kit.managers._stacked_settings import vlan_ids

_UNTAGGED = frozenset({0})


class _Use(NamedTuple):
    """How a device uses its parent."""

    kind: str
    """In words, such as ``macvlan links``. Uses of the same kind go together."""
    vlans: frozenset[int]
    """The VLANs that it occupies; 0 is the untagged parent."""


class Occupancy:
    """The parents and VLANs that some devices use. Only devices of the managers macvlan, ipvlan and vlan count."""

    def __init__(self) -> None:
        self._users: dict[str, dict[_Use, str]] = {}

    def add(self, manager: str, device: Device, *, also_untagged: bool = False) -> None:
        """Record a device. One with VLANs counts for these only, unless it must stay usable without a VLAN too."""
        if use := _use(manager, device):
            use = use._replace(vlans=use.vlans | _UNTAGGED) if also_untagged and manager != "vlan" else use
            self._users.setdefault(device.depends_on[0], {}).setdefault(use, device.name)

    def conflict(self, manager: str, device: Device, title: Callable[[str], str] = "device {}".format) -> str:
        """Return why a device cannot be used beside the recorded ones, or "". ``title`` words a device's name."""
        if use := _use(manager, device):
            parent = device.depends_on[0]
            for other, name in self._users.get(parent, {}).items():
                if other.kind != use.kind and (common := other.vlans & use.vlans):
                    where = f"VLAN {min(common)} on {parent}" if min(common) else f"parent {parent}"
                    return f"{where} is used by {title(name)} for {other.kind}"
        return ""


def _use(manager: str, device: Device) -> _Use | None:
    if manager not in ("macvlan", "ipvlan", "vlan") or not device.depends_on or has_shared_vlans(device):
        return None
    own = device.attributes.get("vlan") if manager == "vlan" else None
    vlans = frozenset({own}) if isinstance(own, int) else _vlans(tuple(device.private.get("vlans", ())))
    if manager == "vlan":
        return _Use(f"the vlan link of {device.attributes.get('entry', 'its entry')}", vlans)
    return _Use(
        f"ipvlan links of mode {device.attributes.get('mode')}" if manager == "ipvlan" else "macvlan links", vlans
    )


@functools.lru_cache(maxsize=1024)
def _vlans(items: tuple[int | str, ...]) -> frozenset[int]:
    return frozenset(vlan_ids(items)) or _UNTAGGED
