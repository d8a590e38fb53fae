"""The ClusterConfig controller in its host, against the embedded API server with injected failures."""

import json
import re

import pytest

from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.e2e.harness import holds
from tests.e2e.setups.configs import controller, populate


async def test_a_restarted_controller_writes_nothing_even_while_nodes_cannot_be_listed(tmp_path):
    async with ApiServer() as api:
        populate(api)
        async with controller(api, tmp_path):
            await api.until(lambda: len(api.list("nodeconfigs")) == 3 and api.list("clusterconfigs")[0].get("status"))
        version, seen = api.version, len(api.requests)
        api.faults.fail(503, path="/v1/nodes", count=2)
        async with controller(api, tmp_path):
            await api.until(lambda: sum("/v1/nodes" in path for _, path in api.requests[seen:]) > 3)
            await holds(lambda: api.version == version, "nothing is written", 1.2)
            api.delete("nodes", "b")
            await api.until(lambda: [each["metadata"]["name"] for each in api.list("nodeconfigs")] == ["a", "c"])


async def test_a_node_config_that_the_api_refuses_is_reported_and_the_others_are_written(tmp_path):
    async with ApiServer() as api:
        populate(api)
        api.create({"apiVersion": "dragoman.dev/v1alpha1", "kind": "NodeConfig", "metadata": {"name": "a"}})
        api.faults.fail(422, verb="update", path="nodeconfigs/a", count=100)
        async with controller(api, tmp_path):
            await api.until(lambda: api.list("events") and len(api.list("nodeconfigs")) == 3)
        (event,) = api.list("events")
        assert (event["reason"], "422" in event["message"]) == ("Rejected", True)


@pytest.mark.variation
async def test_a_controllers_section_fails_the_check_and_is_reported_but_rejects_nothing(make_harness, tmp_path):
    harness = await make_harness()
    sections = {"multus": {"namespaces": ["red"]}, "addressController": {"graceSeconds": "never"}, "endpoints": {}}
    spec = {"spec": {"deviceManagerConfigs": {"dummy": {"count": 7}}, "pluginConfigs": sections}}
    config = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ClusterConfig", "metadata": {"name": "all"}, "spec": spec}
    (tmp_path / "all.json").write_text(json.dumps(config))
    output = await harness.run("config", "check", str(tmp_path / "all.json"))
    assert output.code == 1
    assert re.findall(r"spec\.spec\.pluginConfigs\.(\w+): has no effect", str(output)) == [
        "addressController",
        "multus",
    ]

    def conditions():
        status = harness.api.get("clusterconfigs", "all").get("status", {})
        return {condition["type"]: condition for condition in status.get("conditions", ())}

    harness.apply(config)
    await harness.start()
    async with controller(harness.api, tmp_path):
        await harness.until(lambda: "has no effect here" in str(conditions().get("Healthy")), "the config reports it")
        await harness.until(lambda: len(harness.published()) == 7, "its other settings apply")
    assert conditions()["Applied"]["status"] == "True"
