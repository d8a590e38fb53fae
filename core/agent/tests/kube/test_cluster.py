"""What controllers and commands of plugins get of the API server, over the embedded one."""

import asyncio
import threading
from collections.abc import AsyncIterator, Callable, Mapping
from typing import Any

import pytest

from dragoman.aio.tasks import cancel_and_wait
from dragoman.kube.client.access import Access
from dragoman.kube.client.collection import SYNCED, follow
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.pages import PAGE, read_all
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_hookspecs import ApiRefused, Cluster, DragomanError, JsonObject
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.fakes.clock import VirtualClock

CLASSES = "/apis/resource.k8s.io/v1/deviceclasses"


def device_class(name: str, **metadata: Any) -> JsonObject:
    return {
        "apiVersion": "resource.k8s.io/v1",
        "kind": "DeviceClass",
        "metadata": {"name": name, **metadata},
        "spec": {},
    }


@pytest.fixture
async def cluster(client: KubeClient, clock: VirtualClock) -> Cluster:
    return KubeCluster(client, clock, asyncio.get_running_loop(), manager="tests")


async def test_objects_are_read_replaced_applied_and_deleted(server: ApiServer, cluster: Cluster) -> None:
    server.create(device_class("nic"))
    found = await asyncio.to_thread(cluster.get, f"{CLASSES}/nic")
    found["metadata"]["labels"] = {"seen": "yes"}
    changed = await asyncio.to_thread(cluster.update, f"{CLASSES}/nic", found)
    assert changed["metadata"]["labels"] == {"seen": "yes"}
    with pytest.raises(ApiRefused) as stale:
        await asyncio.to_thread(cluster.update, f"{CLASSES}/nic", found)
    assert stale.value.status == 409
    await asyncio.to_thread(cluster.delete, f"{CLASSES}/nic")
    with pytest.raises(ApiRefused) as gone:
        await asyncio.to_thread(cluster.get, f"{CLASSES}/nic")
    assert gone.value.status == 404


async def test_a_delete_by_uid_spares_another_object_and_ignores_a_missing_one(
    server: ApiServer, cluster: Cluster
) -> None:
    created = server.create(device_class("nic"))
    with pytest.raises(ApiRefused) as other:
        await asyncio.to_thread(lambda: cluster.delete(f"{CLASSES}/nic", uid="another"))
    assert other.value.status == 409
    for _ in range(2):
        await asyncio.to_thread(lambda: cluster.delete(f"{CLASSES}/nic", uid=created["metadata"]["uid"]))
    assert server.list("deviceclasses") == []


async def test_an_outage_is_not_a_rejection(clock: VirtualClock) -> None:
    async with KubeClient(Access(server="http://127.0.0.1:1")) as client:
        cluster = KubeCluster(client, clock, asyncio.get_running_loop(), manager="tests")
        with pytest.raises(DragomanError) as away:
            await asyncio.to_thread(cluster.list, CLASSES)
    assert not isinstance(away.value, ApiRefused)


@pytest.mark.timeout(60)
def test_a_call_fails_while_the_loop_of_a_closed_client_is_ending(clock: VirtualClock) -> None:
    async def closed_cluster() -> Cluster:
        async with ApiServer() as server, KubeClient(Access(server=server.url)) as client:
            return KubeCluster(client, clock, asyncio.get_running_loop(), manager="tests")

    # Inside this block, the loop still accepts work, but never runs again.
    with asyncio.Runner() as runner:
        cluster = runner.run(closed_cluster())
        with pytest.raises(DragomanError, match="was closed"):
            cluster.list(CLASSES)
        with pytest.raises(DragomanError, match="was closed"):
            cluster.watch(CLASSES, print, threading.Event())


async def test_a_list_returns_all_objects_and_its_version(server: ApiServer, client: KubeClient) -> None:
    for number in range(7):
        server.create(device_class(f"c{number}"))
    items, version = await read_all(client, CLASSES)
    assert sorted(item["metadata"]["name"] for item in items) == [f"c{number}" for number in range(7)]
    assert int(version) > 0


