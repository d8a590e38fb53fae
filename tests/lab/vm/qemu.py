"""The virtual machine, which boots, runs one command, and powers off."""

import shlex
import subprocess
import sys
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from tests.cluster.harness.tools import Failed
from tests.lab import hardware
from tests.lab.vm import build, initramfs

_KERNEL_ARGUMENTS = (
    f"{hardware.GUEST_MARK} console=ttyS0 quiet panic=-1 intel_iommu=on iommu=pt net.ifnames=0 "
    "dummy.numdummies=0 ifb.numifbs=0 bonding.max_bonds=0 "
    # These only save time under emulation.
    "mitigations=off nokaslr audit=0 apparmor=0 no_timer_check tsc=reliable nowatchdog random.trust_cpu=1 "
    "rcupdate.rcu_expedited=1 cryptomgr.notests randomize_kstack_offset=off init_on_alloc=0 "
    "numa_balancing=disable norandmaps transparent_hugepage=never lsm=capability hardened_usercopy=off"
)
# On a newer CPU model the guest would copy memory with instructions that QEMU emulates byte by byte.
# The machine's version keeps the hardware the same when the archive gets a newer QEMU.
_MACHINE = """
    -name lab,process=qemu -machine pc-q35-10.0 -accel tcg,tb-size=1536 -cpu Nehalem,rdrand=on
    -nodefaults -no-user-config -display none -no-reboot
    -device intel-iommu,aw-bits=48
    -device pxb-pcie,id=pcie.1,bus=pcie.0,bus_nr=128,numa_node=1
    -chardev stdio,id=output,signal=off -device virtio-serial-pci,bus=pcie.0 -device virtconsole,chardev=output
"""


@dataclass(frozen=True)
class NumaNode:
    """With more than 2,816 MiB in all, QEMU maps the registers of igb's VFs at the wrong address."""

    cpus: tuple[int, ...]
    mebibytes: int


_ONE_CPU = (NumaNode((0,), 2304), NumaNode((), 256))


def prepare(job: Path, command: Sequence[str], environment: Mapping[str, str], numa: Sequence[NumaNode]) -> list[str]:
    """Write the boot files into ``job``, and return QEMU's command line.

    The guest has that folder as /run/lab, and can write nowhere else on the host.
    """
    tools, kernel = build.tools(), build.kernel()
    (job / "initramfs").write_bytes(initramfs.create(tools, kernel))
    (job / "job.sh").write_text(_script(command, environment))
    (job / "console").touch()
    return [*build.emulator(), *_topology(numa), *_arguments(tools, kernel, job)]


def run(
    command: Sequence[str], environment: Mapping[str, str], timeout: float, numa: Sequence[NumaNode] = _ONE_CPU
) -> int:
    """Run a command in the guest, in the current folder, and return its exit code.

    Raises ``Failed`` if the guest crashes or still runs after ``timeout`` seconds.
    """
    with tempfile.TemporaryDirectory(prefix="lab-") as folder:
        job = Path(folder)
        # A session of its own gets its own share of a busy CPU; it must still end with this process.
        qemu = ["setpriv", "--pdeathsig", "KILL", *prepare(job, command, environment, numa)]
        try:
            _relay_output(qemu, timeout)
            return int((job / "status").read_text())
        except (subprocess.TimeoutExpired, FileNotFoundError) as error:
            console = "\n".join((job / "console").read_text(errors="replace").splitlines()[-40:])
            raise Failed(f"the guest crashed or did not finish in {timeout:g} s; its console:\n{console}") from error


def _relay_output(qemu: Sequence[str], timeout: float) -> None:
    """QEMU makes its output non-blocking, which would affect everything that shares ours: give it a pipe."""
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as relay:
        subprocess.run(
            qemu,
            stdin=subprocess.DEVNULL,
            stdout=relay.stdin,
            start_new_session=True,
            timeout=timeout,
            check=False,
        )


def _script(command: Sequence[str], environment: Mapping[str, str]) -> str:
    variables = {"PATH": f"/usr/sbin:/usr/bin:{Path(sys.executable).parent}", "LANG": "C.UTF-8", **environment}
    modules = ["igb", "igbvf", "virtio_net", "vfio_pci", "vfio_iommu_type1"]
    if not build.chosen_kernel():
        modules.append("netdevsim")
    lines = [
        ["export", *(f"{name}={value}" for name, value in variables.items())],
        ["modprobe", "--all", *modules],
        ["cd", str(Path.cwd())],
        ["exec", *command],
    ]
    return "".join(f"{shlex.join(line)}\n" for line in lines)


def _topology(numa: Sequence[NumaNode]) -> list[str]:
    count = sum(len(node.cpus) for node in numa)
    arguments = ["-smp", f"{count},sockets={count}", "-m", str(sum(node.mebibytes for node in numa))]
    for number, node in enumerate(numa):
        cpus = "".join(f",cpus={cpu}" for cpu in node.cpus)
        arguments += ["-object", f"memory-backend-ram,id=memory{number},size={node.mebibytes}M"]
        arguments += ["-numa", f"node,nodeid={number},memdev=memory{number}{cpus}"]
    return arguments


def _arguments(tools: Path, kernel: Path, job: Path) -> list[str]:
    arguments = _MACHINE.split()
    arguments += ["-kernel", f"{kernel}/boot/image", "-initrd", f"{job}/initramfs", "-append", _KERNEL_ARGUMENTS]
    arguments += ["-serial", f"file:{job}/console"]
    for tag, path in {"host": "/", "tools": tools, "kernel": kernel, "job": job}.items():
        access = "" if tag == "job" else ",readonly=on"
        arguments += ["-fsdev", f"local,id={tag},path={path},security_model=none,multidevs=remap{access}"]
        arguments += ["-device", f"virtio-9p-pci,bus=pcie.0,fsdev={tag},mount_tag={tag}"]
    for slot, nic in enumerate(hardware.NICS.values(), 1):
        arguments += ["-device", f"pcie-root-port,id=port{slot},bus=pcie.{nic.root},chassis={slot},slot={slot}"]
        arguments += ["-netdev", f"hubport,id=cable{slot},hubid=0"]
        arguments += ["-device", f"{nic.model},id={nic.name},bus=port{slot},netdev=cable{slot},mac={nic.mac},romfile="]
    return arguments
