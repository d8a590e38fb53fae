"""The order of devices that the setting ``interleaveDevices`` turns on.

For each request, the scheduler walks a node's slices and their devices in order, and runs the selectors on every free
device until one matches. In name order, a request for the last card passes the VFs of all other cards. Interleaved, a
slice begins with one device of each resource, entry or pool, so every request finds its device among the first few.

A *resource* is a value of the attribute ``resourceName``.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from dragoman.standard.managers import REQUESTED_FIRST
from dragoman_hookspecs import Device
from dragoman_kit import entries


class _Group(NamedTuple):
    """The devices that have this value of an attribute. They keep their order."""

    attribute: str
    value: str


@dataclass(frozen=True, slots=True)
class Interleaving:
    """The interleaved order for one driver, whose name may qualify the names of attributes."""

    driver: str

    def goes_first(self, device: Device) -> bool:
        """Return whether the device belongs at the start of the first slice, because claims request it first."""
        return device.name == REQUESTED_FIRST

    def reorder(self, devices: Sequence[Device]) -> list[Device]:
        """Return the devices of one slice in rounds: the first of each group, then the second of each, and so on."""
        round_of: dict[str, int] = {}
        next_round: dict[_Group, int] = {}
        for device in devices:
            # A resource can span entries and an entry can span resources, so a device waits for its turn in both.
            groups = self._groups(device)
            round_of[device.name] = max(next_round.get(group, 0) for group in groups)
            for group in groups:
                next_round[group] = round_of[device.name] + 1

        return sorted(devices, key=lambda device: (not self.goes_first(device), round_of[device.name]))

    def _groups(self, device: Device) -> list[_Group]:
        """Return the device's resource and entry, or its pool if it has neither."""
        attributes = {name.removeprefix(f"{self.driver}/"): value for name, value in device.attributes.items()}
        names = [name for name in ("resourceName", entries.ATTRIBUTE) if attributes.get(name)]
        if not names:
            names = ["pool"]
        return [_Group(name, str(attributes.get(name))) for name in names]
