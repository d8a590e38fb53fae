"""Timeouts for slow peers and credential plugins, with a notice to the waiting user."""

import asyncio
import threading
from collections.abc import Awaitable, Callable
from concurrent.futures import Future
from dataclasses import dataclass
from typing import Final

from dragoman.aio.processes import kill_descendants


@dataclass(frozen=True, slots=True, kw_only=True)
class WaitPolicy:
    """How long to wait for something slow, and how to tell the user about the wait."""

    timeout: float = 60.0
    """Seconds for each request."""
    notify_after: float = 5.0
    """Seconds after which a wait counts as slow."""
    notify: Callable[[str], None] = lambda _: None
    """Gets a description of a slow wait."""

    async def wait[T](self, what: str, work: Awaitable[T]) -> T:
        """Await work that has its own timeout, and notify if it is slow."""
        timer = asyncio.get_running_loop().call_later(self.notify_after, self.notify, what)
        try:
            return await work
        finally:
            timer.cancel()

    async def run_blocking[T](self, what: str, work: Callable[[], T]) -> T:
        """Run blocking work on a thread. On ``TimeoutError`` or cancellation, kill the processes that it started."""
        future: Future[T] = Future()
        future.set_running_or_notify_cancel()  # so that cancelling the waiter does not cancel it
        thread = threading.Thread(target=_settle, args=(work, future), name="credentials", daemon=True)
        thread.start()
        try:
            async with asyncio.timeout(self.timeout):
                return await self.wait(what, asyncio.wrap_future(future))
        finally:
            # Also on Ctrl-C: a credential plugin that waits for input would never exit.
            if not future.done() and thread.native_id is not None:
                kill_descendants(thread.native_id)


DEFAULT_WAIT: Final = WaitPolicy()


def _settle[T](work: Callable[[], T], future: Future[T]) -> None:
    try:
        future.set_result(work())
    except BaseException as error:  # noqa: BLE001 - it is raised again where the result is waited for
        future.set_exception(error)
