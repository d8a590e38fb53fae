"""Watches after a restore of etcd, and after interruptions that are none."""

import asyncio
import collections

import pytest

from dragoman.aio.tasks import cancel_and_wait
from dragoman.kube.client.access import Access
from dragoman.kube.client.collection import SYNCED, follow
from dragoman.kube.client.continuity import LONG_OUTAGE, SETTLE_SECONDS, Continuity
from dragoman.kube.client.reflector import RELIST_WINDOW
from dragoman.kube.client.rest import KubeClient
from dragoman_testkit.waiting import eventually

PODS, NODES = "/api/v1/pods", "/api/v1/nodes"


def pod(name, label=""):
    metadata = {"name": name, "namespace": "shop", "labels": {"label": label}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": [{"name": "app"}]}}


def node(name):
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}}


def advance_revision(server, count=10):
    for _ in range(count):
        metadata = {"name": f"filler-{server.version}"}
        server.create({"apiVersion": "resource.k8s.io/v1", "kind": "DeviceClass", "metadata": metadata, "spec": {}})


def full_lists(server):
    return server.selectors.count(("list", ""))


class Caches:
    """Follows pods and nodes over one client."""

    def __init__(self, server, client, clock):
        self.objects = {}
        self.continuity = client.continuity
        self._server, self._clock = server, clock
        self.tasks = [asyncio.create_task(follow(client, clock, path, self._apply)) for path in (PODS, NODES)]

    def _apply(self, type_, item):
        if type_ == "DELETED":
            del self.objects[item["metadata"]["name"]]
        elif type_ != SYNCED:
            self.objects[item["metadata"]["name"]] = item["metadata"]

    async def until(self, condition):
        async with asyncio.timeout(30):
            while not condition():
                assert not any(task.done() for task in self.tasks)
                await (self._clock.advance(0.5) if self._clock.pending() else asyncio.sleep(0.005))

    async def catch_up(self):
        stored = (*self._server.list("pods"), *self._server.list("nodes"))
        await self.until(lambda: self.objects == {item["metadata"]["name"]: item["metadata"] for item in stored})

    async def watches(self, count):
        await self.until(lambda: self._server.selectors.count(("watch", "")) >= count)


@pytest.fixture
async def caches(server, clock):
    async with KubeClient(Access(server=server.url), continuity=Continuity(clock)) as client:
        caches = Caches(server, client, clock)
        await caches.watches(2)
        for item in (pod("old"), pod("recent"), node("one")):
            server.create(item)
        await caches.catch_up()
        yield caches
        await cancel_and_wait(*caches.tasks)


CHANGES = {
    "create": lambda server: server.create(pod("new")),
    "update": lambda server: server.update(pod("old", "changed")),
    "delete": lambda server: server.delete("pods", "old", "shop"),
    "replace": lambda server: (server.delete("pods", "old", "shop"), server.create(pod("old"))),
}


@pytest.mark.variation
@pytest.mark.parametrize("revision", ["behind", "passed", "bumped"])
@pytest.mark.parametrize("change", CHANGES)
async def test_a_change_that_a_restore_has_undone_is_undone_in_the_cache(server, caches, change, revision):
    backup = server.snapshot()
    CHANGES[change](server)
    await caches.catch_up()

    server.restore(backup, bump_revision=1000 if revision == "bumped" else 0)
    advance_revision(server, 10 if revision == "passed" else 0)

    await caches.catch_up()
    assert caches.continuity.restores == 1 or revision == "bumped"


@pytest.mark.parametrize("writes_before", [0, 10], ids=["the same version", "a higher version"])
async def test_a_restore_is_noticed_although_the_newest_object_was_changed_again(server, caches, writes_before):
    backup = server.snapshot()
    server.create(pod("new"))
    server.update(pod("old", "before"))
    await caches.catch_up()

    server.restore(backup)
    advance_revision(server, 1 + writes_before)
    server.update(pod("old", "after"))

    await caches.catch_up()


