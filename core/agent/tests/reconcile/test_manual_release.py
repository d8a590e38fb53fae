"""Manual release of claims. Taking a device from a running pod needs force."""

import asyncio
from dataclasses import replace

import pytest

from dragoman.model.allocations.states import AllocationState, AttachmentState
from dragoman.model.errors import ClaimInUse
from dragoman.reconcile.kubelet_calls.claims import AmbiguousClaim, Released, Taken
from dragoman.reconcile.shared.status_queue import WRITE_DELAY
from dragoman_hookspecs import DeviceError
from tests.fakes.node import FakeNode

from .sandboxworld import BUDGET, prepared, run


async def test_a_device_in_a_running_pod_is_not_taken_and_the_refusal_names_claim_device_pod_and_ways_out(
    node: FakeNode,
) -> None:
    claim = await prepared(node, "a", "dummy0", "dummy1")
    await run(node, node.sandbox(claim))
    guards = await node.guards()
    with pytest.raises(ClaimInUse) as refused:
        await node.claims.release(claim.uid)
    assert all(
        word in str(refused.value)
        for word in (
            "claim default/a ",
            "device dummy0",
            "device dummy1",
            "pod default/a-pod",
            "delete the pod",
            "--force",
        )
    )
    assert {row.state for row in node.ledger.allocations()} == {AllocationState.PREPARED}
    assert {each.state for each in node.ledger.attachments()} == {AttachmentState.ATTACHED}
    assert await node.guards() == guards
    assert node.hooks.called("detach_device") == []


async def test_a_device_that_is_meant_to_be_taken_from_its_pod_is_and_the_answer_names_both(node: FakeNode) -> None:
    claim = await prepared(node)
    await run(node, node.sandbox(claim))
    released = await node.claims.release(claim.uid, from_pods=True)
    assert released == Released(
        claim="default/a", devices=("dummy0",), taken=(Taken(device="dummy0", pod="default/a-pod"),)
    )
    assert not any((await node.left()).values())


async def test_a_claim_that_is_in_no_pod_is_released_and_named(node: FakeNode) -> None:
    claim = await prepared(node, "a", "dummy0", "dummy1")
    assert await node.claims.release(claim.uid) == Released(claim="default/a", devices=("dummy0", "dummy1"))
    assert not any((await node.left()).values())


async def test_a_pod_whose_network_namespace_has_ended_keeps_no_claim_from_being_released(node: FakeNode) -> None:
    claim = await prepared(node)
    await run(node, node.sandbox(claim))
    node.links.remove_namespace("/run/netns/a-pod-1")
    assert (await node.claims.release(claim.uid)).taken == ()
    assert list(node.ledger.allocations()) == []


async def test_a_device_that_cannot_be_detached_from_a_pod_that_ends_is_released_without_force(node: FakeNode) -> None:
    claim = await prepared(node)
    sandbox = node.sandbox(claim)
    await run(node, sandbox)
    node.hooks.fail("detach_device", DeviceError("stuck"))
    stopping = asyncio.create_task(node.sandboxes.stop_sandbox(sandbox, BUDGET))
    await node.clock.settle()
    assert [each.state for each in node.ledger.attachments()] == [AttachmentState.DETACHING]
    assert (await node.claims.release(claim.uid)).devices == ("dummy0",)
    await node.clock.advance(BUDGET)
    await stopping


async def test_a_claim_that_is_being_freed_is_released_without_force(node: FakeNode) -> None:
    claim = await prepared(node)
    await run(node, node.sandbox(claim))
    # As an unprepare leaves it whose first step, closing the guard, failed.
    node.ledger.put_allocations(
        [replace(row, state=AllocationState.FREEING) for row in node.ledger.of_claim(claim.uid)]
    )
    assert (await node.claims.release(claim.uid)).devices == ("dummy0",)
    assert list(node.ledger.allocations()) == []


async def test_a_device_on_its_way_into_a_pod_is_waited_for_and_then_the_pods(node: FakeNode) -> None:
    claim = await prepared(node)
    attach = node.hooks.hold("attach_device")
    starting = asyncio.create_task(node.sandboxes.run_sandbox(node.sandbox(claim), BUDGET))
    await node.clock.settle()
    releasing = asyncio.create_task(node.claims.release(claim.uid))
    await node.clock.settle()
    assert not releasing.done()
    attach.set()
    with pytest.raises(ClaimInUse, match="device dummy0 is attached to pod default/a-pod"):
        await releasing
    await starting
    assert [each.state for each in node.ledger.attachments()] == [AttachmentState.ATTACHED]


async def test_a_refused_manual_release_does_not_fail_the_kubelets_call(node: FakeNode) -> None:
    claim = await prepared(node)
    await run(node, node.sandbox(claim))
    released, error = await asyncio.gather(
        node.claims.release(claim.uid), node.unprepare(claim), return_exceptions=True
    )
    assert isinstance(released, ClaimInUse)
    assert error == ""
    assert list(node.ledger.allocations()) == []


async def test_the_status_of_a_released_claim_is_removed(node: FakeNode) -> None:
    reporting = asyncio.create_task(node.status_queue.run())
    claim = await prepared(node)
    await run(node, node.sandbox(claim))
    await node.clock.advance(WRITE_DELAY)
    await node.claims.release(claim.uid, from_pods=True)
    await node.clock.advance(WRITE_DELAY)
    assert [len(status.devices) for status in node.status.writes] == [1, 0]
    assert node.status.writes[-1].claim == claim.ref
    reporting.cancel()


async def test_a_claim_is_meant_by_its_uid_or_its_name(node: FakeNode) -> None:
    await prepared(node)
    assert await node.claims.release("other/a") == Released()
    assert (await node.claims.release("default/a")).devices == ("dummy0",)


async def test_a_name_that_two_claims_have_is_refused_with_their_uids(node: FakeNode) -> None:
    # The former claim of that name is stuck, and the next one is there already.
    await prepared(node, "a", "dummy0", uid="older")
    await prepared(node, "a", "dummy1", uid="newer")
    with pytest.raises(AmbiguousClaim, match=r"claim default/a .*: newer, older$"):
        await node.claims.release("default/a")
