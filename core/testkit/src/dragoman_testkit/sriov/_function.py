"""One PCI function, a PF or a VF, of ``SimulatedCard``: its folder in sysfs, its link and its RDMA device."""

import errno
import os
import shutil
import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path

from dragoman_kit.hardware import VfCounters
from dragoman_kit.hardware.vf_settings import NO_GUID, NO_MAC, VfSettings
from dragoman_kit.host import identity
from dragoman_kit.netlink import LinkInfo, Netlink
from dragoman_testkit.sriov._profiles import Profile
from dragoman_testkit.sysfs import add_symlink, write_files

# The values of a link's addr_assign_type in sysfs.
_PERMANENT, _RANDOM, _SET = 0, 1, 3
_IFF_UP, _IFF_BROADCAST, _IFF_MULTICAST = 0x1, 0x2, 0x1000
_ARPHRD_ETHER, _ARPHRD_INFINIBAND = 1, 32


@dataclass(frozen=True, slots=True, kw_only=True)
class Machine:
    """The simulated host that a card's functions share."""

    root: Path
    """The sysfs folder."""
    profile: Profile
    host: Netlink
    wire: Netlink
    """The namespace at the far end of the links. Each link is a veth whose peer is there."""
    wire_handle: int
    """A file descriptor of that namespace."""
    numbers: Iterator[int]
    """Never repeats, so each IOMMU group, RDMA device and random MAC is new."""