async def hide_a_restore_from_the_watch_of_pods(server, caches, lost_change):
    """The pods are as in the backup, but their watch is ahead of it, and so skips a pod that is created afterwards."""
    backup = server.snapshot()
    server.create(pod("short-lived"))
    await caches.catch_up()
    server.delete("pods", "short-lived", "shop")
    lost_change()
    await caches.catch_up()
    server.restore(backup)
    server.create(pod("skipped"))
    advance_revision(server)


async def test_what_one_watch_notices_makes_all_list(server, caches):
    await hide_a_restore_from_the_watch_of_pods(server, caches, lambda: server.create(node("lost")))
    await caches.catch_up()
    assert caches.continuity.restores == 1


async def test_a_restore_that_no_check_notices_is_corrected_by_the_later_list(server, caches, clock):
    await hide_a_restore_from_the_watch_of_pods(server, caches, lambda: None)
    await caches.watches(4)
    assert "skipped" not in caches.objects

    await clock.advance(RELIST_WINDOW[1])
    server.faults.cut_watches()  # as their timeouts would, which run in real time

    await caches.catch_up()


@pytest.mark.parametrize("meanwhile", ["nothing", "update", "delete", "forbidden"])
async def test_an_ordinary_restart_causes_no_list(server, caches, clock, meanwhile):
    await server.stop(for_now=True)
    back_at = clock.monotonic() + 5
    await caches.until(lambda: clock.monotonic() > back_at and clock.pending() == 2)
    if meanwhile == "update":
        server.update(pod("recent", "changed"))
    elif meanwhile == "delete":
        server.delete("pods", "recent", "shop")
    elif meanwhile == "forbidden":
        server.faults.fail(403, count=2)
    await server.start()

    await caches.watches(4)
    await caches.catch_up()
    assert (full_lists(server), caches.continuity.restores) == (2, 0)


@pytest.mark.parametrize(
    ("outage", "restored", "waits"), [(3, False, False), (3, True, True), (LONG_OUTAGE, False, True)]
)
async def test_new_claims_wait_after_a_restore_or_a_long_outage(clock, outage, restored, waits):
    continuity = Continuity(clock)
    continuity.note_unreachable()
    await clock.advance(outage)
    continuity.note_unreachable()
    continuity.note_answer()
    if restored:
        continuity.note_restore("a test")

    claim = asyncio.create_task(continuity.wait_settled())
    await clock.settle()
    assert claim.done() is not waits
    await clock.advance(SETTLE_SECONDS)
    assert claim.done()


@pytest.mark.variation
@pytest.mark.parametrize("then", ["time passes", "a restore is noticed"])
async def test_agents_list_in_turn_when_a_restarted_server_cannot_resume_their_watches(server, clock, then):
    agents, pods = 20, 300
    for number in range(pods):
        server.create(pod(f"pod-{number}"))
    continuity = Continuity(clock, runs_on_every_node=True)
    heard = collections.Counter()

    def count(type_, item):
        heard[type_ if type_ == SYNCED else item["metadata"]["name"]] += 1

    async def pass_seconds(seconds):
        for _ in range(seconds):
            await eventually(lambda: clock.pending() + heard["new"] == agents, "no request is under way")
            await clock.advance(1)

    async with KubeClient(Access(server=server.url), continuity=continuity) as client:
        tasks = [asyncio.create_task(follow(client, clock, PODS, count)) for _ in range(agents)]
        await eventually(lambda: server.selectors.count(("watch", "")) == agents, "all watch")
        await clock.advance(10)  # A watch that ends at once is not resumed.
        await server.stop(for_now=True)
        await eventually(lambda: clock.pending() == agents, "all watches have ended")
        server.create(pod("new"))
        server.compact()
        await server.start()

        await pass_seconds(6)
        assert heard["new"] < agents * 0.75
        if then == "time passes":
            await pass_seconds(30)
        else:
            continuity.note_restore("a test")
        await eventually(lambda: heard["new"] == agents, "all have listed")
        await cancel_and_wait(*tasks)
