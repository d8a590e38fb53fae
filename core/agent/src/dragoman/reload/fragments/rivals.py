"""Decides between Networks that would assign the same addresses on one parent of this node.

The controller compares the addresses and VLANs, and lists a Network's *rivals* on its fragment. Only the node knows
whether two of them have the same parent. Then the one that asked last loses, as in a conflict of links.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from dragoman.model.claims.static_addresses import device_link
from dragoman.reload.fragments.composition import Added, EntryKey
from dragoman_hookspecs import Device, Problem
from dragoman_kit.causes import not_offered
from dragoman_kit.networks import withheld_key


@dataclass(slots=True)
class _Network:
    age: tuple[str, str] = ("", "")
    """That of its newest fragment. An older one is only kept for running pods."""
    rivals: set[str] = field(default_factory=set)
    parents: set[str] = field(default_factory=set)
    winners: dict[str, str] = field(default_factory=dict)
    """The rival to which it has lost, by parent."""


class Rivalry:
    """The outcome on this node. ``devices`` are those that the entries in ``added`` would offer."""

    def __init__(self, added: Mapping[EntryKey, Added], devices: Mapping[EntryKey, Sequence[Device]]) -> None:
        self._added = added
        self._networks: defaultdict[str, _Network] = defaultdict(_Network)
        fragments = [(key, fragment) for key, addition in added.items() for fragment in addition.fragments]
        involved = {name for _, each in fragments if each.rivals for name in (each.network, *each.rivals)}
        for key, fragment in fragments:
            if fragment.network in involved:
                network = self._networks[fragment.network]
                network.age = max(network.age, fragment.age)
                network.rivals.update(fragment.rivals)
                network.parents.update(_parent(key[0], device) for device in devices.get(key, ()))

        users: defaultdict[str, set[str]] = defaultdict(set)
        for name, network in sorted(self._networks.items(), key=lambda item: item[1].age):
            for parent in network.parents - {""}:
                if winners := users[parent] & network.rivals:
                    network.winners[parent] = min(winners)
                else:
                    users[parent].add(name)

    def refusal(self, network: str, manager: str, device: Device) -> str:
        """Return why a new pod of a Network may not have the device, or ""."""
        if network not in self._networks:
            return ""
        parent = _parent(manager, device)
        winner = self._networks[network].winners.get(parent)
        return _evidence(winner, parent) if winner else ""

    def offered(self, key: EntryKey, devices: Sequence[Device], held: Collection[str]) -> list[Device]:
        """Return an entry's devices that some Network may use, or that a claim needs again after a reboot."""
        if not self._networks or key not in self._added:
            return list(devices)
        networks = {fragment.network for fragment in self._added[key].fragments}
        return [
            device
            for device in devices
            if device.name in held or not all(self.refusal(network, key[0], device) for network in networks)
        ]

    def causes(self) -> Iterator[tuple[str, Problem]]:
        """Yield the manager and the cause for each Network that has lost on a parent."""
        for (manager, _), addition in self._added.items() if self._networks else ():
            for name in sorted({fragment.network for fragment in addition.fragments} & self._networks.keys()):
                network = self._networks[name]
                keys = [withheld_key(name)] if network.parents == network.winners.keys() else []
                for parent, winner in sorted(network.winners.items()):
                    headline = f"{manager} devices of network {name} are not offered"
                    yield manager, not_offered("EntryConflict", headline, _evidence(winner, parent), entries=keys)


def _parent(manager: str, device: Device) -> str:
    return device_link(manager, device, {}, "").parent


def _evidence(winner: str, parent: str) -> str:
    advice = "change a range, the parent or the VLAN, or set addressPool.allowOverlap in both"
    return f"network {winner} assigns the same addresses on {parent}; {advice}"
