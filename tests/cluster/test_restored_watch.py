"""A watch against the real API server and etcd, through an ordinary restart and each kind of restore."""

import asyncio
import time

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.aio.tasks import cancel_and_wait
from dragoman.kube.client.collection import SYNCED, follow
from dragoman.kube.client.continuity import Continuity
from dragoman.kube.client.reflector import MAX_DELAY_UNREACHABLE, RELIST_WINDOW
from dragoman.kube.client.rest import KubeClient
from dragoman_testkit.waiting import eventually
from tests.cluster.harness.driver.kubeconfig import access
from tests.cluster.harness.nodes import etcd
from tests.cluster.harness.nodes.node import fresh
from tests.cluster.harness.session import require_root

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def machine():
    require_root()
    with fresh(("etcd", "kube-apiserver")) as node:
        yield node


@pytest.mark.parametrize(("outcome", "restores"), [("passed", 1), ("restart", 0), ("behind", 1), ("bumped", 0)])
def test_the_cache_follows_the_server_and_a_restart_is_not_taken_for_a_restore(machine, tmp_path, outcome, restores):
    cached = set()

    def write(name, label=outcome):
        metadata = {"name": f"{name}.{outcome}", "labels": {"test": label}}
        stored = machine.api.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata})
        return int(stored["metadata"]["resourceVersion"])

    def advance_past(revision):
        now = 0
        while now <= revision:
            now = write("filler", str(now))

    def on_event(type_, item):
        if type_ != SYNCED:
            change = cached.remove if type_ == "DELETED" else cached.add
            change(item["metadata"]["name"].partition(".")[0])

    async def scenario():
        async with KubeClient(access(machine, tmp_path, {"token": "admin"})) as client:
            path = f"/api/v1/configmaps?labelSelector=test={outcome}"
            watch = asyncio.create_task(follow(client, SystemClock(), path, on_event))
            in_backup = write("earlier")
            etcd.back_up(machine)
            advance_past(in_backup + 50)
            last = write("later")
            await eventually(lambda: cached == {"earlier", "later"}, "both are cached")

            # These calls block the event loop, so the watch reconnects only after them.
            machine.parts["kube-apiserver"].end()
            if outcome != "restart":
                machine.parts["etcd"].end()
                etcd.restore(machine, bump_revision=outcome == "bumped")
            machine.repair()
            write("afterwards")
            if outcome == "passed":
                advance_past(last + 20)

            expected = {"earlier", "afterwards"} | ({"later"} if outcome == "restart" else set())
            await eventually(lambda: cached == expected, "the cache is right", RELIST_WINDOW[0])
            write("watched")
            await eventually(lambda: "watched" in cached, "the next watch works")
            await cancel_and_wait(watch)
            assert client.continuity.restores == restores

    with machine.spaces.network():
        asyncio.run(scenario())


def test_agents_do_not_all_list_a_large_collection_right_after_a_restart(machine, tmp_path):
    agents, listed_at = 20, []

    def write(name):
        machine.api.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name, "labels": {"many": ""}}})

    def on_event(type_, item):
        if type_ == SYNCED or item["metadata"]["name"] == "afterwards":
            listed_at.append(time.monotonic())

    async def scenario():
        continuity = Continuity(SystemClock(), runs_on_every_node=True)
        async with KubeClient(access(machine, tmp_path, {"token": "admin"}), continuity=continuity) as client:
            path = "/api/v1/configmaps?labelSelector=many"
            watches = [asyncio.create_task(follow(client, SystemClock(), path, on_event)) for _ in range(agents)]
            await eventually(lambda: len(listed_at) == agents, "all have listed")
            listed_at.clear()
            # A write of another kind puts the start of the next watch cache after the version of these watches.
            machine.api.patch("Namespace", "default", {"metadata": {"annotations": {"written": "yes"}}})
            machine.parts["kube-apiserver"].end()
            machine.repair()
            write("afterwards")
            await eventually(lambda: len(listed_at) == agents, "all have listed again", 60)
            await cancel_and_wait(*watches)

    with machine.spaces.network():
        for number in range(300):
            write(f"many-{number}")
        asyncio.run(scenario())
    assert listed_at[-1] - listed_at[0] > 2 * MAX_DELAY_UNREACHABLE