class Function:
    """A PF, or a VF if ``pf`` is given.

    ``settings.mac`` is the *admin MAC*, which is set for the VF through its PF. ``own_mac`` is one that the VF chose.
    """

    def __init__(self, machine: Machine, address: str, pf: Function | None = None) -> None:
        self.address, self.pf = address, pf
        self.path = machine.root / "devices/pci0000:00" / address
        self.settings = machine.profile.defaults
        self.own_mac = NO_MAC
        self.resetting = 0
        """For how many more requests the VF is resetting."""
        self.counters = VfCounters()
        self.driver: str | None = None
        self.link: LinkInfo | None = None
        """Its link while that is on the host."""
        self.rdma_name: str | None = None
        self._machine = machine
        self._root = machine.root
        self._profile = machine.profile
        self.peer = address.replace(":", "")
        """The name of the veth's other end, in the namespace ``wire``."""
        self._mac = ""
        """The MAC of its link."""
        self._mac_origin = _PERMANENT
        """The link's ``addr_assign_type``."""
        self._group = self._root / f"kernel/iommu_groups/{next(machine.numbers)}"
        """The folder of its IOMMU group."""
        self._verbs = self._root
        """The folder of its uverbs character device. It is a placeholder until ``_create_rdma_device`` sets it."""
        self._configfs = self._root / "kernel/config/rdma_cm"
        self._probing: list[tuple[float, Callable[[], None]]] = []
        """The remaining steps of the driver's probe, each with the time at which it is due."""

        device = self._profile.vf_device if pf else self._profile.pf_device
        write_files(self.path, vendor=self._profile.vendor, device=device, numa_node=-1, driver_override="(null)")
        # The PCI classes are those of an InfiniBand controller and of an Ethernet controller.
        write_files(self.path, enable=0, **{"class": "0x020700" if self._profile.infiniband else "0x020000"})
        add_symlink(self._root / "bus/pci/devices" / address, self.path)
        add_symlink(self._group / "devices" / address, self.path)
        add_symlink(self.path / "iommu_group", self._group)

    @property
    def shown(self) -> VfSettings:
        """The settings that its PF reports."""
        return replace(self.settings, mac=self.own_mac) if self.settings.mac == NO_MAC else self.settings

    @property
    def is_open(self) -> bool:
        """Whether a process uses it through vfio."""
        return self.driver == "vfio-pci" and (self.path / "enable").read_text().strip() == "1"

    @property
    def is_away(self) -> bool:
        """Whether its link has left the host, as for a pod."""
        has_kernel_driver = self.driver not in (None, "vfio-pci")
        should_have_link = self._profile.links and has_kernel_driver and not self._probing
        return should_have_link and self.link is None

    def remove(self) -> None:
        """Unplug it. The folder is kept elsewhere, because sysfs never reuses an inode number."""
        write_files(self.path, enable=0)
        self.unbind()
        (self._root / "bus/pci/devices" / self.address).unlink()
        shutil.rmtree(self._group)
        self.path.rename(self._root / f"removed-{self._group.name}")

    def bind(self, driver: str, name: str | None = None, delay: float = 0) -> None:
        """Bind it. Without ``name``, its link gets the first free one like ``eth0``.

        The link appears after ``delay`` seconds, and the RDMA device after twice as many.
        """
        self.driver = driver
        add_symlink(self.path / "driver", self._root / "bus/pci/drivers" / driver)
        if driver == "vfio-pci":
            return

        mac_from_pf = self.reset()
        if mac_from_pf:
            self._mac, self._mac_origin = mac_from_pf, _PERMANENT
        else:
            self._mac, self._mac_origin = self.random_mac(), _RANDOM
        self.request_mac(self._mac)

        if self._profile.links:
            self._probing.append((time.monotonic() + delay, lambda: self._create_link(name)))
        if self._profile.rdma:
            self._probing.append((time.monotonic() + 2 * delay, self._create_rdma_device))
        self.continue_probe()

    def continue_probe(self) -> None:
        """Register the devices that are due."""
        while self._probing and self._probing[0][0] <= time.monotonic():
            _, step = self._probing.pop(0)
            step()

    def unbind(self) -> None:
        """Unbind it, which deletes its link and RDMA device."""
        if self.is_open:
            raise OSError(errno.EDEADLK, "the kernel would block until the vfio device is closed")

        self._probing.clear()
        if peer := self._machine.wire.link(self.peer):
            self._machine.wire.delete_link(peer.index)
        self._show_link(None)
        shutil.rmtree(self.path / "net", ignore_errors=True)

        if self.rdma_name:
            (self._root / "class/infiniband" / self.rdma_name).unlink()
            shutil.rmtree(self.path / "infiniband")
            shutil.rmtree(self._verbs)
            shutil.rmtree(self._configfs / self.rdma_name, ignore_errors=True)
        (self.path / "driver").unlink(missing_ok=True)
        self.driver = self.rdma_name = None

    def reset(self) -> str | None:
        """Reset it, as any driver does first, and return the MAC that the PF then gives it."""
        if not self._profile.keeps_own_mac:
            self.own_mac = NO_MAC
        return None if self.shown.mac == NO_MAC else self.shown.mac

    def random_mac(self) -> str:
        """Return a MAC that no function has had."""
        return (0x0A00_0000_0000 + next(self._machine.numbers)).to_bytes(6).hex(":")

    def request_mac(self, mac: str) -> bool:
        """Ask the PF for a MAC, as the VF's driver does, and return whether it agrees."""
        if not self._profile.shows_own_mac:
            return True
        # Without an admin MAC, the VF may choose. A trusted VF may even replace the admin MAC.
        if self.settings.mac == NO_MAC:
            self.own_mac = mac
        elif self.settings.trust:
            self.settings = replace(self.settings, mac=mac)
        return self.shown.mac == mac

    def follow(self, host_links: Mapping[str, LinkInfo]) -> None:
        """Catch up with what was done to its link. ``host_links`` are by alias, which names a link's function."""
        if not (self.link or self.is_away):
            return

        link = host_links.get(identity.alias_of(self.address))
        if link is None and self._machine.wire.link(self.peer) is None:
            # The veth was destroyed with a pod's namespace. Hardware would have returned to the host, so recreate it.
            self._create_link(None)
            return

        if link and link.mac and link.mac != self._mac:
            if not self.request_mac(link.mac):
                # The PF refuses the link's new MAC, so put the old one back.
                self._machine.host.set_link(link.index, address=self._mac)
                self._show_link(replace(link, mac=self._mac))
                return
            if link != self.link:
                self._mac, self._mac_origin = link.mac, _SET
        if link != self.link:
            self._show_link(link)

    def rename_rdma_device(self, name: str) -> None:
        """Name its RDMA device."""
        folder = self.path / "infiniband" / name
        if self.rdma_name:
            (self._root / "class/infiniband" / self.rdma_name).unlink()
            (self.path / "infiniband" / self.rdma_name).rename(folder)
            if self._profile.traffic_classes:
                (self._configfs / self.rdma_name).rename(self._configfs / name)
        add_symlink(self._root / "class/infiniband" / name, folder)
        write_files(self._verbs, ibdev=name)
        self.rdma_name = name

    def _create_link(self, name: str | None) -> None:
        """Create the function's link. A veth has no PCI address and no permanent MAC, so the kit finds it by a tag."""
        host = self._machine.host
        name = name or next(f"eth{number}" for number in range(1000) if host.link(f"eth{number}") is None)
        peer = {"ifname": self.peer, "net_ns_fd": self._machine.wire_handle}
        host.add_link(name, "veth", address=self._mac, peer=peer)

        link, other_end = host.link(name), self._machine.wire.link(self.peer)
        assert link is not None
        assert other_end is not None
        host.set_link(link.index, ifalias=identity.alias_of(self.address), up=self.pf is None)
        self._machine.wire.set_link(other_end.index, up=True)
        self._show_link(host.link_at(link.index))

    def _show_link(self, link: LinkInfo | None) -> None:
        """Update the link's files. sysfs hides a link that is in another namespace, but keeps the folder ``net``."""
        if self.link and (link is None or link.name != self.link.name):
            entry = self._root / "class/net" / self.link.name
            if entry.resolve() == (self.path / "net" / self.link.name).resolve():  # Else another link has the name.
                entry.unlink()
            shutil.rmtree(self.path / "net" / self.link.name)
        if link:
            folder = self.path / "net" / link.name
            flags = _IFF_BROADCAST | _IFF_MULTICAST | (_IFF_UP if link.up else 0)
            link_type = _ARPHRD_INFINIBAND if self._profile.infiniband else _ARPHRD_ETHER
            write_files(folder, ifindex=link.index, mtu=link.mtu, flags=hex(flags), address=link.mac)
            write_files(folder, addr_assign_type=self._mac_origin, type=link_type)
            add_symlink(folder / "device", self.path)
            add_symlink(self._root / "class/net" / link.name, folder)
        self.link = link

    def _create_rdma_device(self) -> None:
        """Create the RDMA device's files. The driver reads the GUIDs now; on Ethernet, mlx5 uses the admin MAC."""
        number, mac = next(self._machine.numbers), self.settings.mac
        # A GUID is derived from a MAC as an EUI-64 is: with ff:fe between the two halves.
        derived = NO_GUID if mac is None or mac == NO_MAC else f"{mac[:8]}:ff:fe:{mac[9:]}"
        folder = self.path / f"infiniband/mlx5_{number}"
        write_files(folder, node_guid=_grouped(self.settings.node_guid or derived))
        write_files(
            folder / "ports/1/gids", **{"0": f"fe80:0000:0000:0000:{_grouped(self.settings.port_guid or derived)}"}
        )
        add_symlink(folder / "device", self.path)
        if self._profile.traffic_classes:
            write_files(folder / "tc/1", traffic_class="")
            write_files(self._configfs / folder.name / "ports/1", default_roce_tos=0)

        self._verbs = self._root / f"class/infiniband_verbs/uverbs{number}"
        add_symlink(self._verbs / "device", self.path)
        self.rename_rdma_device(folder.name)


def refuse(code: int) -> OSError:
    """Return the error of a system call."""
    return OSError(code, os.strerror(code))


def _grouped(guid: str) -> str:
    """Return a GUID as sysfs shows it, in groups of four hex digits."""
    return bytes.fromhex(guid.replace(":", "")).hex(":", 2)
