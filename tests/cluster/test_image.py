"""The image that the cluster tests run passes the release's check, and has the Python that is published."""

import importlib
import os
import re

import pytest

from tests.cluster.harness.programs import agent_image

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="buildah needs root")


def test_the_image_has_the_python_of_the_dockerfiles_default_base():
    (published,) = re.findall(r"BASE=\S+/python:([\d.]+)", (agent_image.WORKSPACE / "deploy/Dockerfile").read_text())

    assert agent_image.python_version(agent_image.standard_id(), agent_image.NATIVE) == published


@pytest.mark.extended
def test_the_image_imports_every_module_and_loads_every_plugin(monkeypatch):
    monkeypatch.syspath_prepend(agent_image.WORKSPACE / "tools")

    importlib.import_module("release").check_image(agent_image.standard_id(), agent_image.NATIVE)
