"""Guard, verification, repair and status apply to every kind of device."""

import asyncio
from dataclasses import replace

import pytest

from dragoman.model.errors import ClaimInUse
from dragoman.reconcile.periodic.verifier import INTERVAL
from dragoman_hookspecs import Attached, AttachPending, DeviceError, Verified

from .cardworld import TARGETS, Card, specs
from .sandboxworld import BUDGET, gate, prepared, run

ROUND = INTERVAL + 1


@pytest.fixture
def card():
    return Card()


@pytest.fixture
async def start():
    """Return a function that starts a run of the agent."""
    tasks = []

    async def start(node, *sandboxes):
        while tasks:
            tasks.pop().cancel()
        await node.recover()
        await node.sandboxes.synchronize(sandboxes)
        tasks.extend(asyncio.create_task(work()) for work in (*node.engine.background(), node.status_queue.run))
        await node.clock.advance(1)
        return node

    yield start
    for task in tasks:
        task.cancel()


@pytest.fixture
async def node(node_of, card, start):
    return await start(node_of(card.manager))


async def pod(node, name, device, **changes):
    claim = await prepared(node, name, device, **changes)
    await run(node, sandbox := node.sandbox(claim))
    await node.clock.advance(1)
    return claim, sandbox


def conditions(node, claim):
    return {each.type: (each.status, each.reason) for each in node.status.last(claim.uid).devices[0].conditions}


def events(node, reason):
    return [(each.subject.name, each.message) for each in node.events.events if each.reason == reason]


@pytest.mark.parametrize("ledger_lost", [False, True])
async def test_after_a_reboot_no_spec_names_another_devices_group(node, card, start, ledger_lost):
    (late, first), (_, second) = await pod(node, "a", "vfio0"), await pod(node, "b", "vfio1")
    assert specs(node) == {"vfio0": 18, "vfio1": 19}
    card.reset()
    card.absent.add("vfio0")
    node = await start(node.restart("b2", lost=ledger_lost), first, second)
    assert (await node.prepare(late)).error == ""
    assert specs(node) == {"vfio1": 18}
    assert "the PF has no name yet" in await gate(node, first)
    assert await gate(node, second) is None
    assert conditions(node, late) == {"Ready": ("False", "Failed"), "NetworkReady": ("False", "DeviceLost")}
    assert node.status.last(late.uid).devices[0].network_data is None
    assert "no name yet" in events(node, "DeviceNotAttached")[-1][1]

    card.absent.clear()
    await node.clock.advance(11)
    assert specs(node) == {"vfio0": 19, "vfio1": 18}
    assert await gate(node, first) is None
    assert node.status.last(late.uid).devices[0].network_data.hardware_address == "02:00:00:00:00:19"
    assert node.hooks.written[late.uid][0].network_data == {"hardwareAddress": "02:00:00:00:00:19"}
    assert node.ledger.of_claim(late.uid)[0].device.attributes == {"group": 19}  # the slice is built from this
    assert (node.lost, node.engine.problems()) == ({}, {})


@pytest.mark.parametrize("fault", ["raises", "uninstalled"])
@pytest.mark.parametrize(("boot", "expected"), [("b1", {"vfio0": 18}), ("b2", {})])
async def test_a_broken_manager_keeps_only_the_specs_of_this_boot(node, start, fault, boot, expected):
    _, sandbox = await pod(node, "a", "vfio0")
    if fault == "raises":
        node.hooks.fail("recover_devices", DeviceError("broken"), times=100)
    else:
        node.hooks.fakes.clear()
    for _ in range(2):  # the second run sees no change of the boot id
        node = await start(node.restart(boot), sandbox)
        assert specs(node) == expected


@pytest.mark.parametrize("device", TARGETS)
async def test_a_lost_device_holds_containers_back_until_it_is_restored(node, card, device):
    claim, sandbox = await pod(node, "a", device)
    card.reset()
    card.groups["another"] = 18
    card.absent.add(device)
    await node.clock.advance(ROUND)
    assert (await node.guards(), TARGETS[device] or specs(node)) == ([], TARGETS[device] or {})
    assert "no name yet" in await gate(node, sandbox)
    assert conditions(node, claim)["NetworkReady"][0] == "False"
    assert list(node.lost) == [device]
    ((name, message),) = events(node, "DeviceLost")
    assert (name, "driver was reloaded" in message) == ("a-pod", True)

    card.absent.clear()
    await node.clock.advance(11)
    assert await gate(node, sandbox) is None
    assert (specs(node), len(await node.guards())) == ({device: 19}, TARGETS[device] is not None)
    assert [status for status, _ in conditions(node, claim).values()] == ["True", "True"]
    assert (node.lost, node.engine.problems()) == ({}, {})


