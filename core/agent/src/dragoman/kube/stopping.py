"""Waits for the next item of a queue, or for a plugin's stop event.

A ``threading.Event`` cannot wake a thread that waits for something else. So one thread polls the events of all waiters,
and the process's idle wake-ups do not grow with its watches.
"""

import contextlib
import queue
import threading
import time
from collections.abc import Callable, Iterator
from typing import Final

from dragoman.aio.threads import try_start

_POLL_SECONDS: Final = 0.2


class _StopPoller:
    """Calls a function once its event is set. Its thread runs only while there is such an event. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._events: dict[Callable[[], None], threading.Event] = {}
        self._is_running = False

    @contextlib.contextmanager
    def calling(self, wake: Callable[[], None], stopped: threading.Event) -> Iterator[bool]:
        """Call ``wake`` if ``stopped`` is set during the block. Yields False if no thread could be started for that."""
        with self._lock:
            self._events[wake] = stopped
            is_running = self._is_running = self._is_running or try_start("stop events", self._poll)
        try:
            yield is_running
        finally:
            with self._lock:
                self._events.pop(wake, None)

    def _poll(self) -> None:
        while True:
            time.sleep(_POLL_SECONDS)
            with self._lock:
                for wake in [wake for wake, event in self._events.items() if event.is_set()]:
                    del self._events[wake]
                    wake()
                if not self._events:
                    self._is_running = False
                    return


_POLLER: Final = _StopPoller()


def until_stopped[T](items: queue.SimpleQueue[T | None], stopped: threading.Event) -> Iterator[T]:
    """Yield the items of a queue as they arrive. None in the queue only ends the wait."""
    with _POLLER.calling(lambda: items.put(None), stopped) as is_woken:
        # The main thread must not block for long, or it could miss a Ctrl-C.
        blocks = is_woken and threading.current_thread() is not threading.main_thread()
        while not stopped.is_set():
            try:
                item = items.get(timeout=None if blocks else _POLL_SECONDS)
            except queue.Empty:
                continue
            if item is not None:
                yield item
