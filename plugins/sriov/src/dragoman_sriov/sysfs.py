"""Reads physical functions (PFs) and virtual functions (VFs) from sysfs, with a constant number of reads per VF."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from dragoman_hookspecs import Problem
from dragoman_kit import hardware, host
from dragoman_kit.causes import not_offered
from dragoman_kit.hardware import pci, pci_drivers
from dragoman_kit.host import HostUse
from dragoman_kit.netlink import Netlink

# How PCI class codes begin.
_ETHERNET_CLASS = "0x0200"
_INFINIBAND_CLASSES = ("0x0207", "0x0c06")
_ARPHRD_INFINIBAND = 32
"""The value of a link's ``type`` in sysfs for InfiniBand."""
_IFF_UP = 1
_REPRESENTOR = re.compile(r"(c\d+)?pf\d+([sv]f\d+)?|(vf)?\d+")
"""Matches the ``phys_port_name`` of a *representor*, such as ``pf0vf3``; early drivers used only the VF's number.

A representor is a further link of the PF, which stands for a port of the card's switch (the kernel's switchdev.rst).
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Vf:
    """A virtual function."""

    index: int
    function: pci.PciDevice
    link: str | None
    """The name of its interface on the host."""
    unavailable: str
    """Why no claim can have it now, or ""."""


@dataclass(frozen=True, kw_only=True)
class Pf:
    """A physical function."""

    sys: Path
    address: str
    name: str | None
    """The name of its interface. None unless it has exactly one of its own on the host."""

    @classmethod
    def at(cls, sys: Path, address: str) -> Pf:
        """Return the PF at a PCI address, under its current name."""
        links = pci.link_attributes(sys, address, "phys_port_name", "ifindex", "iflink")
        port_names = {}
        for name, (port_name, ifindex, iflink) in links.items():
            # A stacked link, such as the IPoIB interface of a partition, has the index of the link below it as iflink.
            is_stacked = iflink not in (ifindex, "")
            if not is_stacked or len(links) == 1:
                port_names[name] = port_name

        names = [name for name, port_name in port_names.items() if not _REPRESENTOR.fullmatch(port_name)]
        # Prefer links with a port name, because a representor has none while it is being registered.
        if with_port_name := [name for name in names if port_names[name]]:
            names = with_port_name
        return cls(sys=sys, address=address, name=names[0] if len(names) == 1 else None)

    @cached_property
    def path(self) -> Path:
        """Its folder in sysfs."""
        return pci.device_path(self.sys, self.address)

    @property
    def label(self) -> str:
        """What messages call it."""
        return self.name or self.address

    @cached_property
    def has_infiniband_class(self) -> bool:
        """Whether it is an InfiniBand controller by its PCI class. Some cards have either class in either mode."""
        return read_optional(self.path / "class").startswith(_INFINIBAND_CLASSES)

    @cached_property
    def is_infiniband(self) -> bool:
        """Whether its port runs InfiniBand."""
        link_type = self.link_number("type")
        return self.has_infiniband_class if link_type is None else link_type == _ARPHRD_INFINIBAND

    @cached_property
    def is_mlx5(self) -> bool:
        """Whether it is an NVIDIA ConnectX or BlueField, whose VF MACs work differently."""
        return pci.driver(self.sys, self.address) == "mlx5_core"

    @cached_property
    def problem(self) -> str:
        """Why its VFs cannot be handed out, or "". An InfiniBand PF may have no interface at all (no IPoIB)."""
        if self.name or (self.is_infiniband and not (self.path / "net").exists()):
            return ""
        return f"PF {self.address} does not have exactly one network interface on the host"

    def link_number(self, attribute: str) -> int | None:
        """Return a number that its interface reports, such as ``mtu``; None if it is unknown."""
        if self.name is None:
            return None
        if (text := read_optional(self.path / "net" / self.name / attribute)).isdecimal():
            return int(text)
        # udev may have renamed the interface since this object was created. If so, read it under its new name.
        renamed = Pf.at(self.sys, self.address)
        return None if renamed.name == self.name else renamed.link_number(attribute)

    def vf_indexes(self) -> list[int]:
        """Return the numbers of its VFs. Unlike reading ``sriov_numvfs``, this does not block during a change."""
        return sorted(int(link.name.removeprefix("virtfn")) for link in self.path.glob("virtfn*"))

    def vfs(self, warn: Callable[[Problem], None]) -> list[Vf]:
        """Return its VFs; one that cannot be read is left out with a warning."""
        vfs = []
        for index in self.vf_indexes():
            try:
                vfs.append(self.vf(index))
            except (OSError, ValueError) as error:
                warn(not_offered("VfUnreadable", f"VF {index} of {self.label} cannot be read", str(error)))
        return vfs

    def vf(self, index: int) -> Vf:
        """Read one VF. Raises ``OSError``, which is ``FileNotFoundError`` if it does not exist."""
        function = pci.read(self.sys, (self.path / f"virtfn{index}").readlink().name)
        link = next(iter(pci.link_names(self.sys, function.address)), None)
        return Vf(index=index, function=function, link=link, unavailable=self._unavailable(function, link))

    def _unavailable(self, function: pci.PciDevice, link: str | None) -> str:
        """Return why no claim can have a VF now, or "". ``link`` is the name of its interface on the host."""
        if link is not None:
            return ""
        if function.driver is None or pci_drivers.is_vfio(function.driver):
            return "a process has it open through vfio" if pci_drivers.is_open(self.sys, function.address) else ""
        if is_in_other_namespace(self.sys, function.address):
            return "its interface is in another network namespace"
        if self.is_infiniband and (pci.device_path(self.sys, function.address) / "infiniband").is_dir():
            # The folder stays when its RDMA device moves to a pod, but is then empty on the host.
            here = any((pci.device_path(self.sys, function.address) / "infiniband").iterdir())
            return "" if here else "its RDMA device is in another network namespace"
        return f"its driver {function.driver} provides no network interface"


def physical_functions(sys: Path) -> list[Pf]:
    """Return the Ethernet and InfiniBand functions that have VFs, in address order."""
    folders = sorted(path for path in (sys / "bus/pci/devices").glob("*") if (path / "virtfn0").is_symlink())
    classes = (_ETHERNET_CLASS, *_INFINIBAND_CLASSES)
    return [Pf.at(sys, path.name) for path in folders if read_optional(path / "class").startswith(classes)]


def boot_id(proc: Path) -> str:
    """Return the kernel's ID of this boot."""
    return read_optional(proc / "sys/kernel/random/boot_id")


