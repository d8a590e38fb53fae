"""Runs one watch request: a daemon thread reads the stream and passes its events to asyncio.

``reflector`` decides what happens when the request ends.
"""

import asyncio
import contextlib
import threading
from collections.abc import AsyncIterator, Callable, Iterator
from http import HTTPStatus
from types import TracebackType
from typing import Any, Self

import msgspec
from urllib3.exceptions import HTTPError, ReadTimeoutError

from dragoman.aio.threads import try_start
from dragoman.kube.client.decoding import read
from dragoman.kube.client.errors import ServerUnavailable, WatchSilent, event_failure
from dragoman_hookspecs import DragomanError

PERIOD = (300, 600)
"""Range of seconds after which the server ends a watch."""
IDLE_TIMEOUT = 90.0
"""Seconds without data before a watch is replaced. Bookmarks come every minute, if they come at all."""


def watch_query(version: str) -> dict[str, str]:
    """Return the parameters of a watch that begins after this version of a list."""
    return {
        "watch": "true",
        "resourceVersion": version,
        "allowWatchBookmarks": "true",
    }


class WatchEvent(msgspec.Struct, frozen=True):
    """One event; ``type`` is ADDED, MODIFIED, DELETED or BOOKMARK."""

    type: str
    object: msgspec.Raw


class WatchStream:
    """The events of one watch request, until the server ends it or ``stop`` is called.

    Iterating raises ``ApiError`` (including 410) or ``ServerUnavailable``. ``on_open`` is called in the event loop
    once the server has accepted the request. ``connect`` sends the request and returns urllib3's response. The stream
    keeps itself in the set ``running`` while it is open, so that the client can stop it.
    """

    def __init__(
        self, what: str, connect: Callable[[], Any], running: set[WatchStream], on_open: Callable[[], None]
    ) -> None:
        self._what = what
        self._connect = connect
        self._running = running
        self._on_open = on_open
        self._items: asyncio.Queue[WatchEvent | DragomanError | None] = asyncio.Queue()
        """The events, followed by an error, or by None for a clean end."""
        self._loop = asyncio.get_running_loop()
        self._lock = threading.Lock()
        self._response: Any = None
        self._stopped = False

    async def __aenter__(self) -> Self:
        self._running.add(self)
        if not try_start("kube-watch", self._follow):
            self._deliver(ServerUnavailable(f"{self._what}: no thread can be started for it"))
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self.stop()

    async def __aiter__(self) -> AsyncIterator[WatchEvent]:
        while (item := await self._items.get()) is not None:
            if isinstance(item, DragomanError):
                raise item
            yield item

    def stop(self) -> None:
        """End the watch; the thread closes the connection."""
        self._running.discard(self)
        self._deliver(None)  # queue the clean end first, because the thread reports the shutdown as a broken stream
        with self._lock:
            if self._response is not None and not self._stopped:
                # The stream may have ended by itself; then there is nothing to wake.
                with contextlib.suppress(Exception):
                    self._response.shutdown()
            self._stopped = True

    def _follow(self) -> None:
        """Read the stream on the watch's thread, and queue its events and then its end."""
        # However this thread exits, the consumer must be woken.
        end: DragomanError | None = ServerUnavailable(f"{self._what}: the stream broke")
        try:
            for event in self._events():
                self._deliver(event)
            end = None
        except DragomanError as error:
            end = error
        except ReadTimeoutError:
            end = WatchSilent(f"{self._what}: the API server has fallen silent")
        except (HTTPError, OSError) as error:
            end = ServerUnavailable(f"{self._what}: the stream broke: {error}")
        except msgspec.DecodeError as error:
            # An error without a status counts as a lost connection, and the watch would resume just before the same
            # unreadable event. With a status, the reflector lists again.
            end = ServerUnavailable(f"{self._what}: the stream broke: {error}", status=HTTPStatus.OK)
        finally:
            self._deliver(end)

    def _events(self) -> Iterator[WatchEvent]:
        response = self._connect()
        try:
            with self._lock:
                self._response = response
                stopped = self._stopped
            self._call_in_loop(self._on_open)
            if stopped:
                return

            for line in _lines(response):
                event = read(line, WatchEvent)
                if event.type == "ERROR":
                    raise event_failure(self._what, bytes(event.object))
                yield event
        finally:
            with self._lock:
                self._stopped = True
                # urllib3 has taken the connection back if the stream has ended. Otherwise it is of no more use.
                response.close()

    def _deliver(self, item: WatchEvent | DragomanError | None) -> None:
        self._call_in_loop(lambda: self._items.put_nowait(item))

    def _call_in_loop(self, callback: Callable[[], None]) -> None:
        # The event loop may be closed already.
        with contextlib.suppress(RuntimeError):
            self._loop.call_soon_threadsafe(callback)


def _lines(response: Any) -> Iterator[bytes]:
    """Yield each complete line as soon as it has arrived. Each line is one event."""
    rest = b""
    while chunk := response.read1(1 << 16):
        *lines, rest = (rest + chunk).split(b"\n")
        yield from (line for line in lines if line.strip())
