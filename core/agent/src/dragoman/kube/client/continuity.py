"""Notices when etcd was restored from a backup, so that the API server has lost changes that this process has seen.

The server does not announce a restore. It accepts a watch from a version that it has not reached, and uses the lost
version numbers again for other changes. But a restore needs a restart of all API servers, so it interrupts every watch.
A watch that was interrupted therefore resumes only after a spot check (``known_objects``), which reads an object or two
by name. If any check or list contradicts what the server showed before, all watches of the process list at once.

A spot check misses a restore that undid nothing which it looks at, if the server has also passed the old version. So
an interrupted watch lists in any case, at a random time within five minutes (``reflector``), unless a load
balancer's idle timeout explains the interruption (``balancer``).

After an ordinary restart the spot check passes, but the server may still refuse to resume, because its watch cache
begins at its own start. All agents would then list in the same seconds. So each waits for a random time that grows with
the collection: a few objects come at once, and the server sends a node ten objects of a kind per second on average.

Nodes notice a restore a few seconds apart, and each then reserves the addresses of its pods again. Until they have, the
server shows those addresses as free. So new claims wait for ``SETTLE_SECONDS``. They also do after an outage that was
long enough for a restore, because a node that has lost nothing may see no sign of it.
"""

import asyncio
import contextlib
import math
import random
from collections.abc import Callable, Iterator
from typing import Final

from loguru import logger

from dragoman.aio.clock import Clock, wait_for
from dragoman.kube.client.balancer import Balancer
from dragoman.kube.client.watch_failures import WatchFailures

SETTLE_SECONDS: Final = 15.0
"""Time for every node to reconnect, list, and get an address back from the node that had it in the backup."""
LONG_OUTAGE: Final = 10.0
"""Seconds from the first to the last request of a series that reached no API server."""
SPREAD_PER_OBJECT: Final = 0.1
MAX_SPREAD: Final = 60.0
"""Seconds over which the agents' lists of one collection are spread after a restart of the API server."""


class Continuity:
    """What the watches of one process know about outages and restores. All clients of the process share it."""

    def __init__(self, clock: Clock, *, runs_on_every_node: bool = False) -> None:
        self.restores = 0
        """How many restores have been noticed."""
        self.balancer = Balancer(clock)
        self.watch_failures = WatchFailures(clock)
        self._runs_on_every_node = runs_on_every_node
        self._clock = clock
        self._unreachable_since = math.inf
        """When the present outage began, or infinity if there is none. All times here are monotonic."""
        self._is_long_outage = False
        self._in_doubt_since = math.inf
        """The earliest start of the watches that were interrupted since the last answer, or infinity."""
        self._settled_at = -math.inf
        """Until when new claims wait."""
        self._reconnect_listeners: list[Callable[[float], None]] = []
        self._restore_listeners: list[Callable[[], None]] = []

    def on_reconnect(self, callback: Callable[[float], None]) -> None:
        """Call ``callback(since)`` at the first answer after an interruption, when earlier writes may be undone.

        If etcd was restored, that happened after the monotonic time ``since``.
        """
        self._reconnect_listeners.append(callback)

    @contextlib.contextmanager
    def on_restore(self, callback: Callable[[], None]) -> Iterator[None]:
        """Call ``callback()`` if a restore is noticed within the block."""
        self._restore_listeners.append(callback)
        try:
            yield
        finally:
            self._restore_listeners.remove(callback)

    def note_interruption(self, began: float) -> None:
        """Note that a watch which began at that monotonic time did not last as long as it asked for."""
        self._in_doubt_since = min(self._in_doubt_since, began)

    def note_unreachable(self) -> None:
        """Note that a watch has found no API server."""
        now = self._clock.monotonic()
        self._unreachable_since = min(self._unreachable_since, now)
        self._is_long_outage = now - self._unreachable_since >= LONG_OUTAGE

    def note_answer(self) -> None:
        """Note that a request has succeeded."""
        if self._is_long_outage:
            self._settled_at = self._clock.monotonic() + SETTLE_SECONDS
        self._unreachable_since = math.inf
        self._is_long_outage = False

        since = self._in_doubt_since
        self._in_doubt_since = math.inf
        if since < math.inf:  # this is the first answer after an interruption
            for callback in self._reconnect_listeners:
                callback(since)

    def note_restore(self, evidence: str) -> None:
        """Make every watch list again."""
        logger.warning("the API server went back in time, as after a restore of etcd ({}); listing again", evidence)
        self.restores += 1
        self._settled_at = self._clock.monotonic() + SETTLE_SECONDS
        for callback in tuple(self._restore_listeners):
            callback()

    async def wait_to_list(self, objects: int) -> None:
        """Wait for this node's turn to list that many objects after a restart, or until a restore is noticed."""
        if not self._runs_on_every_node:
            return
        delay = random.uniform(0, min(objects * SPREAD_PER_OBJECT, MAX_SPREAD))  # noqa: S311 - jitter
        restored = asyncio.Event()
        with self.on_restore(restored.set), contextlib.suppress(TimeoutError):
            await wait_for(self._clock, delay, restored.wait())

    async def wait_settled(self) -> None:
        """Wait until other nodes have had time to correct what a restore may have undone."""
        while (remaining := self._settled_at - self._clock.monotonic()) > 0:
            logger.info("a new claim waits {:.0f} s, until all nodes have caught up with the API server", remaining)
            await self._clock.sleep(remaining)
