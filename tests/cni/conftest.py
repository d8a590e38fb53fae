"""Collected only where it is named, ``pytest tests/cni``: the first run downloads the CNI plugins."""

from pathlib import Path

from dragoman.kubelet.environment import prepare_environment

HERE = Path(__file__).resolve().parent

prepare_environment()


def pytest_ignore_collect(config):
    named = [Path(word.split("::")[0]).resolve() for word in config.args]
    return None if any(HERE in (path, *path.parents) for path in named) else True
