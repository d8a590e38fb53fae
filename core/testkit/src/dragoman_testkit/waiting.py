"""Waits for a state that another thread, task or process reaches: ``until`` blocks, and ``eventually`` is awaited."""

import asyncio
import inspect
import time
from collections.abc import Awaitable, Callable
from typing import Any

__all__ = ["Condition", "eventually", "until"]

type Condition = Callable[[], object | Awaitable[object]]
"""A function or coroutine function whose result is true once the state is reached."""


def until[T](condition: Callable[[], T | None], what: str = "", limit: float = 60.0, pause: float = 0.02) -> T:
    """Call ``condition`` every ``pause`` seconds, and return its first true result.

    Raises ``AssertionError`` after ``limit`` seconds. Its message has ``what``, such as "the pod runs".
    """
    deadline = time.monotonic() + limit
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise _timed_out(what, limit)
        time.sleep(pause)
    return result


async def eventually(condition: Condition, what: str = "", limit: float = 60.0, pause: float = 0.02) -> Any:
    """Wait like ``until``, while the event loop runs. A coroutine that is still running at the limit is cancelled."""
    try:
        async with asyncio.timeout(limit) as timeout:
            while True:
                result = condition()
                if inspect.isawaitable(result):
                    result = await result
                if result:
                    return result
                await asyncio.sleep(pause)
    except TimeoutError as error:
        if not timeout.expired():  # the condition's own error
            raise
        raise _timed_out(what, limit) from error


def _timed_out(what: str, limit: float) -> AssertionError:
    return AssertionError(f"not within {limit:g} s: {what or 'the condition holds'}")