class ExpiringPagesClient(KubeClient):
    """A client of a server that keeps no page of a list for as long as it takes to ask for the next one."""

    async def get(self, path: str, query: Mapping[str, str] | None = None) -> bytes:
        if "continue" in (query or {}):
            raise ApiError(410, "Expired", "the continue token is too old")
        return await super().get(path, query)


async def test_a_list_that_expires_between_its_pages_is_read_in_one_piece(server: ApiServer) -> None:
    for number in range(PAGE + 1):
        server.create(device_class(f"c{number}"))
    async with (
        KubeClient(Access(server=server.url)) as client,
        ExpiringPagesClient(Access(server=server.url)) as forgetful,
    ):
        assert len((await read_all(client, CLASSES))[0]) == PAGE + 1
        assert await read_all(forgetful, CLASSES) == await read_all(client, CLASSES)


class Watcher:
    """Watches the classes and records the events."""

    def __init__(self, client: KubeClient, clock: VirtualClock, path: str = CLASSES) -> None:
        self.events: list[tuple[str, str]] = []
        self._changed = asyncio.Event()
        self._clock = clock
        self.task = asyncio.create_task(follow(client, clock, path, self._record))

    def _record(self, type_: str, item: JsonObject) -> None:
        self.events.append((type_, item.get("metadata", {}).get("name", "")))
        self._changed.set()

    async def receives(self, *events: tuple[str, str]) -> None:
        """Wait until exactly these events arrived, then clear them; virtual time passes meanwhile."""
        async with asyncio.timeout(60):
            while len(self.events) < len(events):
                if self.task.done():
                    self.task.result()
                await (self._clock.advance(1) if self._clock.pending() else self._clock.settle())
        assert self.events == list(events)
        self.events.clear()


@pytest.fixture
async def watcher(client: KubeClient, clock: VirtualClock) -> AsyncIterator[Callable[..., Watcher]]:
    made: list[Watcher] = []

    def make(path: str = CLASSES) -> Watcher:
        made.append(Watcher(client, clock, path))
        return made[-1]

    yield make
    for each in made:
        each.task.cancel()
    await asyncio.gather(*(each.task for each in made), return_exceptions=True)


async def test_a_watch_emits_existing_objects_then_changes(server: ApiServer, watcher: Callable[..., Watcher]) -> None:
    server.create(device_class("a"))
    watch = watcher()
    await watch.receives(("ADDED", "a"), (SYNCED, ""))
    server.create(device_class("b"))
    await watch.receives(("ADDED", "b"))
    server.update(device_class("b", labels={"x": "y"}))
    await watch.receives(("MODIFIED", "b"))
    server.delete("deviceclasses", "a")
    await watch.receives(("DELETED", "a"))


async def test_what_happened_while_the_connection_was_lost_is_reported_once(
    server: ApiServer, watcher: Callable[..., Watcher]
) -> None:
    for name in ("changed", "gone", "same", "replaced"):
        server.create(device_class(name))
    watch = watcher()
    await watch.receives(*[("ADDED", name) for name in ("changed", "gone", "replaced", "same")], (SYNCED, ""))
    await server.until(lambda: ("watch", CLASSES) in server.requests)
    server.faults.fail(503, verb="list", count=3)
    server.faults.cut_watches()
    server.update(device_class("changed", labels={"x": "y"}))
    for name in ("gone", "replaced"):
        server.delete("deviceclasses", name)
    server.create(device_class("replaced"))
    server.compact()
    await watch.receives(("MODIFIED", "changed"), ("DELETED", "replaced"), ("ADDED", "replaced"), ("DELETED", "gone"))


@pytest.mark.parametrize(
    ("status", "retry_after", "lists"),
    # After a longer wait, the list that follows every interruption may be due.
    [(None, None, 1), (429, None, 1), (429, 15, 1), (503, 15, 1), (410, None, 2), (500, None, 2), (504, 1, 2)],
)
async def test_a_watch_resumes_after_its_last_event_unless_the_server_rejects_that(
    server: ApiServer, watcher: Callable[..., Watcher], clock: VirtualClock, status: int, retry_after: int, lists: int
) -> None:
    watch = watcher()
    await watch.receives((SYNCED, ""))
    server.create(device_class("a"))
    await watch.receives(("ADDED", "a"))
    server.compact()  # The list's own version is too old now.
    if status:
        server.faults.fail(status, verb="watch", retry_after=retry_after)
    server.faults.cut_watches()
    while not clock.pending():
        await clock.settle()
    began = clock.monotonic()
    server.create(device_class("b"))
    await watch.receives(("ADDED", "b"))
    assert server.selectors.count(("list", "")) == lists
    assert clock.monotonic() - began >= (retry_after or 0)


