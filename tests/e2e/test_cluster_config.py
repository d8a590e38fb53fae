"""The ClusterConfig controller in its host, against the embedded API server with injected failures."""

from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.e2e.setups.configs import controller, populate
from tests.e2e.trial import holds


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
