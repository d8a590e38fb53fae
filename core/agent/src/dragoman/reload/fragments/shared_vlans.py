"""Records which Networks cannot use their VLAN on the device that they share with those of other VLANs.

Such a device offers all VLANs, and each Network's fragment names the one that it asks for. For example:

    order    Network    type       VLAN    outcome on eth1
    1        red        macvlan    7       its device is offered
    2        blue       ipvlan     8       its device is offered
    3        green      macvlan    8       it has the device of red, which stays; its new pods are refused
"""

from collections.abc import Iterator, Mapping
from typing import Final, NamedTuple

from dragoman.reload.fragments.fragment import Fragment
from dragoman.reload.fragments.refusals import Refusal
from dragoman_hookspecs import Device

_GENERAL_EVIDENCE: Final = "its VLAN is used for another type of link on that parent"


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

    def refusals(self) -> Iterator[Refusal]:
        """Yield the losses, in the order of precedence."""
        for fragment, loss in self._losses.items():
            yield Refusal(loss.manager, fragment, "; ".join(loss.conflicts.values()), _GENERAL_EVIDENCE, loss.is_total)
