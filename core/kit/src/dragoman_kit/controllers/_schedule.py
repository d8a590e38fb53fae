"""Decides which key of a work queue runs next. It has no clock and does not wait, so threads and asyncio share it.

A *key* names a piece of work, such as an object to reconcile. An attempt is a *retry* if the key's last attempt has
failed, and otherwise a *first attempt*. Retries run one at a time, so failing keys cannot crowd out the others.
"""

import heapq
import itertools
import math
from collections.abc import Hashable
from typing import Final

RETRY_PAUSE: Final = 1.0
"""Seconds after a failed retry before any key is retried, which limits the load on a server that is in trouble."""
_MAX_DOUBLINGS: Final = 32
"""Limits the exponent of the backoff, which would overflow a float after very many failures."""


class Schedule[K: Hashable]:
    """The due times, running attempts and backoffs of a work queue's keys.

    Up to ``workers`` first attempts run at once, and one retry beside them. Attempts for one key never overlap.

    A key's backoff doubles from one second up to ``max_backoff``. Times are seconds on any one clock. Not thread-safe.
    """

    def __init__(self, workers: int, max_backoff: float) -> None:
        self._workers = workers
        self._max_backoff = max_backoff
        self._due: dict[K, float] = {}
        self._heap: list[tuple[float, int, K]] = []
        """First attempts by due time. An entry that no longer matches ``_due`` is dropped when it reaches the top."""
        self._order = itertools.count()
        """Breaks ties in the heap, so that keys are never compared."""
        self._failures: dict[K, int] = {}
        self._running: set[K] = set()
        self._discarded: set[K] = set()
        """Running keys whose outcome is ignored."""
        self._retrying: set[K] = set()
        """The key whose retry is running, if any."""
        self._next_retry = -math.inf

    def __bool__(self) -> bool:
        return bool(self._due or self._running)

    def add(self, key: K, due: float) -> None:
        """Set the time of the key's next attempt."""
        self._due[key] = due
        heapq.heappush(self._heap, (due, next(self._order), key))

    def discard(self, key: K) -> None:
        """Start no further attempt for the key, and reset its backoff."""
        self._due.pop(key, None)
        self._failures.pop(key, None)
        if key in self._running:
            self._discarded.add(key)

    def due(self, key: K) -> float:
        """Return the time of the key's next attempt, or infinity."""
        return self._due.get(key, math.inf)

    def failures(self, key: K) -> int:
        """Return how often the key has failed in a row."""
        return self._failures.get(key, 0)

    def retry_all(self, now: float) -> None:
        """Treat the keys that have failed as new."""
        for key in list(self._failures):
            self.discard(key)
            self.add(key, now)

    def start_due(self, now: float) -> list[K]:
        """Return the keys to attempt now. Report each outcome with ``finish`` or ``interrupt``."""
        keys = []
        while self._next_first_attempt() <= now:
            _, _, key = heapq.heappop(self._heap)
            keys.append(self._start(key))

        may_retry = not self._retrying and self._next_retry <= now
        due = [failed for failed in self._failures if self.due(failed) <= now] if may_retry else []
        if due:
            # Fewest failures first: a key that failed by chance must not queue behind those that always do.
            key = min(due, key=lambda failed: (self._failures[failed], self._due[failed]))
            self._retrying.add(key)
            keys.append(self._start(key))
        return keys

    def delay(self, now: float) -> float | None:
        """Return the seconds after which to call ``start_due`` again. None: not until another method was called."""
        due = self._next_first_attempt()
        if self._failures and not self._retrying:
            is_pausing = self._next_retry > now
            retry_due = self._next_retry if is_pausing else min(map(self.due, self._failures))
            due = min(due, retry_due)
        return None if due == math.inf else due - now

    def finish(self, key: K, now: float, *, succeeded: bool) -> None:
        """Record the outcome of an attempt."""
        if key in self._retrying and not succeeded:
            self._next_retry = now + RETRY_PAUSE
        outcome_counts = self._release(key)
        if not outcome_counts:
            return
        if succeeded:
            self._failures.pop(key, None)
        else:
            backoff = min(2.0 ** min(self.failures(key), _MAX_DOUBLINGS), self._max_backoff)
            self._due[key] = now + backoff
            self._failures[key] = self.failures(key) + 1

    def interrupt(self, now: float) -> None:
        """Record that all running attempts were cancelled. They are due again at once."""
        for key in list(self._running):
            outcome_counts = self._release(key)
            if outcome_counts and key not in self._due:
                self.add(key, now)

    def _next_first_attempt(self) -> float:
        """Return when the next first attempt is due, or infinity if there is none or no worker is free."""
        while self._heap and len(self._running - self._retrying) < self._workers:
            due, _, key = self._heap[0]
            is_current = self.due(key) == due
            # A running key is pushed again when it is released, and a failed one waits for a retry instead.
            if is_current and key not in self._running and key not in self._failures:
                return due
            heapq.heappop(self._heap)
        return math.inf

    def _start(self, key: K) -> K:
        del self._due[key]
        self._running.add(key)
        return key

    def _release(self, key: K) -> bool:
        """Free the key's worker. Return whether the outcome counts."""
        counts = key not in self._discarded
        for keys in (self._running, self._retrying, self._discarded):
            keys.discard(key)
        # The key was added during the attempt. Its heap entry may have been dropped since, so add it again.
        if key in self._due:
            self.add(key, self._due[key])
        return counts
