"""A named claim that is allocated anew while the kubelet keeps its cached answer, and so does not prepare it again."""

import asyncio
from dataclasses import replace

import pytest

from dragoman.model.allocations import reallocation
from dragoman.model.claims.claim import AllocationResult, OpaqueConfig, PodDevice
from dragoman.model.claims.sandboxes import Container
from tests.fakes.node import DRIVER, POOL, opaque, pod_consumer

from . import rebuildworld
from .cardworld import Card
from .rebuildworld import telling
from .sandboxworld import BUDGET, gate, prepared, run

MTU_1400, MTU_1300 = ((opaque({"mtu": mtu}, source="FromClass"),) for mtu in (1400, 1300))
GPU = AllocationResult(request="gpu", driver="gpu.example.com", pool=POOL, device="gpu0")
CHANGES = {
    "link": ("vf0", "rdma0", MTU_1400, "it has device rdma0 now, but was prepared with device vf0"),
    "device nodes": ("vfio0", "vfio1", MTU_1400, "it has device vfio1 now, but was prepared with device vfio0"),
    "parameters": ("vf0", "vf0", MTU_1300, "its parameters or capacities differ"),
    "parameters of a share": ("vf0@one", "vf0@two", MTU_1300, "its parameters or capacities differ"),
}
each_change = pytest.mark.parametrize(("before", "after", "config", "difference"), CHANGES.values(), ids=CHANGES)


@pytest.fixture
def node(node_of):
    return node_of(Card().manager)


async def first_pod(node, device):
    await node.sandboxes.synchronize([])
    claim = await rebuildworld.prepared(node, "a", device, pod_claim_name=None, config=MTU_1400)
    sandbox = node.sandbox(claim)
    async with telling(node):
        await run(node, sandbox)
    return sandbox


def allocate(node, device, config=MTU_1400, pod="heir"):
    """Allocate the claim anew for another pod, and return it with that pod's sandbox."""
    claim = node.claim("a", device, pods=(pod,), pod_claim_name=None, config=config)
    node.source.pods[f"a-{pod}"] = {"a"}
    node.pod_resources.pods["default", f"a-{pod}"] = [
        PodDevice(claim_namespace="default", claim_name="a", driver=DRIVER, pool=POOL, device="cached")
    ]
    return claim, node.sandbox(claim, pod)


async def replace_pod(node, old, new):
    await run(node, new)
    await node.sandboxes.stop_sandbox(old, BUDGET)
    await node.clock.settle()


def pods_with_devices(node):
    return [sandbox.pod_name for row in node.ledger.allocations() for sandbox in node.context.users(row)]


def warnings(node):
    return [(event.reason, event.message) for event in node.events.events if "allocated anew" in event.message]


def reported(node):
    lookup, table = node.sandboxes.lookup, node.context.sandboxes
    return [running.sandbox.pod_name for running in table.running.values() if lookup.reallocations(running)]


async def restarted(node, *sandboxes):
    node = node.restart()
    await node.recover()
    await node.sandboxes.synchronize(sandboxes)
    await node.clock.settle()
    return node


@pytest.mark.parametrize("device", ["vf0", "vfio0"])
async def test_an_equal_allocation_passes_to_the_successor_and_gets_its_status_again(node, device):
    old = await first_pod(node, device)
    claim, heir = allocate(node, device)
    async with telling(node):
        await replace_pod(node, old, heir)
    assert (await gate(node, heir), pods_with_devices(node), warnings(node)) == (None, ["a-heir"], [])
    assert [entry.device for entry in (await node.source.read(claim.ref)).entries] == [device]


@each_change
async def test_the_successor_does_not_get_an_earlier_allocation(node, before, after, config, difference):
    old = await first_pod(node, before)
    _, heir = allocate(node, after, config)
    await run(node, heir)
    assert (pods_with_devices(node), await gate(node, old)) == (["a-pod"], None)

    await node.sandboxes.stop_sandbox(old, BUDGET)
    await node.clock.advance(60)
    assert (pods_with_devices(node), await node.guards()) == ([], [])
    assert difference in await gate(node, heir)
    [(reason, message)] = warnings(node)
    assert (reason, difference in message, "recreate the pod" in message) == ("DeviceNotAttached", True, True)


