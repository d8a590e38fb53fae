"""``SimulatedCard``, which imitates the PF's driver and the PCI bus for tests of SR-IOV managers.

Links are real veth links, and sysfs is an ordinary folder. No thread runs in the background: each call first brings the
folder up to date with the links.
"""

import contextlib
import errno
import itertools
import os
import threading
from collections.abc import Iterator, Mapping
from dataclasses import asdict
from pathlib import Path
from typing import Self

from dragoman_kit import netns
from dragoman_kit.hardware import VfCounters
from dragoman_kit.hardware.vf_settings import NO_MAC, VfSettings
from dragoman_kit.netlink import Netlink
from dragoman_testkit import crashes
from dragoman_testkit.sriov._function import Function, Machine, refuse
from dragoman_testkit.sriov._profiles import IGB, Profile
from dragoman_testkit.sysfs import add_symlink, write_files

_TOTAL_VFS = 64
_RTMGRP_LINK = 1
"""The netlink multicast group of link events."""


class SimulatedCard:
    """An SR-IOV card with one PF, ``pf0`` at ``0000:01:00.0``. A context manager; it needs network namespaces.

    A manager under test gets it in place of the kernel: ``sys``, ``write``, ``list_vfs``, ``set_vf`` and
    ``vf_counters`` are the protocol ``SriovKernel``. The other methods are for the test. ``profile`` says which driver
    is imitated.

    The PF and the VFs ``pf0v0``, ``pf0v1`` and so on are real links in the calling thread's namespace. A link that is
    created later is named like ``eth0``, as on a host without udev. sysfs is a folder in ``root``. VFs cannot reach
    each other, and RDMA devices exist only in sysfs, as in shared mode. ``listings`` counts the calls of ``list_vfs``.
    If ``probe_seconds`` is set, a link appears that long after its driver is bound, as with iavf, and the RDMA device
    later still.
    """

    def __init__(self, root: Path, profile: Profile = IGB, vfs: int = 2) -> None:
        self.profile = profile
        self.listings = 0
        self.probe_seconds = 0.0
        self._root = root
        self._lock = threading.RLock()
        self._stack = contextlib.ExitStack()
        self._events = self._stack.enter_context(Netlink(_RTMGRP_LINK))
        # A new network namespace, the "wire", holds the other end of each veth.
        handle = netns.fresh()
        self._stack.callback(os.close, handle)
        self._machine = Machine(
            root=root,
            profile=profile,
            host=self._stack.enter_context(Netlink()),
            wire=self._stack.enter_context(Netlink.inside(handle)),
            wire_handle=handle,
            numbers=itertools.count(10),
        )

        for driver in (profile.pf_driver, profile.vf_driver, "vfio-pci"):
            write_files(root / "bus/pci/drivers" / driver)
        if profile.rdma:
            write_files(root / "class/misc/rdma_cm")

        self._vfs: list[Function] = []
        self._pf = Function(self._machine, "0000:01:00.0")
        write_files(self._pf.path, sriov_totalvfs=_TOTAL_VFS, sriov_numvfs=0, sriov_drivers_autoprobe=1)
        self._pf.bind(profile.pf_driver, "pf0")
        self._set_count(vfs, named=True)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exc_info: object) -> None:
        self._stack.close()

    @property
    def sys(self) -> Path:
        """The sysfs folder, brought up to date with the links."""
        with self._operation():
            return self._root

    def write(self, path: Path, text: str, /) -> None:
        """Write to a sysfs file, with the effect that it has in the kernel. A test may simulate a crash before it."""
        crashes.crash_point()
        with self._operation():
            text = text.strip()
            if not path.parent.exists():
                raise refuse(errno.ENOENT)
            if path.name == "unbind":
                self._unbind(self._function(text))
            elif path.name == "drivers_probe":
                self._probe(self._function(text))
            elif path.name == "sriov_numvfs":
                self._set_count(int(text))
            elif path.name == "traffic_class" and self.profile.traffic_classes:
                _set_traffic_class(path, text)
            else:
                # sysfs shows an empty driver_override as "(null)".
                path.write_text(f"{text or '(null)'}\n")

    def list_vfs(self, pf: int) -> Mapping[int, VfSettings]:
        """Return the settings of the VFs that are not resetting."""
        with self._operation():
            self._require_pf(pf)
            self.listings += 1
            return {index: vf.shown for index, vf in enumerate(self._vfs) if not _count_down_reset(vf)}

    def set_vf(self, pf: int, index: int, change: VfSettings) -> None:
        """Change settings of a VF."""
        crashes.crash_point()
        with self._operation():
            self._require_pf(pf)
            if index >= len(self._vfs):
                raise refuse(errno.EINVAL)

            vf = self._vfs[index]
            supported = asdict(self.profile.defaults)  # None marks a setting that the driver lacks.
            if any(value is not None and supported[name] is None for name, value in asdict(change).items()):
                raise refuse(errno.EOPNOTSUPP)
            if code := self.profile.refusal(change):
                raise refuse(code)
            if _count_down_reset(vf):
                raise refuse(errno.EBUSY)

            self.configure(index, change)
            vf.resetting = self.profile.reset_requests

    def vf_counters(self, pf: int) -> Mapping[int, VfCounters]:
        """Return what ``set_counters`` has set, and zeros for the other VFs."""
        with self._operation():
            self._require_pf(pf)
            self.listings += 1
            return {index: vf.counters for index, vf in enumerate(self._vfs)}

    def set_counters(self, index: int, counters: VfCounters) -> None:
        """Let the PF report this traffic for a VF."""
        self._vfs[index].counters = counters

    def path(self, index: int) -> Path:
        """Return the sysfs folder of a VF."""
        with self._operation():
            return self._vfs[index].path

    def settings(self, index: int) -> VfSettings:
        """Return what the PF shows of a VF, even while that resets."""
        with self._operation():
            return self._vfs[index].shown

    def configure(self, index: int, change: VfSettings) -> None:
        """Change settings of a VF as an administrator would, and wait for its reset."""
        with self._operation():
            vf = self._vfs[index]
            vf.settings = vf.settings.updated(change)
            if change.mac:
                vf.own_mac = NO_MAC

    def start_reset(self, index: int, requests: int) -> None:
        """Leave a VF out of the PF's list, and refuse changes to it, for that many requests."""
        self._vfs[index].resetting = requests

    def request_mac(self, index: int, mac: str) -> bool:
        """Ask for a MAC as the VF's driver does, and return whether the PF agrees.

        A veth takes any MAC. The card undoes a refused change only while the link is on the host. For a link in a pod,
        a test has to call this instead.
        """
        with self._operation():
            return self._vfs[index].request_mac(mac)

    def has_admin_mac(self, index: int) -> bool:
        """Return whether the VF's MAC is set on the PF, which real drivers do not show."""
        return self._vfs[index].settings.mac not in (None, NO_MAC)

    @contextlib.contextmanager
    def opened(self, index: int) -> Iterator[str]:
        """Use a VF through vfio as DPDK does, and yield its MAC: the one from the PF, or else a random one."""
        with self._operation():
            vf = self._vfs[index]
            assert vf.driver == "vfio-pci", f"VF {index} is bound to {vf.driver}"
            write_files(vf.path, enable=1)
            mac = vf.reset() or vf.random_mac()
            vf.request_mac(mac)
        try:
            yield mac
        finally:
            write_files(vf.path, enable=0)

    @contextlib.contextmanager
    def wire(self, index: int) -> Iterator[str]:
        """Run the body at the far end of a VF's link, and yield the name of the link there."""
        with netns.entered(self._machine.wire_handle):
            yield self._vfs[index].peer

    def rebind(self, index: int, driver: str | None) -> None:
        """Bind a VF as driverctl would; None leaves it without a driver."""
        with self._operation():
            vf = self._vfs[index]
            vf.unbind()
            if driver:
                write_files(vf.path, driver_override=driver)
                self._probe(vf)

    def rename_rdma_device(self, index: int, name: str) -> None:
        """Rename the RDMA device of a VF, as udev does shortly after a bind."""
        with self._operation():
            self._vfs[index].rename_rdma_device(name)

    def reload(self, vfs: int | None = None) -> None:
        """Reload the PF's driver, or reboot. Then create ``vfs`` new VFs; by default as many as there were."""
        with self._operation():
            count = len(self._vfs) if vfs is None else vfs
            self._unbind(self._pf)
            self._pf.bind(self.profile.pf_driver, "pf0")
            self._set_count(count)

    @contextlib.contextmanager
    def _operation(self) -> Iterator[None]:
        """Lock the card, suspend simulated crashes, and catch up with pending probes and with changes to links."""
        with self._lock, crashes.exempt():
            functions = (self._pf, *self._vfs)
            for function in functions:
                function.continue_probe()

            # The host gets no event when a link is destroyed with a pod's namespace.
            if self._events.readable(0) or any(function.is_away for function in functions):
                self._events.drain()
                links = {link.alias: link for link in self._machine.host.links()}
                for function in functions:
                    function.follow(links)
            yield

    def _function(self, address: str) -> Function:
        for function in (self._pf, *self._vfs):
            if function.address == address:
                return function
        raise refuse(errno.ENODEV)

    def _require_pf(self, index: int) -> None:
        """Raise ``ENODEV`` unless ``index`` is the interface index of the PF's link."""
        if self._pf.link is None or self._pf.link.index != index:
            raise refuse(errno.ENODEV)

    def _unbind(self, function: Function) -> None:
        if function is self._pf:
            self._set_count(0)
        function.unbind()

    def _probe(self, function: Function, name: str | None = None) -> None:
        """Bind a function to its driver. With ``sriov_drivers_autoprobe=0``, a VF is bound only by an override."""
        override = (function.path / "driver_override").read_text().strip()
        driver: str | None
        if override != "(null)":
            driver = override
        elif function is self._pf:
            driver = self.profile.pf_driver
        elif int((self._pf.path / "sriov_drivers_autoprobe").read_text()):
            driver = self.profile.vf_driver
        else:
            driver = None
        if driver and function.driver is None and (self._root / "bus/pci/drivers" / driver).is_dir():
            function.bind(driver, name, self.probe_seconds)

    def _set_count(self, count: int, *, named: bool = False) -> None:
        """Create or remove VFs, as a write to ``sriov_numvfs`` does. ``named`` names their links like ``pf0v0``."""
        if count > _TOTAL_VFS:
            raise refuse(errno.ERANGE)
        if count and self._vfs and count != len(self._vfs):  # The kernel changes a count only by way of 0.
            raise refuse(errno.EBUSY)
        pf_is_up = self._pf.link is not None and self._pf.link.up
        if count and self.profile.needs_pf_up and not pf_is_up:
            return

        while len(self._vfs) > count:
            self._vfs.pop().remove()
            (self._pf.path / f"virtfn{len(self._vfs)}").unlink()
        for index in range(len(self._vfs), count):
            # VFs are placed as on an Intel 82576. In a PCI address, the low 3 bits of this number are the function,
            # and the other bits are the device.
            number = 0x80 + 2 * index
            vf = Function(self._machine, f"0000:01:{number >> 3:02x}.{number & 7}", self._pf)
            self._vfs.append(vf)
            add_symlink(self._pf.path / f"virtfn{index}", vf.path)
            add_symlink(vf.path / "physfn", self._pf.path)
            self._probe(vf, f"pf0v{index}" if named else None)
        write_files(self._pf.path, sriov_numvfs=count)


def _set_traffic_class(file: Path, text: str) -> None:
    """Apply a write to ``traffic_class``.

    A number sets the global class, and ``ADDRESSES,tclass=N`` a rule. A negative class removes either.
    """
    subject, _, value = text.rpartition("tclass=")
    start = f"{subject or 'Global '}tclass="
    lines = [line for line in file.read_text().splitlines() if line and not line.startswith(start)]
    if int(value) >= 0:
        lines.append(start + value)
    file.write_text("".join(f"{line}\n" for line in sorted(lines)))


def _count_down_reset(vf: Function) -> bool:
    """Return whether the VF is still resetting, and count this request towards the end of the reset."""
    was_resetting = vf.resetting > 0
    vf.resetting = max(vf.resetting - 1, 0)
    return was_resetting