def instance(sys: Path, boot: str, address: str) -> str | None:
    """Return a value that changes when a function is created again; None if it does not exist.

    sysfs reuses no inode number within a boot.
    """
    try:
        return f"{boot}/{pci.device_path(sys, address).stat().st_ino}"
    except FileNotFoundError:
        return None


def host_use() -> Mapping[str, HostUse]:
    """Return the links that the host uses, by name. No VF among them is handed out, reconfigured or unbound."""
    with Netlink() as netlink:
        return host.host_use(netlink, host.host_links(netlink))


def is_in_other_namespace(sys: Path, address: str) -> bool:
    """Return whether a function has an interface outside the host's network namespace."""
    if not pci.link_names(sys, address):
        return (pci.device_path(sys, address) / "net").is_dir()  # The folder goes with the last interface.
    # Ask twice, because a rename during one reading looks like an interface in another namespace.
    return all(hardware.has_link_elsewhere(sys, f"bus/pci/devices/{address}") for _ in range(2))


def is_up(sys: Path, vf: Vf) -> bool:
    """Return whether an interface of the VF is administratively up on the host."""
    flags_by_link = pci.link_attributes(sys, vf.function.address, "flags")
    return any(int(flags or "0", 16) & _IFF_UP for (flags,) in flags_by_link.values())


def read_optional(path: Path) -> str:
    """Return a sysfs value, or "": drivers answer with an error for one that they lack, or while a link is down."""
    try:
        return path.read_text(errors="replace").strip()
    except OSError:
        return ""