async def test_a_watch_that_ends_at_once_without_an_event_lists_again(
    server: ApiServer, watcher: Callable[..., Watcher], finish: Callable[..., Any]
) -> None:
    watcher()
    await server.until(lambda: ("watch", CLASSES) in server.requests)
    server.faults.cut_watches()
    await finish(server.until(lambda: len(server.requests) > 2))
    assert [verb for verb, _ in server.requests[:3]] == ["list", "watch", "list"]


async def test_a_quiet_watch_resumes_from_a_bookmark_even_after_an_outage(
    clock: VirtualClock, finish: Callable[..., Any]
) -> None:
    async with ApiServer(bookmarks=0.01) as server, KubeClient(Access(server=server.url)) as client:
        server.create(device_class("quiet"))
        watch = Watcher(client, clock)
        await watch.receives(("ADDED", "quiet"), (SYNCED, ""))
        await server.until(lambda: ("watch", CLASSES) in server.requests)
        server.create({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "of-another-kind"}})
        query = {"watch": "true", "allowWatchBookmarks": "true"}
        async with client.watch(CLASSES, query, idle_timeout=60) as events:
            bookmarks = aiter(events)
            for _ in range(3):  # The watch under test gets one for each of these.
                await anext(bookmarks)
        server.compact()
        await server.stop(for_now=True)
        sent = client.requests
        while client.requests < sent + 3:
            await finish(clock.sleep(1))
        server.create(device_class("a"))
        await server.start()
        await watch.receives(("ADDED", "a"))
        await cancel_and_wait(watch.task)
    assert server.selectors.count(("list", "")) == 1


async def test_the_next_page_is_read_only_when_the_last_one_is_consumed(server: ApiServer, cluster: Cluster) -> None:
    for number in range(PAGE + 1):
        server.create(device_class(f"c{number}"))
    lists, stopped = [], threading.Event()

    def changed(type_: str, _item: JsonObject) -> None:
        if not lists:
            cluster.get("/version")  # time enough for the next page, if nothing held it back
        lists.append(server.requests.count(("list", CLASSES)))
        if type_ == SYNCED:
            stopped.set()

    await asyncio.to_thread(cluster.watch, CLASSES, changed, stopped)
    assert lists == [1] * PAGE + [2, 2]


@pytest.mark.parametrize("status", [403, 404])
async def test_a_collection_that_may_not_be_read_ends_the_watch(
    server: ApiServer, watcher: Callable[..., Watcher], status: int
) -> None:
    server.faults.fail(status, verb="list")
    with pytest.raises(ApiRefused) as refused:
        await watcher().task
    assert refused.value.status == status


async def test_a_watch_blocks_its_caller_until_it_is_stopped(server: ApiServer, cluster: Cluster) -> None:
    server.create(device_class("a"))
    events, stopped = [], threading.Event()

    def changed(type_: str, item: JsonObject) -> None:
        events.append((type_, threading.current_thread().name))
        if type_ == SYNCED:
            stopped.set()

    thread = threading.Thread(target=cluster.watch, args=(CLASSES, changed, stopped), name="the caller's")
    thread.start()
    await asyncio.to_thread(thread.join, 60)
    assert events == [("ADDED", "the caller's"), (SYNCED, "the caller's")]


async def test_a_watch_that_is_refused_raises_in_its_caller(server: ApiServer, cluster: Cluster) -> None:
    server.faults.fail(403, verb="list")
    with pytest.raises(ApiRefused):
        await asyncio.to_thread(cluster.watch, CLASSES, lambda *_: None, threading.Event())
