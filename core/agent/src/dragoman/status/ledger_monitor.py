"""Notices that the ledger cannot be written, so that the node stops drawing pods that it could not start.

The agent reports that as a problem, and taints all its devices. A probe of the disk, repeated every few seconds on a
thread, finds the failure before a pod does. The monitor writes to the ledger only to end a problem, because such a
write blocks the event loop while the disk stalls.
"""

import math
from collections.abc import Callable
from contextlib import suppress

from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock
from dragoman.ledger.ledger import Ledger, LedgerError
from dragoman_kit.reports import ReportedProblem

PROBE_INTERVAL = 5.0
"""Seconds between two probes."""
FIRST_HOLD, LONGEST_HOLD = 5.0, 300.0
"""Seconds for which writes must succeed before the problem ends. The time doubles if the problem soon returns, because
each change of the taint rewrites all of the node's slices."""


class LedgerMonitor:
    """Keeps ``problem`` current, and calls ``on_change`` when it begins or ends."""

    def __init__(self, clock: Clock, on_change: Callable[[], None]) -> None:
        self._clock = clock
        self._on_change = on_change
        self._holds = Backoff(FIRST_HOLD, LONGEST_HOLD)
        self._hold = FIRST_HOLD
        self._failed_at = -math.inf
        self._ended_at = -math.inf
        self.problem: ReportedProblem | None = None

    async def run(self, ledger: Ledger) -> None:
        """Watch an open ledger until cancelled."""
        ledger.on_write_failure = self._note_failure
        try:
            while True:
                await self._test(ledger)
                await self._clock.sleep(PROBE_INTERVAL)
        finally:
            ledger.on_write_failure = lambda _: None
            self._set(None)

    async def _test(self, ledger: Ledger) -> None:
        with suppress(LedgerError):  # ``_note_failure`` has got it
            await ledger.probe_disk()
            now = self._clock.monotonic()
            if self.problem and now - self._failed_at >= self._hold:
                await ledger.test_write()
                logger.info("the ledger can be written again")
                self._ended_at = now
                self._set(None)

    def _note_failure(self, error: LedgerError) -> None:
        self._failed_at = self._clock.monotonic()
        if self.problem is None:
            self._hold = self._holds.next(ran_for=self._failed_at - self._ended_at)
            message = f"the node takes no new pods with devices: {error}"
            advice = "free space on that disk, or repair it; the agent then goes on by itself"
            self._set(ReportedProblem(reason="LedgerUnwritable", message=message, advice=advice))

    def _set(self, problem: ReportedProblem | None) -> None:
        if problem != self.problem:
            self.problem = problem
            self._on_change()
