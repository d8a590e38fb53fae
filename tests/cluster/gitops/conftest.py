"""These tests need the programs of Flux, Argo CD or helm-diff. Each module gets a node of its own."""

import pytest

from tests.cluster.gitops import repositories
from tests.cluster.gitops.argo_cd import ArgoCd
from tests.cluster.gitops.flux import Flux
from tests.cluster.gitops.site import Site, given_folder
from tests.cluster.harness.programs import agent_image
from tests.cluster.harness.session import running_node


@pytest.fixture(scope="module")
def site(request, tmp_path_factory):
    """Request it only after ``given_folder``, so that a skipped test starts no node."""
    images = [agent_image.archives() / f"{agent_image.STANDARD}.tar", agent_image.released_archive()]
    folder = tmp_path_factory.mktemp("repositories")
    with running_node(request.session, images) as node, repositories.serving(node, folder):
        yield Site(node, folder)


@pytest.fixture(scope="module")
def flux(request):
    programs = given_folder("DRAGOMAN_FLUX_BIN", Flux.FILES)
    flux = Flux(request.getfixturevalue("site"))
    flux.start(programs)
    return flux


@pytest.fixture(scope="module")
def argo_cd(request):
    programs = given_folder("DRAGOMAN_ARGO_CD_BIN", ArgoCd.FILES)
    argo_cd = ArgoCd(request.getfixturevalue("site"))
    argo_cd.start(programs)
    return argo_cd
