"""Decides which entries of ConfigFragments get their devices, and which Networks may use them.

The one that asked last loses. An entry loses a device that conflicts with an earlier one. But Networks may share an
entry, so a Network can also lose a device that stays on offer for the others:

    order    Network    type       VLAN    outcome on eth1
    1        red        macvlan    7       its device is offered
    2        blue       ipvlan     8       its device is offered
    3        green      macvlan    8       it has the device of red, and loses its VLAN to blue
    4        pink       macvlan    7       it has the device of red, and loses if red is its rival

The controller compares the addresses and VLANs, and lists a Network's *rivals* on its fragment. Only the node knows
whether two of them have the same parent.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

from dragoman.model.claims.static_addresses import device_link
from dragoman.model.conflicts.refusals import Refusal
from dragoman.model.conflicts.reserved import Reserved
from dragoman_hookspecs import Device
from dragoman_kit.entries import has_shared_vlans

type EntryKey = tuple[str, str]
"""The type of a manager and the name of an entry."""

_VLAN_TAKEN: Final = "its VLAN is used for another type of link on that parent"
_RIVAL_ADVICE: Final = "change a range, the parent or the VLAN, or set addressPool.allowOverlap in both"
_ADDRESSES_TAKEN: Final = f"another network assigns the same addresses on that parent; {_RIVAL_ADVICE}"


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Contender:
    """One fragment's request for the devices of one entry."""

    key: EntryKey
    fragment: str
    """The name of the object."""
    title: str
    """What messages call the fragment."""
    age: tuple[str, str]
    """A sort key that puts the oldest fragment first."""
    network: str
    """The Network that the fragment was generated from, or ""."""
    vlan: int
    """The Network's VLAN, if it shares the entry with those of other VLANs. Otherwise 0."""
    rivals: Sequence[str]

    @property
    def manager(self) -> str:
        """The type of the entry's manager."""
        return self.key[0]


class _Loss(NamedTuple):
    reason: str
    """With advice, for the event of a pod."""
    is_to_rival: bool = False


class _Wire(NamedTuple):
    parent: str
    vlan: int
    """0 unless the Network shares its device with other VLANs. Its rivals are then known to have the same."""


