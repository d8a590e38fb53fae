"""Selectors, with which settings choose host links whose names differ between nodes."""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field, fields
from fnmatch import fnmatchcase
from pathlib import Path

from dragoman_hookspecs import Fault, InvalidConfig, JsonObject
from dragoman_hookspecs.values import MAC, PCI_ADDRESS, PCI_ID, MacAddress, PciAddress, PciId
from dragoman_kit import hardware
from dragoman_kit.hardware import pci
from dragoman_kit.host import identity, tags
from dragoman_kit.netlink import LinkInfo
from dragoman_kit.schema import NOT_EMPTY

_REPRESENTOR = re.compile(r"(c\d+)?pf\d+([vs]f\d+)?")
"""Matches the ``phys_port_name`` of a *representor*: a link that stands for a PF or VF on the card's own switch.

See Documentation/networking/representors.rst in the kernel.
"""
_NO_PCI_ADDRESS = "ffff:ff:1f.7"
"""The highest PCI address, in a domain that firmware does not assign."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Selector:
    """Selects the interfaces that match one value of every field given."""

    if_names: tuple[str, ...] = field(default=(), metadata=NOT_EMPTY)
    """Names or alternative names, with the wildcards `*`, `?` and `[...]`."""
    drivers: tuple[str, ...] = field(default=(), metadata=NOT_EMPTY)
    """Kernel drivers such as `mlx5_core`; for a virtual link its type, such as `veth`."""
    vendor_ids: tuple[PciId, ...] = field(default=(), metadata=NOT_EMPTY)
    """PCI vendor IDs in quotes, such as `"0x15b3"`."""
    device_ids: tuple[PciId, ...] = field(default=(), metadata=NOT_EMPTY)
    """PCI device IDs in quotes, such as `"0x1021"`."""
    pci_addrs: tuple[PciAddress, ...] = field(default=(), metadata=NOT_EMPTY)
    """PCI addresses, such as `0000:3b:00.1`."""
    macs: tuple[MacAddress, ...] = field(default=(), metadata=NOT_EMPTY)
    """MAC addresses, current or permanent."""
    default_route: bool = False
    """Only the link of the node's default route."""

    def __post_init__(self) -> None:
        if faults := tuple(self._faults()):
            raise InvalidConfig(faults)

    @classmethod
    def if_empty(cls, rest: JsonObject) -> JsonObject:
        """Return what a selector with an empty list is read as: one that matches nothing."""
        return rest | {"pciAddrs": [_NO_PCI_ADDRESS]}

    @property
    def needs_link(self) -> bool:
        """Whether it has fields that a device without an interface cannot match."""
        return bool(self.if_names or self.macs)

    def matches_name(self, link: LinkInfo) -> bool:
        """Return whether the link passes ``ifNames`` and ``macs``, which need no look at sysfs."""
        if self.macs and not self._has_mac(link):
            return False
        names = (link.name, *link.altnames)
        return not self.if_names or any(fnmatchcase(name, pattern) for pattern in self.if_names for name in names)

    def matches_hardware(self, driver: str | None, function: pci.PciDevice | None) -> bool:
        """Return whether the other fields match."""
        if self.drivers and driver not in self.drivers:
            return False
        if function is None:
            return not (self.vendor_ids or self.device_ids or self.pci_addrs)
        return (
            (not self.vendor_ids or function.vendor in map(PCI_ID.parse, self.vendor_ids))
            and (not self.device_ids or function.device in map(PCI_ID.parse, self.device_ids))
            and (not self.pci_addrs or function.address in map(PCI_ADDRESS.parse, self.pci_addrs))
        )

    def asks_for_virtual(self, link: LinkInfo) -> bool:
        """Return whether the selector is specific enough to match this virtual link.

        A wildcard in ``ifNames`` alone is not, because it would also catch the CNI plugin's links to other pods.
        """
        has_names_and_drivers = bool(self.if_names and self.drivers)
        return self.default_route or has_names_and_drivers or self.names_exactly(link, function=None)

    def names_exactly(self, link: LinkInfo, function: pci.PciDevice | None) -> bool:
        """Return whether the selector spells out the link's name, MAC or PCI address, without a wildcard."""
        if function is not None and function.address in map(PCI_ADDRESS.parse, self.pci_addrs):
            return True
        return self._has_mac(link) or not {link.name, *link.altnames}.isdisjoint(self.if_names)

    def _has_mac(self, link: LinkInfo) -> bool:
        # A VLAN or ipvlan link has its parent's MAC.
        is_own = link.kind not in ("vlan", "ipvlan")
        return is_own and any(mac in (link.mac, link.permanent_mac) for mac in map(MAC.parse, self.macs))

    def _faults(self) -> Iterator[Fault]:
        if not any(getattr(self, criterion.name) for criterion in fields(Selector)):
            yield Fault(
                "", "needs at least one of ifNames, drivers, vendorIDs, deviceIDs, pciAddrs, macs and defaultRoute"
            )
        for key, texts, format_ in (
            ("vendorIDs", self.vendor_ids, PCI_ID),
            ("deviceIDs", self.device_ids, PCI_ID),
            ("pciAddrs", self.pci_addrs, PCI_ADDRESS),
            ("macs", self.macs, MAC),
        ):
            for index, text in enumerate(texts):
                if message := format_.error(text):
                    yield Fault(f"{key}[{index}]", message)


@dataclass(frozen=True, slots=True, kw_only=True)
class Selected:
    """A link that a selector matches."""

    link: LinkInfo
    driver: str | None
    """The driver of its hardware, or the kind of a virtual link."""
    device: str | None = None
    """Its hardware as ``hardware.device_of`` returns it. A virtual link has none."""
    function: pci.PciDevice | None = None
    by_name: bool = False
    """Whether a matching selector spells out its name or PCI address."""


def select(
    sys: Path, selectors: Iterable[Selector], link: LinkInfo, default_route: Collection[int] = ()
) -> Selected | None:
    """Describe a host link if one of the selectors matches it. Raises ``OSError`` if its hardware cannot be read.

    ``default_route`` holds the indexes of the links that ``defaultRoute`` stands for. Switchdev representors and the
    links that Dragoman created never match.
    """
    candidates = [
        selector
        for selector in selectors
        if selector.matches_name(link) and (not selector.default_route or link.index in default_route)
    ]
    # A link that Dragoman created has a tag in its alias, or a temporary staging name until it gets one.
    if not candidates or identity.tag_of(link) is not None or tags.is_staging_name(link.name):
        return None

    device = hardware.device_of(sys, link)
    if device is None:  # a virtual link
        candidates = [selector for selector in candidates if selector.asks_for_virtual(link)]
        driver = link.kind
        function = None
    elif is_representor(sys, link.name):
        return None
    else:
        address = pci.address_of_link(sys, link.name)
        driver_link = sys / device / "driver"
        driver = driver_link.readlink().name if driver_link.is_symlink() else None
        function = pci.read(sys, address) if address else None

    candidates = [selector for selector in candidates if selector.matches_hardware(driver, function)]
    if not candidates:
        return None
    by_name = any(selector.names_exactly(link, function) for selector in candidates)
    return Selected(link=link, driver=driver, device=device, function=function, by_name=by_name)


def is_representor(sys: Path, name: str) -> bool:
    """Return whether a host link is the switchdev representor of a PF, VF or subfunction."""
    try:
        port = (sys / "class/net" / name / "phys_port_name").read_text(errors="replace")
    except OSError:  # This is how a driver says that it has no port names.
        return False
    return _REPRESENTOR.fullmatch(port.strip()) is not None
