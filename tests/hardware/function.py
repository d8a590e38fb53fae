"""Changes a NIC or VF behind its manager's back, and puts it back after each test, whatever the test left."""

import fcntl
import os
import shutil
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from dragoman_hookspecs import Link
from dragoman_kit.hardware import _ethtool, pci, pci_drivers
from dragoman_kit.host import identity
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod import move_back, snapshot
from tests.hardware.card import Card, read, run

TIMEOUT = 120.0
"""Seconds for any one step. Some cards need half a minute to create VFs."""
# linux/vfio.h
_SET_IOMMU, _SET_CONTAINER, _GET_DEVICE, _TYPE1 = 0x3B66, 0x3B68, 0x3B6A, 1


def wait_for[T](what: str, find: Callable[[], T | None]) -> T:
    """Return the first true result. Raises ``TimeoutError``."""
    deadline = time.monotonic() + TIMEOUT
    while not (found := find()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"{what} did not appear within {TIMEOUT:g} s")
        time.sleep(0.1)
    return found


def driver_settings(link: str) -> object:
    """Return the ethtool settings of a link in the calling thread's namespace."""
    with Netlink() as netlink:
        return _ethtool.Driver(netlink, link).state()


class Function:
    """A whole card or one VF, with the driver and the link that it had when this object was created."""

    def __init__(self, card: Card, *, keep_mac: bool = True) -> None:
        self.card = card
        self._binding = card.address and pci_drivers.binding(card.sys, card.address)
        self._device = card.path.resolve()
        self._snapshot = None
        if card.link:
            with Netlink() as netlink:
                link = Link(name=card.link, identity=identity.identify(netlink.link(card.link)))
            self._snapshot = snapshot(link) | ({} if keep_mac else {"mac": None})

    def link_name(self) -> str | None:
        """Return the name of its link, if that is on the host."""
        return next((link.name for pattern in ("net/*", "virtio*/net/*") for link in self._device.glob(pattern)), None)

    def state(self) -> object:
        """Return what a manager must restore besides what the suite reads of every link."""
        name = self.link_name()
        return self.driver(), read(self._device / "driver_override"), name and driver_settings(name)

    def driver(self) -> str:
        """Return the name of its driver; "" without one."""
        link = self._device / "driver"
        return link.resolve().name if link.exists() else ""

    def group_node(self) -> str:
        """Return the node of its IOMMU group."""
        return f"/dev/vfio/{(self._device / 'iommu_group').resolve().name}"

    def unbind(self) -> None:
        """Take it from its driver."""
        pci_drivers.unbind(self.card.sys, self.card.address)

    def reload(self) -> None:
        """Give it to its original driver anew."""
        self.unbind()
        self.put_back()

    def put_back(self) -> None:
        """Restore the driver and the link. The kernel returns a link some time after its namespace has ended."""
        if self._binding:
            pci_drivers.bind(self.card.sys, self.card.address, self._binding)
        if self._snapshot:
            wait_for(f"the link of {self.card}", self.link_name)
            _settle_udev()
            move_back(self._snapshot, None)
        else:
            wait_for(f"the RDMA device of {self.card}", lambda: list(self._device.glob("infiniband/*")))
            _settle_udev()

    def open_through_vfio(self) -> None:
        """Open and close it as DPDK does, which resets it."""
        with ExitStack() as stack:
            container, group = (
                stack.enter_context(Path(path).open("r+b", buffering=0))
                for path in ("/dev/vfio/vfio", self.group_node())
            )
            fcntl.ioctl(group, _SET_CONTAINER, container.fileno().to_bytes(4, "little"))
            fcntl.ioctl(container, _SET_IOMMU, _TYPE1)
            os.close(fcntl.ioctl(group, _GET_DEVICE, bytearray(f"{self.card.address}\0".encode())))


class Vfs:
    """The VFs that the suite creates on a PF without any."""

    def __init__(self, pf: Card) -> None:
        self._pf = pf
        self.count = min(2, int(read(pf.path / "sriov_totalvfs")))
        self.functions: list[Function] = []

    def create(self) -> None:
        """Create them, or delete and create them as a reboot does."""
        self.delete()
        (self._pf.path / "sriov_numvfs").write_text(str(self.count))
        # Writing the MAC of a VF would lock it on some cards.
        self.functions = [Function(self._wait_for_vf(index), keep_mac=False) for index in range(self.count)]

    def delete(self) -> None:
        """Delete them."""
        (self._pf.path / "sriov_numvfs").write_text("0")

    def settings(self) -> list[dict]:
        """Return iproute2's view of each. A VF that is resetting is not listed."""

        def listed() -> list[dict] | None:
            found = self._pf.link_info().get("vfinfo_list", [])
            return found if len(found) == self.count else None

        return wait_for(f"the list of the VFs of {self._pf}", listed)

    def clear_vlan(self, index: int) -> None:
        """Take a VF out of its VLAN."""
        run("ip", "link", "set", "dev", self._pf.link, "vf", index, "vlan", 0)

    def _wait_for_vf(self, index: int) -> Card:
        sys, folder = self._pf.sys, self._pf.path / f"virtfn{index}"
        wait_for(f"VF {index} of {self._pf}", folder.exists)
        address = folder.resolve().name
        if not pci.driver(sys, address):
            pci_drivers.bind_default(sys, address)
        wait_for(f"the link of VF {address}", lambda: pci.link_names(sys, address))
        _settle_udev()
        return Card.find(sys, address)


@contextmanager
def with_vfs(pf: Card) -> Iterator[Vfs]:
    """Create VFs for as long as the body runs. Some drivers need the PF to be up for that."""
    vfs = Vfs(pf)
    run("ip", "link", "set", "dev", pf.link, "up")
    try:
        vfs.create()
        yield vfs
    finally:
        vfs.delete()


def _settle_udev() -> None:
    """udev renames links and RDMA devices shortly after they appear."""
    if shutil.which("udevadm") and Path("/run/udev/control").exists():
        with suppress(OSError):
            run("udevadm", "settle")
