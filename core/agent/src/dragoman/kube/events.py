"""Writes Kubernetes events (core/v1) in the background, on a best-effort basis.

A repeated event increments the count of the earlier one. The queue is bounded, and drops new events when it is full.
"""

import asyncio
from collections import OrderedDict
from dataclasses import dataclass
from typing import Any

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.work_queue import WorkQueue
from dragoman.kube.client.errors import ApiError
from dragoman.kube.client.rest import MERGE_PATCH, KubeClient, decode
from dragoman.model.claims.status import Event
from dragoman.model.errors import Unavailable
from dragoman.model.slices.limits import cut
from dragoman_hookspecs import DragomanError, JsonObject, api_path
from dragoman_kit.timestamps import format_time

_MAX_WAITING = 256
"""Distinct events that may wait; further ones are dropped and counted."""
_MAX_REMEMBERED = 512
"""How many written events are remembered, so that a repeat increments their count."""
_MAX_MESSAGE_BYTES = 1024
"""The most bytes of an event's message. The rest is cut off."""
_TRIES = 5
"""How often a write is attempted while the API server is unavailable."""
_WORKERS = 2
"""How many events are written at the same time."""
_API_VERSIONS = {
    "Pod": "v1",
    "ResourceClaim": "resource.k8s.io/v1",
    "NodeConfig": "dragoman.dev/v1alpha1",
    "Lease": "coordination.k8s.io/v1",
}


@dataclass(slots=True)
class _Written:
    """An event that exists on the server."""

    name: str
    count: int


@dataclass(slots=True)
class _Waiting:
    """Occurrences of an event that are not written yet, with the times of the first and the last."""

    first: str
    last: str
    count: int = 1


class EventWriter:
    """Queues events and writes them. Implements ``EventSink``."""

    def __init__(self, client: KubeClient, clock: Clock, *, driver: str, node: str) -> None:
        self._client = client
        self._clock = clock
        self._driver = driver
        self._node = node
        self._waiting: dict[Event, _Waiting] = {}
        self._queue = WorkQueue(self._attempt, clock, workers=_WORKERS)
        self._written: OrderedDict[Event, _Written] = OrderedDict()
        self._task: asyncio.Task[None] | None = None
        self._name_counter = 0
        self.dropped = 0
        """How many events found the queue full or could not be written."""

    def enqueue(self, event: Event) -> None:
        """Write the event in the background, or count it with an equal one. Never raises, never waits."""
        now = format_time(self._clock.now())
        if known := self._waiting.get(event):
            known.count += 1
            known.last = now
        elif len(self._waiting) >= _MAX_WAITING:
            self.dropped += 1
        else:
            self._waiting[event] = _Waiting(now, now)
            self._queue.add(event)

        if self._task is None or self._task.done():
            self._task = asyncio.create_task(self._queue.drain())

    async def flush(self) -> None:
        """Wait until the queue is empty."""
        if self._task is not None:
            await self._task

    async def aclose(self) -> None:
        """Drop the queued events."""
        if self._task is not None:
            self._task.cancel()

    async def _attempt(self, event: Event) -> bool:
        """Write a waiting event. Return False if the queue is to try it again."""
        waiting = self._waiting.pop(event)
        try:
            await self._write(event, waiting)
        except DragomanError as error:
            if isinstance(error, Unavailable) and self._queue.failures(event) + 1 < _TRIES:
                # Put it back, together with the occurrences that arrived during the request.
                if repeated := self._waiting.get(event):
                    waiting.count += repeated.count
                    waiting.last = repeated.last
                self._waiting[event] = waiting
                return False
            logger.debug("event {} is dropped: {}", event.reason, error)
            self.dropped += 1
        return True

    async def _write(self, event: Event, waiting: _Waiting) -> None:
        written = self._written.get(event)
        if written is not None:
            try:
                await self._increment(event, waiting, written)
            except ApiError as error:
                if error.status != 404:
                    raise
                # The earlier event has expired, as events do after an hour, so create a new one.
                del self._written[event]
            else:
                return
        await self._create(event, waiting)

    async def _increment(self, event: Event, waiting: _Waiting, written: _Written) -> None:
        count = written.count + waiting.count
        body = {"count": count, "lastTimestamp": waiting.last}
        path = api_path(_collection(event), written.name)
        await self._client.request("PATCH", path, body=body, content_type=MERGE_PATCH)
        written.count = count
        self._written.move_to_end(event)

    async def _create(self, event: Event, waiting: _Waiting) -> None:
        self._name_counter += 1
        # Named as client-go's event recorder does: the object, a dot, and nanoseconds in hexadecimal. The counter
        # keeps names unique if the clock has not advanced. The cut at 200 keeps them within the limit of 253.
        name = f"{event.subject.name[:200]}.{int(self._clock.now() * 1_000_000_000):x}{self._name_counter:x}"
        raw = await self._client.request("POST", _collection(event), body=self._body(event, waiting, name))
        stored = decode("event", raw, dict[str, Any])
        self._written[event] = _Written(stored["metadata"]["name"], waiting.count)
        if len(self._written) > _MAX_REMEMBERED:
            self._written.popitem(last=False)

    def _body(self, event: Event, waiting: _Waiting, name: str) -> JsonObject:
        subject = event.subject
        annotations = {"annotations": dict(event.annotations)} if event.annotations else {}
        return {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"name": name, "namespace": subject.namespace or "default", **annotations},
            "involvedObject": {
                "apiVersion": _API_VERSIONS.get(subject.kind, "v1"),
                "kind": subject.kind,
                "namespace": subject.namespace,
                "name": subject.name,
                "uid": subject.uid,
            },
            "reason": event.reason,
            "message": cut(event.message, _MAX_MESSAGE_BYTES),
            "type": "Warning" if event.warning else "Normal",
            "count": waiting.count,
            "firstTimestamp": waiting.first,
            "lastTimestamp": waiting.last,
            "source": {"component": self._driver, "host": self._node},
            "reportingComponent": self._driver,
            "reportingInstance": self._node,
        }


def _collection(event: Event) -> str:
    return api_path("/api/v1/namespaces", event.subject.namespace or "default", "events")
