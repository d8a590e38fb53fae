import pytest

from dragoman_testkit.sriov import IGB

from .node import running


@pytest.fixture
def profile():
    return IGB


@pytest.fixture
def node(tmp_path, profile):
    with running(tmp_path, profile) as started:
        yield started
