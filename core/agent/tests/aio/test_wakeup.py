import asyncio

import pytest

from dragoman.aio.wakeup import Wakeup
from tests.fakes.clock import VirtualClock


async def test_a_set_ends_one_wait_and_the_next_one_times_out():
    clock, wakeup = VirtualClock(), Wakeup()
    wakeup.set()
    assert await wakeup.wait(clock, 5)

    waiting = asyncio.create_task(wakeup.wait(clock, 5))
    await clock.advance(4)
    assert not waiting.done()
    await clock.advance(1)
    assert await waiting is False


async def test_the_timeout_of_an_earlier_wait_does_not_end_a_later_one():
    clock, wakeup = VirtualClock(), Wakeup()
    first = asyncio.create_task(wakeup.wait(clock, 5))
    await clock.advance(1)
    wakeup.set()
    assert await first

    second = asyncio.create_task(wakeup.wait(clock))
    await clock.advance(60)
    assert not second.done()
    wakeup.set()
    assert await second


@pytest.mark.parametrize(("burst", "ends_after"), [(1, 2), (4, 6), (30, 10)])
async def test_a_burst_ends_with_a_quiet_period_or_after_the_longest_wait(burst, ends_after):
    clock, wakeup = VirtualClock(), Wakeup()
    waiting = asyncio.create_task(wakeup.wait_for_burst(clock, quiet=2, longest=10))
    for second in range(ends_after):
        assert not waiting.done()
        if second < burst:
            wakeup.set()
        await clock.advance(1)
    assert waiting.done()
