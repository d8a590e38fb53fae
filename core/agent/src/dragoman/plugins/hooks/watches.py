"""Runs each watch hook on its own thread, and restarts it with backoff if it returns early or raises.

A watch hook, such as ``watch_devices`` or ``watch_health``, blocks until the agent tells it to stop.
"""

import asyncio
import math
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Protocol

from dragoman.aio.backoff import Backoff
from dragoman.aio.threads import START_RETRY, try_start
from dragoman.text import bounded
from dragoman_kit.redaction import described

RETURNED = "returned although it was not stopped"
_RECOVERY_SECONDS = 5.0
"""A restarted watch counts as working once it has run for this much longer than the attempt that failed last."""


@dataclass(frozen=True, slots=True)
class _Failures:
    """The failures of a watch in a row."""

    count: int = 0
    last_reason: str = ""
    last_duration: float = 0.0
    recovered_at: float = math.inf
    """The time at which the running attempt counts as working."""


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
        self._failures = _Failures()
        self._stopped = threading.Event()
        self._name = name

    def start(self) -> None:
        """Start the thread. If the process is short of threads, the running event loop keeps trying."""
        if not self._stopped.is_set() and not try_start(f"dragoman {self._name}", self._keep_running):
            asyncio.get_running_loop().call_later(START_RETRY, self.start)

    def run_once(self) -> None:
        """Call the hook once on this thread, for tests. Only an exception counts as a failure."""
        reason = self._run()
        if reason != RETURNED:
            self._failed(reason)

    def stop(self) -> None:
        """Ask the hook to return, without waiting."""
        self._stopped.set()

    def lasting_failure(self) -> str:
        """Return why the hook fails again and again, or "". One failure does not count: a restart may fix it."""
        failures = self._failures
        is_failing = failures.count > 1 and self._clock.monotonic() < failures.recovered_at
        return failures.last_reason if is_failing else ""

    def _keep_running(self) -> None:
        backoff = Backoff()
        while not self._stopped.is_set():
            began = self._clock.monotonic()
            recovered_at = began + self._failures.last_duration + _RECOVERY_SECONDS
            self._failures = replace(self._failures, recovered_at=recovered_at)
            reason = self._run()
            if self._stopped.is_set():
                return

            duration = self._clock.monotonic() - began
            if duration > backoff.maximum:  # it ran long enough to count as working, so a new series of failures begins
                self._failures = _Failures(count=1)
            else:
                self._failures = _Failures(self._failures.count + 1, reason, duration)
            self._failed(reason)
            self._clock.wait(self._stopped, backoff.next(ran_for=duration))

    def _run(self) -> str:
        """Call the hook, and return how it ended."""
        try:
            self._function(self._stopped)
        except BaseException as error:  # noqa: BLE001  # a plugin may even raise SystemExit
            return f"raised {bounded(described(error))}"
        return RETURNED
