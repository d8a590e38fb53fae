"""Settings of the RX queue manager."""

from __future__ import annotations

from dataclasses import dataclass

from dragoman_hookspecs import Fault, InvalidConfig
from dragoman_hookspecs.rules import interface_name


@dataclass(frozen=True, slots=True, kw_only=True)
class Iface:
    """A NIC whose highest RX queues are reserved for pods."""

    if_name: str
    """The physical interface."""
    count: int = 1
    """How many queues are reserved. The interface needs at least one more."""

    def __post_init__(self) -> None:
        if fault := interface_name(self.if_name):
            raise InvalidConfig.at("ifName", fault)
        if self.count < 1:
            raise InvalidConfig.at("count", f"must be 1 or more, not {self.count}")


@dataclass(frozen=True, slots=True, kw_only=True)
class RxQueueSettings:
    """NICs whose RX queues pods may lease."""

    ifaces: tuple[Iface, ...] = ()
    """One entry for each NIC."""

    def __post_init__(self) -> None:
        names = [iface.if_name for iface in self.ifaces]
        repeated = [(index, name) for index, name in enumerate(names) if name in names[:index]]
        if repeated:
            raise InvalidConfig(Fault(f"ifaces[{index}].ifName", f"{name} is listed twice") for index, name in repeated)
