"""Group commit: all claims that wait for their ledger writes to become durable at the same time share one fsync."""

import asyncio
from collections.abc import Callable

from dragoman.aio.threads import DaemonThreads


class GroupCommit:
    """Counts writes, and calls ``sync`` for those that are not durable yet.

    ``sync`` runs on one of the ``threads``. If ``threads`` is None, ``sync`` blocks the event loop, as tests in virtual
    time require.
    """

    def __init__(self, sync: Callable[[], None], threads: DaemonThreads | None) -> None:
        self._sync = sync
        self._threads = threads
        self._lock = asyncio.Lock()
        self._written = self._synced = 0

    @property
    def pending(self) -> bool:
        """Whether a write is not durable yet."""
        return self._synced < self._written

    def written(self) -> None:
        """Count a write."""
        self._written += 1

    async def flush(self) -> None:
        """Return when all writes so far are durable. A sync covers only those from before its start."""
        needed = self._written
        if self._synced >= needed:
            return

        await asyncio.sleep(0)  # lets the other runnable claims write first
        async with self._lock:
            if self._synced < needed:
                covered = self._written
                if self._threads:
                    await self._threads.run(self._sync)
                else:
                    self._sync()
                self._synced = covered
