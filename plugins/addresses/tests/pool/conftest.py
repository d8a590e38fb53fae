import pytest

from .cluster import MemoryCluster


@pytest.fixture
def api():
    return MemoryCluster()
