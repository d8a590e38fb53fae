"""Learns the idle timeout of a load balancer, so that watches can end before it cuts them.

HTTP/1.1 has no ping, and a quiet watch gets a bookmark once a minute at best. A single cut looks like a restart of the
API server. But a watch that is cut twice in a row, after equally long silences, has met a timeout.

Restarts can look like that by chance, and a balancer's timeout can be changed. So after an hour, watches get their full
length again. One more cut after the same silence then shortens them for another hour.
"""

import math
from typing import Final

from loguru import logger

from dragoman.aio.clock import Clock

_SHORTEST_TIMEOUT: Final = 4.0
"""Seconds. A cut after a shorter silence is never taken for an idle timeout."""
_WATCH_SHARE: Final = 0.8
"""How much of the timeout a watch may last. The rest is for a slow server."""
_VALID_SECONDS: Final = 3600.0


class Balancer:
    """What is known about a load balancer's idle timeout. The watches of a process share it. Times are in seconds."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._timeout = math.inf
        self._valid_until = -math.inf

    @property
    def longest_watch(self) -> float:
        """How long a watch request may last. It is infinite unless watches were cut."""
        return self._timeout * _WATCH_SHARE if self._clock.monotonic() < self._valid_until else math.inf

    def note_cut(self, silence: float, previous: float) -> None:
        """Note that a watch request was cut after ``silence`` seconds without data.

        ``previous`` is the silence after which the watch's request before that was cut, or 0 if it was not cut.
        """
        is_repeated = silence >= _SHORTEST_TIMEOUT and are_alike(silence, previous)
        if is_repeated and not self.explains(silence):
            self._timeout = min(silence, previous)
            logger.info(
                "connections to the API server are closed after {:.0f} idle seconds; shortening watches", silence
            )
        if self.explains(silence):
            self._valid_until = self._clock.monotonic() + _VALID_SECONDS

    def explains(self, silence: float) -> bool:
        """Return whether a cut after this silence is the balancer's."""
        return are_alike(silence, self._timeout)


def are_alike(silence: float, other: float) -> bool:
    """Return whether two silences may have been ended by the same timer."""
    return math.isclose(silence, other, rel_tol=0.1, abs_tol=0.75)
