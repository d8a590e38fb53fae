import asyncio
import contextlib

from dragoman.aio.work_queue import WorkQueue
from tests.fakes.clock import VirtualClock


class Work:
    """Each attempt takes ``seconds``; keys that start with "bad" fail, and "bug" raises."""

    def __init__(self, seconds=0.0, workers=2):
        self.clock, self.seconds, self.begun = VirtualClock(), seconds, []
        self.start = self.clock.monotonic()
        self.queue = WorkQueue(self._attempt, self.clock, workers=workers)

    async def _attempt(self, key):
        self.begun.append((key, round(self.clock.monotonic() - self.start, 3)))
        if self.seconds:
            await self.clock.sleep(self.seconds)
        if key == "bug":
            raise RuntimeError(key)
        return not key.startswith("bad")

    async def run(self, seconds):
        task = asyncio.create_task(self.queue.run())
        await self.clock.advance(seconds)
        task.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await task


async def test_the_backoff_of_a_key_doubles_up_to_a_minute():
    work = Work()
    work.queue.add("bad")
    await work.run(200)
    assert [time for _, time in work.begun] == [0, 1, 3, 7, 15, 31, 63, 123, 183]


async def test_many_failing_keys_are_retried_once_a_second_in_all():
    work = Work()
    for number in range(20):
        work.queue.add(f"bad{number}")
    await work.run(30.5)
    assert len(work.begun) == 20 + 30


async def test_no_more_than_the_workers_run_at_once():
    work = Work(seconds=5)
    for key in "abc":
        work.queue.add(key)
    await work.run(20)
    assert work.begun == [("a", 0), ("b", 0), ("c", 5)]


async def test_a_key_that_is_added_during_its_attempt_runs_again_afterwards():
    work = Work(seconds=5)
    work.queue.add("a")
    task = asyncio.create_task(work.queue.drain())
    await work.clock.advance(1)
    work.queue.add("a")
    await work.clock.advance(20)
    assert (work.begun, task.done()) == ([("a", 0), ("a", 5)], True)


async def test_an_interrupted_attempt_is_repeated_by_the_next_run():
    work = Work(seconds=5)
    work.queue.add("a")
    await work.run(1)
    await work.run(20)
    assert work.begun == [("a", 0), ("a", 1)]


async def test_a_bug_drops_its_key_and_frees_the_worker():
    work = Work(workers=1)
    for key in ("bug", "a"):
        work.queue.add(key)
    await work.run(100)
    assert work.begun == [("bug", 0), ("a", 0)]
