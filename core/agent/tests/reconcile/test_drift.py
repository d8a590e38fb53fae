"""The node changes behind the agent's back."""

import asyncio
from dataclasses import dataclass, replace

import pytest

from dragoman.model.errors import ClaimInUse
from dragoman_hookspecs import ContainerEdits, DeviceError, InPlace, Prepared, Problem, Recovered, Recovery, Verified
from tests.fakes.node import opaque

from .rebuildworld import is_empty, lost
from .sandboxworld import BUDGET, gate, prepared, run


@pytest.fixture
async def active(node):
    tasks = [asyncio.create_task(work()) for work in (*node.engine.background(), node.status_queue.run)]
    yield node
    for task in tasks:
        task.cancel()


async def test_a_lost_link_is_reported_everywhere_until_it_is_back(active):
    node = active
    claim = await prepared(node)
    sandbox = node.sandbox(claim)
    await run(node, sandbox)
    answers = node.hooks.fakes["dummy"].answers
    answers["recover_devices"] = lambda _: [Recovered(outcome=Recovery.LOST, message="no parent")]
    node.links.auto = False
    node.links.take_out("tag:dummy0")
    await node.clock.advance(1)
    ready, network = node.status.last(claim.uid).devices[0].conditions
    assert (ready.status, network.status, network.reason) == ("False", "False", "LinkLost")
    for text in (network.message, node.lost["dummy0"], str(node.engine.problems()), await gate(node, sandbox)):
        assert "no parent" in text
    assert await node.guards() == []
    answers.clear()
    node.links.auto = True
    await node.clock.advance(5)
    assert node.links.inside == {"tag:dummy0": (sandbox.netns_path, "dummy0")}
    assert [each.status for each in node.status.last(claim.uid).devices[0].conditions] == ["True", "True"]
    assert (node.lost, node.engine.problems(), len(await node.guards())) == ({}, {}, 1)


async def test_a_guests_lost_link_has_its_reason_while_another_link_is_restored(node, monkeypatch):
    await run(node, node.sandbox(await prepared(node, "a", "dummy0", "dummy1")))
    find_attached, lost_meanwhile = node.links.find_attached, {}

    async def with_guest(record):
        return replace(await find_attached(record), taken_by_guest=record.allocation.device.name == "dummy0")

    def detach(_record, _netns):
        lost_meanwhile.update(node.lost)
        return {}

    monkeypatch.setattr(node.links, "find_attached", with_guest)
    node.hooks.fakes["dummy"].answers["detach_device"] = detach
    node.links.take_out("tag:dummy0")
    node.links.take_out("tag:dummy1")
    await node.engine.sweeper.sweep()
    assert "migrate or restart the machine" in lost_meanwhile["dummy0"]


async def test_a_warning_that_is_found_before_the_sandbox_exists_reaches_the_pod_once(node):
    claim = await prepared(node)
    warning = Problem(reason="Noisy", message="other traffic arrives", advice="steer it away")
    node.hooks.fakes["dummy"].answers["verify_devices"] = lambda _: [Verified(problems=(warning,))]
    await node.engine.verifier.verify("dummy")
    assert node.events.events == []

    await run(node, node.sandbox(claim))
    await node.engine.verifier.verify("dummy")
    events = [(event.reason, event.message) for event in node.events.events]
    assert events == [("Noisy", "device dummy0: other traffic arrives; steer it away")]


async def test_the_sweep_finds_a_lost_link_without_an_event(node):
    await run(node, node.sandbox(await prepared(node)))
    node.links.take_out("tag:dummy0")
    await node.engine.sweeper.sweep()
    assert "tag:dummy0" in node.links.inside


async def test_an_agent_that_cannot_see_the_namespaces_changes_nothing(node):
    claim = await prepared(node)
    sandbox = node.sandbox(claim)
    await run(node, sandbox)
    before = await node.left()
    node.links.blind = True
    node = node.restart()
    await node.recover()
    await node.sandboxes.synchronize([sandbox])
    await node.clock.advance(60)
    with pytest.raises(ClaimInUse):
        await node.claims.release(claim.uid)
    assert await node.left() == before
    assert f"cannot see the network namespace {sandbox.netns_path}" in node.sandboxes.waiting()[sandbox.id]


async def test_the_snapshot_is_kept_however_late_the_hardware_returns(node):
    sandbox = node.sandbox(await prepared(node))
    await run(node, sandbox)
    node.links.remove_namespace(sandbox.netns_path)
    node.hooks.fail("detach_device", DeviceError("not back on the host yet"), times=40)
    await node.sandboxes.stop_sandbox(sandbox, BUDGET)
    await node.clock.advance(300)
    assert [row.snapshot["name"] for row in node.ledger.attachments()] == ["dummy0"]
    await node.clock.advance(100)
    assert node.ledger.attachments() == []


