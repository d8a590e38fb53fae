"""Keeps retries from multiplying: a loop with a backoff of its own tells the API client not to repeat its requests."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from weakref import WeakKeyDictionary

# Not a context variable, which other tasks would inherit: a watch event may start a task that a pod waits for.
_is_retrying: WeakKeyDictionary[asyncio.Task[object], bool] = WeakKeyDictionary()


def caller_retries() -> AbstractContextManager[None]:
    """Declare that the current task retries by itself, so the client sends each of its requests only once."""
    return _declare(is_retrying=True)


def client_retries() -> AbstractContextManager[None]:
    """Let the client repeat requests as it does by default, even within ``caller_retries``."""
    return _declare(is_retrying=False)


def is_caller_retrying() -> bool:
    """Return whether the current task retries its requests by itself."""
    task = asyncio.current_task()
    return task is not None and _is_retrying.get(task, False)


@contextmanager
def _declare(*, is_retrying: bool) -> Iterator[None]:
    task, previous = asyncio.current_task(), is_caller_retrying()
    assert task is not None, "only a task sends requests"
    _is_retrying[task] = is_retrying
    try:
        yield
    finally:
        _is_retrying[task] = previous