@each_change
async def test_a_recreated_pod_gets_the_new_allocation(node, before, after, config, difference):
    old = await first_pod(node, before)
    claim, heir = allocate(node, after, config)
    await replace_pod(node, old, heir)
    assert difference in await gate(node, heir)
    await node.sandboxes.stop_sandbox(heir, BUDGET)
    assert await node.unprepare(claim) == ""
    assert list(node.context.reallocated) == []

    claim, third = allocate(node, after, config, "third")
    assert (await node.prepare(claim)).error == ""
    await run(node, third)
    [row] = node.ledger.allocations()
    assert (await gate(node, third), row.key.device) == (None, after.partition("@")[0])
    assert row.parameters == config[0].parameters


@each_change
async def test_a_pod_that_started_during_an_outage_keeps_its_device_and_is_told_later(
    node, before, after, config, difference
):
    old = await first_pod(node, before)
    claim, heir = allocate(node, after, config)
    node.source.away = True
    await replace_pod(node, old, heir)
    assert (await gate(node, heir), warnings(node)) == (None, [])

    node.source.away = False
    await node.clock.advance(5)
    [(reason, message)] = warnings(node)
    assert (reason, difference in message, reported(node)) == ("AllocationChanged", True, ["a-heir"])

    node = await restarted(node, replace(heir, has_containers=True))
    assert (await node.prepare(claim)).error == "", "as after a restart of the kubelet"
    assert (await gate(node, heir), pods_with_devices(node), reported(node)) == (None, ["a-heir"], ["a-heir"])
    assert node.hooks.called("free_device") == []

    await node.sandboxes.stop_sandbox(heir, BUDGET)
    again = node.sandbox(claim, "heir", number=2)
    await run(node, again)
    assert (await gate(node, again), pods_with_devices(node)) == (None, ["a-heir"])


async def test_a_pod_that_still_waits_when_the_outage_ends_does_not_get_the_device(node):
    old = await first_pod(node, "vf0")
    _, heir = allocate(node, "vf0", MTU_1300)
    node.source.away = True
    await run(node, heir)
    node.source.away = False
    await node.clock.advance(5)
    await node.sandboxes.stop_sandbox(old, BUDGET)
    assert pods_with_devices(node) == []


async def test_a_known_difference_holds_over_a_restart_during_an_outage(node):
    old = await first_pod(node, "vf0")
    _, heir = allocate(node, "vf0", MTU_1300)
    await replace_pod(node, old, heir)
    node.source.away = True
    node = await restarted(node, heir)
    assert (pods_with_devices(node), reported(node)) == ([], ["a-heir"])


async def test_a_lost_ledger_does_not_hide_other_parameters(node):
    old = await first_pod(node, "vf0")
    _, heir = allocate(node, "vf0", MTU_1300)
    async with telling(node):
        await replace_pod(node, old, heir)
    node = await rebuildworld.lost(node, heir)
    await node.clock.settle()
    assert (len(node.ledger.allocations()), pods_with_devices(node), reported(node)) == (1, [], ["a-heir"])


@pytest.mark.parametrize("sandbox_first", [True, False])
async def test_the_earlier_device_serves_another_claim_and_the_successor_is_still_told(node, sandbox_first):
    old = await first_pod(node, "vf0")
    _, heir = allocate(node, "rdma0")
    if sandbox_first:
        await run(node, heir)
    await node.sandboxes.stop_sandbox(old, BUDGET)
    await prepared(node, "b", "vf0")
    await run(node, heir)
    assert "recreate the pod" in await gate(node, heir)

    node = await restarted(node, heir)
    assert "recreate the pod" in await gate(node, heir)


async def test_the_sweep_forgets_a_reallocated_claim_once_it_has_left_the_node(node):
    await node.sandboxes.stop_sandbox(await first_pod(node, "vf0"), BUDGET)
    claim, _ = allocate(node, "rdma0")
    await prepared(node, "b", "vf0")
    await node.engine.sweeper.sweep()
    assert [entry.claim for entry in node.context.reallocated] == [claim.ref]
    node.source.delete(claim.ref)
    await node.engine.sweeper.sweep()
    assert list(node.context.reallocated) == []


@each_change
async def test_a_prepare_waits_for_the_earlier_pod_and_applies_the_new_allocation(
    node, before, after, config, difference
):
    old = await first_pod(node, before)
    claim, heir = allocate(node, after, config)
    coming = asyncio.create_task(node.prepare(claim))
    await node.clock.advance(10)
    assert (coming.done(), pods_with_devices(node)) == (False, ["a-pod"]), difference

    await node.sandboxes.stop_sandbox(old, BUDGET)
    await node.clock.advance(1)
    assert [device.device for device in coming.result().devices] == [after.partition("@")[0]]
    await run(node, heir)
    assert (await gate(node, heir), node.ledger.allocations()[0].parameters) == (None, config[0].parameters)


