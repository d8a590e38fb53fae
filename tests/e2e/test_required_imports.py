"""The chart demands that the policy package can be imported, and that its enabled parts on the node can be created."""

import pytest

from tests.e2e import thirdparty
from tests.e2e.breakage import Breakage

pytestmark = pytest.mark.variation


async def test_each_part_of_the_package_can_be_turned_off(make_harness):
    parts = {key: {"enabled": False} for key in ("policy", "sourceCheck", "policyController")}
    harness = await make_harness(pluginConfigs=parts, blockedPlugins=[])
    harness.environ["AGENT_REQUIRED_IMPORTS"] = "dragoman-policy"
    await harness.start()
    harness.start_pod("new", {"podIfName": "net1"})
    await harness.running("new")
    assert {each["state"] for each in await harness.show("plugins") if each["name"] == "policy"} == {"disabled"}


async def test_the_agent_does_not_start_without_a_package_or_with_a_broken_one(make_harness):
    harness = await make_harness()
    folder = harness.node.folder / "site"
    thirdparty.install(folder, "wall", "import a_missing_library\n")
    refused = await harness.run(
        "agent", AGENT_REQUIRED_IMPORTS="dragoman-absent dragoman-wall", **thirdparty.path(folder)
    )
    assert refused.code == 1
    assert "plugin dragoman-absent is required and not installed" in refused.err
    assert "plugin dragoman-wall is required and not loaded" in refused.err
    assert "a_missing_library" in refused.err


async def test_a_broken_part_refuses_the_start_unless_a_node_config_turns_it_off(make_harness):
    harness = await make_harness(blockedPlugins=[])
    harness.agent.environ["AGENT_REQUIRED_IMPORTS"] = "dragoman-policy"
    Breakage("policy", "lazy", "sourceCheck").apply_to(harness.agent)
    await harness.agent.launch()
    assert await harness.agent.wait() == 1
    assert "its part sourceCheck is broken: create raised ModuleNotFoundError" in harness.agent.log_tail(1)[0]

    spec = {"pluginConfigs": {"sourceCheck": {"enabled": False}}}
    metadata = {"name": harness.node.name}
    harness.apply({"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeConfig", "metadata": metadata, "spec": spec})
    await harness.start()
