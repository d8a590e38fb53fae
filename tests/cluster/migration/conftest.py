"""These tests need real Multus and whereabouts."""

import os
from pathlib import Path

import pytest

from tests.cluster.harness.machines.machine import fresh_disk
from tests.cluster.harness.nodes.cluster import Cluster
from tests.cluster.harness.programs import agent_image
from tests.cluster.harness.projects.real_multus import RealMultus
from tests.cluster.harness.session import require_root, showing_logs


@pytest.fixture(scope="package")
def programs():
    if not (folder := os.environ.get("DRAGOMAN_MULTUS_BIN")):
        pytest.skip("DRAGOMAN_MULTUS_BIN names no folder with Multus and whereabouts")
    require_root()
    return Path(folder)


@pytest.fixture(scope="module")
def cluster(request, programs):
    with fresh_disk() as disk:
        cluster = Cluster(disk, 1, all_in_one=True)
        try:
            cluster.start(images=[agent_image.archives() / f"{agent_image.STANDARD}.tar"])
            with showing_logs(request.session, cluster.nodes):
                yield cluster
        finally:
            cluster.stop()


@pytest.fixture(scope="module")
def real(cluster, programs):
    real = RealMultus(cluster.control_plane, programs)
    real.start()
    return real
