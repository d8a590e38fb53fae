"""A thread pool for blocking calls, whose threads never keep the process alive.

``concurrent.futures`` joins its threads at exit, so one pending call would hold the agent for its whole time-out.
"""

import asyncio
import contextlib
import threading
from collections.abc import Callable
from concurrent.futures import Future, wait
from functools import partial
from queue import SimpleQueue
from typing import Any

type _Job = tuple[Callable[[], Any], asyncio.Future[Any]]
_SIGNAL_CHECK_SECONDS = 0.2
START_RETRY = 0.2
"""Seconds between two attempts to start a thread."""


def try_start(name: str, work: Callable[[], object]) -> bool:
    """Start a daemon thread. Return False if the process cannot have another one now, as at a limit on process IDs."""
    try:
        threading.Thread(target=work, name=name, daemon=True).start()
    except RuntimeError:
        return False
    return True


def interruptible_result[T](future: Future[T]) -> T:
    """Wait for another thread's result without losing a Ctrl-C.

    A signal does not end Python's wait for a lock if it arrives just before the wait, or at another thread.
    """
    while not future.done():
        wait([future], _SIGNAL_CHECK_SECONDS)
    return future.result()


def call_on_loop(loop: asyncio.AbstractEventLoop, function: Callable[[], None]) -> None:
    """Have an event loop call a function, from any thread. A closed loop has no waiter left, and is skipped."""
    with contextlib.suppress(RuntimeError):
        loop.call_soon_threadsafe(function)


class DaemonThreads:
    """At most ``size`` daemon threads, started as needed."""

    def __init__(self, name: str, size: int) -> None:
        self._name = name
        self._size = size
        self._jobs: SimpleQueue[_Job | None] = SimpleQueue()
        self._started = 0
        self._unfinished = 0
        """How many calls are queued or running. Only the event loop changes it."""

    async def run[T](self, call: Callable[[], T]) -> T:
        """Run a call on a thread and return its result. Cancelling does not interrupt a call that has started."""
        while self._started <= self._unfinished and self._started < self._size:
            if try_start(f"{self._name}-{self._started + 1}", self._work):
                self._started += 1
                break
            await asyncio.sleep(START_RETRY)

        future: asyncio.Future[T] = asyncio.get_running_loop().create_future()
        self._unfinished += 1
        self._jobs.put((call, future))
        return await future

    def close(self) -> None:
        """Let the threads exit after their current calls."""
        for _ in range(self._started):
            self._jobs.put(None)

    def _work(self) -> None:
        while (job := self._jobs.get()) is not None:
            self._execute(*job)
            del job  # Without this the last claim or slice would stay in memory while the thread is idle.

    def _execute(self, call: Callable[[], Any], future: asyncio.Future[Any]) -> None:
        try:
            result = None if future.cancelled() else call()
        except BaseException as error:  # noqa: BLE001 - it is raised again where the result is awaited
            call_on_loop(future.get_loop(), partial(self._finish, future, None, error))
        else:
            call_on_loop(future.get_loop(), partial(self._finish, future, result, None))

    def _finish[T](self, future: asyncio.Future[T], result: T, error: BaseException | None) -> None:
        self._unfinished -= 1
        if future.cancelled():
            return
        if error is None:
            future.set_result(result)
        elif isinstance(error, StopIteration):  # A future refuses this one, and its waiter would wait forever.
            future.set_exception(RuntimeError(f"the call raised {error!r}"))
        else:
            future.set_exception(error)
