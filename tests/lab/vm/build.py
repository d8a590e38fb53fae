"""The cached parts of the virtual machine: the emulator, the tools, and the kernel with its modules."""

import os
import platform
import re
import stat
import subprocess
import tempfile
from functools import partial
from pathlib import Path

from tests.cluster.harness.programs import cache
from tests.cluster.harness.tools import Failed, run
from tests.lab.vm.apt import Apt, repository

_REVISION = "1"
"""Part of the cache keys: raise it when the steps below produce something different."""
_KERNEL_SUITE = "trixie"
"""Its backported kernel has RX queue leasing."""
_STABLE_KERNELS = {"5.10": "bullseye", "6.1": "bookworm", "6.12": "trixie"}
"""The values of ``DRAGOMAN_LAB_KERNEL``, and the Debian release that has each."""
_KERNEL = ("linux-base-", "linux-binary-unsigned-", "linux-modules-")
"""The signed kernel reaches the archive days after its modules."""
_EMULATOR_SUITE = "trixie"
"""Its backports have QEMU 11. With several CPUs, QEMU 10 aborts now and then: see ``tests.lab.vm.remap``."""
_TOOLS = (
    *("busybox-static", "kmod", "zstd"),
    *("iproute2", "ethtool", "iputils-ping", "dnsmasq-base", "containernetworking-plugins"),
    *("rdmacm-utils", "ibverbs-utils", "ibverbs-providers", "perftest", "ucx-utils"),
    *("udev", "systemd", "network-manager", "dbus-daemon", "dbus-system-bus-common"),
)
_DPDK_LIBRARIES = (
    *("net-e1000-23", "net-virtio23", "mempool-ring23"),
    # dpdk-testpmd is linked against the rest.
    *("bitratestats23", "bpf23", "cmdline23", "crypto-scheduler23", "gro23", "gso23", "latencystats23", "pdump23"),
    *("net-bnxt23", "net-bond23", "net-dpaa23", "net-i40e23", "net-ice23", "net-ixgbe23", "net-mlx5-23"),
)
"""Debian has dpdk-testpmd in dpdk-dev, which depends on some 200 libraries."""
_COMPILER = (
    *("make", "bash", "coreutils", "dash", "sed", "grep", "mawk", "findutils", "tar", "xz-utils", "perl-base"),
    "binutils",
)
_COMPRESSION_MAGIC = {"zstd": b"\x28\xb5\x2f\xfd", "xz": b"\xfd7zXZ\x00"}


def emulator() -> list[str]:
    """Return the command that starts QEMU. It is from a newer Debian release, so it brings its own C library."""

    def fetch(root: Path, _: Path) -> None:
        with repository(_EMULATOR_SUITE, backports=True) as apt:
            apt.unpack(root, "qemu-system-x86")

    usr = cache.kept(f"lab-qemu-{_EMULATOR_SUITE}-{cache.digest(_REVISION)}", fetch) / "usr"
    libraries = f"{usr}/lib/x86_64-linux-gnu"
    loader = [f"{libraries}/ld-linux-x86-64.so.2", "--library-path", libraries]
    return [*loader, f"{usr}/bin/qemu-system-x86_64", "-L", f"{usr}/share/qemu", "-L", f"{usr}/share/seabios"]


def tools() -> Path:
    """Return a root file system layer with the guest's tools, built for this machine's Debian release."""
    release = platform.freedesktop_os_release()["VERSION_CODENAME"]
    packages = (*_TOOLS, *(f"librte-{name}" for name in _DPDK_LIBRARIES))

    def fetch(root: Path, _: Path) -> None:
        with repository(release, backports=True) as apt:
            apt.assume_host_packages()
            apt.unpack(root, *packages)
            apt.unpack(root, "dpdk-dev", dependencies=False)

    return cache.kept(f"lab-tools-{release}-{cache.digest(_REVISION, *packages)}", fetch)


def tool_environment() -> dict[str, str]:
    """Return the environment in which the programs of ``tools`` run on the host."""
    root = tools()
    return {"PATH": f"{root}/usr/bin:{os.environ['PATH']}", "LD_LIBRARY_PATH": f"{root}/usr/lib/x86_64-linux-gnu"}


def chosen_kernel() -> str | None:
    """Return the version that ``DRAGOMAN_LAB_KERNEL`` asks for; None for the newest kernel."""
    version = os.environ.get("DRAGOMAN_LAB_KERNEL") or None
    if version and version not in _STABLE_KERNELS:
        raise Failed(f"DRAGOMAN_LAB_KERNEL is {version}: choose {', '.join(_STABLE_KERNELS)}, or unset it")
    return version


