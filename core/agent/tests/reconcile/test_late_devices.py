"""A device attached after the runtime's deadline is reported to the kubelet, so that it retries the pod."""

import asyncio
from collections import defaultdict

from dragoman.aio.clock import finished
from dragoman.model.claims.sandboxes import Sandbox
from dragoman_hookspecs import DeviceError
from tests.fakes.node import FakeNode

BUDGET = 1.5


async def prepared(node: FakeNode, *devices: str) -> Sandbox:
    claim = node.claim("a", *(devices or ("dummy0",)))
    assert (await node.prepare(claim)).error == ""
    return node.sandbox(claim)


async def run(node: FakeNode, sandbox: Sandbox) -> None:
    await node.sandboxes.run_sandbox(sandbox, BUDGET)
    await node.clock.settle()


async def test_a_device_attached_in_time_is_not_reported(node: FakeNode) -> None:
    await run(node, await prepared(node))
    assert len(await node.guards()) == 1
    assert node.late == []


async def test_only_a_device_attached_by_a_retry_is_reported(node: FakeNode) -> None:
    sandbox = await prepared(node, "dummy0", "dummy1")
    node.hooks.fail("attach_device", DeviceError("busy"), device="dummy1", times=2)
    await run(node, sandbox)
    assert node.late == []
    await node.clock.advance(10)
    assert len(await node.guards()) == 2
    assert node.late == ["dummy1"]


async def test_a_device_attached_too_slowly_for_the_runtime_is_reported(node: FakeNode) -> None:
    sandbox = await prepared(node)
    hold = node.hooks.hold("attach_device")
    call = asyncio.create_task(node.sandboxes.run_sandbox(sandbox, BUDGET))
    await node.clock.settle()
    await node.clock.advance(BUDGET)
    await call
    hold.set()
    await node.clock.settle()
    assert node.late == ["dummy0"]


async def test_a_device_missing_from_a_running_sandbox_is_reported(node: FakeNode) -> None:
    sandbox = await prepared(node)
    await node.sandboxes.synchronize([sandbox])
    await node.clock.settle()
    assert node.late == ["dummy0"]


async def test_a_device_attached_after_the_runtime_disconnected_is_reported(node: FakeNode) -> None:
    sandbox = await prepared(node)
    hold = node.hooks.hold("attach_device")
    call = asyncio.create_task(node.sandboxes.run_sandbox(sandbox, BUDGET))
    await node.clock.settle()
    await node.sandboxes.synchronize([sandbox])
    hold.set()
    await call
    await node.clock.settle()
    assert node.late == ["dummy0"]


def delay_reports(node):
    """Return a future for each pod's name, which ends its report."""
    reports = defaultdict(asyncio.get_running_loop().create_future)

    async def container_blockers(sandbox, seconds):
        return [] if await finished(node.clock, seconds, reports[sandbox.pod_name]) else ["its networks to be reported"]

    node.agent.container_blockers = container_blockers
    return reports


async def test_the_runtime_waits_only_briefly_for_a_report_and_the_guards_wait_for_the_rest(node: FakeNode) -> None:
    reports = delay_reports(node)
    call = asyncio.create_task(node.sandboxes.run_sandbox(await prepared(node, "dummy0", "dummy1"), BUDGET))
    await node.clock.advance(0.2)
    assert not call.done()
    await node.clock.advance(0.1)
    assert call.done()
    assert not await node.guards()
    reports["a-pod"].set_result(None)
    await node.clock.settle()
    assert len(await node.guards()) == 2
    assert sorted(node.late) == ["dummy0", "dummy1"]


async def test_after_a_slow_report_the_runtime_waits_for_none_until_one_was_quick(node: FakeNode) -> None:
    reports = delay_reports(node)

    async def start(name, device):
        claim = node.claim(name, device)
        assert (await node.prepare(claim)).error == ""
        call = asyncio.create_task(node.sandboxes.run_sandbox(node.sandbox(claim), BUDGET))
        await node.clock.advance(0.1)
        return call

    await start("slow", "dummy0")
    await node.clock.advance(0.2)
    reports["slow-pod"].set_result(None)
    await node.clock.settle()
    assert (await start("quick", "dummy1")).done()
    assert len(await node.guards()) == 1
    reports["quick-pod"].set_result(None)
    await node.clock.settle()
    third = await start("third", "dummy2")
    assert not third.done()
    reports["third-pod"].set_result(None)
    await third
    await node.clock.settle()
    assert len(await node.guards()) == 3
