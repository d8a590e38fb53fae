"""The chart's values for NUMA alignment."""

import pytest
import yaml

from tests.cluster.chart.rendering import mistakes, render

pytestmark = pytest.mark.extended

RESOURCES = ["example.com/vf"]
MULTUS = {"multus.namespaces": ["a"], "multus.resources": RESOURCES}
ALIGNED = {"plugins.numa.resources": RESOURCES}


def settings(values):
    return render(values)["ConfigMap/dragoman-settings"]["data"]["settings.yaml"]


def test_the_agents_and_the_multus_controller_get_the_resources():
    sections = yaml.safe_load(settings(MULTUS | ALIGNED))["pluginConfigs"]
    assert sections["numa"]["resources"] == sections["multus"]["numaAligned"] == RESOURCES


@pytest.mark.parametrize(
    "values",
    [
        {"plugins.numa.enabled": False},
        {"settings.blockedPlugins": ["numa"]},
        {"settings.pluginConfigs.numa.enabled": False},
    ],
)
def test_pods_get_no_tokens_that_no_agent_would_offer(values):
    assert "pods would wait for its tokens" in mistakes(ALIGNED | values)
