"""The chart demands that the agent can import the policy package, and not that all its parts are enabled."""

import pytest

from tests.e2e import thirdparty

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
