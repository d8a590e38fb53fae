"""An auto-reset event, and a filter for repeated log messages."""

import asyncio
from collections.abc import Callable, Iterable

from dragoman.aio.clock import Clock


class Wakeup:
    """An auto-reset event for one waiter: a ``set`` while the waiter is busy is not lost."""

    def __init__(self) -> None:
        self._is_set = False
        self._ended = asyncio.Event()
        """Ends the wait, after a ``set`` or the timeout."""

    def set(self) -> None:
        """Wake the waiter, now or at its next ``wait``."""
        self._is_set = True
        self._ended.set()

    def clear(self) -> None:
        """Discard a pending ``set``."""
        self._is_set = False

    async def wait(self, clock: Clock, seconds: float | None = None) -> bool:
        """Wait for ``set``. Return False on timeout."""
        if not self._is_set:
            self._ended.clear()
            timer = None if seconds is None else asyncio.create_task(self._time_out(clock, seconds))
            try:
                await self._ended.wait()
            finally:
                if timer:
                    timer.cancel()

        was_set = self._is_set
        self.clear()
        return was_set

    async def wait_for_burst(self, clock: Clock, *, quiet: float, longest: float) -> None:
        """Wait for a ``set``, and then for ``quiet`` seconds without one, or until ``longest`` seconds have passed."""
        await self.wait(clock)
        deadline = clock.monotonic() + longest
        while clock.monotonic() < deadline:
            await clock.sleep(quiet)
            if not self._is_set:
                return
            self.clear()

    async def _time_out(self, clock: Clock, seconds: float) -> None:
        await clock.sleep(seconds)
        self._ended.set()


class LogOnce:
    """Logs a message when it appears, and again only after it has been absent."""

    def __init__(self, log: Callable[[str], None]) -> None:
        self._log = log
        self._logged: frozenset[str] = frozenset()

    def update(self, messages: Iterable[str]) -> None:
        """Pass all messages that apply now."""
        current = list(messages)
        for message in dict.fromkeys(current):
            if message not in self._logged:
                self._log(message)
        self._logged = frozenset(current)
