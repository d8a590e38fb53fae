"""Per-sandbox queues for work that may outlast the NRI call that started it."""

import asyncio
from collections.abc import Awaitable, Callable

from dragoman.aio.clock import Clock, finished


class Queues:
    """One queue per key. A job starts when the previous one has finished, even if no caller waits for it."""

    def __init__(self) -> None:
        self._last: dict[str, asyncio.Task[None]] = {}
        self._tasks: set[asyncio.Task[None]] = set()

    def add(self, key: str, work: Callable[[], Awaitable[None]]) -> asyncio.Task[None]:
        """Queue the work and return its task. The work does not raise."""
        task = asyncio.ensure_future(_after(self._last.get(key), work))
        self._last[key] = task
        self._tasks.add(task)
        task.add_done_callback(lambda done: self._ended(key, done))
        return task

    def busy(self, key: str) -> bool:
        """Return whether work of that key has not ended."""
        return key in self._last

    async def close(self, clock: Clock, seconds: float) -> None:
        """Wait for running jobs until the timeout, then cancel them."""
        if self._tasks:
            await finished(clock, seconds, asyncio.wait(set(self._tasks)))

        remaining = set(self._tasks)
        for task in remaining:
            task.cancel()
        await asyncio.gather(*remaining, return_exceptions=True)

    def _ended(self, key: str, task: asyncio.Task[None]) -> None:
        self._tasks.discard(task)
        if self._last.get(key) is task:
            del self._last[key]


async def _after(before: asyncio.Task[None] | None, work: Callable[[], Awaitable[None]]) -> None:
    if before is not None:
        await asyncio.wait({before})
    await work()
