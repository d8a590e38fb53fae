"""Settings of the macvlan manager."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Literal

from dragoman_hookspecs import Fault
from dragoman_kit.managers import NamedParent, check_distinct


@dataclass(frozen=True, slots=True, kw_only=True)
class Iface(NamedParent):
    """One parent of macvlan links."""

    count: int = 1
    """How many links the parent offers."""
    mode: Literal["bridge", "private", "vepa", "passthru", "source"] = "bridge"
    """The kernel's macvlan mode."""

    @property
    def link_count(self) -> int:
        """The setting ``count``."""
        return self.count

    def own_faults(self) -> Iterator[Fault]:
        """Yield the errors in ``count`` and ``mode``."""
        if self.count < 0:
            yield Fault("count", f"must be 0 or more, not {self.count}")
        if self.mode == "passthru" and self.count > 1:
            yield Fault("count", "a parent takes one macvlan link of mode passthru only")
        if self.mode == "passthru" and self.vlans:
            yield Fault("vlans", "cannot be combined with mode passthru; use the vlan manager to hand out a whole VLAN")


@dataclass(frozen=True, slots=True, kw_only=True)
class MacvlanSettings:
    """Settings of the macvlan manager."""

    ifaces: tuple[Iface, ...] = ()
    """The parent interfaces. To list one several times, give its entries names."""

    def __post_init__(self) -> None:
        check_distinct(self.ifaces)
