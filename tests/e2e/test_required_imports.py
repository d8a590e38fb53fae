"""The chart demands that the agent can import the policy package, and not that all its parts are enabled."""

import pytest

from tests.e2e import thirdparty

pytestmark = pytest.mark.variation


async def test_each_part_of_the_package_can_be_turned_off(make_trial):
    parts = {key: {"enabled": False} for key in ("policy", "sourceCheck", "policyController")}
    trial = await make_trial(pluginConfigs=parts, blockedPlugins=[])
    trial.environ["AGENT_REQUIRED_IMPORTS"] = "dragoman-policy"
    await trial.start()
    trial.start_pod("new", {"podIfName": "net1"})
    await trial.running("new")
    assert {each["state"] for each in await trial.show("plugins") if each["name"] == "policy"} == {"disabled"}


async def test_the_agent_does_not_start_without_a_package_or_with_a_broken_one(make_trial):
    trial = await make_trial()
    folder = trial.node.folder / "site"
    thirdparty.install(folder, "wall", "import a_missing_library\n")
    refused = await trial.run(
        "agent", AGENT_REQUIRED_IMPORTS="dragoman-absent dragoman-wall", **thirdparty.path(folder)
    )
    assert refused.code == 1
    assert "plugin dragoman-absent is required and not installed" in refused.err
    assert "plugin dragoman-wall is required and not loaded" in refused.err
    assert "a_missing_library" in refused.err