class Contest:
    """The outcome on this node.

    ``contenders`` come in the order of precedence. ``listed`` are the devices that the managers have for each entry.
    ``reserved`` has what comes before all fragments, and gets what the winners use.
    """

    def __init__(
        self, contenders: Sequence[Contender], listed: Mapping[EntryKey, Sequence[Device]], reserved: Reserved
    ) -> None:
        self.conflicts: list[tuple[EntryKey, str]] = []
        """Why entries have lost devices."""
        self.refusals: list[Refusal] = []
        """Why Networks have lost devices of their entries."""
        self._admitted: dict[EntryKey, list[Device]] = {}
        self._contenders: defaultdict[EntryKey, list[Contender]] = defaultdict(list)
        self._losses: dict[tuple[Contender, str], _Loss] = {}
        """By contender and the device's name."""

        for contender in contenders:
            if contender.key in listed:
                self._decide_links(contender, listed[contender.key], reserved)
                self._decide_vlan(contender, reserved)
        # An entry without a contender is not in force: its fragment was deleted, or its manager was disabled.
        for (manager, entry), devices in listed.items():
            if (manager, entry) not in self._admitted:
                self._admitted[manager, entry], _ = reserved.admit(manager, devices)
        self._decide_addresses()

    def refusal(self, contender: Contender, device: Device) -> str:
        """Return why a new pod of the contender's Network may not have the device, with advice, or ""."""
        loss = self._losses.get((contender, device.name))
        return loss.reason if loss else ""

    def offered(self, held: Collection[str]) -> dict[EntryKey, list[Device]]:
        """Return the devices that each entry keeps. Claims need the ``held`` ones again after a reboot."""
        return {
            key: [device for device in devices if device.name in held or not self._is_lost_to_rivals(key, device)]
            for key, devices in self._admitted.items()
        }

    def _is_lost_to_rivals(self, key: EntryKey, device: Device) -> bool:
        losses = (self._losses.get((contender, device.name)) for contender in self._contenders.get(key, ()))
        return key in self._contenders and all(loss and loss.is_to_rival for loss in losses)

    def _decide_links(self, contender: Contender, devices: Sequence[Device], reserved: Reserved) -> None:
        """Admit an entry's devices when its first contender asks for them."""
        key = contender.key
        self._contenders[key].append(contender)
        if key not in self._admitted:
            self._admitted[key], conflicts = reserved.admit(contender.manager, devices)
            self.conflicts += ((key, conflict) for conflict in conflicts)

    def _decide_vlan(self, contender: Contender, reserved: Reserved) -> None:
        """Reserve a Network's VLAN on each device that it shares with other VLANs."""
        if not contender.vlan:
            return
        shared = list(filter(has_shared_vlans, self._admitted[contender.key]))
        conflicts = []
        for device in shared:
            if conflict := reserved.reserve_vlan(contender.manager, device, contender.vlan, contender.title):
                advice = "change the VLAN or the type of one of the two, and recreate the pod"
                self._losses[contender, device.name] = _Loss(f"{conflict}; {advice}")
                conflicts.append(conflict)
        if conflicts:
            self._refuse(contender, "; ".join(conflicts), _VLAN_TAKEN, is_total=len(conflicts) == len(shared))

    def _decide_addresses(self) -> None:
        """Take each wire from the Networks that have an earlier rival on it."""
        contenders = [contender for of_entry in self._contenders.values() for contender in of_entry]
        involved = {contender.network for contender in contenders if contender.rivals}
        involved.update(rival for contender in contenders for rival in contender.rivals)
        wires = {contender: self._wires(contender) for contender in contenders if contender.network in involved}
        winners = _winning_rivals(wires)

        for contender, devices_by_wire in wires.items():
            lost = sorted(wire for wire in devices_by_wire if (contender.network, wire) in winners)
            for wire in lost:
                winner = winners[contender.network, wire]
                evidence = f"network {winner} assigns the same addresses on {wire.parent}; {_RIVAL_ADVICE}"
                loss = _Loss(f"{evidence}; for another parent or VLAN, recreate the pod", is_to_rival=True)
                self._losses |= {(contender, device.name): loss for device in devices_by_wire[wire]}
                self._refuse(contender, evidence, _ADDRESSES_TAKEN, is_total=len(lost) == len(devices_by_wire))

    def _wires(self, contender: Contender) -> dict[_Wire, list[Device]]:
        """Return the devices that a contender has not lost so far, by their wire."""
        by_wire = defaultdict(list)
        for device in self._admitted[contender.key]:
            if not self.refusal(contender, device):
                parent = device_link(contender.manager, device, {}, "").parent
                by_wire[_Wire(parent, contender.vlan)].append(device)
        return by_wire

    def _refuse(self, contender: Contender, evidence: str, general_evidence: str, *, is_total: bool) -> None:
        self.refusals.append(
            Refusal(contender.manager, contender.network, contender.fragment, evidence, general_evidence, is_total)
        )


def _winning_rivals(wires: Mapping[Contender, Collection[_Wire]]) -> dict[tuple[str, _Wire], str]:
    """Return the rival to which a Network loses a wire, by that Network and wire."""
    ages: dict[str, tuple[str, str]] = {}
    rivals: defaultdict[str, defaultdict[_Wire, set[str]]] = defaultdict(lambda: defaultdict(set))
    for contender, own_wires in wires.items():
        # A Network's newest fragment counts, because an older one is only kept for running pods.
        ages[contender.network] = max(ages.get(contender.network, contender.age), contender.age)
        for wire in own_wires:
            rivals[contender.network][wire].update(contender.rivals)

    winners = {}
    vlans: defaultdict[tuple[str, str], set[int]] = defaultdict(set)  # in use, by Network and parent
    for network in sorted(ages, key=ages.__getitem__):
        for wire, names in rivals[network].items():
            if earlier := [rival for rival in names if _has_vlan(vlans[rival, wire.parent], wire.vlan)]:
                winners[network, wire] = min(earlier)
            elif wire.parent:
                vlans[network, wire.parent].add(wire.vlan)
    return winners


def _has_vlan(vlans: set[int], vlan: int) -> bool:
    """Return whether a rival that has these VLANs of a parent is on this one. 0 matches any, as in ``_Wire``."""
    if vlan == 0:
        return bool(vlans)
    return vlan in vlans or 0 in vlans
