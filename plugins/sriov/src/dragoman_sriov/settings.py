"""Settings of the SR-IOV manager."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Literal

from dragoman_hookspecs import Fault, InvalidConfig
from dragoman_hookspecs.values import Rate
from dragoman_kit.entries import name_faults
from dragoman_kit.host import Selector
from dragoman_kit.host.parents import Choice, check_choices, choice_faults
from dragoman_sriov import bandwidth
from dragoman_sriov._groups import Group


@dataclass(frozen=True, slots=True, kw_only=True)
class Iface:
    """One physical function (PF), or all that selectors match."""

    if_name: str = ""
    """Name of the PF's interface."""
    selectors: tuple[Selector, ...] = ()
    """Instead of `ifName`: the entry applies to every PF that one of these matches."""
    mtu: int | None = None
    """Raise the PF's MTU to this. A higher one is kept."""
    vf_count: int | None = None
    """Number of VFs to create if the PF has none."""
    bandwidth: Rate | None = None
    """Bits per second to divide among claims, such as ``25G``. The PF is then published as one shared device."""

    def __post_init__(self) -> None:
        if faults := tuple(self._faults()):
            raise InvalidConfig(faults)

    @property
    def choice(self) -> Choice:
        """How the PFs are chosen."""
        return self.if_name or self.selectors

    def _faults(self) -> Iterator[Fault]:
        yield from choice_faults("ifName", self.if_name, self.selectors)
        if self.mtu is not None and not 68 <= self.mtu <= 65535:
            yield Fault("mtu", f"must be between 68 and 65535, not {self.mtu}")
        if self.vf_count is not None and not 0 <= self.vf_count <= 65535:
            yield Fault("vfCount", f"must be between 0 and 65535, not {self.vf_count}")
        if self.bandwidth is not None and (fault := bandwidth.fault(self.bandwidth)):
            yield Fault("bandwidth", fault)


@dataclass(frozen=True, slots=True, kw_only=True)
class SriovSettings:
    """SR-IOV virtual functions (VFs). Nothing is offered without ``ifaces``, ``groups`` or ``offer``."""

    ifaces: tuple[Iface, ...] = ()
    """The PFs to manage."""
    offer: Literal["all", "listed"] | None = None
    """Whose VFs are offered: those of ``all`` PFs (the default once ``ifaces`` is set) or of the ``listed`` ones."""
    reconcile_vfs: bool = False
    """Also change an existing VF count to ``vfCount``, as soon as no VF of that PF is in use."""
    groups: tuple[Group, ...] = ()
    """Named groups of VFs. They are offered whatever ``ifaces`` and ``offer`` say."""

    def __post_init__(self) -> None:
        check_choices("ifName", [iface.choice for iface in self.ifaces])
        if faults := tuple(name_faults("groups", [group.name for group in self.groups])):
            raise InvalidConfig(faults)

    @property
    def configured(self) -> bool:
        """Whether any VF can be offered."""
        return bool(self.groups) or self.offers_unlisted or bool(self.ifaces)

    @property
    def offers_unlisted(self) -> bool:
        """Whether VFs are offered that neither ``ifaces`` nor ``groups`` has."""
        return self.offer == "all" or (self.offer is None and bool(self.ifaces))

    def iface(self, name: str | None) -> Iface | None:
        """Return the entry that has this ``ifName``."""
        return next((iface for iface in self.ifaces if iface.if_name == name), None)
