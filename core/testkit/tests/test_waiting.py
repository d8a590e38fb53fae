"""``until`` and ``eventually`` return what they waited for, and say what did not happen."""

import asyncio

import pytest

from dragoman_testkit.waiting import eventually, until


def test_until_returns_the_first_true_result():
    assert until(iter([None, [], "pod", "later"]).__next__, pause=0) == "pod"


def test_until_names_what_did_not_happen():
    with pytest.raises(AssertionError, match=r"not within 0\.01 s: the pod runs"):
        until(lambda: False, "the pod runs", limit=0.01)


async def test_eventually_takes_a_function_or_a_coroutine_function():
    results = iter([None, "first", None, "second"])

    assert await eventually(lambda: next(results), pause=0) == "first"
    assert await eventually(lambda: asyncio.sleep(0, next(results)), pause=0) == "second"


async def test_eventually_ends_a_condition_that_hangs():
    with pytest.raises(AssertionError, match=r"not within 0\.01 s: an answer"):
        await eventually(asyncio.Event().wait, "an answer", limit=0.01)


async def test_eventually_does_not_take_a_conditions_timeout_for_its_own():
    with pytest.raises(TimeoutError):
        await eventually(lambda: asyncio.wait_for(asyncio.Event().wait(), 0))
