"""The guest's network cards, and the commands with which tests change and inspect them."""

import json
import subprocess
import time
import uuid
from dataclasses import dataclass
from pathlib import Path
from typing import Any

GUEST_MARK = "dragoman.lab"
"""On the kernel command line of the guest."""
_NETDEVSIM = Path("/sys/bus/netdevsim")


@dataclass(frozen=True, slots=True)
class Nic:
    """An emulated card. ``root`` 1 is the second PCIe root, ``pci0000:80`` on NUMA node 1."""

    name: str
    model: str
    address: str
    mac: str
    root: int = 0

    @property
    def path(self) -> Path:
        """Its folder in sysfs."""
        return Path("/sys/bus/pci/devices", self.address)

    def link_name(self) -> str | None:
        """Return the current name of its link; None while it is in another namespace."""
        return next((link.name for pattern in ("net/*", "virtio*/net/*") for link in self.path.glob(pattern)), None)


NICS = {
    nic.name: nic
    for nic in (
        Nic("pf0", "igb", "0000:01:00.0", "52:54:00:00:00:01"),
        Nic("pf1", "igb", "0000:02:00.0", "52:54:00:00:00:02"),
        Nic("pf2", "igb", "0000:81:00.0", "52:54:00:00:00:03", root=1),
        Nic("virt0", "virtio-net-pci", "0000:03:00.0", "52:54:00:00:00:04"),
        Nic("virt1", "virtio-net-pci", "0000:04:00.0", "52:54:00:00:00:05"),
    )
}
"""All are on one Ethernet hub that leads nowhere else. An igb card has up to 7 VFs."""


def in_guest() -> bool:
    """Return whether this process runs in the lab's virtual machine."""
    return GUEST_MARK in Path("/proc/cmdline").read_text().split()


def sh(script: str, netns: Path | None = None) -> str:
    """Run shell commands that must succeed, on the node or in a network namespace, and return their output."""
    assert in_guest(), "lab tests change links: run them with `tox run -e lab`"
    enter = ["nsenter", f"--net={netns}"] if netns else []
    done = subprocess.run([*enter, "sh", "-ec", script], capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{script}: exit code {done.returncode}: {done.stderr or done.stdout}"
    return done.stdout


def ip(arguments: str, netns: Path | None = None) -> Any:
    """Return the parsed output of ``ip -json -details ARGUMENTS``."""
    return json.loads(sh(f"ip -json -details {arguments}", netns))


def rename(link: str, name: str) -> str:
    """Return the commands that rename a link which is up. Before Linux 6.2, it must go down for that."""
    return f"ip link set {link} name {name} || {{ ip link set {link} down; ip link set {link} name {name} up; }}"


def pci_address(link: str, netns: Path) -> str:
    """Return the PCI address of a link in a namespace. Netlink reports it only since Linux 5.14."""
    return sh(f"ethtool --driver {link} | sed -n 's/^bus-info: //p'", netns).strip()


def add_netdevsim(name: str, queues: int = 4) -> int:
    """Create a simulated card whose link is up, and return its number on the netdevsim bus."""
    number = max(_netdevsims(), default=0) + 1
    (_NETDEVSIM / "new_device").write_text(f"{number} 1 {queues}")
    [link] = (_NETDEVSIM / f"devices/netdevsim{number}/net").iterdir()
    sh(f"ip link set {link.name} name {name} up")
    return number


def vfio_node(function: Path) -> str:
    """Return the device node of a PCI function's present IOMMU group."""
    return f"/dev/vfio/{(function / 'iommu_group').resolve().name}"


def unbind_driver(nic: Nic) -> None:
    """Leave a card without a driver. Its link and its VFs are destroyed."""
    (nic.path / "driver/unbind").write_text(nic.address)


def bind_driver(nic: Nic) -> None:
    """Bind a card's default driver."""
    (nic.path / "driver_override").write_text("\n")
    Path("/sys/bus/pci/drivers_probe").write_text(nic.address)


def reload_driver(nic: Nic) -> None:
    """Unbind a card and bind it again, as reloading the module does."""
    unbind_driver(nic)
    bind_driver(nic)


def boot() -> None:
    """Leave the kernel as after a boot: another boot ID, and every card probed again, with a new link."""
    boot_id = uuid.uuid4()
    sh(f"echo {boot_id} >/run/{boot_id}; mount --bind /run/{boot_id} /proc/sys/kernel/random/boot_id")
    for nic in NICS.values():
        reload_driver(nic)
    reset()


def reset() -> None:
    """Leave only the cards of ``NICS``: up, under their names, without VFs, addresses or RDMA links."""
    sh("ip -all netns delete")
    for link in Path("/sys/class/infiniband").glob("*"):
        sh(f"rdma link delete {link.name}")
    for number in _netdevsims():
        (_NETDEVSIM / "del_device").write_text(str(number))
    for link in ip("link"):
        # Deleting a link also deletes its peer and the links on top of it.
        if "info_kind" in link.get("linkinfo", {}) and Path("/sys/class/net", link["ifname"]).exists():
            sh(f"ip link delete {link['ifname']}")
    commands = []
    for nic in NICS.values():
        if nic.model == "igb":
            (nic.path / "sriov_numvfs").write_text("0")
        name = _wait_for_link(nic)
        if name != nic.name:
            commands.append(f"link set {name} down")  # Before Linux 6.2 a link cannot be renamed while it is up.
        commands += [
            f"link set {name} name {nic.name} address {nic.mac} mtu 1500 up",
            f"address flush dev {nic.name} scope global",
            f"route flush dev {nic.name}",
        ]
    for link in ip("link"):
        # udev adds these.
        commands += [f"link property del dev if{link['ifindex']} altname {name}" for name in link.get("altnames", ())]
    sh("ip -batch - <<END\n" + "\n".join(commands) + "\nEND")


def _netdevsims() -> list[int]:
    return [int(device.name.removeprefix("netdevsim")) for device in _NETDEVSIM.glob("devices/*")]


def _wait_for_link(nic: Nic) -> str:
    """The kernel returns the cards of a deleted namespace in the background."""
    deadline = time.monotonic() + 60
    while not (name := nic.link_name()):
        assert time.monotonic() < deadline, f"{nic.name} did not return to the host"
        time.sleep(0.1)
    return name