def kernel() -> Path:
    """Return a root file system layer with all kernel modules, and the kernel as ``boot/image``."""
    if version := chosen_kernel():
        fetch = partial(_fetch_stable_kernel, _STABLE_KERNELS[version])
        return cache.kept(f"lab-kernel-{version}-{cache.digest(_REVISION)}", fetch)
    return cache.kept(f"lab-kernel-{_KERNEL_SUITE}-{cache.digest(_REVISION)}", _fetch_newest_kernel)


def _fetch_stable_kernel(suite: str, root: Path, _: Path) -> None:
    """One package has the image and the modules. Its name changes with each point release."""
    with repository(suite, backports=False) as apt:
        [package] = [name for name in apt.dependencies("linux-image-amd64") if name.startswith("linux-image-")]
        apt.unpack(root, package, dependencies=False)
    _make_bootable(root, package.removeprefix("linux-image-"))


def _fetch_newest_kernel(root: Path, _: Path) -> None:
    with repository(_KERNEL_SUITE, backports=True) as apt:
        release = _newest_release(apt)
        apt.unpack(root, *(prefix + release for prefix in _KERNEL), dependencies=False)
        (root / "usr/lib/modules" / release / "netdevsim.ko").write_bytes(_build_netdevsim(apt, release))
    _make_bootable(root, release)


def _make_bootable(root: Path, release: str) -> None:
    image = next(path for path in root.rglob("vmlinuz*") if not path.is_symlink())
    (root / "boot").mkdir(exist_ok=True)
    (root / "boot/image").write_bytes(_decompress(image.read_bytes()))
    # kmod chooses what it does by the name under which it is called.
    run(["bash", "-c", 'exec -a depmod kmod --basedir "$0" "$1"', root, release], env=tool_environment())


def _newest_release(apt: Apt) -> str:
    """Old kernels leave the archive, so none can be pinned. The cloud flavour has no igbvf."""
    names = set.intersection(*({name.removeprefix(prefix) for name in apt.names(prefix)} for prefix in _KERNEL))
    releases = [name for name in names if re.fullmatch(r"[\d.]+\+deb\d+-amd64", name)]
    if not releases:
        raise Failed(f"{_KERNEL_SUITE}-backports has no complete kernel for amd64")
    return max(releases, key=lambda name: [int(number) for number in re.findall(r"\d+", name)])


def _build_netdevsim(apt: Apt, release: str) -> bytes:
    """Debian does not ship this module. It needs the kernel's own compiler, hence the chroot."""
    source = "linux-source-" + ".".join(re.findall(r"\d+", release)[:2])
    script = f"""
        ln -sf mawk /usr/bin/awk
        tar --extract --strip-components=3 --file /usr/src/{source}.tar.xz {source}/drivers/net/netdevsim
        sed -i 's/obj-$(CONFIG_NETDEVSIM)/obj-m/' /netdevsim/Makefile
        make --silent --jobs=2 -C /usr/src/linux-headers-{release} M=/netdevsim modules
        x86_64-linux-gnu-strip --strip-debug /netdevsim/netdevsim.ko
    """
    with tempfile.TemporaryDirectory(prefix=".lab-compiler-", dir=cache.home()) as folder:
        root = Path(folder)
        apt.unpack(root, f"linux-headers-{release}", *_COMPILER)
        apt.unpack(root, source, dependencies=False)
        for name in ("proc", "dev", "tmp"):
            (root / name).mkdir(exist_ok=True)
        os.mknod(root / "dev/null", stat.S_IFCHR | 0o666, os.makedev(1, 3))
        run(["unshare", f"--root={root}", "--mount-proc", "sh", "-ec", script], env={"PATH": "/usr/bin:/usr/sbin"})
        return (root / "netdevsim/netdevsim.ko").read_bytes()


def _decompress(image: bytes) -> bytes:
    """Return the ELF kernel inside a bzImage, which saves decompressing it under emulation; else the bzImage."""
    environment = tool_environment()
    for program, magic in _COMPRESSION_MAGIC.items():
        for match in re.finditer(re.escape(magic), image):
            # The program fails on the bytes after the stream, when it has already written the kernel.
            stream = image[match.start() :]
            done = subprocess.run([program, "-dc"], input=stream, env=environment, capture_output=True, check=False)
            if done.stdout.startswith(b"\x7fELF"):
                return done.stdout
    return image
