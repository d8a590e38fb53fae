"""Settings of the bond manager."""

from dataclasses import dataclass

from dragoman_hookspecs import InvalidConfig
from dragoman_kit import entries

_MAX_BONDS = 4096


@dataclass(frozen=True, slots=True, kw_only=True)
class BondEntry:
    """The right to build bonds. A claim chooses their members and mode."""

    name: str
    """A DNS label that names the devices, and is their attribute `entry`."""
    count: int = 1000
    """How many bonds the node's pods can have."""
    shared: bool = True
    """Offer one device for all bonds. If false, offer `count` devices, which need no `DRAConsumableCapacity`."""

    def __post_init__(self) -> None:
        if not self.name:
            raise InvalidConfig.at("name", "must not be empty")
        if not 0 <= self.count <= _MAX_BONDS:
            raise InvalidConfig.at("count", f"must be 0–{_MAX_BONDS}, not {self.count}")

    @property
    def device_count(self) -> int:
        """How many devices the entry offers."""
        return min(self.count, 1) if self.shared else self.count


@dataclass(frozen=True, slots=True, kw_only=True)
class BondSettings:
    """Settings of the bond manager."""

    bonds: tuple[BondEntry, ...] = ()
    """The bond devices to offer. Each needs its own name."""

    def __post_init__(self) -> None:
        if faults := tuple(entries.name_faults("bonds", [entry.name for entry in self.bonds])):
            raise InvalidConfig(faults)
