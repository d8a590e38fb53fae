"""Collected only where it is named, ``pytest tests/cni``: the first run downloads the CNI plugins."""

from pathlib import Path

import pytest

from dragoman.kubelet.environment import prepare_environment
from tests.cluster.harness.programs import runtime
from tests.cni.flows import comparison

HERE = Path(__file__).resolve().parent

prepare_environment()


@pytest.fixture(scope="module")
def compared(tmp_path_factory):
    with comparison.started(runtime.installed() / "cni", tmp_path_factory.mktemp("flows")) as started:
        yield started


def pytest_ignore_collect(config):
    named = [Path(word.split("::")[0]).resolve() for word in config.args]
    return None if any(HERE in (path, *path.parents) for path in named) else True
