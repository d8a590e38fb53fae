"""Background tasks restart after errors and stop on request."""

import asyncio

import pytest

from dragoman.aio.tasks import Background, run_until
from tests.fakes.clock import VirtualClock


class FlakyWork:
    """Fails a number of times, then runs until it is cancelled."""

    def __init__(self, failures: int) -> None:
        self.began = 0
        self.cancelled = False
        self._failures = failures

    async def run(self) -> None:
        self.began += 1
        if self.began <= self._failures:
            raise ZeroDivisionError("a fault of the program")
        try:
            await asyncio.Event().wait()
        except asyncio.CancelledError:
            self.cancelled = True
            raise


async def test_work_that_fails_begins_again_until_it_holds() -> None:
    clock, work = VirtualClock(), FlakyWork(failures=3)
    background = Background(clock)
    background.start(work.run)
    await clock.settle()
    assert work.began == 1
    await clock.advance(1 + 2 + 4)
    assert work.began == 4
    await background.stop()
    assert work.cancelled


async def test_failing_work_backs_off_to_one_minute_and_can_be_stopped() -> None:
    clock, work = VirtualClock(), FlakyWork(failures=1000)
    background = Background(clock)
    background.start(work.run)
    await clock.advance(3600)
    before = work.began
    await clock.advance(10 * 60)
    assert work.began - before == 10
    await background.stop()
    await clock.advance(3600)
    assert work.began - before == 10


async def test_finished_work_is_not_restarted_and_other_work_continues() -> None:
    clock, work, done = VirtualClock(), FlakyWork(failures=0), []

    async def short() -> None:
        done.append("short")

    background = Background(clock)
    background.start(short, work.run)
    await clock.advance(600)
    assert (done, work.began, work.cancelled) == (["short"], 1, False)
    await background.stop()
    assert work.cancelled


async def test_work_that_is_stopped_before_its_end_is_cancelled_and_what_it_raises_is_raised() -> None:
    stopped, ended = asyncio.Event(), asyncio.Event()

    async def wait() -> None:
        try:
            stopped.set()
            await asyncio.Event().wait()
        finally:
            ended.set()

    async def fail() -> None:
        raise RuntimeError("no access")

    async def succeed() -> None:
        pass

    assert await run_until(asyncio.Event(), succeed())
    with pytest.raises(RuntimeError, match="no access"):
        await run_until(asyncio.Event(), fail())
    assert not await run_until(stopped, wait())
    assert ended.is_set()
