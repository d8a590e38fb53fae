"""The cases of tests/cni that need ipvlan, VLANs or VRFs."""

import os
from pathlib import Path

import pytest

from tests.cni import bench
from tests.cni.networks import IN_THE_LAB


@pytest.mark.extended
@pytest.mark.parametrize("case", IN_THE_LAB, ids=lambda case: case.name)
async def test_a_translated_network_differs_only_as_intended(lab, tmp_path, case):
    with bench.cabled():
        await bench.compare(lab, Path(os.environ["CNI_PATH"]), tmp_path, case)
