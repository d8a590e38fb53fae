"""Decides between Networks that would assign the same addresses on one parent of this node.

The controller compares the addresses and VLANs, and lists a Network's *rivals* on its fragment. Only the node knows
whether two of them have the same parent. Then the one that asked last loses, as in a conflict of links.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from dragoman.model.claims.static_addresses import device_link
from dragoman.reload.fragments.composition import Added, EntryKey
from dragoman.reload.fragments.fragment import Fragment
from dragoman.reload.fragments.refusals import Refusal
from dragoman.reload.fragments.shared_vlans import LostVlans
from dragoman_hookspecs import Device

_ADVICE: Final = "change a range, the parent or the VLAN, or set addressPool.allowOverlap in both"
_GENERAL_EVIDENCE: Final = f"another network assigns the same addresses on that parent; {_ADVICE}"


class _Wire(NamedTuple):
    parent: str
    vlan: int
    """0 unless the Network shares its device with other VLANs. Its rivals are then known to have the same."""


@dataclass(slots=True)
class _Network:
    age: tuple[str, str] = ("", "")
    """That of its newest fragment. An older one is only kept for running pods."""
    rivals: defaultdict[_Wire, set[str]] = field(default_factory=lambda: defaultdict(set))
    """The wires that it asks for, each with its rivals there."""
    winners: dict[_Wire, str] = field(default_factory=dict)
    """The rival to which it has lost, by wire."""


class Rivalry:
    """The outcome on this node. ``devices`` are those that the entries in ``added`` would offer."""

    def __init__(
        self, added: Mapping[EntryKey, Added], devices: Mapping[EntryKey, Sequence[Device]], lost: LostVlans
    ) -> None:
        self._added = added
        self._networks: defaultdict[str, _Network] = defaultdict(_Network)
        self._wires: dict[tuple[str, Fragment], set[_Wire]] = {}
        """By manager and fragment, for the Networks that have rivals."""
        fragments = [(key, fragment) for key, addition in added.items() for fragment in addition.fragments]
        involved = {name for _, each in fragments if each.rivals for name in (each.network, *each.rivals)}
        for key, fragment in fragments if involved else ():
            if fragment.network in involved:
                usable = (device for device in devices.get(key, ()) if not lost.conflict(fragment, device))
                self._add(key[0], fragment, {_Wire(_parent(key[0], device), fragment.vlan) for device in usable})

        users: defaultdict[tuple[str, str], set[int]] = defaultdict(set)  # the VLANs, by Network and parent
        for name, network in sorted(self._networks.items(), key=lambda item: item[1].age):
            for wire, rivals in network.rivals.items():
                if winners := [rival for rival in rivals if _has_vlan(users[rival, wire.parent], wire.vlan)]:
                    network.winners[wire] = min(winners)
                elif wire.parent:
                    users[name, wire.parent].add(wire.vlan)

    def refusal(self, fragment: Fragment, manager: str, device: Device) -> str:
        """Return why a new pod of a fragment's Network may not have the device, or ""."""
        if fragment.network not in self._networks:
            return ""
        wire = _Wire(_parent(manager, device), fragment.vlan)
        winner = self._networks[fragment.network].winners.get(wire)
        return _evidence(winner, wire.parent) if winner else ""

    def offered(self, key: EntryKey, devices: Sequence[Device], held: Collection[str]) -> list[Device]:
        """Return an entry's devices that some Network may use, or that a claim needs again after a reboot."""
        if not self._networks or key not in self._added:
            return list(devices)
        fragments = self._added[key].fragments
        return [
            device
            for device in devices
            if device.name in held or not all(self.refusal(fragment, key[0], device) for fragment in fragments)
        ]

    def refusals(self) -> Iterator[Refusal]:
        """Yield each loss of a wire."""
        for (manager, fragment), wires in self._wires.items():
            winners = self._networks[fragment.network].winners
            for wire in sorted(wires & winners.keys()):
                evidence = _evidence(winners[wire], wire.parent)
                yield Refusal(manager, fragment, evidence, _GENERAL_EVIDENCE, is_total=wires <= winners.keys())

    def _add(self, manager: str, fragment: Fragment, wires: set[_Wire]) -> None:
        network = self._networks[fragment.network]
        network.age = max(network.age, fragment.age)
        self._wires.setdefault((manager, fragment), set()).update(wires)
        for wire in wires:
            network.rivals[wire].update(fragment.rivals)


def _has_vlan(vlans: set[int], vlan: int) -> bool:
    """Return whether a rival that has these VLANs of a parent is on this one. 0 matches any, as in ``_Wire``."""
    return bool(vlans & {0, vlan} if vlan else vlans)


def _parent(manager: str, device: Device) -> str:
    return device_link(manager, device, {}, "").parent


def _evidence(winner: str, parent: str) -> str:
    return f"network {winner} assigns the same addresses on {parent}; {_ADVICE}"
