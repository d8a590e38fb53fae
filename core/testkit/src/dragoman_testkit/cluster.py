"""A ``Cluster`` for the tests of controllers, commands and writers. It needs the extra ``sandbox``."""

import asyncio
import contextlib
from collections.abc import Iterator
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from typing import Any

from dragoman.aio.clock import SystemClock
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster
from dragoman_hookspecs import Connection
from dragoman_testkit.sandbox.apiserver import ApiServer
from dragoman_testkit.sandbox.command._kinds import EXTRA_KINDS

__all__ = ["fake_cluster"]


@contextlib.contextmanager
def fake_cluster() -> Iterator[Connection]:
    """Start the sandbox's API server without any objects, and yield the agent's own client for it.

    It serves the kinds of ``dragoman sandbox``, with those that installed plugins add. No scheduler or kubelet runs, so
    a test writes the status of claims and pods itself.
    """
    started: Future[Connection] = Future()
    finished: Future[None] = Future()
    with ThreadPoolExecutor(thread_name_prefix="fake API server") as threads:
        serving = threads.submit(asyncio.run, _serve(started, finished))
        try:
            either: list[Future[Any]] = [started, serving]
            wait(either, return_when=FIRST_COMPLETED)
            if started.done():
                yield started.result()
        finally:
            finished.set_result(None)
            serving.result()  # raises why it could not start


async def _serve(started: Future[Connection], finished: Future[None]) -> None:
    async with (
        ApiServer(extra=EXTRA_KINDS) as server,
        contextlib.aclosing(KubeClient(Access(server=server.url))) as client,
    ):
        await client.connect()
        loop = asyncio.get_running_loop()
        started.set_result(KubeCluster(client, SystemClock(), loop, manager="dragoman-controller"))
        await asyncio.wrap_future(finished)
