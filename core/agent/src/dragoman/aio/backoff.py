"""Exponential backoff and jitter."""

import random


def jittered(seconds: float) -> float:
    """Return a random delay between half of ``seconds`` and all of it, so that nodes do not retry in step."""
    return seconds * random.uniform(0.5, 1.0)  # noqa: S311 - jitter


def at_least(seconds: float) -> float:
    """Return a random delay of ``seconds`` or up to half as much more, for a wait that a server has asked for."""
    return seconds * random.uniform(1.0, 1.5)  # noqa: S311 - jitter


class Backoff:
    """Delays in seconds that double from ``first`` up to ``maximum``."""

    def __init__(self, first: float = 1.0, maximum: float = 60.0) -> None:
        self.maximum = maximum
        self._first = min(first, maximum)
        self._delay = self._first

    def next(self, ran_for: float = 0.0) -> float:
        """Return the delay before the next attempt. An attempt that ran for longer than ``maximum`` resets it."""
        if ran_for > self.maximum:
            self.reset()
        delay = self._delay
        self._delay = min(2 * delay, self.maximum)
        return delay

    def reset(self) -> None:
        """Start again at the first delay."""
        self._delay = self._first
