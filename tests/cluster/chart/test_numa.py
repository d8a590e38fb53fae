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


def test_the_settings_have_the_keys_only_once_it_is_on_because_older_agents_read_them():
    assert "numa" not in settings(MULTUS) + settings(MULTUS | {"plugins.numa": None})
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
