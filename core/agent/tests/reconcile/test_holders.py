"""A prepare whose device an earlier allocation still holds, as after a deletion without a grace period."""

import asyncio
from dataclasses import replace

import pytest

from dragoman_hookspecs import Device, Inventory, LinkSource
from tests.fakes.hooks import FakeManager
from tests.fakes.node import opaque

from .cardworld import Card
from .sandboxworld import BUDGET, prepared, run

LOSSES = {
    "deleted": lambda node, claim: node.source.delete(claim.ref),
    "deallocated": lambda node, claim: node.source.put(replace(claim, results=None, reserved_for=())),
    "recreated": lambda node, claim: node.source.put(replace(claim, uid="other", results=None)),
    "allocated another device": lambda node, claim: node.claim(claim.name, "elsewhere", pods=("next",)),
}


@pytest.fixture
def node(node_of):
    return node_of(Card().manager)


async def running(node, device, **changes):
    await node.sandboxes.synchronize([])
    claim = await prepared(node, "a", device, **changes)
    sandbox = node.sandbox(claim)
    await run(node, sandbox)
    return claim, sandbox


def holders(node):
    return [row.claim.name for row in node.ledger.allocations()]


@pytest.mark.parametrize("device", ["vf0", "vfio0", "queue0"])
@pytest.mark.parametrize("loss", LOSSES)
async def test_the_successor_gets_the_device_once_the_pod_has_ended_without_any_unprepare(node, loss, device):
    claim, sandbox = await running(node, device)
    LOSSES[loss](node, claim)
    coming = asyncio.create_task(node.prepare(node.claim("b", device)))
    reads = node.source.reads
    await node.clock.advance(30)
    assert (coming.done(), node.hooks.called("detach_device"), node.hooks.called("free_device")) == (False, [], [])
    assert node.source.reads - reads == 2, "its own claim and the holder's"

    await node.sandboxes.stop_sandbox(sandbox, BUDGET)
    await node.clock.advance(1)
    assert (coming.result().error, holders(node)) == ("", ["b"])


@pytest.mark.parametrize("device", ["vf0", "vfio0"])
async def test_a_pod_that_does_not_end_keeps_its_device_and_is_named(node, device):
    claim, _ = await running(node, device)
    node.source.delete(claim.ref)
    coming = asyncio.create_task(node.prepare(node.claim("b", device)))
    await node.clock.advance(44)
    assert "pod default/a-pod has not ended" in coming.result().error
    assert (holders(node), node.hooks.called("free_device")) == (["a"], [])


async def test_nothing_is_freed_until_the_holders_claim_can_be_read(node):
    claim, sandbox = await running(node, "vf0")
    node.source.delete(claim.ref)
    coming = asyncio.create_task(node.prepare(node.claim("b", "vf0")))
    await node.clock.advance(1)
    node.source.away = True
    await node.sandboxes.stop_sandbox(sandbox, BUDGET)
    await node.clock.advance(20)
    assert (coming.done(), holders(node)) == (False, ["a"])

    node.source.away = False
    await node.clock.advance(3)
    assert (coming.result().error, holders(node)) == ("", ["b"])


async def test_nothing_is_freed_until_the_ledger_is_checked(node):
    node.source.delete((await prepared(node, "a", "vf0")).ref)
    node.agent.is_done = lambda: False
    coming = asyncio.create_task(node.prepare(node.claim("b", "vf0")))
    await node.clock.advance(44)
    assert "still held by claim default/a" in coming.result().error


@pytest.mark.parametrize("claim_name", ["a", "b"], ids=["the same claim", "another claim"])
async def test_device_nodes_stay_until_the_runtime_has_listed_its_sandboxes(node, claim_name):
    await running(node, "vfio0")
    node = node.restart()
    await node.recover()
    node.claim("a", "vfio1", pods=("next",))
    coming = asyncio.create_task(node.prepare(node.claim(claim_name, "vfio0", pods=("next",), config=(opaque({}),))))
    await node.clock.advance(20)
    assert node.hooks.called("free_device") == []

    await node.sandboxes.synchronize([])
    await node.clock.advance(1)
    assert (coming.result().error, node.hooks.called("free_device")) == ("", ["vfio0"])


async def test_device_nodes_stay_while_a_pod_runs_that_the_api_server_no_longer_shows(node):
    claim = await prepared(node, "a", "vfio0", pod_claim_name=None)
    heir = replace(node.sandbox(claim, "heir"), has_containers=True)
    node.source.pods["a-heir"] = None
    node.source.delete(claim.ref)
    await node.sandboxes.synchronize([heir])
    coming = asyncio.create_task(node.prepare(node.claim("b", "vfio0")))
    await node.clock.advance(20)
    assert holders(node) == ["a"]

    await node.sandboxes.stop_sandbox(heir, BUDGET)
    await node.clock.advance(1)
    assert coming.result().error == ""


async def test_a_nic_waits_for_the_link_of_a_deleted_claim_that_is_built_on_it(node_of):
    child = Device(name="mv0", identity="tag:mv0", depends_on=("eth1",))
    nic = Device(name="nic", identity="mac:02:00:00:00:00:01", link="eth1", link_source=LinkSource.HOST)
    node = node_of(FakeManager(inventory=Inventory(devices=(child, nic))))
    claim, sandbox = await running(node, "mv0")
    assert "mv0" in (await node.prepare(node.claim("b", "nic"))).error

    node.source.delete(claim.ref)
    coming = asyncio.create_task(node.prepare(node.claim("b", "nic")))
    await node.clock.advance(5)
    await node.sandboxes.stop_sandbox(sandbox, BUDGET)
    await node.clock.advance(1)
    assert (coming.result().error, holders(node)) == ("", ["b"])
