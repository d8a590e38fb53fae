"""A variable for asyncio: tasks can wait until its value meets a condition."""

import asyncio
from collections.abc import Callable

from dragoman.aio.clock import Clock, wait_for


class Observed[Value]:
    """Holds the latest value. A waiter may miss values in between, never the last one."""

    def __init__(self, value: Value) -> None:
        self._value = value
        self._changed = asyncio.Event()

    @property
    def value(self) -> Value:
        """The latest value."""
        return self._value

    def set(self, value: Value) -> None:
        """Replace the value and wake the waiters."""
        self._value = value
        changed, self._changed = self._changed, asyncio.Event()
        changed.set()

    async def wait(self, wanted: Callable[[Value], bool]) -> Value:
        """Wait until the value is as wanted, and return it."""
        while not wanted(self._value):
            await self._changed.wait()
        return self._value

    async def reaches(self, wanted: Callable[[Value], bool], clock: Clock, seconds: float) -> bool:
        """Return whether the value is as wanted in time."""
        try:
            await wait_for(clock, seconds, self.wait(wanted))
        except TimeoutError:
            return False
        return True