async def test_a_claim_that_only_a_containers_mounts_reveal_is_compared_too(node):
    old = await first_pod(node, "vf0")
    _, heir = allocate(node, "vf0", MTU_1300)
    node.source.pods["a-heir"] = set()
    await run(node, heir)
    mounts = (node.cdi.guard_mount(node.ledger.allocations()[0].key),)
    container = Container(id="c", sandbox_id=heir.id, name="app", mounts=mounts)
    assert "recreate the pod" in await node.sandboxes.create_container(heir, container)
    await node.sandboxes.stop_sandbox(old, BUDGET)
    assert pods_with_devices(node) == []


async def test_the_rows_of_a_deleted_claim_do_not_pass_to_the_pod_of_its_namesake(node):
    old = await first_pod(node, "vf0")
    claim, heir = allocate(node, "vf0")
    node.source.put(replace(claim, uid="other", results=(GPU,)))
    await replace_pod(node, old, heir)
    assert (await gate(node, heir), pods_with_devices(node)) == (None, [])


@pytest.mark.parametrize(("device", "passes"), [("vf0", True), ("rdma0", False)])
async def test_without_a_stored_digest_only_the_devices_are_compared(node, device, passes):
    old = await first_pod(node, "vf0")
    node.ledger.put_allocations([replace(row, allocation_digest="") for row in node.ledger.allocations()])
    _, heir = allocate(node, device, MTU_1300)
    await replace_pod(node, old, heir)
    assert (await gate(node, heir) is None) == passes


async def test_a_new_share_keeps_its_names_and_is_reported_under_the_new_id(node):
    old = await first_pod(node, "vf0@one")
    guards = await node.guards()
    claim, heir = allocate(node, "vf0@two")
    async with telling(node):
        await replace_pod(node, old, heir)
    [entry] = (await node.source.read(claim.ref)).entries
    assert (entry.share_id, entry.data["shareID"]) == ("two", "one")
    assert (await gate(node, heir), await node.guards()) == (None, guards)

    [device] = (await node.prepare(claim)).devices
    assert (device.share_id, [name.rpartition(".")[2] for name in device.cdi_device_ids]) == ("two", ["one", "one"])
    assert node.hooks.called("setup_device") == ["vf0"]


async def test_a_new_share_is_stored_once_the_disk_has_room_again(node):
    await first_pod(node, "vf0@one")
    _, heir = allocate(node, "vf0@two")
    node.is_disk_full = True
    await run(node, heir)
    assert node.ledger.allocations()[0].share_id == "one"
    node.is_disk_full = False
    await node.clock.advance(5)
    assert node.ledger.allocations()[0].share_id == "two"


async def test_the_sweep_does_not_take_a_new_share_for_an_orphan(node):
    await node.sandboxes.stop_sandbox(await first_pod(node, "vf0@one"), BUDGET)
    allocate(node, "vf0@two")
    await node.engine.sweeper.sweep(at_once=True)
    assert len(node.ledger.allocations()) == 1


def test_the_digest_covers_what_the_server_wrote_for_this_drivers_devices(node):
    claim = node.claim("a", "vf0@one", "vf1", config=(opaque({"mtu": 1400, "vlan": 7}),))
    first, second = claim.results
    for_gpu = OpaqueConfig(source="FromClaim", driver=GPU.driver, parameters={"mode": "fast"})
    equal = [
        {"results": (replace(first, share_id="two"), second)},
        {"results": (second, GPU, first), "config": (*claim.config, for_gpu)},
        {"config": (opaque({"vlan": 7, "mtu": 1400}, "net", "r1"),), "reserved_for": ()},
    ]
    different = [
        {"results": (first,)},
        {"results": (replace(first, consumed_capacity={"links": "2"}), second)},
        {"results": (first, replace(second, admin_access=True))},
        {"results": (first, replace(second, pool="node-2"))},
        {"config": (opaque({"mtu": 1400, "vlan": 8}),)},
        {"config": (opaque({"mtu": 1400, "vlan": 7}, "net"),)},
        {"config": (opaque({"mtu": 1400, "vlan": 7}, source="FromClass"),)},
    ]
    digests = [reallocation.digest(replace(claim, **change), DRIVER) for change in ({}, *equal, *different)]
    assert [digest == digests[0] for digest in digests[1:]] == [True] * len(equal) + [False] * len(different)


