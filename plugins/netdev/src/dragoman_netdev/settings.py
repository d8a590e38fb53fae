"""Settings of the netdev manager: which host interfaces it offers."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import astuple, dataclass
from fnmatch import fnmatchcase

from dragoman_hookspecs import Fault, InvalidConfig
from dragoman_kit import pci
from dragoman_kit.netlink import LinkInfo


@dataclass(frozen=True, slots=True, kw_only=True)
class Selector:
    """Selects the interfaces that match one value of every field given."""

    if_names: tuple[str, ...] = ()
    """Names or alternative names, with the wildcards `*`, `?` and `[...]`."""
    drivers: tuple[str, ...] = ()
    """Kernel drivers such as `mlx5_core`; for a virtual link its type, such as `veth`."""
    vendor_ids: tuple[str, ...] = ()
    """PCI vendor IDs, such as `0x15b3`."""
    device_ids: tuple[str, ...] = ()
    """PCI device IDs, such as `0x1021`."""
    pci_addrs: tuple[str, ...] = ()
    """PCI addresses, such as `0000:3b:00.1`."""

    def __post_init__(self) -> None:
        if faults := tuple(self._faults()):
            raise InvalidConfig(faults)

    def matches_name(self, link: LinkInfo) -> bool:
        """Return whether the link passes ``ifNames``, which needs no look at sysfs."""
        names = (link.name, *link.altnames)
        return not self.if_names or any(fnmatchcase(name, pattern) for pattern in self.if_names for name in names)

    def matches_hardware(self, driver: str | None, function: pci.PciDevice | None) -> bool:
        """Return whether the other fields match."""
        if self.drivers and driver not in self.drivers:
            return False
        if function is None:
            return not (self.vendor_ids or self.device_ids or self.pci_addrs)
        return (
            (not self.vendor_ids or function.vendor in map(_pci_id, self.vendor_ids))
            and (not self.device_ids or function.device in map(_pci_id, self.device_ids))
            and (not self.pci_addrs or function.address in map(_pci_address, self.pci_addrs))
        )

    def asks_for_virtual(self, link: LinkInfo) -> bool:
        """Return whether a virtual link is meant. A wildcard alone would also catch the CNI's links to other pods."""
        return bool(self.if_names and self.drivers) or not {link.name, *link.altnames}.isdisjoint(self.if_names)

    def _faults(self) -> Iterator[Fault]:
        if not any(astuple(self)):
            yield Fault("", "needs at least one of ifNames, drivers, vendorIDs, deviceIDs and pciAddrs")
        for key, values in (("vendorIDs", self.vendor_ids), ("deviceIDs", self.device_ids)):
            for index, value in enumerate(values):
                if not re.fullmatch(r"0x[0-9a-f]{4}", _pci_id(value)):
                    yield Fault(f"{key}[{index}]", f"{value!r} is not a PCI ID of four hex digits, such as 0x15b3")
        for index, value in enumerate(self.pci_addrs):
            if not pci.is_address(_pci_address(value)):
                yield Fault(f"pciAddrs[{index}]", f"{value!r} is not a PCI address, such as 0000:3b:00.1")


@dataclass(frozen=True, slots=True, kw_only=True)
class NetdevSettings:
    """Host interfaces that pods may take."""

    selectors: tuple[Selector, ...] = ()
    """An interface is offered if any selector matches it. Without selectors nothing is offered."""


def _pci_id(text: str) -> str:
    return "0x" + text.lower().removeprefix("0x")


def _pci_address(text: str) -> str:
    """Add the domain, which lspci leaves out."""
    return f"0000:{text.lower()}" if text.count(":") == 1 else text.lower()
