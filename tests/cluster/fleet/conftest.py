"""One cluster for the folder. Each module installs the release that it needs."""

import itertools

import pytest

from tests.cluster.harness.case import Case
from tests.cluster.harness.nodes import primary_cni
from tests.cluster.harness.nodes.cluster import LIKE_PRODUCTION, fresh_cluster
from tests.cluster.harness.programs import agent_image
from tests.cluster.harness.session import require_root, showing_logs

_NUMBERS = itertools.count(1)


@pytest.fixture(scope="package")
def session_cluster(request):
    """Three nodes with the agent's standard image and that of the last release."""
    require_root()
    images = [agent_image.archives() / f"{agent_image.STANDARD}.tar", agent_image.released_archive()]
    with (
        fresh_cluster(nodes=3, images=images, like_production=LIKE_PRODUCTION, cni=primary_cni.given()) as cluster,
        showing_logs(request.session, cluster.nodes),
    ):
        yield cluster


@pytest.fixture
def cluster(session_cluster):
    """The cluster with every machine running, whatever the test before did."""
    session_cluster.repair()
    return session_cluster


@pytest.fixture
def case(cluster):
    """A namespace of the test's own, emptied afterwards. It has no ``agent``."""
    case = Case(cluster.control_plane, None, f"fleet-{next(_NUMBERS)}")
    case.open()
    yield case
    cluster.repair()
    case.close()
