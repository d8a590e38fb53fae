"""The list-and-watch loop, like client-go's reflector."""

from __future__ import annotations

import random
from collections.abc import Awaitable, Callable, Container, Mapping
from typing import Final, TypeAlias

import msgspec
from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.kube.client.decoding import read
from dragoman.kube.client.errors import ApiError, ServerUnavailable
from dragoman.kube.client.rest import KubeClient
from dragoman.kube.client.watch import IDLE_TIMEOUT, WatchEvent, watch_query
from dragoman_hookspecs import DragomanError

_FIRST_DELAY: Final = 1.0
"""Seconds before the next watch, doubled after each failure. Jitter spreads the reconnects of all nodes."""
_MAX_DELAY: Final = 30.0
MAX_DELAY_UNREACHABLE: Final = 5.0
"""The longest delay while no API server is reachable. It bounds how late its return is noticed."""
_SHORTEST_WATCH: Final = 1.0

Position: TypeAlias = tuple[str, Mapping[str, str]]
"""Path and parameters of a watch."""


class _Metadata(msgspec.Struct, rename="camel"):
    resource_version: str = ""


class _Versioned(msgspec.Struct):
    metadata: _Metadata = msgspec.field(default_factory=_Metadata)


class Reflector:
    """Calls ``position``, which lists the collection, then watches from there, and repeats when the watch ends.

    With ``resume``, the next watch continues from the last event or bookmark, and ``position`` is called only if that
    is impossible. Leave it off if the end of a watch is the occasion to read something else again.

    ``on_event`` gets every event except bookmarks. ``on_end`` is called after each watch or failure. ``what`` names
    the collection in the log. ``idle_timeout`` is in seconds. A status in ``final`` ends the loop.
    """

    def __init__(  # noqa: PLR0913 - keyword options
        self,
        client: KubeClient,
        clock: Clock,
        what: str,
        *,
        position: Callable[[], Awaitable[Position]],
        on_event: Callable[[WatchEvent], None],
        resume: bool = False,
        idle_timeout: float = IDLE_TIMEOUT,
        on_end: Callable[[], None] = lambda: None,
        final: Container[int] = (),
    ) -> None:
        self._client = client
        self._clock = clock
        self._what = what
        self._position = position
        self._on_event = on_event
        self._resume = resume
        self._idle_timeout = idle_timeout
        self._on_end = on_end
        self._final = final
        self._backoff = Backoff(_FIRST_DELAY, _MAX_DELAY)
        self._next: Position | None = None

    async def run(self) -> None:
        """Run until cancelled. Raises ``ApiError`` for a status in ``final``."""
        self._next = None
        while True:
            shortest, longest, resumable = 0.0, _MAX_DELAY, False
            try:
                self._next = self._next or await self._position()
                resumable = await self._watch(*self._next)
                self._backoff.reset()
            except (DragomanError, msgspec.DecodeError) as error:
                self._handle_error(error)
                if isinstance(error, ServerUnavailable):
                    shortest, resumable = error.retry_after or 0.0, _is_resumable(error)
                    longest = MAX_DELAY_UNREACHABLE if error.status is None else longest
            except Exception:  # noqa: BLE001 - without the watch, slices that a kubelet wiped would never return
                logger.exception("the watch of {} failed; restarting it", self._what)
            if not (self._resume and resumable):
                self._next = None
            self._on_end()
            delay = min(self._backoff.next(), longest)
            await self._clock.sleep(max(shortest, delay * random.uniform(0.5, 1.0)))  # noqa: S311 - jitter

    def _handle_error(self, error: Exception) -> None:
        status = error.status if isinstance(error, ApiError) else None
        if status in self._final:
            raise error
        if status == 410:
            self._backoff.reset()  # An expired resourceVersion is routine.
        logger.log("DEBUG" if status == 410 else "WARNING", "the watch of {} was interrupted: {}", self._what, error)

    async def _watch(self, path: str, query: Mapping[str, str]) -> bool:
        """Return whether the watch worked. One that ends at once and without an event may do so for ever."""
        began, worked = self._clock.monotonic(), False
        async with self._client.watch(path, query, idle_timeout=self._idle_timeout) as events:
            async for event in events:
                self._backoff.reset()
                worked = True
                if event.type != "BOOKMARK":
                    self._on_event(event)
                if self._resume and (version := read(event.object, _Versioned).metadata.resource_version):
                    self._next = path, {**query, **watch_query(version)}
        return worked or self._clock.monotonic() - began >= _SHORTEST_WATCH


def _is_resumable(error: ServerUnavailable) -> bool:
    """A lost connection or a busy server says nothing against the version, and a list would add to the load.

    A 504 comes with Retry-After too, but means that the version is ahead of the server, as after a restore of etcd.
    """
    return error.status in (None, 429) or (error.retry_after is not None and error.status != 504)
