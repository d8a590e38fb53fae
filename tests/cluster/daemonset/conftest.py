"""Replaces the node and the agent behind the fixtures ``node``, ``agent`` and ``case``."""

import pytest

from tests.cluster.daemonset.release import PodAgent
from tests.cluster.harness.programs import agent_image
from tests.cluster.harness.session import running_node


@pytest.fixture(scope="package")
def session_node(request):
    images = [agent_image.archives() / f"{tag}.tar" for tag in (agent_image.STANDARD, agent_image.EXTENDED)]
    with running_node(request.session, images) as node:
        yield node


@pytest.fixture(scope="package")
def session_agent(session_node):
    return PodAgent(session_node)
