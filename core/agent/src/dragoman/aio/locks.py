"""Synchronisation that asyncio lacks: a broadcast event, a readers-writer lock, and locks by key."""

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator, Iterable
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager

from dragoman.aio.clock import Clock, wait_for


class Changes:
    """An event that wakes all current waiters. Unlike ``asyncio.Condition``, synchronous code can notify it."""

    def __init__(self) -> None:
        self._event = asyncio.Event()

    def notify(self) -> None:
        """Wake everyone who is waiting now."""
        event, self._event = self._event, asyncio.Event()
        event.set()

    async def next(self) -> None:
        """Wait for the next ``notify``."""
        await self._event.wait()

    async def wait(self, clock: Clock, seconds: float) -> bool:
        """Wait for the next ``notify``. Return False on timeout."""
        try:
            return await wait_for(clock, seconds, self._event.wait())
        except TimeoutError:
            return False


class KeyedLocks:
    """A mutex for each of a small set of keys."""

    def __init__(self) -> None:
        self._locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)

    def hold_all(self, keys: Iterable[str]) -> AbstractAsyncContextManager[None]:
        """Hold the locks of these keys. They are acquired in sorted order, which prevents deadlocks."""
        return _enter_all(self._locks[key] for key in sorted(set(keys)))


class SharedLock:
    """A readers-writer lock that prefers writers. It is not reentrant."""

    def __init__(self) -> None:
        self._readers = 0
        self._writers = 0
        """How many writers hold the lock or wait for it."""
        self._write_lock = asyncio.Lock()
        self._released = Changes()

    @asynccontextmanager
    async def shared(self) -> AsyncIterator[None]:
        """Hold it as a reader."""
        while self._writers:
            await self._released.next()
        self._readers += 1
        try:
            yield
        finally:
            self._readers -= 1
            self._released.notify()

    @asynccontextmanager
    async def exclusive(self) -> AsyncIterator[None]:
        """Hold it as the writer."""
        self._writers += 1
        try:
            async with self._write_lock:
                while self._readers:
                    await self._released.next()
                yield
        finally:
            self._writers -= 1
            self._released.notify()


class SharedLocks:
    """A ``SharedLock`` for each of a small set of keys."""

    def __init__(self) -> None:
        self._locks: defaultdict[str, SharedLock] = defaultdict(SharedLock)

    def shared(self, keys: Iterable[str]) -> AbstractAsyncContextManager[None]:
        """Hold the locks of these keys as a reader, acquired in sorted order."""
        return _enter_all(self._locks[key].shared() for key in sorted(set(keys)))

    def exclusive(self, key: str) -> AbstractAsyncContextManager[None]:
        """Hold the lock of one key as the writer."""
        return self._locks[key].exclusive()


@asynccontextmanager
async def _enter_all(locks: Iterable[AbstractAsyncContextManager[None]]) -> AsyncIterator[None]:
    async with AsyncExitStack() as stack:
        for lock in locks:
            await stack.enter_async_context(lock)
        yield
