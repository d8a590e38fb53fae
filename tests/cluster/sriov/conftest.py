"""One boot and one release for the folder."""

import contextlib

import pytest

from tests.cluster.harness.machines.machine import fresh_disk
from tests.cluster.harness.programs import agent_image
from tests.cluster.harness.session import require_root, showing_logs
from tests.cluster.sriov.cluster import SriovCluster
from tests.cluster.sriov.site import Site


@contextlib.contextmanager
def booted_site(session, kubelet=None, values=None):
    require_root()
    with fresh_disk() as folder:
        cluster = SriovCluster(folder)
        try:
            with showing_logs(session, [cluster.guest]):
                cluster.start(kubelet, images=[agent_image.archives() / f"{agent_image.STANDARD}.tar"])
                site = Site(cluster)
                site.install(values)
                yield site
        finally:
            cluster.stop()


@pytest.fixture(scope="package")
def session_site(request):
    with booted_site(request.session) as site:
        yield site


@pytest.fixture
def site(session_site):
    """Without the previous test's pods. The last test's need no slow deletion."""
    session_site.clean()
    return session_site
