"""Settings of the bridge manager."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from dragoman_hookspecs import Fault, InvalidConfig, rules
from dragoman_kit import entries
from dragoman_kit.managers import vlan_ids

_MAX_PORTS = 1023  # BR_MAX_PORTS, of which port 0 is not used


@dataclass(frozen=True, slots=True, kw_only=True)
class BridgeEntry:
    """One shared device, whose claims get ports of one bridge."""

    name: str
    """A DNS label that names the device, and is its attribute `entry`."""
    if_name: str = ""
    """The bridge; by default `name`. Several entries may use one bridge."""
    create: bool = False
    """Create the bridge for its first claim if it does not exist."""
    count: int = 1000
    """How many claims the device serves."""
    vlans: tuple[int | str, ...] = ()
    """The VLAN ids, or ranges such as "200-299", that claims may use."""
    optional: bool = False
    """Do not warn on a node without the bridge."""

    def __post_init__(self) -> None:
        if faults := tuple(self._faults()):
            raise InvalidConfig(faults)

    @property
    def bridge(self) -> str:
        """The name of the bridge."""
        return self.if_name or self.name

    def _faults(self) -> Iterator[Fault]:
        if not self.name:
            yield Fault("name", "must not be empty")
        elif message := rules.interface_name(self.bridge):
            yield Fault("ifName" if self.if_name else "name", message)
        if not 0 <= self.count <= _MAX_PORTS:
            yield Fault(
                "count", f"must be 0–{_MAX_PORTS}, the number of ports that a bridge can have, not {self.count}"
            )
        yield from vlan_faults("vlans", self.vlans)


@dataclass(frozen=True, slots=True, kw_only=True)
class BridgeSettings:
    """Settings of the bridge manager."""

    bridges: tuple[BridgeEntry, ...] = ()
    """The bridges to offer, each as one shared device with its own name."""

    def __post_init__(self) -> None:
        if faults := tuple(entries.name_faults("bridges", [entry.name for entry in self.bridges])):
            raise InvalidConfig(faults)


def vlan_faults(key: str, items: Sequence[int | str]) -> Iterator[Fault]:
    """Yield the errors in a list of VLAN ids and ranges."""
    for index, item in enumerate(items):
        if not vlan_ids([item]):
            yield Fault(f"{key}[{index}]", f"must be a VLAN id of 1–4094 or a range such as 200-299, not {item!r}")
