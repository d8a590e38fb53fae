"""Gives plugins and commands blocking access to the API server, on top of the asynchronous client.

Each call is submitted to the client's event loop, and the calling thread waits for the result.
"""

import asyncio
import queue
import threading
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from concurrent.futures import Future
from datetime import datetime
from functools import partial
from typing import Any

from dragoman.aio.clock import Clock
from dragoman.aio.threads import interruptible_result
from dragoman.aio.timeouts import DEFAULT_WAIT, WaitPolicy
from dragoman.kube.client.collection import follow
from dragoman.kube.client.errors import ApiError, ServerUnavailable
from dragoman.kube.client.pages import read_all
from dragoman.kube.client.rest import APPLY_PATCH, KubeClient, decode
from dragoman.kube.stopping import until_stopped
from dragoman_hookspecs import JsonObject


class KubeCluster:
    """Implements ``dragoman_hookspecs.Cluster``. Call it from any thread except that of the event loop.

    ``manager`` is the field manager of its writes. ``wait_policy`` reports slow requests. A request that starts after
    the client or the loop is closed raises ``ServerUnavailable``. One that is running may be cancelled instead.
    """

    def __init__(
        self,
        client: KubeClient,
        clock: Clock,
        loop: asyncio.AbstractEventLoop,
        *,
        manager: str,
        wait_policy: WaitPolicy = DEFAULT_WAIT,
    ) -> None:
        self._client = client
        self._clock = clock
        self._loop = loop
        self._manager = manager
        self._wait_policy = wait_policy

    @property
    def namespace(self) -> str:
        """The namespace of the kubeconfig's context, or ``default``."""
        return self._client.namespace

    @property
    def server_time(self) -> datetime | None:
        """The API server's clock at its latest answer."""
        return self._client.server_time

    def get(self, path: str) -> JsonObject:
        """Read one object."""
        return self._object(path, partial(self._read, partial(self._client.get, path)))

    def list(self, path: str) -> Sequence[JsonObject]:
        """Read all objects of a collection, page by page."""
        items, _ = self._result(path, partial(self._read, partial(read_all, self._client, path)))
        return items

    def watch(self, path: str, changed: Callable[[str, JsonObject], None], stopped: threading.Event) -> None:
        """Follow a collection until ``stopped``; ``changed`` is called in the caller's thread."""
        # The watch runs in the event loop, and puts functions into this queue, which the caller's thread then calls.
        calls: queue.SimpleQueue[Callable[[], object] | None] = queue.SimpleQueue()

        def emit(type_: str, item: JsonObject) -> None:
            calls.put(partial(changed, type_, item))

        async def drain() -> None:
            """Wait until the caller's thread has worked through the queue."""
            reached: Future[None] = Future()
            reached.set_running_or_notify_cancel()  # so that cancelling the watch does not cancel it
            calls.put(partial(reached.set_result, None))
            await asyncio.wrap_future(reached)

        watching = self._submit(follow(self._client, self._clock, path, emit, drain))
        # If the watch fails, the caller's thread calls ``result``, which raises the error there.
        watching.add_done_callback(lambda _: calls.put(watching.result))
        try:
            for call in until_stopped(calls, stopped):
                call()
        finally:
            watching.cancel()

    def apply(self, path: str, body: JsonObject) -> JsonObject:
        """Write an object with server-side apply, and take over fields that others own."""
        query = {"fieldManager": self._manager, "force": "true"}
        send = partial(self._client.request, "PATCH", path, query=query, body=body, content_type=APPLY_PATCH)
        return self._object(path, send)

    def create(self, path: str, body: JsonObject) -> JsonObject:
        """Create an object in a collection."""
        query = {"fieldManager": self._manager}
        return self._object(path, partial(self._client.request, "POST", path, query=query, body=body))

    def update(self, path: str, body: JsonObject) -> JsonObject:
        """Replace an object or its status."""
        query = {"fieldManager": self._manager}
        return self._object(path, partial(self._client.request, "PUT", path, query=query, body=body))

    def delete(self, path: str, *, uid: str | None = None, resource_version: str | None = None) -> None:
        """Delete an object. A missing object is not an error."""
        body: JsonObject = {"apiVersion": "v1", "kind": "DeleteOptions"}
        expected = {"uid": uid, "resourceVersion": resource_version}
        if preconditions := {key: value for key, value in expected.items() if value is not None}:
            body["preconditions"] = preconditions

        try:
            self._result(path, partial(self._client.request, "DELETE", path, body=body))
        except ApiError as error:
            if error.status != 404:
                raise

    async def _read[T](self, send: Callable[[], Awaitable[T]]) -> T:
        """Send a read once, because a pod or a user may be waiting."""
        return await send()

    def _object(self, path: str, send: Callable[[], Coroutine[Any, Any, bytes]]) -> JsonObject:
        return decode(path, self._result(path, send), dict[str, Any])

    def _result[T](self, path: str, send: Callable[[], Coroutine[Any, Any, T]]) -> T:
        # The request is created in the task. A loop that ends may cancel that before it starts, and leave it unawaited.
        async def reported() -> T:
            return await self._wait_policy.wait(f"the API server to answer about {path}", send())

        return interruptible_result(self._submit(reported()))

    def _submit[T](self, work: Coroutine[Any, Any, T]) -> Future[T]:
        """Start ``work`` on the event loop. Raises ``ServerUnavailable`` if the client or the loop is closed."""
        try:
            # A loop that is ending accepts work, but never runs it. Its client is closed by then.
            with self._client.kept_open():
                return asyncio.run_coroutine_threadsafe(work, self._loop)
        except (ServerUnavailable, RuntimeError) as error:
            work.close()  # Otherwise Python warns that it was never awaited.
            raise ServerUnavailable("the connection to the API server was closed") from error