async def test_a_lease_that_ended_while_the_agent_was_down_is_taken_again_at_start(node, card, start):
    _, sandbox = await pod(node, "a", "queue0")
    card.leases.clear()
    await start(node.restart(), sandbox)
    assert card.leases == {"queue0": sandbox.netns_path}


async def test_a_container_does_not_get_a_group_that_changed_since_the_last_verification(node, card):
    _, sandbox = await pod(node, "a", "vfio0")
    card.reset()
    await prepared(node, "b", "vfio1")
    assert specs(node) == {"vfio0": 18, "vfio1": 18}
    assert "other device nodes" in await gate(node, sandbox)
    assert (specs(node), await gate(node, sandbox)) == ({"vfio0": 19, "vfio1": 18}, None)


@pytest.mark.parametrize("device", ["vf0", "vfio0"])
async def test_drift_is_repaired_in_place_and_the_rest_is_reported(node, card, device):
    claim, sandbox = await pod(node, "a", device)
    card.drift[device], card.stuck = ("vlan is 0, not 100", "mac differs"), {"mac differs"}
    await node.clock.advance(ROUND)
    assert card.drift[device] == ("mac differs",)
    assert "vlan is 0, not 100" in events(node, "DeviceDrifted")[0][1]
    assert conditions(node, claim)["Ready"] == ("False", "Drifted")
    assert "mac differs" in node.lost[device]
    reported = len(node.events.events)
    await node.clock.advance(60)
    assert len(node.events.events) == reported

    card.drift.clear()
    await node.clock.advance(ROUND)
    assert conditions(node, claim)["Ready"] == ("True", "Prepared")
    assert (node.lost, node.engine.problems(), await gate(node, sandbox)) == ({}, {}, None)
    assert (node.hooks.called("detach_device"), events(node, "DeviceNotAttached")) == ([], [])


async def test_a_failing_verification_changes_nothing_and_is_resumed(node, card):
    _, sandbox = await pod(node, "a", "vfio0")
    node.hooks.fail("verify_devices", DeviceError("busy"), times=2)
    await node.clock.advance(ROUND)
    assert (await gate(node, sandbox), specs(node)) == (None, {"vfio0": 18})
    card.drift["vfio0"] = ("vlan is 0, not 100",)
    await node.clock.advance(15)
    assert card.drift["vfio0"] == ()


async def test_device_nodes_serve_several_pods_and_the_host_network(node):
    claim = await prepared(node, "a", "vfio0", pods=("one", "two"))
    sandboxes = [node.sandbox(claim, "one", 1), replace(node.sandbox(claim, "two", 2), netns_path=None)]
    for sandbox in sandboxes:
        await run(node, sandbox)
    assert [await gate(node, sandbox) for sandbox in sandboxes] == [None, None]
    assert node.events.events == []


@pytest.mark.parametrize("handler", ["runsc", "gvisor", "runsc-kvm", "gvisor-systrap"])
async def test_a_link_is_not_reported_as_attached_under_gvisor(node, handler):
    claim = await prepared(node, "a", "vf0")
    await run(node, sandbox := replace(node.sandbox(claim), runtime_handler=handler))
    assert "gVisor" in await gate(node, sandbox)
    assert node.links.inside == {}


@pytest.mark.parametrize("handler", ["kata", "kata-qemu"])
async def test_a_pod_under_kata_waits(node, handler):
    claim = await prepared(node, "a", "vf0")
    await run(node, sandbox := replace(node.sandbox(claim), runtime_handler=handler))
    assert "runs under Kata" in await gate(node, sandbox)
    assert node.links.inside == {}


async def test_kata_is_accepted_for_vfio(node):
    claim = await prepared(node, "a", "vfio0")
    await run(node, sandbox := replace(node.sandbox(claim), runtime_handler="kata"))
    assert await gate(node, sandbox) is None


