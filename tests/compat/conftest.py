import pytest

from tests.compat.stored import RELEASES

collect_ignore = ["released"]


@pytest.fixture(params=RELEASES, ids=str)
def stored(request):
    return request.param
