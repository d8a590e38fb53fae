"""A sysfs tree of SR-IOV cards in a folder, for hardware that cannot be emulated. Writing to it has no effect."""

import os
from pathlib import Path


class FakeSysfs:
    """A folder that looks like sysfs. Pass ``root`` as ``HostPaths.sys``.

    The cards have the IDs and VF addresses of an Intel 82576.
    """

    def __init__(self, root: Path) -> None:
        self.root = root
        self._links = 1

    def add_pf(self, name: str, *, bus: int, vfs: int, port_name: str | None = None) -> Path:
        """Add the PF ``0000:<bus>:00.0`` with VFs named ``<name>v<index>``, and return its folder.

        With more than 64 VFs it occupies the next bus too.
        """
        pf = self._add_function(bus << 8, "0x10c9", "igb")
        write_files(pf, sriov_totalvfs=128, sriov_numvfs=vfs)
        self.add_link(pf, name, port_name)
        for index in range(vfs):
            vf = self._add_function((bus << 8) + 0x80 + 2 * index, "0x10ca", "igbvf")
            add_symlink(pf / f"virtfn{index}", vf)
            add_symlink(vf / "physfn", pf)
            self.add_link(vf, f"{name}v{index}")
        return pf

    def add_link(self, function: Path, name: str, port_name: str | None = None) -> None:
        """Add an interface, which is down, to the folder of a function. ``port_name`` is its ``phys_port_name``."""
        self._links += 1
        folder = function / "net" / name
        write_files(folder, ifindex=self._links, mtu=1500, flags="0x1002")
        if port_name is not None:
            write_files(folder, phys_port_name=port_name)
        add_symlink(folder / "device", function)
        add_symlink(self.root / "class/net" / name, folder)

    def _add_function(self, routing_id: int, device: str, driver: str) -> Path:
        # A PCI routing ID has 8 bits for the bus, 5 for the device and 3 for the function.
        address = f"0000:{routing_id >> 8:02x}:{routing_id >> 3 & 0x1F:02x}.{routing_id & 7}"
        folder, driver_folder = self.root / "devices/pci0000:00" / address, self.root / "bus/pci/drivers" / driver
        write_files(folder, vendor="0x8086", device=device, numa_node=-1, enable=1, driver_override="(null)")
        (folder / "class").write_text("0x020000\n")
        driver_folder.mkdir(parents=True, exist_ok=True)
        add_symlink(folder / "driver", driver_folder)
        add_symlink(self.root / "bus/pci/devices" / address, folder)
        return folder


def write_files(folder: Path, **files: object) -> None:
    """Create a folder with these one-line files."""
    folder.mkdir(parents=True, exist_ok=True)
    for name, value in files.items():
        (folder / name).write_text(f"{value}\n")


def add_symlink(link: Path, target: Path) -> None:
    """Create or replace a relative link, as sysfs has them."""
    link.unlink(missing_ok=True)
    link.parent.mkdir(parents=True, exist_ok=True)
    link.symlink_to(os.path.relpath(target, link.parent))
