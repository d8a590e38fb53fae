"""Claim status follows the claim's sandboxes."""

import asyncio

from dragoman.reconcile.shared.status_queue import UNATTACHED_DELAY, WRITE_DELAY
from tests.fakes.node import FakeNode

from .sandboxworld import BUDGET, prepared, run


async def test_a_pod_that_starts_within_seconds_takes_one_status_for_prepared_and_attached(node: FakeNode) -> None:
    reporting = asyncio.create_task(node.status_queue.run())
    claim = await prepared(node)
    await node.clock.advance(4)
    await run(node, node.sandbox(claim))
    await node.clock.advance(WRITE_DELAY)
    (status,) = node.status.writes
    assert [(c.type, c.status) for c in status.devices[0].conditions] == [("Ready", "True"), ("NetworkReady", "True")]
    reporting.cancel()


async def test_status_reports_prepared_then_attached_then_returned(node: FakeNode) -> None:
    reporting = asyncio.create_task(node.status_queue.run())
    claim = await prepared(node)
    await node.clock.advance(UNATTACHED_DELAY)
    sandbox = node.sandbox(claim)
    await run(node, sandbox)
    await node.clock.advance(WRITE_DELAY)
    await node.sandboxes.stop_sandbox(sandbox, BUDGET)
    await node.clock.advance(30)
    seen = [
        [(c.type, c.status, c.reason) for c in status.devices[0].conditions if c.type == "NetworkReady"]
        for status in node.status.writes
    ]
    assert seen == [
        [("NetworkReady", "False", "NotAttached")],
        [("NetworkReady", "True", "Attached")],
        [("NetworkReady", "False", "NotAttached")],
    ]
    reporting.cancel()


async def test_nothing_is_written_on_the_way_out(node: FakeNode) -> None:
    reporting = asyncio.create_task(node.status_queue.run())
    claim = await prepared(node)
    sandbox = node.sandbox(claim)
    await run(node, sandbox)
    await node.clock.advance(WRITE_DELAY)
    before, reads = len(node.status.writes), node.source.reads
    await node.sandboxes.stop_sandbox(sandbox, BUDGET)
    await node.unprepare(claim)
    await node.clock.advance(60)
    assert (len(node.status.writes), node.source.reads) == (before, reads)
    assert node.status_queue.pending == 0
    reporting.cancel()
