"""``python -m tests.bench.sriov``: how the CPU time of an SR-IOV scan grows with the number of VFs, on a fake sysfs."""

import statistics
import sys
import tempfile
import time
from pathlib import Path

from dragoman_hookspecs import HostPaths
from dragoman_sriov import Sriov, SriovSettings
from dragoman_testkit.bench import context
from dragoman_testkit.sysfs import FakeSysfs
from tests.bench.figures import Figure, write_table

_VFS_PER_PF = 128
_ROUNDS = 11


def measure() -> list[Figure]:
    with tempfile.TemporaryDirectory() as folder:
        managers = {pfs: _manager(Path(folder, str(pfs)), pfs) for pfs in (1, 10)}
        rounds = [[_scan_ms(manager, pfs) for pfs, manager in managers.items()] for _ in range(_ROUNDS)]
    small, large = map(statistics.median, zip(*rounds, strict=True))
    return [
        Figure(key="sriov_scan_128", name="scan of 128 VFs", value=small, unit="ms"),
        Figure(key="sriov_scan_1280", name="scan of 1,280 VFs", value=large, unit="ms"),
        Figure(key="sriov_scan_ratio", name="1,280 against 128 VFs", value=large / small, unit="x", goal=12),
    ]


def _manager(root: Path, pfs: int) -> Sriov:
    tree = FakeSysfs(root)
    for number in range(pfs):
        tree.add_pf(f"ens{number}", bus=1 + 2 * number, vfs=_VFS_PER_PF)
    return Sriov(context(root, HostPaths(sys=root)), SriovSettings(offer="all"))


def _scan_ms(manager: Sriov, pfs: int) -> float:
    began = time.process_time()
    assert len(manager.discover_devices().devices) == pfs * _VFS_PER_PF
    return (time.process_time() - began) * 1000


if __name__ == "__main__":
    write_table(sys.stdout, measure())
