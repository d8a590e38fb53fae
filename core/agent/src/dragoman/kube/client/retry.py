"""Retries of requests: while somebody waits, while progress is at stake, and while the server is overloaded."""

from collections.abc import Awaitable, Callable, Container, Sequence

from dragoman.aio.backoff import Backoff, at_least, jittered
from dragoman.aio.clock import Clock, SystemClock
from dragoman.kube.client.errors import ApiError, ServerUnavailable

_DELAYS = (0.2, 0.5, 1.0)
_TIMEOUT = 5.0
_PERSISTENT_DELAYS = (0.05, 0.1, 0.2, 0.4, 0.5, 0.5, 1.0, 1.0)
_MAX_OVERLOAD_DELAY = 30.0


class OverloadBackoff:
    """Delays for a loop that retries every ``interval`` seconds, and less often while the server sends Retry-After."""

    def __init__(self, interval: float) -> None:
        self._interval = interval
        self._backoff = Backoff(interval, _MAX_OVERLOAD_DELAY)

    def next(self, error: Exception) -> float:
        """Return the seconds to wait after an attempt that failed with this error."""
        if isinstance(error, ServerUnavailable) and error.retry_after is not None:
            return max(at_least(error.retry_after), jittered(self._backoff.next()))
        return self._interval

    def reset(self) -> None:
        """Start again at ``interval``, after a success."""
        self._backoff.reset()


async def with_retries[T](clock: Clock, send: Callable[[], Awaitable[T]], retry_statuses: Container[int] = ()) -> T:
    """Retry on ``ServerUnavailable`` after 0.2, 0.5 and 1 s, for at most 5 s.

    ``retry_statuses`` are ``ApiError`` statuses to retry as well. Raises the last error.
    """
    return await _retried(clock, send, _DELAYS, retry_statuses)


async def persistently[T](send: Callable[[], Awaitable[T]]) -> T:
    """Try a read up to nine times within 5 s, because its failure would cost the work that came before it."""
    return await _retried(SystemClock(), send, _PERSISTENT_DELAYS, retry_statuses=())


async def _retried[T](
    clock: Clock, send: Callable[[], Awaitable[T]], delays: Sequence[float], retry_statuses: Container[int]
) -> T:
    deadline = clock.monotonic() + _TIMEOUT
    for delay in delays:
        try:
            return await send()
        except ServerUnavailable as error:
            # The client has already followed Retry-After for as long as it may, or left that to the caller.
            if error.retry_after is not None or clock.monotonic() + delay > deadline:
                raise
        except ApiError as error:
            if error.status not in retry_statuses:
                raise
        await clock.sleep(delay)
    return await send()
