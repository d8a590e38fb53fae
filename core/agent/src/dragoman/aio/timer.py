"""A one-shot timer for a coroutine, where the earliest deadline wins."""

import asyncio
from collections.abc import Awaitable, Callable

from dragoman.aio.clock import Clock


class Timer:
    """Calls ``act`` once when it is due. ``act`` must not raise."""

    def __init__(self, clock: Clock, act: Callable[[], Awaitable[None]]) -> None:
        self._clock = clock
        self._act = act
        self._due: float | None = None
        self._sleeping: asyncio.Task[None] | None = None
        self._tasks: set[asyncio.Task[None]] = set()

    def schedule(self, seconds: float) -> None:
        """Fire after this many seconds, unless it is already due sooner."""
        due = self._clock.monotonic() + seconds
        if self._due is not None and self._due <= due:
            return
        if self._sleeping is not None:
            self._sleeping.cancel()
        self._due = due
        task = asyncio.create_task(self._fire(seconds))
        self._sleeping = task
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def stop(self) -> None:
        """Cancel the timer and a running call."""
        for task in tuple(self._tasks):
            task.cancel()
        self._due = self._sleeping = None

    async def _fire(self, seconds: float) -> None:
        await self._clock.sleep(seconds)
        self._due = self._sleeping = None
        await self._act()
