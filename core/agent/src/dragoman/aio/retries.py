"""Decides who repeats a request that an overloaded API server has turned away: the client, or the loop that sent it.

If both did, an idle agent would send ten requests in each attempt of each loop. If only the loop did, an attempt of
many requests would start over at every 429, and might never finish. So the loop repeats an attempt's first request,
and the client the later ones.
"""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from weakref import WeakKeyDictionary

# Not a context variable, which other tasks would inherit: a watch event may start a task that a pod waits for.
_is_retrying: WeakKeyDictionary[asyncio.Task[object], bool] = WeakKeyDictionary()


@contextmanager
def caller_retries() -> Iterator[None]:
    """Mark one attempt of a loop that backs off. Until the server answers a request in it, none is repeated."""
    task, previous = asyncio.current_task(), is_caller_retrying()
    assert task is not None, "only a task sends requests"
    _is_retrying[task] = True
    try:
        yield
    finally:
        _is_retrying[task] = previous


def is_caller_retrying() -> bool:
    """Return whether the current task is in an attempt that has had no answer yet."""
    task = asyncio.current_task()
    return task is not None and _is_retrying.get(task, False)


def note_answer() -> None:
    """Note that the server has answered the current task, whose attempt now has progress to lose."""
    if (task := asyncio.current_task()) is not None:
        _is_retrying.pop(task, None)
