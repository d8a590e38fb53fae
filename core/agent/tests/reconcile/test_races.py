"""Concurrent operations do not act on state that they read before waiting."""

import asyncio

import pytest

from dragoman.model.allocations.states import AllocationState
from dragoman.reconcile.periodic.sweep import Sweeper
from dragoman.reconcile.worker import LAST_RETRY
from dragoman_hookspecs import DeviceError
from tests.fakes.node import FakeNode

from .sandboxworld import BUDGET, prepared, run


async def half_freed(node: FakeNode) -> None:
    """Leave the claim ``a`` on its way out."""
    claim = await prepared(node)
    node.hooks.fail("free_device", DeviceError("busy"))
    assert await node.unprepare(claim) != ""


async def test_a_sweep_that_met_a_failed_free_does_not_free_what_was_prepared_meanwhile(node: FakeNode) -> None:
    await half_freed(node)
    claim = await node.source.read(node.ledger.allocations()[0].claim)
    hold = node.hooks.hold("free_device")
    preparing = asyncio.create_task(node.prepare(claim))
    await node.clock.settle()
    sweeper = Sweeper(node.context, node.engine.workers, grace=300)
    sweeping = asyncio.create_task(sweeper.sweep())
    await node.clock.settle()
    hold.set()
    assert (await preparing).error == ""
    await sweeping
    assert [row.state for row in node.ledger.allocations()] == [AllocationState.PREPARED]


async def test_a_sweep_of_a_claim_that_is_gone_does_not_free_it_when_it_came_back_meanwhile(node: FakeNode) -> None:
    claim = await prepared(node)
    sweeper = Sweeper(node.context, node.engine.workers, grace=0)
    node.source.delete(claim.ref)
    async with node.context.managers.exclusive("dummy"):
        sweeping = asyncio.create_task(sweeper.sweep())
        await node.clock.settle()
        asked = asyncio.create_task(node.unprepare(claim))
        await node.clock.settle()
    # The kubelet's own word counts, whatever the sweep finds.
    assert await asked == ""
    await sweeping
    assert not any((await node.left()).values())


@pytest.mark.parametrize("hook", ["container_edits", "write_metadata"])
async def test_files_of_a_claim_that_is_unprepared_while_they_are_written_do_not_stay(
    node: FakeNode, hook: str
) -> None:
    claim = await prepared(node)
    hold = node.hooks.hold(hook)
    attaching = asyncio.create_task(run(node, node.sandbox(claim)))
    await node.clock.settle()
    assert len(node.hooks.attached) == 1
    unpreparing = asyncio.create_task(node.unprepare(claim))
    await node.clock.settle()
    hold.set()
    await attaching
    assert await unpreparing == ""
    left = await node.left()
    assert not any(left.values()), left


async def test_recovery_waits_for_a_prepare_whose_caller_has_gone(node: FakeNode) -> None:
    claim = node.claim("a", "dummy0", "dummy1")
    hold = node.hooks.hold("setup_device")
    preparing = asyncio.create_task(node.prepare(claim))
    await node.clock.settle()
    recovering = asyncio.create_task(node.recover())
    await node.clock.settle()
    hold.set()
    assert (await preparing).error == ""
    await recovering
    assert await node.unprepare(claim) == ""
    left = await node.left()
    assert not any(left.values()), left


async def test_a_prepare_that_waited_for_recovery_takes_the_claim_as_recovery_left_it(node: FakeNode) -> None:
    await half_freed(node)
    claim = await node.source.read(node.ledger.allocations()[0].claim)
    hold = node.hooks.hold("free_device")
    recovering = asyncio.create_task(node.recover())
    await node.clock.settle()
    preparing = asyncio.create_task(node.prepare(claim))
    await node.clock.settle()
    hold.set()
    await recovering
    assert (await preparing).error == ""
    assert [row.state for row in node.ledger.allocations()] == [AllocationState.PREPARED]


async def test_a_claim_that_was_unprepared_while_the_api_server_is_down_is_not_answered_as_prepared(
    node: FakeNode,
) -> None:
    claim = await prepared(node)
    node.source.away = True
    async with node.context.managers.exclusive("dummy"):
        unpreparing = asyncio.create_task(node.unprepare(claim))
        await node.clock.settle()
        preparing = asyncio.create_task(node.prepare(claim))
        await node.clock.settle()
    assert await unpreparing == ""
    assert "claim default/a was unprepared meanwhile" in (await preparing).error


async def test_an_internal_error_in_a_detach_does_not_end_the_attempts(node: FakeNode) -> None:
    claim = await prepared(node)
    sandbox = node.sandbox(claim)
    await run(node, sandbox)
    node.hooks.fail("detach_device", OSError(24, "Too many open files"))
    stop = asyncio.create_task(node.sandboxes.stop_sandbox(sandbox, BUDGET))
    await node.clock.advance(BUDGET)
    await stop
    assert node.hooks.attached == {}


async def test_repeated_stop_events_share_one_detach_retry_loop(node: FakeNode) -> None:
    claim = await prepared(node)
    sandbox = node.sandbox(claim)
    await run(node, sandbox)
    node.hooks.fail("detach_device", DeviceError("busy"), times=1000)
    for _ in range(4):
        stop = asyncio.create_task(node.sandboxes.stop_sandbox(sandbox, BUDGET))
        await node.clock.advance(BUDGET)
        await stop
        await node.sandboxes.synchronize([])
    await node.clock.advance(60)
    before = len(node.hooks.called("detach_device"))
    await node.clock.advance(100)
    assert len(node.hooks.called("detach_device")) - before == 100 / LAST_RETRY
    await node.engine.drain()
