import asyncio
import threading
from contextlib import closing

import pytest

from dragoman.aio.threads import DaemonThreads


async def test_calls_in_turn_share_a_thread_and_concurrent_ones_get_their_own():
    with closing(DaemonThreads("test", 3)) as threads:
        assert len({await threads.run(threading.get_ident) for _ in range(5)}) == 1
        together = threading.Barrier(3, timeout=30)
        assert sorted(await asyncio.gather(*(threads.run(together.wait) for _ in range(3)))) == [0, 1, 2]


async def test_an_error_is_raised_in_the_caller():
    with closing(DaemonThreads("test", 1)) as threads, pytest.raises(KeyError, match="missing"):
        await threads.run(lambda: {}["missing"])


async def test_a_call_that_is_cancelled_in_the_queue_never_runs():
    release, ran = threading.Event(), []
    with closing(DaemonThreads("test", 1)) as threads:
        first = asyncio.create_task(threads.run(release.wait))
        queued = asyncio.create_task(threads.run(lambda: ran.append("queued")))
        await asyncio.sleep(0)
        queued.cancel()
        release.set()
        await first
        await threads.run(lambda: ran.append("later"))
    assert ran == ["later"]


async def test_a_call_that_raises_stop_iteration_does_not_leave_its_caller_waiting():
    with closing(DaemonThreads("test", 1)) as threads, pytest.raises(RuntimeError, match="StopIteration"):
        await asyncio.wait_for(threads.run(lambda: next(iter(()))), 10)
