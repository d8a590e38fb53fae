"""Older kernels map the IDs of fewer file systems, which limits what a guard can mount."""

from pathlib import Path

import pytest

from tests.cluster.harness.programs import runtime
from tests.cluster.harness.scenarios import mapped_guard
from tests.lab.features import needs, since
from tests.lab.hardware import sh

pytestmark = [pytest.mark.extended, needs(since("5.12", "ID-mapped mounts"))]


@pytest.fixture
def disk(tmp_path):
    """An ext4 file system, at a path that any user can reach."""
    image, folder = tmp_path / "ext4", Path("/run/disk")
    sh(f"modprobe --all loop ext4; mke2fs -q -t ext4 {image} 16M; mkdir {folder}; mount -o loop {image} {folder}")
    # A user namespace may mount procfs only if one is visible with nothing mounted over a part of it.
    sh(f"mkdir {folder}/proc; mount -t proc proc {folder}/proc")
    yield folder
    sh(f"umount {folder}/proc {folder}; rmdir {folder}")


def test_a_guard_can_be_mapped_until_its_sandbox_exits(disk):
    mapped_guard.assert_mounted_until_the_sandbox_exits(disk, runtime.installed() / "bin" / "runc")
