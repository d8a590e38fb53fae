import pytest

from tests.compat.releases import create_environment
from tests.compat.stored import RELEASES

collect_ignore = ["released"]


@pytest.fixture(params=RELEASES, ids=str)
def stored(request):
    return request.param


@pytest.fixture
def released_python(release, tmp_path_factory):
    """The interpreter of the test's ``release``."""
    return create_environment(release, tmp_path_factory.mktemp("release"))
