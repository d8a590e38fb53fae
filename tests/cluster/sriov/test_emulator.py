"""The emulator under this folder's node, which unlike the lab has several CPUs."""

import sys

import pytest

from tests.cluster.harness.session import require_root
from tests.cluster.sriov.guest import NUMA, TIMEOUT
from tests.lab.vm import qemu, remap


@pytest.mark.extended
def test_a_cpu_reads_the_right_register_while_another_changes_the_memory_map():
    require_root()
    assert qemu.run([sys.executable, "-I", "-S", remap.__file__], {}, TIMEOUT, NUMA) == 0
