"""An auto-reset event, and a filter for repeated log messages."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable
from contextlib import suppress

from dragoman.aio.clock import Clock, wait_for


class Wakeup:
    """An auto-reset event for one waiter: a ``set`` while the waiter is busy is not lost."""

    def __init__(self) -> None:
        self._event = asyncio.Event()

    def set(self) -> None:
        """Wake the waiter, now or at its next ``wait``."""
        self._event.set()

    def clear(self) -> None:
        """Discard a pending ``set``."""
        self._event.clear()

    async def wait(self, clock: Clock, seconds: float | None = None) -> bool:
        """Wait for ``set``. Return False on timeout."""
        with suppress(TimeoutError):
            await (self._event.wait() if seconds is None else wait_for(clock, seconds, self._event.wait()))
        was_set = self._event.is_set()
        self._event.clear()
        return was_set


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