@pytest.mark.parametrize(("listed", "resyncs"), [(True, 0), (False, 2)])
async def test_a_prepared_claim_without_a_sandbox_causes_a_bounded_number_of_resyncs(active, listed, resyncs):
    sandbox = active.sandbox(await prepared(active))
    for _ in range(4):
        await active.sandboxes.synchronize([sandbox] if listed else [])
        await active.clock.advance(11)
    assert len(active.resyncs) == resyncs


async def test_a_container_reveals_a_sandbox_that_the_runtime_never_reported(node):
    sandbox = node.sandbox(await prepared(node))
    assert "dummy0" in await gate(node, sandbox)
    await node.clock.settle()
    assert await gate(node, sandbox) is None


async def test_files_of_a_claim_that_ended_with_the_ledger_are_removed(node):
    claim = await prepared(node)
    node.source.delete(claim.ref)
    left = await (await lost(node)).left()
    assert (left["files"], left["metadata"]) == ([], {})


@dataclass(frozen=True, kw_only=True)
class Old:
    colour: str = "red"
    size: int = 1


@dataclass(frozen=True, kw_only=True)
class Renamed:
    color: str = "red"
    size: int = 1


@dataclass(frozen=True, kw_only=True)
class Required:
    color: str


@pytest.mark.parametrize("expected", [Renamed(color="red", size=7), Required(color=None)])
async def test_a_manager_that_renamed_a_parameter_still_gets_its_own_class(node, expected):
    manager, seen = node.hooks.fakes["dummy"], []
    manager.parameters = Old
    claim = await prepared(node, config=(opaque({"colour": "blue", "size": 7, "mtu": 1400}),))
    manager.parameters = type(expected)
    manager.answers["free_device"] = lambda record: seen.append(record.allocation.parameters)
    assert await node.restart().unprepare(claim) == ""
    assert [(each.own, each.mtu) for each in seen] == [(expected, 1400)]


async def test_the_spec_of_a_device_without_a_link_follows_its_recovery(node):
    node.hooks.fakes["dummy"].answers |= {
        "setup_device": lambda *_: Prepared(state={"group": "7"}),
        "recover_devices": lambda _: [Recovered(outcome=Recovery.RESTORED, prepared=Prepared(state={"group": "9"}))],
        "container_edits": lambda record: ContainerEdits(env={"GROUP": record.prepared.state["group"]}),
    }
    claim = await prepared(node)
    node = node.restart("b2")
    await node.recover()
    (spec,) = await node.cdi.present()
    assert "GROUP=9" in (node.folder / "cdi" / spec).read_text()
    assert await gate(node, node.sandbox(claim)) is None


async def test_a_device_used_in_place_survives_a_restart_and_a_rename(node):
    node.hooks.fakes["dummy"].answers["setup_device"] = lambda *_: Prepared(target=InPlace(name="eth0"))
    claim = await prepared(node)
    sandbox = node.sandbox(claim)
    await run(node, sandbox)
    node.links.namespaces[sandbox.netns_path] = ["lo", "renamed"]
    node = node.restart()
    await node.recover()
    assert (node.hooks.called("detach_device"), len(await node.guards())) == ([], 1)
    assert await node.unprepare(claim) == ""
    assert await is_empty(node)


async def test_rows_are_synced_before_side_effects_and_answers(node):
    unsynced = []

    def hook(*_):
        unsynced.append(node.ledger.unsynced)
        return Prepared()

    node.hooks.fakes["dummy"].answers |= {"setup_device": hook, "free_device": hook}
    claim = await prepared(node)
    hook()
    await node.unprepare(claim)
    hook()
    assert unsynced == [False] * 4


async def test_a_lost_link_of_one_vlan_leaves_a_shared_device_healthy_and_returns_when_its_parent_does(node):
    manager = node.hooks.fakes["dummy"]
    device = manager.inventory.devices[0]
    attributes = {**device.attributes, "entry": "network-shared-vlans-macvlan-0123456789"}
    shared = replace(device, attributes=attributes, private={"vlans": ["1-4094"]})
    manager.inventory = replace(manager.inventory, devices=(shared,))
    await prepared(node)

    manager.answers["recover_devices"] = lambda _: [Recovered(outcome=Recovery.LOST, message="no parent")]
    node = node.restart()
    await node.recover()
    await node.clock.advance(300)  # so that the next attempt is far away
    assert ([row.failure for row in node.ledger.allocations()], node.lost) == (["no parent"], {})

    manager.answers.clear()
    node.engine.retry_now()
    await node.clock.settle()
    assert [row.failure for row in node.ledger.allocations()] == [""]
