"""The kubelet does not wait for a prepare of a deleted pod before it unprepares the claim."""

import asyncio

from dragoman_hookspecs import DeviceError


async def test_a_failure_after_the_unprepare_is_not_recorded_but_that_of_a_later_prepare_is(node):
    entered, unprepared = asyncio.Event(), asyncio.Event()

    async def refuse(_claim):
        entered.set()
        await unprepared.wait()
        raise DeviceError("refused")

    node.agent.before_prepare = refuse
    claim = node.claim("a", "dummy0")
    preparing = asyncio.create_task(node.prepare(claim))
    await entered.wait()
    assert await node.unprepare(claim) == ""
    unprepared.set()
    assert ("refused" in (await preparing).error, node.claims.failed.recent()) == (True, {})

    await node.prepare(claim)
    assert list(node.claims.failed.recent()) == [claim.uid]
