import asyncio
import itertools

from dragoman.aio.shared_reader import SharedReader


async def test_callers_that_arrive_during_a_reading_share_the_next_one():
    numbers = itertools.count(1)
    reader = SharedReader(lambda: asyncio.sleep(0, next(numbers)))
    assert await asyncio.gather(*(reader.read() for _ in range(4))) == [1, 2, 2, 2]
    assert await reader.read() == 3
