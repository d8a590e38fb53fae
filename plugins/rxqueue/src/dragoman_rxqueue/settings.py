"""Settings of the RX queue manager."""

from dataclasses import dataclass

from dragoman_hookspecs import InvalidConfig
from dragoman_kit.host import Selector
from dragoman_kit.host.parents import Choice, check_choices, choice_faults


@dataclass(frozen=True, slots=True, kw_only=True)
class Iface:
    """A NIC whose highest RX queues are reserved for pods, or all NICs that selectors match."""

    if_name: str = ""
    """The physical interface."""
    selectors: tuple[Selector, ...] = ()
    """Instead of `ifName`: the entry applies to every NIC that one of these matches."""
    count: int = 1
    """How many queues are reserved. The interface needs at least one more."""

    def __post_init__(self) -> None:
        if faults := tuple(choice_faults("ifName", self.if_name, self.selectors)):
            raise InvalidConfig(faults)
        if self.count < 1:
            raise InvalidConfig.at("count", f"must be 1 or more, not {self.count}")

    @property
    def choice(self) -> Choice:
        """How the NICs are chosen."""
        return self.if_name or self.selectors


@dataclass(frozen=True, slots=True, kw_only=True)
class RxQueueSettings:
    """NICs whose RX queues pods may lease."""

    ifaces: tuple[Iface, ...] = ()
    """The NICs, each listed once."""

    def __post_init__(self) -> None:
        check_choices("ifName", [iface.choice for iface in self.ifaces])
