"""Create and inspect VFs without the code under test."""

import fcntl
import os
from contextlib import ExitStack, contextmanager
from pathlib import Path

from dragoman_hookspecs import Parameters
from dragoman_sriov import SriovParameters, SriovSettings, plugin
from dragoman_sriov.settings import Iface
from dragoman_testkit.bench import Bench
from dragoman_testkit.objects import DRIVER
from tests.lab.hardware import NICS, ip, sh

MAC = "02:00:00:00:aa:01"
FIRST, SECOND, THIRD = "0000-01-10-0", "0000-01-10-2", "0000-01-10-4"
"""The devices of pf0's first VFs: an 82576 numbers them from function 0x80, in steps of two."""


def path(index, pf="pf0"):
    return (NICS[pf].path / f"virtfn{index}").resolve()


def count(pf="pf0"):
    return len(list(NICS[pf].path.glob("virtfn*")))


def set_count(number, pf="pf0"):
    (NICS[pf].path / "sriov_numvfs").write_text(str(number))


def show_macs_to_pf(pf="pf0"):
    """Linux 5.10 and 6.1 probe new VFs before the PF answers them, so it learns their MACs only at the next probe."""
    for vf in settings(pf):
        if vf["address"] == "00:00:00:00:00:00":
            device = path(vf["vf"], pf)
            (device / "driver/unbind").write_text(device.name)
            Path("/sys/bus/pci/drivers_probe").write_text(device.name)


def create(number, pf="pf0"):
    """Create VFs and name them as udev would. The PF resets, so wait for its carrier."""
    set_count(number, pf)
    show_macs_to_pf(pf)
    links = [next(path(index, pf).glob("net/*")).name for index in range(number)]
    sh(";".join(f"ip link set {name} name {pf}v{index}" for index, name in enumerate(links)))
    sh(f"timeout 60 sh -c 'until grep -q 1 /sys/class/net/{pf}/carrier; do sleep 0.3; done'")


def driver(index, pf="pf0"):
    link = path(index, pf) / "driver"
    return link.resolve().name if link.exists() else None


def rebind(index, name):
    """Bind a VF of pf0 as driverctl would; None leaves it without a driver."""
    device = path(index)
    if driver(index):
        (device / "driver/unbind").write_text(device.name)
    if name:
        (device / "driver_override").write_text(name)
        Path("/sys/bus/pci/drivers_probe").write_text(device.name)


def settings(pf="pf0"):
    """Return iproute2's view of each VF's settings."""
    return ip(f"link show {pf}")[0]["vfinfo_list"]


def state(pf="pf0"):
    """Return the settings, driver, driver override and interface of each VF."""
    files = ("driver_override", "net/*/address", "net/*/mtu", "net/*/flags")
    return [
        (each, driver(index, pf), {file: file.read_text() for name in files for file in path(index, pf).glob(name)})
        for index, each in enumerate(settings(pf))
    ]


@contextmanager
def opened(paths, address):
    """Open a device as DPDK does, with the ioctls of linux/vfio.h."""
    set_iommu, set_container, get_device, type1 = 0x3B66, 0x3B68, 0x3B6A, 1
    with ExitStack() as stack:
        container, group = (stack.enter_context(os.fdopen(os.open(path, os.O_RDWR), "rb")) for path in paths)
        fcntl.ioctl(group, set_container, container.fileno().to_bytes(4, "little"))
        fcntl.ioctl(container, set_iommu, type1)
        stack.callback(os.close, fcntl.ioctl(group, get_device, bytearray(f"{address}\0".encode())))
        yield


def section(*ifaces, **more):
    return {"sriov": {"ifaces": list(ifaces or [{"ifName": "pf0"}]), **more}}


def health(lab, device):
    return ": ".join(lab.node.kubelet.health().get((DRIVER, lab.node.name, device), ()))


def manager(folder, **iface):
    return Bench.of(plugin, SriovSettings(ifaces=(Iface(if_name="pf0", **iface),)), folder, 120)


def vfio(**common):
    return Parameters(**common, own=SriovParameters(driver="vfio-pci"))
