"""A Network's NIC keeps its pod's containers waiting until it has its carrier back, and no other pod."""

import asyncio
from dataclasses import replace

import pytest

from dragoman.reconcile.decide import Goal
from dragoman_hookspecs import AllocatedNetwork, Device, Inventory
from tests.fakes.hooks import FakeManager

from .sandboxworld import BUDGET

NICS = ("eth1", "eth2")


@pytest.fixture
def node(node_of):
    attributes = {"entry": "network-lan-0123456789"}
    nics = tuple(Device(name=name, identity=f"pci:{name}", link=name, attributes=attributes) for name in NICS)
    return node_of(FakeManager(inventory=Inventory(devices=nics)))


async def start(node, *nics, is_network=True):
    """Run a sandbox whose links have no carrier in the pod. The runtime must get its answer without any delay."""
    claim = node.claim("a", *nics)
    record = AllocatedNetwork(name="lan") if is_network else None
    results = tuple(
        replace(result, device_class="lan" if record else "", network_record=record) for result in claim.results
    )
    node.source.put(claim := replace(claim, results=results))
    assert (await node.prepare(claim)).error == ""

    sandbox = node.sandbox(claim)
    node.links.without_carrier |= {(sandbox.netns_path, nic) for nic in nics}
    call = asyncio.create_task(node.sandboxes.run_sandbox(sandbox, BUDGET))
    await node.clock.settle()
    assert call.done()
    return sandbox


def open_guards(node):
    observer = node.engine.workers[node.ledger.allocations()[0].claim.uid].observer
    return [device.key.device for device in observer.observe(Goal.KEEP, None).devices if device.guard_open]


async def test_containers_start_as_soon_as_the_carrier_is_back(node):
    await start(node, "eth1")
    await node.clock.advance(3)
    assert open_guards(node) == []

    node.links.without_carrier.clear()
    await node.clock.advance(0.1)
    assert open_guards(node) == ["eth1"]


async def test_all_links_of_a_pod_together_wait_for_8_seconds(node):
    await start(node, *NICS)
    await node.clock.advance(7.8)
    assert open_guards(node) == []
    await node.clock.advance(0.4)
    assert open_guards(node) == ["eth1", "eth2"]


async def test_a_link_that_had_no_carrier_is_not_awaited(node):
    node.links.without_carrier.add((None, "eth1"))
    await start(node, "eth1")
    assert open_guards(node) == ["eth1"]


async def test_the_link_of_a_hand_written_class_is_not_awaited(node):
    await start(node, "eth1", is_network=False)
    assert open_guards(node) == ["eth1"]


async def test_a_pod_that_ends_meanwhile_returns_its_link_at_once(node):
    sandbox = await start(node, "eth1")
    call = asyncio.create_task(node.sandboxes.stop_sandbox(sandbox, BUDGET))
    await node.clock.advance(0.1)
    assert (call.done(), list(node.ledger.attachments())) == (True, [])
