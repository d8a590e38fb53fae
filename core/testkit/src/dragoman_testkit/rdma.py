"""RDMA devices in a fake sysfs tree, for kernels without RDMA.

In *shared* mode, every network namespace sees all RDMA devices. In *exclusive* mode a device is in one namespace, and
is moved into its pod. Tests in virtual machines compare this simulation with the real kernel.
"""

import itertools
import shutil
from dataclasses import dataclass
from pathlib import Path

from dragoman_hookspecs import DeviceError, Netns
from dragoman_kit import netns as namespaces
from dragoman_kit.hardware import rdma
from dragoman_kit.netlink import Netlink

_PORT_STATES = {"DOWN": 1, "INIT": 2, "ARMED": 3, "ACTIVE": 4}
"""The kernel's number for each state, which sysfs shows before its name."""


@dataclass(slots=True, kw_only=True)
class _Device:
    """The state of one simulated RDMA device."""

    function: Path
    """The sysfs folder of its PCI function."""
    link_layer: str
    link: str | None
    """The name that its port's Ethernet link has on the host, if there is such a link."""
    guid: str
    state: str = "ACTIVE"
    uverbs: int = 0
    """The number of its character device, ``/dev/infiniband/uverbs<N>``."""
    pod: Netns | None = None
    """The namespace that it is in. None for the host's."""
    link_mac: str | None = None
    """The MAC by which that link is found in a pod. None if the link exists only in the fake sysfs."""
    link_in_pod: str | None = None
    """The link's name while it is in a pod."""


