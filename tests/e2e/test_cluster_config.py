"""The ClusterConfig controller in its host, against the embedded API server with injected failures."""

import asyncio
import contextlib

from dragoman.controller.host import ControllerHost
from dragoman.kube.client.access import Access
from dragoman.plugins import contexts
from dragoman.plugins.loading import load_descriptors
from dragoman_cluster_config import plugin
from dragoman_hookspecs import Context
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.e2e.trial import holds


@contextlib.asynccontextmanager
async def controller(api, folder):
    context = contexts(Context(node_name="", driver_name="d", state_dir=folder, cdi_dir=folder))
    host = ControllerHost(load_descriptors([("x", plugin)], context=context), Access(server=api.url), listen=None)
    stopped = asyncio.Event()
    running = asyncio.create_task(host.run(stopped))
    try:
        yield
    finally:
        stopped.set()
        await running


def populate(api):
    for name in "abc":
        api.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}})
    kind = {"apiVersion": "dragoman.dev/v1alpha1", "kind": "ClusterConfig"}
    api.create({**kind, "metadata": {"name": "all"}, "spec": {"spec": {"pools": []}}})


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
