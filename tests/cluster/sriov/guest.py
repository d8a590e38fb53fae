"""The lab's virtual machine as a worker: the real kubelet and containerd, on cgroup v2 and emulated cards."""

import ipaddress
import json
import shlex
import shutil
import socket
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from tests.cluster.harness.machines.machine import Machine
from tests.cluster.harness.machines.part import Part
from tests.cluster.harness.machines.switch import MANAGEMENT, UPLINKS, Switch, mac
from tests.cluster.harness.nodes import files, parts
from tests.cluster.harness.nodes.container_runtime import IS_CRIO, Containerd
from tests.cluster.harness.nodes.node import Node, takes_pods
from tests.cluster.harness.programs import runtime
from tests.cluster.harness.tools import Failed, run
from tests.lab import hardware
from tests.lab.vm import qemu

SLOWDOWN = 20
"""How many times as long a program takes under emulation."""
TIMEOUT = 900.0
"""Seconds to wait for anything that the guest does."""
WIRE = UPLINKS[0]
"""The switch's network into which all cards are plugged."""
DISK_IMAGE = "disk.img"

_HERE = Path(__file__).parent
NUMA = (qemu.NumaNode((0, 1), 1536), qemu.NumaNode((2,), 1024))
"""Each has a free CPU if the kubelet reserves the first."""
_ROOT_ON_NUMA_NODE_0 = b"\x10\x11\\._SB_PCI0\x08_PXM\x00"
"""ACPI code that sets ``_PXM`` of ``_SB.PCI0`` to 0. QEMU has no option for the NUMA node of its first PCIe root."""
_KUBELET = {"nodeStatusUpdateFrequency": "10s", "runtimeRequestTimeout": "10m"}


class Guest(Machine):
    """The machine's namespaces hold only QEMU and its cables, so ``run`` does not reach the guest."""

    def __init__(self, disk: Path, number: int, control_plane: Node, switch: Switch, *, lease: bool = True) -> None:
        if IS_CRIO:
            raise Failed("the SR-IOV node runs only containerd: unset DRAGOMAN_CRIO_BIN")
        super().__init__(disk, files.name(number), lease=lease)
        self._number = number
        self._control_plane = control_plane
        self._switch = switch
        self._runtime = Containerd(self)
        self._mac = mac(number, 0xFF)

    def start(self, kubelet: Mapping[str, Any] | None = None, images: Sequence[Path] = ()) -> None:
        """Boot it for the first time, and wait until it takes pods. The options are those of ``Node.start``."""
        installed = runtime.installed()
        parts.copy_credentials(self._control_plane.disk, self.disk)
        parts.write_settings(self.disk, installed, "/", self._number, _KUBELET | dict(kubelet or {}))
        shutil.copy(_HERE / "netkit.sh", self.disk / "cni-gate" / "gate")
        self._runtime.write_config(SLOWDOWN)
        self._format_disk([installed / "image.tar", *images])
        made = parts.make(self.disk, installed, self._runtime.command(), bool, self.name, files.address(self._number))
        # boot.sh starts these. Here they only name their commands and logs.
        self.parts |= {name: made[name] for name in parts.WORKER}
        self.parts["qemu"] = Part(
            "qemu",
            self._qemu_command(),
            log=self.disk / "logs" / "qemu.log",
            ready=lambda: takes_pods(self._control_plane.api, self),
        )
        self.boot()

    def boot(self) -> None:
        self.power_on()
        self._switch.plug(self, self._number)
        for link in (MANAGEMENT, WIRE):
            self.ip(
                f"link add {link}-cable up type bridge mcast_snooping 0",
                f"tuntap add {link}-tap mode tap",
                f"link set {link}-tap up master {link}-cable",
                f"link set {link} master {link}-cable",
            )
        self.parts["qemu"].start(self.spaces, TIMEOUT)

    def set_cable(self, card: str, *, plugged: bool) -> None:
        """Plug or pull a card's cable, from outside the guest."""
        requests = [
            {"execute": "qmp_capabilities"},
            {"execute": "set_link", "arguments": {"name": card, "up": plugged}},
        ]
        with socket.socket(socket.AF_UNIX) as monitor, monitor.makefile() as lines:
            monitor.settimeout(TIMEOUT)
            monitor.connect(str(self.disk / "monitor"))
            answers = (each for each in map(json.loads, lines) if "return" in each or "error" in each)
            for request in requests:
                monitor.sendall(json.dumps(request).encode())
                if error := next(answers).get("error"):
                    raise Failed(f"QEMU refused {request}: {error['desc']}")

    def _format_disk(self, images: Sequence[Path]) -> None:
        """Create the guest's /var/lib with the images already unpacked, which would take minutes under emulation."""
        self._runtime.preload(images)
        store, content = self.disk / "containerd", self.disk / "content"
        content.mkdir()
        store.rename(content / "containerd")
        store.symlink_to("/var/lib/containerd")
        run(["mke2fs", "-q", "-t", "ext4", "-d", content, self.disk / DISK_IMAGE, "8G"])
        shutil.rmtree(content)

    def _qemu_command(self) -> list[str]:
        command = qemu.prepare(self.disk, [str(_HERE / "boot.sh")], self._boot_variables(), NUMA)
        (self.disk / "numa.aml").write_bytes(_ROOT_ON_NUMA_NODE_0)
        options = f"""
            -acpitable sig=SSDT,data={self.disk}/numa.aml
            -qmp unix:{self.disk}/monitor,server=on,wait=off
            -drive id=disk,file={self.disk / DISK_IMAGE},format=raw,if=none,cache=unsafe
            -device virtio-blk-pci,bus=pcie.0,drive=disk
            -netdev tap,id=management,ifname={MANAGEMENT}-tap,script=no,downscript=no
            -device virtio-net-pci,bus=pcie.0,netdev=management,mac={self._mac},romfile=
            -netdev tap,id=wire,ifname={WIRE}-tap,script=no,downscript=no
            -netdev hubport,id=uplink,hubid=0,netdev=wire
        """
        return [*command, *options.split()]

    def _boot_variables(self) -> dict[str, str]:
        cards = {nic.name: nic.mac for nic in hardware.NICS.values()} | {MANAGEMENT: self._mac}
        pods = ipaddress.ip_network(files.pod_range(self._number))
        network = [
            f"address add {files.address(self._number)}/24 dev {MANAGEMENT}",
            "link add cni0 up type bridge",
            f"address add {pods[1]}/{pods.prefixlen} dev cni0",
            *files.routes(self._number),
        ]
        return {
            "PATH": f"{runtime.installed() / 'bin'}:/usr/sbin:/usr/bin",
            "DISK": str(self.disk),
            "CARDS": " ".join(f"{name}={address}" for name, address in cards.items()),
            "NETWORK": "\n".join(network),
            "CONTAINERD": shlex.join(map(str, self.parts["containerd"].command)),
            "KUBELET": shlex.join(map(str, self.parts["kubelet"].command)),
        }
