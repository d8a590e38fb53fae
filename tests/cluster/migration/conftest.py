"""These tests need real Multus and whereabouts."""

import os
from pathlib import Path

import pytest

from tests.cluster.conftest import require_root


@pytest.fixture(scope="package")
def programs():
    if not (folder := os.environ.get("DRAGOMAN_MULTUS_BIN")):
        pytest.skip("DRAGOMAN_MULTUS_BIN names no folder with Multus and whereabouts")
    require_root()
    return Path(folder)
