"""Ordering of shared and exclusive locks."""

import asyncio
from contextlib import AbstractAsyncContextManager

from dragoman.aio.locks import SharedLocks


class LockHolder:
    """Acquires the lock and holds it until released."""

    def __init__(self, lock: AbstractAsyncContextManager[None]) -> None:
        self.inside = asyncio.Event()
        self._leave = asyncio.Event()
        self._task = asyncio.create_task(self._visit(lock))

    async def _visit(self, lock: AbstractAsyncContextManager[None]) -> None:
        async with lock:
            self.inside.set()
            await self._leave.wait()

    async def leave(self) -> None:
        self._leave.set()
        await self._task


async def is_inside(visitor: LockHolder) -> bool:
    for _ in range(20):
        await asyncio.sleep(0)
    return visitor.inside.is_set()


async def test_who_is_alone_for_a_key_holds_back_only_those_of_that_key() -> None:
    locks = SharedLocks()
    recovering = LockHolder(locks.exclusive("dummy"))
    same, other, both = (LockHolder(locks.shared(keys)) for keys in ({"dummy"}, {"macvlan"}, {"macvlan", "dummy"}))

    assert await is_inside(recovering)
    assert [await is_inside(each) for each in (same, other, both)] == [False, True, False]

    await recovering.leave()
    assert [await is_inside(each) for each in (same, other, both)] == [True, True, True]
    for each in (same, other, both):
        await each.leave()


async def test_an_exclusive_holder_waits_for_shared_ones_and_precedes_later_ones() -> None:
    locks = SharedLocks()
    first = LockHolder(locks.shared({"dummy"}))
    assert await is_inside(first)
    alone = LockHolder(locks.exclusive("dummy"))
    assert not await is_inside(alone)
    later = LockHolder(locks.shared({"dummy"}))
    assert not await is_inside(later)

    await first.leave()
    assert await is_inside(alone)
    assert not await is_inside(later)
    await alone.leave()
    await later.leave()
