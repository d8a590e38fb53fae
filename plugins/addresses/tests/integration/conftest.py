import asyncio
import contextlib
from concurrent.futures import Future, ThreadPoolExecutor

import pytest

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.apiserver.resources import Resource

from .whereabouts import KINDS
from .world import World

SETS = Resource(group="apps", plural="statefulsets", kind="StatefulSet")
DAEMON_SETS = Resource(group="apps", plural="daemonsets", kind="DaemonSet")


@pytest.fixture
def api():
    """The agent's own client on the embedded API server. Both run in another thread, because hooks block."""
    started, finished = Future(), Future()

    async def serve():
        async with (
            ApiServer(extra=[SETS, DAEMON_SETS, *KINDS]) as server,
            KubeClient(Access(server=server.url), timeout=60) as client,
        ):
            started.set_result(KubeCluster(client, SystemClock(), asyncio.get_running_loop(), manager="tests"))
            await asyncio.wrap_future(finished)

    with ThreadPoolExecutor(1) as thread, contextlib.ExitStack() as stack:
        stack.callback(thread.submit(asyncio.run, serve()).result)
        stack.callback(finished.set_result, None)
        yield started.result(60)


@pytest.fixture
def world(api, tmp_path):
    world = World(api, tmp_path)
    yield world
    world.stop_controllers()
    for provider in world.providers:
        provider.call("stop")
