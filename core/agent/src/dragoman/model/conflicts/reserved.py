"""Records what the devices that have precedence use, and says why a later one conflicts with them."""

from collections.abc import Mapping, Sequence

from dragoman.model.allocations.records import AllocationRow
from dragoman.model.devices.host_links import LinkUsage, Topology, host_conflict, moved_link
from dragoman_hookspecs import Device
from dragoman_kit.managers._occupancy import Occupancy


class Reserved:
    """The devices that have precedence, with the three kinds of resource that they use.

    ``origins`` maps a device's name to the object that its fragment was generated from. Messages name that instead.
    """

    def __init__(self, topology: Topology, origins: Mapping[str, str]) -> None:
        self._occupancy = Occupancy()
        """The parents and VLANs that the devices use."""
        self._topology = topology
        self._origins = origins
        self._links = LinkUsage((), topology)
        """The host links that the devices take or need."""
        self._owners: dict[tuple[str, str], str] = {}
        """The device that has each link, name and hardware identity; the keys come from ``_hardware``."""

    def add_held(self, row: AllocationRow, vlan: int) -> None:
        """Add a device that a claim has. ``vlan`` is the claim's if VLAN Networks share the device, and else 0."""
        title = f"network {row.device_class}" if vlan else self._title(row.device.name)
        self._occupancy.add(row.manager, row.device, title, vlan=vlan)

    def add_own(self, manager: str, device: Device, *, in_pool: bool) -> None:
        """Add one of the node's own devices.

        One that is never published, such as an uplink that a wildcard matches, reserves only its name and hardware.
        """
        self._reserve_hardware(device)
        if in_pool and not host_conflict(device, self._topology):
            self._occupancy.add(manager, device, self._title(device.name), also_untagged=True)
            self._links.add(device)

    def admit(self, manager: str, devices: Sequence[Device]) -> tuple[list[Device], list[str]]:
        """Add and return the devices of one entry that conflict with no earlier one, and the others' conflicts."""
        admitted, conflicts = [], []
        for device in devices:
            conflict = self._conflict(manager, device)
            if not conflict:
                admitted.append(device)
            elif conflict not in conflicts:
                conflicts.append(conflict)

        # Added after the loop above, so that the devices of one entry are not compared with each other.
        for device in admitted:
            self._reserve_hardware(device)
            self._occupancy.add(manager, device, self._title(device.name))
            self._links.add(device)
        return admitted, conflicts

    def reserve_vlan(self, manager: str, device: Device, vlan: int, title: str) -> str:
        """Reserve a VLAN on a device with shared VLANs. Return why that is impossible, or ""."""
        conflict = self._occupancy.conflict(manager, device, vlan=vlan)
        if not conflict:
            self._occupancy.add(manager, device, title, vlan=vlan)
        return conflict

    def _conflict(self, manager: str, device: Device) -> str:
        """Return why the device conflicts with an earlier one or with the host, or ""."""
        for kind, value in _hardware(device):
            if owner := self._owners.get((kind, value)):
                return f"{kind} {value} belongs to {self._title(owner)}"
        if conflict := self._occupancy.conflict(manager, device) or host_conflict(device, self._topology):
            return conflict
        rival = self._links.rival(device)
        return rival.sentence(self._title(rival.device)) if rival else ""

    def _title(self, device: str) -> str:
        return self._origins.get(device, f"device {device}")

    def _reserve_hardware(self, device: Device) -> None:
        for key in _hardware(device):
            self._owners.setdefault(key, device.name)


def _hardware(device: Device) -> list[tuple[str, str]]:
    """Return what only one device can have, as pairs of the word for messages and the value."""
    exclusive = []
    if link := moved_link(device):
        exclusive.append(("link", link))
    return [*exclusive, ("the name", device.name), ("hardware", device.identity)]
