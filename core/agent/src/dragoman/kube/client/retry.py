"""Short retries for requests that somebody is waiting for."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Container
from typing import TypeVar

from dragoman.aio.clock import Clock
from dragoman.kube.client.errors import ApiError, ServerUnavailable

T = TypeVar("T")

_DELAYS = (0.2, 0.5, 1.0)
_TIMEOUT = 5.0


async def with_retries(clock: Clock, send: Callable[[], Awaitable[T]], retry_statuses: Container[int] = ()) -> T:
    """Retry on ``ServerUnavailable`` after 0.2, 0.5 and 1 s, or after Retry-After, for at most 5 s.

    ``retry_statuses`` are ``ApiError`` statuses to retry as well. Raises the last error.
    """
    deadline = clock.monotonic() + _TIMEOUT
    for delay in _DELAYS:
        try:
            return await send()
        except ServerUnavailable as error:
            wait = max(delay, error.retry_after or 0)
            if clock.monotonic() + wait > deadline:
                raise
        except ApiError as error:
            if error.status not in retry_statuses:
                raise
            wait = delay
        await clock.sleep(wait)
    return await send()
