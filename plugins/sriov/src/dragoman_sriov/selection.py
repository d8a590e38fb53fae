"""Finds the PFs of this node that each entry of the settings ``ifaces`` and ``groups`` refers to.

Selectors are applied to the PCI functions that support SR-IOV, so a VF, a representor or a virtual link cannot match.
(A representor is a further link of a PF, which stands for a port of the card's switch.) An entry of ``ifaces``
configures whole PFs, and names one or has selectors. A *group* offers some of the VFs of one or more PFs under a name.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from dragoman_hookspecs import DeviceError, Problem
from dragoman_kit.causes import not_offered
from dragoman_kit.hardware import pci
from dragoman_kit.hardware.pci_drivers import is_vfio
from dragoman_kit.host import Selector, host_links, parents
from dragoman_kit.netlink import LinkInfo, Netlink, step
from dragoman_sriov._groups import Group
from dragoman_sriov.settings import Iface, SriovSettings
from dragoman_sriov.sysfs import Pf

_INFINIBAND_CLASS = "0x0207"  # how the PCI class code of an InfiniBand controller begins


@dataclass(frozen=True, slots=True, kw_only=True)
class Selection:
    """The settings' entries, matched to this node's PFs."""

    ifaces: Mapping[str, Iface]
    """The entry of each listed PF, by PCI address."""
    problems: Mapping[int, Problem]
    """Why an entry has no PF, by the entry's index."""
    groups: Mapping[str, Sequence[Group]] = field(default_factory=dict)
    """The groups that may take VFs of each PF, in the order of precedence."""


@dataclass(frozen=True, slots=True, kw_only=True)
class _Candidate:
    """A PF that supports SR-IOV, as selectors see it."""

    function: pci.PciDevice
    link: LinkInfo | None
    """None for an InfiniBand PF without IPoIB."""
    has_default_route: bool

    def matches(self, selector: Selector) -> bool:
        if self.link is None and selector.needs_link:
            return False
        if self.link and not selector.matches_name(self.link):
            return False
        if selector.default_route and not self.has_default_route:
            return False
        return selector.matches_hardware(self.function.driver, self.function)


class PfResolver:
    """Matches entries to PFs. A PF belongs to the entry that names it, or else to the first that selects it."""

    def __init__(self, sys: Path, settings: SriovSettings) -> None:
        self._sys = sys
        self._ifaces = settings.ifaces
        self._groups = sorted(settings.groups, key=lambda group: group.priority)
        choices = [*(iface.choice for iface in settings.ifaces), *(group.pfs for group in settings.groups)]
        self.default_route = parents.DefaultRoute(sys, choices, physical=True)

    def resolve(self) -> Selection:
        """Match the entries to the PFs that the node has now. Raises ``DeviceError`` if its links cannot be listed."""
        owners: dict[str, int] = {}  # from a PF's PCI address to the index of its entry in `ifaces`
        problems: dict[int, Problem] = {}
        uses_selectors = bool(self._groups) or any(iface.selectors for iface in self._ifaces)
        candidates = self._candidates() if uses_selectors else []

        # Entries with a name come first, so that they take precedence over those with selectors.
        for position, iface in sorted(enumerate(self._ifaces), key=lambda item: bool(item[1].selectors)):
            try:
                matches = self._matching(iface, candidates) if iface.selectors else [self._named(iface.if_name)]
                free = [address for address in matches if address not in owners]
                if not free:
                    raise DeviceError(f"it means PF {matches[0]}, which belongs to ifaces[{owners[matches[0]]}]")
                owners.update(dict.fromkeys(free, position))
            except DeviceError as error:
                headline = f"PF {parents.label(position, iface.choice)}"
                problems[position] = not_offered("NoParent", headline, str(error), link=iface.if_name)

        ifaces = {address: self._ifaces[position] for address, position in owners.items()}
        groups = {}
        for pf in candidates:
            if matching := self._groups_of(pf):
                groups[pf.function.address] = matching
        return Selection(ifaces=ifaces, problems=problems, groups=groups)

    def _groups_of(self, pf: _Candidate) -> list[Group]:
        matching = [group for group in self._groups if not group.pfs or any(map(pf.matches, group.pfs))]
        if not matching:
            return []
        layer = "InfiniBand" if Pf.at(self._sys, pf.function.address).is_infiniband else "Ethernet"
        return [group for group in matching if group.link_layer in (None, layer)]

    def _named(self, name: str) -> str:
        """Return the PCI address of the PF with this interface. Raises ``DeviceError``."""
        with step("read it"):
            if (address := pci.address_of_link(self._sys, name)) is None:
                raise DeviceError("the host has no PCI network interface of this name; check ifaces[].ifName")
            pf = Pf.at(self._sys, address)
        if pf.name != name:
            raise DeviceError(pf.problem or f"it is a representor; name the PF's own interface, {pf.name}")
        if not (pf.path / "sriov_totalvfs").exists():
            raise DeviceError("it does not support SR-IOV, or SR-IOV is disabled in the firmware")
        return address

    def _matching(self, iface: Iface, candidates: Collection[_Candidate]) -> list[str]:
        if addresses := [pf.function.address for pf in candidates if any(map(pf.matches, iface.selectors))]:
            return addresses
        raise DeviceError(self.default_route.problem(iface.selectors) or "its selectors match no card with SR-IOV")

    def _candidates(self) -> list[_Candidate]:
        with step("look for the PFs that the selectors match"), Netlink() as netlink:
            links = host_links(netlink)
            routed = self.default_route.indexes(netlink, links)
        return list(self._capable({link.name: link for link in links}, routed))

    def _capable(self, links: Mapping[str, LinkInfo], routed: Collection[int]) -> Iterator[_Candidate]:
        """Yield the PFs that support SR-IOV and have a link, or are InfiniBand controllers with a kernel driver.

        ``routed`` has the indexes of the links that count as having the node's default route.
        """
        for file in sorted(self._sys.glob("bus/pci/devices/*/sriov_totalvfs")):
            try:
                address = file.parent.name
                pf, function = Pf.at(self._sys, address), pci.read(self._sys, address)
                has_kernel_driver = bool(function.driver) and not is_vfio(function.driver)
                if link := links.get(pf.name or ""):
                    yield _Candidate(function=function, link=link, has_default_route=link.index in routed)
                elif has_kernel_driver and (pf.path / "class").read_text().startswith(_INFINIBAND_CLASS):
                    yield _Candidate(function=function, link=None, has_default_route=False)
            except OSError:  # The card is being unplugged.
                continue
