"""Records which Networks cannot use their VLAN on the device that they share with those of other VLANs.

Such a device offers all VLANs, and each Network's fragment names the one that it asks for. For example:

    order    Network    type       VLAN    outcome on eth1
    1        red        macvlan    7       its device is offered
    2        blue       ipvlan     8       its device is offered
    3        green      macvlan    8       it has the device of red, which stays; its new pods are refused
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from dragoman.reload.fragments.fragment import Fragment
from dragoman_hookspecs import Device, Problem
from dragoman_kit.causes import not_offered
from dragoman_kit.wording import some

_MOST_DETAILED: Final = 8
"""A NodeReport holds few causes, but many names for each. So further Networks get one cause together."""


class _Loss(NamedTuple):
    manager: str
    conflicts: Mapping[str, str]
    """By the device's name."""
    is_total: bool
    """Whether no parent of this node is left."""


class LostVlans:
    """The fragments whose VLAN has another use on a parent."""

    def __init__(self) -> None:
        self._losses: dict[Fragment, _Loss] = {}

    def add(self, manager: str, fragment: Fragment, conflicts: Mapping[str, str]) -> None:
        """Record a fragment's conflict, or "", on each of its devices, by the device's name."""
        if lost := {name: conflict for name, conflict in conflicts.items() if conflict}:
            self._losses[fragment] = _Loss(manager, lost, is_total=len(lost) == len(conflicts))

    def conflict(self, fragment: Fragment, device: Device) -> str:
        """Return why the fragment's Network cannot use its VLAN on the device, or ""."""
        return self._losses[fragment].conflicts.get(device.name, "") if fragment in self._losses else ""

    def causes(self) -> Iterator[tuple[str, Problem]]:
        """Yield the manager and the cause of each loss. A fragment without any parent counts as a withheld entry."""
        groups: defaultdict[tuple[str, str], list[Fragment]] = defaultdict(list)
        for position, (fragment, loss) in enumerate(self._losses.items()):
            evidence = "its VLAN is used for another type of link on that parent"
            if position < _MOST_DETAILED:
                evidence = "; ".join(loss.conflicts.values())
            groups[loss.manager, evidence].append(fragment)

        for (manager, evidence), fragments in groups.items():
            networks = some(list(dict.fromkeys(fragment.network for fragment in fragments)))
            keys = [fragment.object_name for fragment in fragments if self._losses[fragment].is_total]
            headline = f"{manager} devices of network {networks} are not offered"
            yield manager, not_offered("EntryConflict", headline, evidence, entries=keys)
