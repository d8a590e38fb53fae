"""Physical and virtual functions as sysfs shows them. Every VF costs a constant number of reads."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from dragoman_kit import hardware, pci, pci_drivers

_ETHERNET_CLASS = "0x0200"
_REPRESENTOR = re.compile(r"(c\d+)?pf\d+([sv]f\d+)?|(vf)?\d+")
"""``phys_port_name`` of a representor (the kernel's switchdev.rst); early drivers used the VF's number."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Vf:
    """A virtual function. ``link`` is its interface on the host, ``unavailable`` why no claim can have it now."""

    index: int
    function: pci.PciDevice
    link: str | None
    unavailable: str


@dataclass(frozen=True, kw_only=True)
class Pf:
    """A physical function. ``name`` is None unless it has exactly one interface of its own on the host."""

    sys: Path
    address: str
    name: str | None

    @classmethod
    def at(cls, sys: Path, address: str) -> Pf:
        """Return the PF at a PCI address, under its current name."""
        folder = pci.device_path(sys, address) / "net"
        ports = {name: _optional(folder / name / "phys_port_name") for name in pci.link_names(sys, address)}
        names = [name for name, port in ports.items() if not _REPRESENTOR.fullmatch(port)]
        # A representor has no port name while it is being registered.
        names = [name for name in names if ports[name]] or names
        return cls(sys=sys, address=address, name=names[0] if len(names) == 1 else None)

    @cached_property
    def path(self) -> Path:
        """Its folder in sysfs."""
        return pci.device_path(self.sys, self.address)

    @property
    def problem(self) -> str:
        """Why its VFs cannot be configured, or ""."""
        return "" if self.name else f"PF {self.address} does not have exactly one network interface on the host"

    def link_number(self, attribute: str) -> int | None:
        """Return a number that its interface reports, such as ``mtu``; None if it is unknown."""
        text = _optional(self.path / "net" / self.name / attribute) if self.name else ""
        return int(text) if text.isdecimal() else None

    def vf_indexes(self) -> list[int]:
        """Return the numbers of its VFs. Unlike reading ``sriov_numvfs``, this does not block during a change."""
        return sorted(int(link.name.removeprefix("virtfn")) for link in self.path.glob("virtfn*"))

    def vfs(self, warn: Callable[[str], None]) -> list[Vf]:
        """Return its VFs; one that cannot be read is left out with a warning."""
        found = []
        for index in self.vf_indexes():
            try:
                found.append(self.vf(index))
            except (OSError, ValueError) as error:
                warn(f"VF {index} of {self.name or self.address} cannot be read: {error}")
        return found

    def vf(self, index: int) -> Vf:
        """Read one VF. Raises ``OSError``, which is ``FileNotFoundError`` if it does not exist."""
        function = pci.read(self.sys, (self.path / f"virtfn{index}").readlink().name)
        link = next(iter(pci.link_names(self.sys, function.address)), None)
        return Vf(index=index, function=function, link=link, unavailable=self._unavailable(function, link))

    def _unavailable(self, function: pci.PciDevice, link: str | None) -> str:
        if link is not None:
            master = self.sys / f"class/net/{link}/master"
            return f"its interface {link} is a port of {master.readlink().name}" if master.is_symlink() else ""
        if function.driver is None or pci_drivers.is_vfio(function.driver):
            return "a process has it open through vfio" if pci_drivers.is_open(self.sys, function.address) else ""
        if is_in_other_namespace(self.sys, function.address):
            return "its interface is in another network namespace"
        return f"its driver {function.driver} provides no network interface"


def physical_functions(sys: Path) -> list[Pf]:
    """Return the Ethernet functions that have VFs, in address order."""
    folders = sorted(path for path in (sys / "bus/pci/devices").glob("*") if (path / "virtfn0").is_symlink())
    return [Pf.at(sys, path.name) for path in folders if _optional(path / "class").startswith(_ETHERNET_CLASS)]


def is_in_other_namespace(sys: Path, address: str) -> bool:
    """Return whether a function has an interface outside the host's network namespace."""
    return hardware.has_link_elsewhere(sys, f"bus/pci/devices/{address}")


def is_up(sys: Path, vf: Vf) -> bool:
    """Return whether the VF's interface is administratively up on the host."""
    flags = _optional(pci.device_path(sys, vf.function.address) / f"net/{vf.link}/flags") if vf.link else ""
    return bool(int(flags or "0", 16) & 1)


def _optional(path: Path) -> str:
    """Drivers answer with an error for attributes that they lack, or that need a link that is up."""
    try:
        return path.read_text(errors="replace").strip()
    except OSError:
        return ""
