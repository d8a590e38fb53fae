"""Connects synchronous programs, such as CLI commands, to the API server."""

import asyncio
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from dragoman.aio.clock import SystemClock
from dragoman.aio.threads import interruptible_result
from dragoman.kube.client.access import Access
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.cluster import KubeCluster


@contextmanager
def connected(access: Access, *, manager: str) -> Iterator[KubeCluster]:
    """Yield a cluster backed by an event loop in its own thread. Raises ``Refused`` without usable credentials."""
    loop = asyncio.new_event_loop()
    thread = threading.Thread(target=loop.run_forever, name="kube-loop", daemon=True)
    thread.start()
    try:
        client = KubeClient(access, timeout=access.wait_policy.timeout)
        connecting = asyncio.run_coroutine_threadsafe(client.connect(), loop)
        try:
            interruptible_result(connecting)
            yield KubeCluster(client, SystemClock(), loop, manager=manager, wait_policy=access.wait_policy)
        finally:
            connecting.cancel()
            asyncio.run_coroutine_threadsafe(client.aclose(), loop).result()
    finally:
        loop.call_soon_threadsafe(loop.stop)
        thread.join()
        loop.close()
