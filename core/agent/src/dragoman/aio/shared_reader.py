"""Lets concurrent callers share one call of an expensive function, such as reading all the host's links."""

import asyncio
from collections.abc import Awaitable, Callable


class SharedReader[T]:
    """Wraps a function that reads something, and runs it once at a time.

    Callers that arrive during a reading share the next one, so each result is newer than its call.
    """

    def __init__(self, read: Callable[[], Awaitable[T]]) -> None:
        self._read = read
        self._lock = asyncio.Lock()
        self._started = 0
        """How many readings have begun. They are numbered from 1."""
        self._last: tuple[int, T] | None = None
        """The number of the last successful reading, and its result."""

    async def read(self) -> T:
        """Return the result of a reading that began after this call.

        Results are returned in the order of their readings. A failure is not shared: the next caller tries again.
        """
        started_before_call = self._started
        async with self._lock:
            if self._last is None or self._last[0] <= started_before_call:
                self._started += 1
                self._last = self._started, await self._read()
            return self._last[1]
