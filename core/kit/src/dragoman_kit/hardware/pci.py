"""Facts about PCI functions from sysfs, and the standard Kubernetes attributes that describe them.

``sysfs`` is where sysfs is mounted: pass ``context.host.sys``. An address is in the form ``0000:03:00.1``.
"""

# ruff: noqa: PTH115, PTH119, PTH123, PTH207, PTH208 - pathlib would double the cost of scanning a thousand functions

import glob
import os
import re
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import AttributeValue
from dragoman_hookspecs.values import PCI_ADDRESS

__all__ = [
    "NUMA_NODE",
    "PCIE_ROOT",
    "PCI_BUS_ID",
    "PciDevice",
    "address_of_link",
    "device_path",
    "driver",
    "is_address",
    "link_attributes",
    "link_names",
    "read",
]

PCI_BUS_ID = "resource.kubernetes.io/pciBusID"
PCIE_ROOT = "resource.kubernetes.io/pcieRoot"
NUMA_NODE = "resource.kubernetes.io/numaNode"

_ROOT = re.compile(r"pci[0-9a-f]{4,8}:[0-9a-f]{2}")


@dataclass(frozen=True, slots=True, kw_only=True)
class PciDevice:
    """One PCI function. A fact that the kernel does not report is None."""

    address: str
    vendor: str
    """The vendor ID as sysfs prints it, such as ``0x8086``."""
    device: str
    """The device ID, in the same form."""
    driver: str | None = None
    numa_node: int | None = None
    pcie_root: str | None = None
    """The root complex, such as ``pci0000:00``."""
    iommu_group: int | None = None
    """It may differ after a reboot."""
    physical_function: str | None = None
    """The address of a VF's PF."""

    def standard_attributes(self) -> dict[str, AttributeValue]:
        """Return the ``resource.kubernetes.io`` attributes, which ``matchAttribute`` compares across drivers."""
        values = {PCI_BUS_ID: self.address, PCIE_ROOT: self.pcie_root, NUMA_NODE: self.numa_node}
        return {name: value for name, value in values.items() if value is not None}


def is_address(text: str) -> bool:
    """Return whether ``text`` is a PCI address as sysfs spells it: with its domain, in lower case."""
    return PCI_ADDRESS.error(text) is None and PCI_ADDRESS.parse(text) == text


def device_path(sysfs: Path, address: str) -> Path:
    """Return the sysfs folder of a function, whether or not it exists."""
    return Path(_folder(sysfs, address))


def read(sysfs: Path, address: str) -> PciDevice:
    """Read the facts of a function. Raises ``OSError`` if it does not exist or its IDs cannot be read."""
    path = _folder(sysfs, address)
    group = _link_target(f"{path}/iommu_group")
    return PciDevice(
        address=address,
        vendor=_value(f"{path}/vendor"),
        device=_value(f"{path}/device"),
        driver=_link_target(f"{path}/driver"),
        numa_node=_numa_node(path),
        pcie_root=next(filter(_ROOT.fullmatch, os.readlink(path).split("/")), None),
        iommu_group=None if group is None else int(group),
        physical_function=_link_target(f"{path}/physfn"),
    )


def driver(sysfs: Path, address: str) -> str | None:
    """Return the driver that a function is bound to, or None."""
    return _link_target(f"{_folder(sysfs, address)}/driver")


def address_of_link(sysfs: Path, name: str) -> str | None:
    """Return the address of the function behind a host link; None if the link is missing or is not a PCI device."""
    try:
        device = Path(os.path.realpath(sysfs / "class/net" / name / "device", strict=True))
    except OSError:  # Also if it is renamed meanwhile.
        return None
    # A virtio device is a child of its PCI device.
    if device.name.startswith("virtio"):
        device = device.parent
    return device.name if is_address(device.name) else None


def link_names(sysfs: Path, address: str) -> list[str]:
    """Return the sorted names of a function's links. Sysfs hides those in other network namespaces."""
    path = _folder(sysfs, address)
    names = _link_names(path)
    # A listing can miss a link that is being renamed, or show it twice. So any result but the usual single link is read
    # again, until two listings agree.
    while len(names) != 1:
        again = _link_names(path)
        if again == names:
            break
        names = again
    return names


def link_attributes(sysfs: Path, address: str, *files: str) -> dict[str, tuple[str, ...]]:
    """Read sysfs files of each link of a function, such as ``ifindex``, even while udev renames the links.

    Returns their contents by link name; "" where the driver has no answer.
    """
    folder, names = f"{_folder(sysfs, address)}/net", link_names(sysfs, address)
    while True:
        contents = {name: tuple(_optional(f"{folder}/{name}/{file}") for file in files) for name in names}
        names = link_names(sysfs, address)
        if names == list(contents):  # Otherwise a link was renamed meanwhile.
            return contents


def _link_names(path: str) -> list[str]:
    try:
        return sorted(os.listdir(f"{path}/net"))
    except FileNotFoundError:
        return sorted(os.path.basename(link) for link in glob.glob("virtio*/net/*", root_dir=path))


def _optional(path: str) -> str:
    try:
        return _value(path)
    except OSError, ValueError:
        return ""


def _folder(sysfs: Path, address: str) -> str:
    return f"{sysfs}/bus/pci/devices/{address}"


def _value(path: str) -> str:
    with open(path, "rb", buffering=0) as file:
        return file.read(64).decode().strip()


def _link_target(path: str) -> str | None:
    try:
        return os.readlink(path).rpartition("/")[2]
    except FileNotFoundError:
        return None


def _numa_node(path: str) -> int | None:
    try:
        node = int(_value(f"{path}/numa_node"))
    except FileNotFoundError, ValueError:
        return None
    return node if node >= 0 else None
