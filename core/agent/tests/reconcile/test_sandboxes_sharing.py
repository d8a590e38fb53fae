"""Pods that share a claim: which gets the device, and how another pod is found."""

import asyncio
from dataclasses import replace

import pytest

from dragoman.model.claims.claim import PodDevice
from dragoman_hookspecs import DeviceError
from tests.fakes.node import DRIVER, POOL, FakeNode, pod_consumer

from .sandboxworld import BUDGET, gate, prepared, run


async def test_a_new_sandbox_of_the_same_pod_takes_the_device_over(node: FakeNode) -> None:
    claim = await prepared(node)
    first = node.sandbox(claim)
    await run(node, first)
    second = node.sandbox(claim, number=2)
    await run(node, second)
    assert [row.key.sandbox_id for row in node.ledger.attachments()] == [second.id]
    assert node.hooks.attached == {("dummy", "dummy0", ""): second.netns_path}


@pytest.mark.parametrize("older_first", [True, False])
async def test_a_sandbox_found_running_does_not_take_the_device_from_the_later_one_of_its_pod(
    node: FakeNode, older_first: bool
) -> None:
    claim = await prepared(node)
    old, new = node.sandbox(claim), node.sandbox(claim, number=2)
    await run(node, old)
    await run(node, new)
    node = node.restart()
    await node.sandboxes.synchronize([old, new] if older_first else [new, old])
    await node.clock.advance(60)
    assert [attachment.key.sandbox_id for attachment in node.ledger.attachments()] == [new.id]


@pytest.mark.parametrize("older_first", [True, False])
async def test_a_device_on_its_way_out_of_a_sandbox_goes_to_the_other_one_of_its_pod(
    node: FakeNode, older_first: bool
) -> None:
    claim = await prepared(node)
    old, new = node.sandbox(claim), node.sandbox(claim, number=2)
    await run(node, old)
    node.hooks.fail("detach_device", DeviceError("the link is busy"), times=4)
    await run(node, new)
    node = node.restart()
    await node.sandboxes.synchronize([old, new] if older_first else [new, old])
    await node.clock.advance(60)
    assert [attachment.key.sandbox_id for attachment in node.ledger.attachments()] == [new.id]


async def test_a_dead_sandbox_keeps_no_device_from_a_running_one(node: FakeNode) -> None:
    claim = await prepared(node)
    ended, living = node.sandbox(claim), node.sandbox(claim, number=2)
    await run(node, ended)
    node.hooks.fail("attach_device", DeviceError("the link is busy"), times=2)
    assert ended.netns_path is not None
    node.links.remove_namespace(ended.netns_path)
    await run(node, living)
    node = node.restart()
    await node.sandboxes.synchronize([ended, living])
    await node.clock.advance(60)
    assert [attachment.key.sandbox_id for attachment in node.ledger.attachments()] == [living.id]


async def test_a_second_pod_of_a_claim_waits_closed_and_follows(node: FakeNode) -> None:
    claim = await prepared(node, pods=("one", "two"))
    one, two = node.sandbox(claim, "one"), node.sandbox(claim, "two")
    await run(node, one)
    await run(node, two)
    logged = await gate(node, two) or ""
    assert " waits for dummy0: device dummy0 of claim default/a is attached to pod default/a-one; " in logged
    assert await gate(node, one) is None
    await node.sandboxes.stop_sandbox(one, BUDGET)
    await node.clock.settle()
    assert await gate(node, two) is None
    assert node.hooks.attached == {("dummy", "dummy0", ""): two.netns_path}


async def test_the_runtime_does_not_wait_for_a_device_that_another_pod_has(node: FakeNode) -> None:
    claim = await prepared(node, pods=("pod", "other"))
    await run(node, node.sandbox(claim))
    call = asyncio.create_task(node.sandboxes.run_sandbox(node.sandbox(claim, "other"), BUDGET))
    await node.clock.settle()
    assert call.done()


async def test_the_device_of_a_dead_namespace_moves_to_the_next_pod(node: FakeNode) -> None:
    claim = await prepared(node, pods=("one", "two"))
    one, two = node.sandbox(claim, "one"), node.sandbox(claim, "two")
    await run(node, one)
    assert one.netns_path is not None
    node.links.remove_namespace(one.netns_path)
    await run(node, two)
    assert node.hooks.attached == {("dummy", "dummy0", ""): two.netns_path}


GROUP = replace(pod_consumer("group"), resource="podgroups")


@pytest.mark.parametrize(
    "kind", [{"pod_claim_name": None}, {"reserved_for": (GROUP,)}, {}], ids=["named", "pod group", "another pod's"]
)
async def test_a_later_pod_gets_a_claim_that_pod_resources_does_not_list(node, kind):
    claim = await prepared(node, **kind)
    node.source.pods = {"a-late": {"a"}, "a-stranger": {"other"}}
    stranger, late = node.sandbox(claim, "stranger"), node.sandbox(claim, "late")
    await run(node, stranger)
    await run(node, late)
    assert node.hooks.attached == {("dummy", "dummy0", ""): late.netns_path}
    assert [await gate(node, stranger), await gate(node, late)] == [None, None]


async def test_a_claim_of_the_same_name_in_another_namespace_is_not_attached(node):
    claim = await prepared(node, pod_claim_name=None)
    node.source.pods["a-late"] = {"a"}
    await run(node, replace(node.sandbox(claim, "late"), pod_namespace="other"))
    assert node.hooks.attached == {}


async def test_a_leftover_claim_is_not_attached_to_the_pod_of_its_replacement(node):
    await prepared(node, "a", "dummy0", uid="old", pods=("gone",), pod_claim_name=None)
    claim = await prepared(node, "a", "dummy1", pod_claim_name=None)
    node.source.pods["a-pod"] = {"a"}
    await run(node, node.sandbox(claim))
    assert node.hooks.called("attach_device") == ["dummy1"]


async def test_without_the_api_server_a_later_pod_is_found_through_pod_resources(node):
    claim = await prepared(node, pod_claim_name=None)
    node.source.away = True
    node.pod_resources.pods["default", "a-late"] = [
        PodDevice(claim_namespace="default", claim_name="a", driver=DRIVER, pool=POOL, device="dummy0")
    ]
    late = node.sandbox(claim, "late")
    await run(node, late)
    assert node.hooks.attached == {("dummy", "dummy0", ""): late.netns_path}


async def test_a_later_pod_is_found_once_the_api_server_answers_again(node):
    claim = await prepared(node, pod_claim_name=None)
    node.source.pods["a-late"] = {"a"}
    node.source.away = node.pod_resources.away = True
    late = node.sandbox(claim, "late")
    await run(node, late)
    assert (node.hooks.attached, node.events.events) == ({}, [])
    node.source.away = False
    await node.clock.advance(1)
    assert node.hooks.attached == {("dummy", "dummy0", ""): late.netns_path}


async def test_the_first_pod_of_a_claim_needs_neither_api_server_nor_kubelet(node):
    claim = await prepared(node, pod_claim_name=None)
    await prepared(node, "b", "dummy1", pod_claim_name=None)
    node.source.away = node.pod_resources.away = True
    sandbox = node.sandbox(claim)
    await run(node, sandbox)
    assert await gate(node, sandbox) is None
    assert len(await node.guards()) == 1
