"""Runs each watch hook on its own thread, and restarts it with backoff if it returns early or raises."""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from typing import Protocol

from dragoman.aio.backoff import Backoff
from dragoman_kit.redaction import described

RETURNED = "returned although it was not stopped"


class WatchClock(Protocol):
    """Time as the thread of a watch sees it."""

    def monotonic(self) -> float:
        """Return seconds of a clock that never goes back."""

    def wait(self, stopped: threading.Event, seconds: float) -> None:
        """Sleep, returning early if ``stopped`` is set."""


class RealClock:
    """The clock of the machine."""

    def monotonic(self) -> float:
        """Return the time."""
        return time.monotonic()

    def wait(self, stopped: threading.Event, seconds: float) -> None:
        """Wait."""
        stopped.wait(seconds)


class Watch:
    """One watch hook that is kept running. ``failed(reason)`` is called in its thread each time that it ends early."""

    def __init__(
        self,
        name: str,
        function: Callable[[threading.Event], object],
        failed: Callable[[str], None],
        clock: WatchClock,
    ) -> None:
        self._function = function
        self._failed = failed
        self._clock = clock
        self._stopped = threading.Event()
        self._thread = threading.Thread(target=self._keep_running, name=f"dragoman {name}", daemon=True)

    def start(self) -> None:
        """Start the thread."""
        self._thread.start()

    def run_once(self) -> None:
        """Call the hook once on this thread, and report a failure."""
        reason = self._run()
        if reason != RETURNED:
            self._failed(reason)

    def stop(self) -> None:
        """Ask the hook to return, without waiting."""
        self._stopped.set()

    def _keep_running(self) -> None:
        backoff = Backoff()
        while not self._stopped.is_set():
            began = self._clock.monotonic()
            reason = self._run()
            if self._stopped.is_set():
                return
            self._failed(reason)
            self._clock.wait(self._stopped, backoff.next(ran_for=self._clock.monotonic() - began))

    def _run(self) -> str:
        try:
            self._function(self._stopped)
        except BaseException as error:  # noqa: BLE001  # a plugin may even raise SystemExit
            return f"raised {described(error)}"
        return RETURNED
