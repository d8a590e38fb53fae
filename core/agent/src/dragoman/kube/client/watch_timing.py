"""Measures when a watch request got data and when it ended.

Only these times show why it ended: as requested, by a restart of the server, or by a load balancer's idle timeout.
"""

from typing import Final

from dragoman.aio.clock import Clock
from dragoman.kube.client.balancer import are_alike

END_TOLERANCE: Final = 5.0
"""Seconds by which a watch may outlast the duration that it asked for, and still count as uninterrupted."""
_CLOCK_RATE: Final = 0.99
"""A server never ends a watch early, except that its clock may run faster."""


class WatchTiming:
    """The timing of a watch request that begins now and asks to last for ``seconds``.

    The properties use the present time, so read them as soon as the request has ended.
    """

    def __init__(self, clock: Clock, seconds: int) -> None:
        self.seconds = seconds
        self.began = clock.monotonic()
        self.has_events = False
        self.has_bookmarks = False
        self._clock = clock
        self._heard_at: float | None = None
        self._longest_silence = 0.0

    def note_open(self) -> None:
        """Note that the server has accepted the request."""
        self._heard_at = self._clock.monotonic()

    def note_event(self, type_: str) -> None:
        """Note an event or a bookmark."""
        self.has_events = True
        self.has_bookmarks |= type_ == "BOOKMARK"
        self._longest_silence = max(self._longest_silence, self._silence)
        self._heard_at = self._clock.monotonic()

    @property
    def was_opened(self) -> bool:
        """Whether the server has accepted the request."""
        return self._heard_at is not None

    @property
    def duration(self) -> float:
        """The seconds since the request began."""
        return self._clock.monotonic() - self.began

    @property
    def is_on_time(self) -> bool:
        """Whether the request lasted as long as it asked for.

        An early end, even a clean one, can mean that the server has shut down. A late end can hide an early one: if
        this process was frozen, it notices the end only when it runs again.
        """
        return self.seconds * _CLOCK_RATE <= self.duration <= self.seconds + END_TOLERANCE

    @property
    def silence_before_cut(self) -> float:
        """The seconds without data before the request's end, which may be a load balancer's idle timeout.

        The result is 0 if no idle timeout can have ended the request: it has lasted its full time, or has survived a
        clearly longer silence. Two silences count as alike if they differ by at most 10% or 0.75 seconds.
        """
        silence = self._silence
        has_survived_more = self._longest_silence > silence and not are_alike(self._longest_silence, silence)
        if has_survived_more or self.duration >= self.seconds:
            return 0.0
        return silence

    @property
    def _silence(self) -> float:
        return 0.0 if self._heard_at is None else self._clock.monotonic() - self._heard_at
