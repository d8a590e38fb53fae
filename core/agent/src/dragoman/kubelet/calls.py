"""Run the kubelet's calls to completion, even if their RPC is cancelled."""

import asyncio
import itertools
from collections.abc import Awaitable, Callable

from loguru import logger

from dragoman.aio.clock import Clock


class Calls:
    """Runs calls, each with a request id in the log context.

    The kubelet times out after 45 s and retries much later. Interrupted work would have to be undone, so it continues,
    and the retry finds it done.
    """

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._numbers = itertools.count(1)
        self._running: set[asyncio.Task[object]] = set()

    async def run[Answer](self, what: str, about: str, work: Callable[[], Awaitable[Answer]]) -> Answer:
        """Run the work in a task of its own and wait for it; ``what`` and ``about`` are for the log."""
        task = asyncio.create_task(self._traced(f"{what}-{next(self._numbers)}", about, work))
        self._running.add(task)
        task.add_done_callback(self._running.discard)
        return await asyncio.shield(task)

    async def drain(self, seconds: float) -> int:
        """Wait for the running calls, at most ``seconds``; return how many are still running."""
        running = tuple(self._running)
        if not running:
            return 0
        _, pending = await asyncio.wait(running, timeout=seconds)
        return len(pending)

    async def _traced[Answer](self, request: str, about: str, work: Callable[[], Awaitable[Answer]]) -> Answer:
        """Run the work, and log its start and duration under the id ``request``."""
        with logger.contextualize(request=request):
            begin = self._clock.monotonic()
            logger.info("call {} begins: {}", request, about)
            try:
                return await work()
            finally:
                logger.info("call {} ends after {:.3f} s", request, self._clock.monotonic() - begin)
