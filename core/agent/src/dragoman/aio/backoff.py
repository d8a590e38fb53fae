"""Exponential backoff."""

from __future__ import annotations


class Backoff:
    """Delays in seconds that double from ``first`` up to ``maximum``."""

    def __init__(self, first: float = 1.0, maximum: float = 60.0) -> None:
        self.maximum = maximum
        self._first = self._delay = min(first, maximum)

    def next(self, ran_for: float = 0.0) -> float:
        """Return the delay before the next attempt. An attempt that ran for longer than ``maximum`` resets it."""
        if ran_for > self.maximum:
            self.reset()
        delay, self._delay = self._delay, min(2 * self._delay, self.maximum)
        return delay

    def reset(self) -> None:
        """Start again at the first delay."""
        self._delay = self._first