async def test_a_prepare_writes_a_status_again_that_another_driver_has_overwritten(node):
    claim = await rebuildworld.prepared(node, "a", "vf0")
    for is_overwritten, writes in ((False, 1), (True, 2)):
        if is_overwritten:
            node.source.put(claim)
        async with telling(node):
            await node.prepare(claim)
        assert len(node.status.writes) == writes


async def test_the_sweep_reads_only_the_running_claims_that_have_another_drivers_device(node):
    await node.sandboxes.synchronize([])
    mixed = node.claim("mixed", "vf0")
    claims = [replace(mixed, results=(*mixed.results, GPU)), node.claim("link", "rdma0"), node.claim("nodes", "vfio0")]
    async with telling(node):
        for claim in claims:
            node.source.put(claim)
            await node.prepare(claim)
            await run(node, node.sandbox(claim))

    for is_overwritten, rewritten in ((False, []), (True, ["mixed"])):
        if is_overwritten:
            node.source.put(claims[0])
        node.source.reads, node.status.writes = 0, []
        async with telling(node):
            await node.engine.sweeper.sweep()
        assert (node.source.reads, [status.claim.name for status in node.status.writes]) == (1, rewritten)


@pytest.mark.parametrize(("named", "name"), [({"a", "b"}, "net2"), ({"b"}, "net1")])
@pytest.mark.parametrize("consumer", [pod_consumer("a-pod"), replace(pod_consumer("group"), resource="podgroups")])
async def test_a_numbered_name_waits_for_the_claims_that_the_pod_takes_over(node, consumer, named, name):
    first = (opaque({"podIfName": "net1"}),)
    await prepared(node, "a", "vf0", pod_claim_name=None, config=first, reserved_for=(consumer,))
    node.source.pods["b-pod"] = named
    claim = node.claim("b", "rdma0", config=(opaque({"podIfName": "net{n}"}),))

    node.source.pods_away = True
    assert "cannot be numbered until the other claims of pod b-pod are known" in (await node.prepare(claim)).error
    node.source.pods_away = False
    assert (await node.prepare(claim)).error == ""
    assert node.ledger.of_claim(claim.uid)[0].interface == name


def with_shares(node, *share_ids):
    """Allocate one request several shares of one device, as Kubernetes 1.34 and 1.35 do."""
    claim = node.claim("a", *(f"vf0@{share_id}" for share_id in share_ids), pod_claim_name=None)
    claim = replace(claim, results=tuple(replace(result, request="net") for result in claim.results))
    node.source.put(claim)
    return claim


@pytest.mark.parametrize(
    ("now", "expected"),
    [("ab", "ab"), ("ba", "ab"), ("cd", "cd"), ("bc", "cb"), ("ca", "ac")],
)
async def test_each_share_of_one_request_goes_to_one_row(node, now, expected):
    assert (await node.prepare(with_shares(node, *"ab"))).error == ""
    claim = with_shares(node, *now)
    rows = reallocation.with_present_shares(claim, node.ledger.allocations())
    assert "".join(row.share_id for row in rows) == expected
    assert reallocation.difference(claim, rows) == ""
    assert reallocation.with_present_shares(with_shares(node, *reversed(now)), rows) == rows


async def test_the_sweep_corrects_two_rows_with_one_share_id(node):
    await node.sandboxes.synchronize([])
    claim = with_shares(node, *"ab")
    await node.prepare(claim)
    await run(node, node.sandbox(claim))
    node.ledger.put_allocations([replace(node.ledger.allocations()[1], new_share_id="a")])  # as 0.1.7 stored it
    async with telling(node):
        await node.engine.sweeper.sweep()
    assert [entry.share_id for entry in (await node.source.read(claim.ref)).entries] == ["a", "b"]


async def test_a_static_pod_does_not_hold_up_a_changed_claim(node):
    old = await first_pod(node, "vfio0")
    node.source.pods["a-static"] = None
    await run(node, replace(node.sandbox(node.claim("a", "vfio0"), "static"), is_static=True))
    await node.sandboxes.stop_sandbox(old, BUDGET)

    claim, _ = allocate(node, "vfio0", MTU_1300)
    preparing = asyncio.create_task(node.prepare(claim))
    await node.clock.advance(60)
    assert preparing.result().error == ""
