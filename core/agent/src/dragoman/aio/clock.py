"""The clock that all timers use, so that tests can run in virtual time."""

import asyncio
import time
from collections.abc import Awaitable
from typing import Protocol


class Clock(Protocol):
    """A source of time that tests can replace."""

    def now(self) -> float:
        """Return seconds since the epoch."""

    def monotonic(self) -> float:
        """Return seconds of a clock that never goes back."""

    async def sleep(self, seconds: float) -> None:
        """Wait."""


class SystemClock:
    """The machine's real ``Clock``."""

    def now(self) -> float:
        """Return seconds since the epoch."""
        return time.time()

    def monotonic(self) -> float:
        """Return seconds of a clock that never goes back."""
        return time.monotonic()

    async def sleep(self, seconds: float) -> None:
        """Wait."""
        await asyncio.sleep(seconds)


async def wait_for[T](clock: Clock, seconds: float, work: Awaitable[T]) -> T:
    """Like ``asyncio.wait_for``, on that clock. Cancels the work and raises ``TimeoutError`` if it takes too long."""
    task = asyncio.ensure_future(work)
    try:
        if not await finished(clock, seconds, task):
            raise TimeoutError(f"timed out after {seconds:g} s")
        return task.result()
    finally:
        task.cancel()


async def finished(clock: Clock, seconds: float, work: Awaitable[object]) -> bool:
    """Return whether the work finishes in time. It keeps running either way."""
    task, timer = asyncio.ensure_future(work), asyncio.ensure_future(clock.sleep(seconds))
    try:
        await asyncio.wait({task, timer}, return_when=asyncio.FIRST_COMPLETED)
    finally:
        timer.cancel()
    return task.done()
