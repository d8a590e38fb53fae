"""Bind PCI functions to drivers through sysfs, which must be mounted writable, and find their vfio device nodes.

A function keeps no trace of its previous driver: store ``binding`` durably before changing it. ``write`` is how
sysfs is written; a simulation passes its own.
"""

import shlex
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import DeviceError
from dragoman_kit.hardware import pci
from dragoman_kit.netlink import step

__all__ = [
    "VFIO_PCI",
    "Binding",
    "bind",
    "bind_default",
    "binding",
    "is_open",
    "is_vfio",
    "require_driver",
    "unbind",
    "vfio_group_node",
]

VFIO_PCI = "vfio-pci"
VFIO_CONTAINER = "/dev/vfio/vfio"
_BRIDGE_CLASS = "0x06"
"""The start of the PCI class of bridges, which may be in a function's IOMMU group without harm."""
_VF_DRIVERS = {"igb": "igbvf", "ixgbe": "ixgbevf", "i40e": "iavf", "ice": "iavf", "cxgb4": "cxgb4vf"} | {
    driver: driver for driver in ("mlx5_core", "bnxt_en", "be2net", "qede", "sfc", "ionic")
}
"""The network driver of a VF, by the driver of its PF."""

type _Write = Callable[[Path, str], object]


@dataclass(frozen=True, slots=True)
class Binding:
    """A function's driver, and its ``driver_override``: the only driver that the kernel may bind it to."""

    driver: str | None
    override: str | None = None


def is_vfio(driver: str | None) -> bool:
    """Return whether a driver is vfio-pci or a vendor's variant of it, such as ``mlx5_vfio_pci``."""
    return "vfio" in (driver or "")


def is_open(sysfs: Path, address: str) -> bool:
    """Return whether a process uses the function through vfio, which enables it only then. Raises ``OSError``."""
    return is_vfio(pci.driver(sysfs, address)) and int((pci.device_path(sysfs, address) / "enable").read_text()) > 0


def binding(sysfs: Path, address: str) -> Binding:
    """Read a function's binding. Raises ``DeviceError``."""
    with step(f"read the driver of {address}"):
        override = (pci.device_path(sysfs, address) / "driver_override").read_text().strip()
        return Binding(pci.driver(sysfs, address), None if override in ("", "(null)") else override)


def unbind(sysfs: Path, address: str, *, write: _Write = Path.write_text) -> None:
    """Detach a function from its driver, if it has one. This deletes its link, in whichever namespace that is.

    Raises ``DeviceError``, also while the function is open through vfio: the kernel would block until it is closed.
    """
    with step(f"unbind {address} from its driver"):
        if is_open(sysfs, address):
            raise DeviceError(f"cannot unbind {address}: a process still has it open through vfio")
        if pci.driver(sysfs, address):
            write(pci.device_path(sysfs, address) / "driver/unbind", address)


def bind(sysfs: Path, address: str, wanted: Binding, *, write: _Write = Path.write_text) -> None:
    """Establish a binding. Idempotent, and completes an interrupted call. Raises ``DeviceError``."""
    if pci.driver(sysfs, address) != wanted.driver:
        if wanted.driver:
            require_driver(sysfs, wanted.driver)
        unbind(sysfs, address, write=write)
        if wanted.driver:
            _probe(sysfs, address, wanted.driver, write)
    _set_override(sysfs, address, wanted.override, write)


def bind_default(sysfs: Path, address: str, *, write: _Write = Path.write_text) -> None:
    """Rebind a function to the driver that the kernel chooses by its IDs. Raises ``DeviceError``."""
    with step(f"find the default driver of {address}"):
        driver = _driver_without_autoprobe(sysfs, address)
    unbind(sysfs, address, write=write)
    _probe(sysfs, address, driver, write)
    _set_override(sysfs, address, None, write)


def require_driver(sysfs: Path, driver: str) -> None:
    """Raise ``DeviceError`` unless the driver is loaded."""
    if not (sysfs / "bus/pci/drivers" / driver).is_dir():
        command = shlex.join(["modprobe", driver])
        raise DeviceError(f"driver {driver} is not loaded; run `{command}` on the node and load it at boot")


def vfio_group_node(sysfs: Path, address: str) -> str:
    """Return the device node of the function's IOMMU group, such as ``/dev/vfio/42``. It may change at a reboot.

    Raises ``DeviceError`` unless an IOMMU isolates the function: the node gives access to the whole group.
    """
    group = pci.device_path(sysfs, address) / "iommu_group"
    with step(f"read the IOMMU group of {address}"):
        if not group.exists() or (sysfs / f"class/vfio/noiommu-{group.readlink().name}").exists():
            raise DeviceError(f"{address} has no IOMMU, which vfio needs; enable it in the firmware and the kernel")
        number = group.readlink().name
        for member in sorted((group / "devices").iterdir()):
            if member.name != address and not (member / "class").read_text().startswith(_BRIDGE_CLASS):
                raise DeviceError(
                    f"{address} shares IOMMU group {number} with {member.name}, so vfio cannot isolate it; "
                    "enable ACS in the firmware or use another slot"
                )
    return f"/dev/vfio/{number}"


def _driver_without_autoprobe(sysfs: Path, address: str) -> str | None:
    """Return the driver that a VF's override must name, or None if the kernel chooses one by itself.

    With ``sriov_drivers_autoprobe=0`` the kernel binds a VF only to the driver that its override names.
    """
    pf = pci.device_path(sysfs, address) / "physfn"
    switch = pf / "sriov_drivers_autoprobe"
    if not switch.exists() or switch.read_text().strip() != "0":
        return None

    # Take the driver that is known to go with the PF's, or else the one that another VF of this PF is bound to.
    driver = _VF_DRIVERS.get(pci.driver(sysfs, pf.readlink().name) or "")
    of_siblings = (pci.driver(sysfs, link.readlink().name) for link in sorted(pf.glob("virtfn*")))
    if driver is None:
        driver = next((name for name in of_siblings if name and not _is_passthrough(name)), None)
    if driver:
        require_driver(sysfs, driver)
        return driver
    raise DeviceError(
        f"cannot find the default driver of {address}: sriov_drivers_autoprobe of its PF {pf.readlink().name} is 0; "
        "set it to 1, or bind one of its VFs to the network driver"
    )


def _is_passthrough(driver: str) -> bool:
    return is_vfio(driver) or "uio" in driver or "stub" in driver


def _probe(sysfs: Path, address: str, driver: str | None, write: _Write) -> None:
    """Let the kernel bind an unbound function to ``driver``, or with None to its default. The override stays set."""
    what = f"bind {address} to {driver or 'its default driver'}"
    _set_override(sysfs, address, driver, write)
    with step(what):
        write(sysfs / "bus/pci/drivers_probe", address)
    if pci.driver(sysfs, address) is None:
        raise DeviceError(f"cannot {what}: the driver is missing or refused the device; see the kernel log")


def _set_override(sysfs: Path, address: str, driver: str | None, write: _Write) -> None:
    if binding(sysfs, address).override != driver:
        with step(f"set the driver override of {address}"):
            write(pci.device_path(sysfs, address) / "driver_override", f"{driver or ''}\n")