async def test_device_nodes_are_taken_from_a_running_pod_only_by_force(node):
    claim, _ = await pod(node, "a", "vfio0")
    with pytest.raises(ClaimInUse, match="pod default/a-pod"):
        await node.claims.release(claim.uid)
    (taken,) = (await node.claims.release(claim.uid, from_pods=True)).taken
    assert (taken.device, taken.pod, specs(node)) == ("vfio0", "default/a-pod", {})


async def test_an_rdma_device_without_an_interface_has_no_network_data(node):
    claim, _ = await pod(node, "a", "rdma0")
    assert node.status.last(claim.uid).devices[0].network_data is None
    assert conditions(node, claim)["NetworkReady"] == ("True", "Attached")


async def test_each_pod_of_a_shared_claim_finds_its_link_in_the_metadata(node_of, start):
    node = await start(node_of())
    claim = await prepared(node, pods=("one", "two"))
    first, second = node.sandbox(claim, "one", 1), node.sandbox(claim, "two", 2)
    node.hooks.fakes["dummy"].answers["attach_device"] = lambda _, netns: Attached(interface="n", mac=netns.path)
    await run(node, first)
    await run(node, second)
    assert node.hooks.written[claim.uid][0].network_data["hardwareAddress"] == first.netns_path
    await node.sandboxes.stop_sandbox(first, BUDGET)
    assert node.hooks.written[claim.uid][0].network_data["hardwareAddress"] == second.netns_path


async def test_new_addresses_reach_status_and_metadata(node, card):
    claim, _ = await pod(node, "a", "vf0")
    renewed = Verified(attached=Attached(interface="vf0", ips=("192.0.2.9/24",)))
    card.manager.answers["verify_devices"] = lambda _: [renewed]
    await node.clock.advance(ROUND)
    assert node.status.last(claim.uid).devices[0].network_data.ips == ("192.0.2.9/24",)
    assert node.hooks.written[claim.uid][0].network_data["ips"] == ["192.0.2.9/24"]
    assert node.hooks.called("detach_device") == []


async def test_a_pending_attach_keeps_the_link_in_the_pod(node):
    node.hooks.fail("attach_device", AttachPending("no DHCP offer yet"), times=40, after=True)
    _, sandbox = await pod(node, "a", "vf0")
    await node.clock.advance(30)
    assert "no DHCP offer yet" in await gate(node, sandbox)
    assert (await node.guards(), len(events(node, "DeviceNotAttached"))) == ([], 1)
    await node.clock.advance(12)
    assert (await gate(node, sandbox), node.hooks.called("detach_device")) == (None, [])


@pytest.mark.parametrize("end", ["pod stops", "attach fails"])
async def test_a_pending_attach_is_undone(node, end):
    node.hooks.fail("attach_device", AttachPending("no DHCP offer yet"), times=3, after=True)
    node.hooks.fail("attach_device", DeviceError("refused"), after=True)
    _, sandbox = await pod(node, "a", "vf0")
    assert node.hooks.called("detach_device") == []
    await (node.sandboxes.stop_sandbox(sandbox, BUDGET) if end == "pod stops" else node.clock.advance(2.2))
    assert node.hooks.called("detach_device") == ["vf0"]


async def test_the_status_asks_the_manager_for_no_metadata_that_the_files_already_have(node):
    claim, _ = await pod(node, "a", "vf0")
    assert conditions(node, claim)["NetworkReady"] == ("True", "Attached")
    assert node.hooks.called("device_metadata") == ["vf0", "vf0"]  # at prepare, and after the attach


async def test_a_status_that_is_written_during_a_recovery_has_the_recovered_metadata(node, card):
    claim, _ = await pod(node, "a", "vfio0")
    card.reset()
    card.groups["another"] = 18

    # The recovery stores the new state at once, but has the files written only after it has verified the devices.
    verification = node.hooks.hold("verify_devices")
    recovery = asyncio.create_task(node.engine.recovery.recover_manager("card"))
    await node.clock.advance(0.1)
    node.engine.workers.request([claim.uid])
    await node.clock.advance(1)
    verification.set()
    await recovery
    await node.clock.advance(ROUND)

    assert node.status.last(claim.uid).devices[0].network_data.hardware_address == "02:00:00:00:00:19"
