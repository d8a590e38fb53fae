"""What a manager of SR-IOV VFs needs from the kernel besides links. ``dragoman_testkit.sriov`` simulates it."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Protocol

from dragoman_kit.hardware import _vf_counters, vf_settings
from dragoman_kit.hardware._vf_counters import VfCounters
from dragoman_kit.hardware.vf_settings import VfSettings
from dragoman_kit.netlink import Rtnl


class SriovKernel(Protocol):
    """The kernel's interface to SR-IOV cards: sysfs, and the settings and counters of VFs.

    Thread-safe. ``pf`` is the index of the PF's link, which a rename does not change. Methods raise ``OSError``.
    """

    @property
    def sys(self) -> Path:
        """Where sysfs is. Read this anew for each lookup: that is when a simulation updates its files."""

    def write(self, path: Path, text: str, /) -> object:
        """Write to a sysfs file, such as ``sriov_numvfs`` or a driver's ``unbind``."""

    def list_vfs(self, pf: int) -> Mapping[int, VfSettings] | None:
        """See ``vf_settings.list_vfs``."""

    def set_vf(self, pf: int, index: int, change: VfSettings) -> None:
        """See ``vf_settings.set_vf``."""

    def vf_counters(self, pf: int) -> Mapping[int, VfCounters]:
        """Return the traffic counters of a PF's VFs, by their numbers."""


@dataclass(frozen=True, slots=True)
class LinuxKernel:
    """The ``SriovKernel`` of the calling thread's network namespace."""

    sys: Path

    def write(self, path: Path, text: str, /) -> None:
        """Write to a sysfs file."""
        path.write_text(text)

    def list_vfs(self, pf: int) -> Mapping[int, VfSettings] | None:
        """Read the settings of all VFs of a PF."""
        with Rtnl() as netlink:
            return vf_settings.list_vfs(netlink, pf)

    def set_vf(self, pf: int, index: int, change: VfSettings) -> None:
        """Write settings of one VF."""
        with Rtnl() as netlink:
            vf_settings.set_vf(netlink, pf, index, change)

    def vf_counters(self, pf: int) -> Mapping[int, VfCounters]:
        """Read the traffic counters of all VFs of a PF."""
        with Rtnl() as netlink:
            return _vf_counters.read(netlink, pf)
