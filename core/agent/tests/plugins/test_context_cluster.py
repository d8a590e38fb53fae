"""``Context.cluster`` works while its plugin runs, and its watches end with the plugin."""

import asyncio
import threading
from dataclasses import dataclass

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman.plugins import Sections, contexts, load_descriptors
from dragoman.plugins.hooks import Hooks
from dragoman_hookspecs import Context, Controller, DeviceError, DragomanError, Writer, hookimpl
from dragoman_testkit.sandbox.apiserver.server import ApiServer

NODES = "/api/v1/nodes"


@dataclass(frozen=True)
class Settings:
    broken: bool = False
    revision: int = 0


class Reader:
    def __init__(self, context, settings):
        self.cluster, self.settings, self.read_in = context.cluster, settings, []

    @hookimpl
    def start(self, request):
        self.cluster.list(NODES)
        self.read_in.append("start")
        if self.settings.broken:
            raise DeviceError("no licence")

    @hookimpl
    def stop(self):
        self.cluster.list(NODES)
        self.read_in.append("stop")

    @hookimpl
    def write_metadata(self, request): ...

    @hookimpl
    def remove_metadata(self, request): ...


@pytest.fixture
def base(tmp_path):
    return Context(node_name="a", driver_name="d", state_dir=tmp_path, cdi_dir=tmp_path)


@pytest.fixture
def objects():
    return []


@pytest.fixture
async def hooks(base, objects):
    def create(context, settings):
        objects.append(Reader(context, settings))
        return objects[-1]

    descriptor = Writer(settings_key="reader", settings=Settings, create=create)
    plugins = load_descriptors([("reader", descriptor)], context=contexts(base))
    async with ApiServer() as api, KubeClient(Access(server=api.url)) as client:
        made = Hooks(plugins, cluster=KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="test"))
        yield made
        await made.stop()


async def assert_refused(plugin):
    with pytest.raises(DragomanError, match="the plugin is not running"):
        await asyncio.to_thread(plugin.cluster.list, NODES)


async def test_it_works_from_start_through_stop_and_again_when_the_agent_resumes(hooks, objects):
    for _ in range(2):
        await assert_refused(objects[0])
        await hooks.start()
        await hooks.stop()
    assert objects[0].read_in == ["start", "stop", "start", "stop"]


async def test_a_watch_that_the_plugin_forgot_ends_when_it_is_recreated(hooks, objects):
    await hooks.start()
    synced = threading.Event()
    watching = asyncio.create_task(
        asyncio.to_thread(objects[0].cluster.watch, NODES, lambda *_: synced.set(), threading.Event())
    )
    assert await asyncio.to_thread(synced.wait, 60)

    await hooks.apply_settings(Sections(others={"reader": {"revision": 1}}))

    with pytest.raises(DragomanError, match="the plugin is not running"):
        await watching
    await assert_refused(objects[0])
    assert objects[1].read_in == ["start"]


async def test_a_plugin_whose_start_fails_cannot_keep_a_watch(hooks, objects):
    await hooks.start()
    await hooks.apply_settings(Sections(others={"reader": {"broken": True}}))
    with pytest.raises(DragomanError, match="the plugin is not running"):
        await asyncio.to_thread(objects[1].cluster.watch, NODES, lambda *_: None, threading.Event())


def test_a_controller_is_told_to_use_its_request(base):
    given = []
    descriptor = Controller(settings_key="labels", create=lambda context, _: given.append(context))
    load_descriptors([("labels", descriptor)], context=contexts(base))
    with pytest.raises(DragomanError, match="uses the request of its hook"):
        given[0].cluster.get(NODES)
