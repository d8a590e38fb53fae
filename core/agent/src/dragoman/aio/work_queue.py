"""A work queue for asyncio in which a key that keeps failing, or hangs, does not delay the others."""

import asyncio
from collections.abc import Callable, Coroutine, Hashable
from typing import Any

from loguru import logger

from dragoman.aio.clock import Clock
from dragoman.aio.retries import caller_retries
from dragoman.aio.tasks import cancel_and_wait
from dragoman.aio.wakeup import Wakeup
from dragoman_kit.controllers._schedule import Schedule


class WorkQueue[K: Hashable]:
    """Calls ``attempt`` for each key until that returns True, with up to ``workers`` attempts at a time.

    The kit's ``Schedule`` decides which keys are due, and delays a key that has failed by up to ``max_backoff``
    seconds. This class runs the attempts as tasks. Since it retries them, the API client does not repeat an
    attempt's first request.
    """

    def __init__(
        self,
        attempt: Callable[[K], Coroutine[Any, Any, bool]],
        clock: Clock,
        *,
        workers: int,
        max_backoff: float = 60.0,
    ) -> None:
        self._attempt = attempt
        self._clock = clock
        self._schedule = Schedule[K](workers, max_backoff)
        self._tasks: dict[K, asyncio.Task[None]] = {}
        self._changed = Wakeup()

    def add(self, key: K, after: float = 0.0) -> None:
        """Attempt the key in ``after`` seconds, instead of when it was due."""
        self._schedule.add(key, self._clock.monotonic() + after)
        self._changed.set()

    def discard(self, key: K) -> None:
        """Start no further attempt for the key."""
        self._schedule.discard(key)

    def failures(self, key: K) -> int:
        """Return how often the key has failed in a row."""
        return self._schedule.failures(key)

    def retry_now(self) -> None:
        """Treat the keys that have failed as new, because the cause may be gone."""
        self._schedule.retry_all(self._clock.monotonic())
        self._changed.set()

    async def run(self) -> None:
        """Work until cancelled."""
        while True:
            await self.drain()
            await self._changed.wait(self._clock)

    async def drain(self) -> None:
        """Work until no key is left. Cancelling keeps the keys."""
        try:
            while self._schedule:
                now = self._clock.monotonic()
                self._tasks |= {key: asyncio.create_task(self._work(key)) for key in self._schedule.start_due(now)}
                await self._changed.wait(self._clock, self._schedule.delay(now))
        finally:
            await cancel_and_wait(*self._tasks.values())
            self._tasks.clear()
            self._schedule.interrupt(self._clock.monotonic())

    async def _work(self, key: K) -> None:
        try:
            with caller_retries():
                done = await self._attempt(key)
        except Exception as error:  # noqa: BLE001 - a bug must not take a worker away from the other keys
            logger.opt(exception=error).critical("queued work for {} failed and is dropped: {}", key, error)
            done = True
        del self._tasks[key]
        self._schedule.finish(key, self._clock.monotonic(), succeeded=done)
        self._changed.set()