class SimulatedRdma(rdma.RdmaMover):
    """An ``RdmaMover`` for a manager under test, which keeps its devices in the fake sysfs tree at ``sys``.

    It replaces the kit's class that moves RDMA devices between namespaces. Each device has a character device
    ``uverbs<N>``. As in the kernel, a device takes the lowest free number whenever it is added or moved. While it is in
    a pod, the host's sysfs shows only that character device.

    A device's Ethernet link may be a real link of the test. Then sysfs is updated when the link enters a pod: the PCI
    function no longer lists the link, and in shared mode the port shows the name that the link has in the pod.
    """

    def __init__(self, sys: Path, *, exclusive: bool = False) -> None:
        super().__init__(sys)
        self._devices: dict[str, _Device] = {}
        self.set_mode(exclusive=exclusive)
        _write(sys / "class/misc/rdma_cm/dev", "10:58")  # the major and minor number of /dev/infiniband/rdma_cm

    def set_mode(self, *, exclusive: bool) -> None:
        """Choose the RDMA namespace mode."""
        _write(self._sys / "module/ib_core/parameters/netns_mode", "N" if exclusive else "Y")

    def add(
        self,
        name: str,
        function: Path,
        *,
        link_layer: str = "InfiniBand",
        link: str | None = None,
        guid: str = "0000:0000:0000:0000",
    ) -> None:
        """Add a device with one active port to the folder of a PCI function. ``link`` is the port's Ethernet link."""
        with Netlink() as netlink:
            real_link = netlink.link(link) if link else None
        mac = real_link.mac if real_link else None
        self._register(name, _Device(function=function, link_layer=link_layer, link=link, guid=guid, link_mac=mac))

    def remove(self, name: str) -> None:
        """Remove a device, as unloading its driver does."""
        self._unregister(name)

    def rename(self, name: str, new: str) -> None:
        """Rename a device, as udev does. It keeps its character device."""
        device = self._unregister(name)
        self._show(new, device)

    def set_port_state(self, name: str, state: str) -> None:
        """Set ``DOWN``, ``INIT``, ``ARMED`` or ``ACTIVE``."""
        device = self._unregister(name)
        device.state = state
        self._show(name, device)

    def name_of(self, function: Path) -> str:
        """Return the name of a function's device."""
        return next(name for name, device in self._devices.items() if device.function == function)

    def nodes_of(self, name: str) -> set[str]:
        """Return the character devices that a program needs for a device."""
        return {"/dev/infiniband/rdma_cm", f"/dev/infiniband/uverbs{self._devices[name].uverbs}"}

    def pod_of(self, name: str) -> Netns | None:
        """Return the namespace that a device is in; None for the host's."""
        return self._devices[name].pod

    def is_on_host(self, name: str) -> bool:
        """Return whether the host sees the device."""
        return name in self._devices and self.pod_of(name) is None

    def port_states(self, name: str, netns: Netns | None) -> list[str]:
        """Return the state of the device's port, if that namespace sees it."""
        if netns is None or not rdma.is_exclusive(self._sys):
            return super().port_states(name, netns)
        device = self._devices.get(name)
        return [device.state] if device and device.pod == netns else []

    def move_in(self, name: str, netns: Netns) -> None:
        """Move a device into a pod, in exclusive mode."""
        if not namespaces.same(netns):  # The path no longer leads to that namespace.
            raise DeviceError(f"cannot move RDMA device {name} into the pod: its namespace is gone")
        if name not in self._devices or self.pod_of(name) not in (None, netns):
            raise DeviceError(f"RDMA device {name} is not on the host")

        if rdma.is_exclusive(self._sys) and self.is_on_host(name):
            self.move(name, netns)
        if mac := self._devices[name].link_mac:
            with namespaces.opened(netns) as handle, Netlink.inside(handle) as pod:
                name_in_pod = next((link.name for link in pod.links() if link.mac == mac), None)
                self._follow_link(name, name_in_pod)

    def move_back(self, name: str, netns: Netns | None) -> None:
        """Return a device to the host if it is in that pod, or if its pod has ended, as the kernel does then."""
        pod = self.pod_of(name) if name in self._devices else None
        if pod is not None and (pod == netns or not namespaces.same(pod)):
            self.move(name, None)
        if self.is_on_host(name) and self._devices[name].link_in_pod:
            self._follow_link(name, None)

    def move(self, name: str, netns: Netns | None) -> None:
        """Move a device, as ``rdma dev set`` does. Override this to add what its driver does at a move."""
        device = self._unregister(name)
        device.pod = netns
        if (tos := self._sys / "kernel/config/rdma_cm" / name / "ports/1/default_roce_tos").exists():
            _write(tos, "0")  # rdma_cm treats a moved device as a new one, so its type of service is reset.
        self._register(name, device)

    def _follow_link(self, name: str, name_in_pod: str | None) -> None:
        """Update sysfs after the device's link has entered a pod or, without ``name_in_pod``, has returned."""
        device = self._devices[name]
        device.link_in_pod = name_in_pod
        # The link's folder is moved out of `net` while the link is in a pod, and moved back afterwards.
        listed, hidden = device.function / f"net/{device.link}", device.function / f".{device.link}"
        source, destination = (listed, hidden) if name_in_pod else (hidden, listed)
        if source.exists():
            source.rename(destination)
        self._show_link(name, device)

    def _show_link(self, name: str, device: _Device) -> None:
        if device.link and device.pod is None:
            _, folder = self._folders(name, device)
            _write(folder / "ports/1/gid_attrs/ndevs/0", device.link_in_pod or device.link)

    def _register(self, name: str, device: _Device) -> None:
        """Give the device the lowest free ``uverbs`` number, and show it in sysfs."""
        used = {other.uverbs for other in self._devices.values()}
        device.uverbs = next(number for number in itertools.count() if number not in used)
        self._show(name, device)

    def _show(self, name: str, device: _Device) -> None:
        """Store the device, and write the sysfs files that the host sees of it."""
        self._devices[name] = device
        verbs, folder = self._folders(name, device)
        _write(verbs / "ibdev", name)
        (verbs / "device").symlink_to(device.function)
        if device.pod is not None:
            return

        _write(folder / "node_guid", device.guid)
        _write(folder / "ports/1/state", f"{_PORT_STATES[device.state]}: {device.state}")
        _write(folder / "ports/1/link_layer", device.link_layer)
        _write(folder / "ports/1/rate", "200 Gb/sec (4X HDR)")
        self._show_link(name, device)
        (folder / "device").symlink_to(device.function)

    def _unregister(self, name: str) -> _Device:
        device = self._devices.pop(name)
        for folder in filter(Path.exists, self._folders(name, device)):
            shutil.rmtree(folder)
        return device

    def _folders(self, name: str, device: _Device) -> tuple[Path, Path]:
        """Return the sysfs folders of the device's character device and of the RDMA device itself."""
        return self._sys / f"class/infiniband_verbs/uverbs{device.uverbs}", self._sys / "class/infiniband" / name


def _write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"{text}\n")
