"""Background tasks and their cancellation."""

import asyncio
from collections.abc import Callable, Coroutine
from typing import Any

from loguru import logger

from dragoman.aio.backoff import Backoff
from dragoman.aio.clock import Clock

type Work = Callable[[], Coroutine[Any, Any, None]]


async def cancel_and_wait(*tasks: asyncio.Future[Any]) -> None:
    """Cancel tasks and wait until they have finished, ignoring their errors."""
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)


async def run_until(stopped: asyncio.Event, work: Coroutine[Any, Any, None]) -> bool:
    """Run work until it finishes (return True) or ``stopped`` is set (cancel it and return False)."""
    working, stopping = asyncio.create_task(work), asyncio.create_task(stopped.wait())
    try:
        await asyncio.wait({working, stopping}, return_when=asyncio.FIRST_COMPLETED)
        if working.done():
            working.result()
        return working.done()
    finally:
        await cancel_and_wait(working, stopping)


class Background:
    """Long-running tasks that are restarted with backoff if they raise."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._tasks: set[asyncio.Task[None]] = set()

    def start(self, *works: Work) -> None:
        """Start a task for each function."""
        for work in works:
            task = asyncio.create_task(self._supervise(work))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    async def stop(self) -> None:
        """Cancel all tasks and wait for them."""
        await cancel_and_wait(*self._tasks)

    async def _supervise(self, work: Work) -> None:
        backoff = Backoff()
        while True:
            began = self._clock.monotonic()
            try:
                return await work()
            except Exception as error:  # noqa: BLE001 - whatever it is, the work has to go on
                pause = backoff.next(ran_for=self._clock.monotonic() - began)
                with_traceback = logger.opt(exception=error)
                with_traceback.critical("a background task failed and restarts in {:g} s: {}", pause, error)
            await self._clock.sleep(pause)
