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
    """Retry on ``ServerUnavailable`` after 0.2, 0.5 and 1 s, for at most 5 s.

    ``retry_statuses`` are ``ApiError`` statuses to retry as well. Raises the last error.
    """
    deadline = clock.monotonic() + _TIMEOUT
    for delay in _DELAYS:
        try:
            return await send()
        except ServerUnavailable as error:
            # The client has already followed Retry-After for as long as it may.
            if error.retry_after is not None or clock.monotonic() + delay > deadline:
                raise
        except ApiError as error:
            if error.status not in retry_statuses:
                raise
        await clock.sleep(delay)
    return await send()
