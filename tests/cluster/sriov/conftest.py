"""One boot and one release for the folder."""

import pytest

from tests.cluster import agent_image
from tests.cluster.conftest import require_root, showing_logs
from tests.cluster.machine import fresh_disk
from tests.cluster.sriov.cluster import SriovCluster
from tests.cluster.sriov.site import Site


@pytest.fixture(scope="package")
def session_site(request):
    require_root()
    with fresh_disk() as folder:
        cluster = SriovCluster(folder)
        try:
            with showing_logs(request.session, [cluster.guest]):
                cluster.start(images=[agent_image.archives() / f"{agent_image.STANDARD}.tar"])
                site = Site(cluster)
                site.install()
                yield site
        finally:
            cluster.stop()


@pytest.fixture
def site(session_site):
    """Without the previous test's pods. The last test's need no slow deletion."""
    session_site.clean()
    return session_site
