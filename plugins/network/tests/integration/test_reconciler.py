"""The controller on the embedded API server. The tests play the parts of the scheduler and the nodes."""

import asyncio
import contextlib
import itertools
import threading
from pathlib import Path

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_hookspecs import Context, RunController
from dragoman_kit import generated
from dragoman_network import _controller
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS
from dragoman_testkit.waiting import eventually

DRIVER = "net.dragoman.dev"
LAN = {"type": "macvlan", "parent": "eth1", "ranges": ["192.0.2.0/24"]}
GENERATED = ("addresspools", "configfragments", "deviceclasses")


class World:
    def __init__(self, api, client):
        self.api, self.problems, self._client = api, [], client

    @contextlib.asynccontextmanager
    async def controller(self):
        cluster = KubeCluster(self._client, SystemClock(), asyncio.get_running_loop(), manager="tests")
        request = RunController(cluster=cluster, stopped=threading.Event())
        context = Context(node_name="", driver_name=DRIVER, state_dir=Path(), cdi_dir=Path(), report_problems=self._set)
        running = asyncio.create_task(asyncio.to_thread(_controller.run, request, context, 0.1))
        try:
            yield
        finally:
            request.stopped.set()
            await running

    def _set(self, problems):
        self.problems = [each.message for each in problems]

    async def until(self, condition):
        await eventually(condition)  # polls, because problems are no change in the API server

    def define(self, spec):
        body = {"apiVersion": generated.API_VERSION, "kind": "Network", "metadata": {"name": "lan"}, "spec": spec}
        (self.api.update if self.api.list("networks") else self.api.create)(body)

    def allocate(self, node):
        self.api.create(
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": node, "labels": {"kubernetes.io/hostname": node}}}
        )
        spec = {"devices": {"requests": [{"name": "net", "exactly": {"deviceClassName": "lan"}}]}}
        head = {"apiVersion": generated.DRA_VERSION, "kind": "ResourceClaim", "metadata": {"name": "web"}}
        results = [{"request": "net", "driver": DRIVER, "pool": node, "device": "link"}]
        claim = self.api.create(head | {"spec": spec}, "a")
        self.api.update_status(claim | {"status": {"allocation": {"devices": {"results": results}}}})

    def counts(self):
        return [len(self.api.list(plural)) for plural in GENERATED]

    def ready(self):
        return ((self.api.get("networks", "lan").get("status") or {}).get("conditions") or [{}])[0]


@pytest.fixture
async def world():
    seconds = itertools.count(1_800_000_000)
    async with (
        ApiServer(extra=EXTRA_KINDS, now=lambda: next(seconds)) as api,
        KubeClient(Access(server=api.url), timeout=60) as client,
    ):
        yield World(api, client)


@pytest.mark.parametrize(
    ("plural", "body"),
    [
        ("deviceclasses", generated.device_class("lan", {})),
        ("addresspools", generated.address_pool("lan", {"ranges": [{"cidr": "10.0.0.0/24"}]})),
    ],
)
async def test_a_hand_written_object_of_its_name_is_left_alone_and_nothing_is_generated(world, plural, body):
    written = world.api.create(body)
    world.define(LAN)
    async with world.controller():
        await world.until(lambda: world.ready().get("reason") == "NameTaken")
        assert (sum(world.counts()), world.api.get(plural, "lan")) == (1, written)
        assert f"network lan: {body['kind']} lan exists" in world.problems[0]

        world.api.delete(plural, "lan")
        await world.until(lambda: world.counts() == [1, 1, 1])


async def test_an_invalid_edit_leaves_the_last_valid_version(world):
    world.define(LAN)
    async with world.controller():
        await world.until(lambda: world.counts() == [1, 1, 1])
        before = [world.api.list(plural) for plural in GENERATED]
        world.define(LAN | {"vlna": 7})
        await world.until(lambda: world.ready().get("reason") == "InvalidSpec")
        assert "spec.vlna" in world.ready()["message"]
        assert [world.api.list(plural) for plural in GENERATED] == before


async def test_a_network_that_was_deleted_while_no_controller_ran_keeps_what_its_claims_need(world):
    on_racks = {"key": "rack", "operator": "Exists"}
    world.define(LAN | {"nodeSelector": {"matchExpressions": [on_racks]}})
    async with world.controller():
        await world.until(lambda: world.counts() == [1, 1, 1])
    world.allocate("one")
    world.api.delete("networks", "lan")

    async with world.controller():
        await world.until(lambda: world.counts() == [1, 1, 0] and "kept-for" in str(world.api.list("configfragments")))
        on_its_node = {"key": "kubernetes.io/hostname", "operator": "In", "values": ["one"]}
        terms = world.api.list("configfragments")[0]["spec"]["nodeSelector"]["matchExpressions"]
        assert [term for term in terms if term["key"] != "rack"] == [on_its_node]
        assert "rack" in [term["key"] for term in terms]

        world.api.delete("resourceclaims", "web", "a")
        await world.until(lambda: world.counts() == [0, 0, 0])


async def test_a_changed_class_is_repaired_and_a_refused_pool_is_reported(world):
    world.define(LAN)
    async with world.controller():
        await world.until(lambda: world.counts() == [1, 1, 1])
        written = world.api.get("deviceclasses", "lan")
        world.api.update(written | {"spec": written["spec"] | {"config": []}})
        await world.until(lambda: world.api.get("deviceclasses", "lan")["spec"] == written["spec"])

        pool = world.api.get("addresspools", "lan")
        refused = {"type": "Ready", "status": "False", "reason": "Overlap", "message": "overlaps AddressPool old"}
        status = {"observedGeneration": pool["metadata"]["generation"], "conditions": [refused]}
        world.api.update_status(pool | {"status": status})
        await world.until(lambda: world.ready().get("message") == "ranges: overlaps AddressPool old")
