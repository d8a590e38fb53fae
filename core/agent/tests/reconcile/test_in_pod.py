"""A link that is created in the pod, over the other devices of its claim."""

import asyncio
from dataclasses import replace

import pytest

from dragoman_hookspecs import (
    Attached,
    AttachPending,
    ContainerEdits,
    DeviceError,
    DeviceNode,
    Inventory,
    Link,
    Prepared,
    Problem,
    Recovered,
    Recovery,
    Verified,
    WrittenMetadata,
)
from tests.fakes.hooks import FakeManager
from tests.fakes.node import devices, opaque

from .linkworld import World
from .rebuildworld import is_empty, lost, telling
from .sandboxworld import BUDGET, gate, prepared, run

BOND = Link(name="bond0", identity="tag:bond0", created_in_pod=True)
REDUNDANT = replace(BOND, redundant_ports=("r1", "r2"))
MEMBERS = {"dummy0", "dummy1"}
VERBS = "/dev/infiniband/uverbs0"


class Bond:
    """A scripted manager that knows its members only from ``record.siblings``."""

    def __init__(self, node_of):
        self.joined, self.target, self.problems = set(), BOND, ()
        answers = {name: getattr(self, name) for name in ("attach_device", "detach_device", "verify_devices")}
        answers |= {"recover_devices": self.recover_devices, "setup_device": lambda *_: Prepared(target=self.target)}
        self.node = node_of(
            FakeManager(
                inventory=Inventory(devices=devices(*sorted(MEMBERS))),
                answers={"container_edits": lambda *_: ContainerEdits(device_nodes=(DeviceNode(path=VERBS),))},
            ),
            FakeManager(type="bond", inventory=Inventory(devices=devices("bond0")), answers=answers),
        )
        self.links, self.hooks = self.node.links, self.node.hooks

    def attach_device(self, record, netns):
        assert record.snapshot is None
        if missing := MEMBERS - present(record):
            raise AttachPending(f"it waits for {min(missing)}")
        self.links.put_inside(netns.path, "bond0", BOND.identity)
        self.joined = set(MEMBERS)
        return Attached(interface="bond0")

    def detach_device(self, *_):
        self.links.take_out(BOND.identity)
        self.joined = set()
        return {}

    def verify_devices(self, records):
        drift = (tuple(present(each) - self.joined) if each.attached else () for each in records)
        return [Verified(drift=each, problems=self.problems) for each in drift]

    def recover_devices(self, records):
        self.joined.update(*(present(each) for each in records if each.attached))
        return [Recovered(outcome=Recovery.INTACT) for _ in records]

    async def start(self):
        self.claim = await prepared(self.node, "a", "bond0", "dummy0", "dummy1")
        self.sandbox = self.node.sandbox(self.claim)
        await run(self.node, self.sandbox)

    async def restart(self):
        self.node = self.node.restart()
        await self.node.recover()
        await self.node.sandboxes.synchronize([self.sandbox])
        await self.node.clock.settle()

    async def lose(self, name):
        self.links.take_out(f"tag:{name}")
        self.joined.discard(name)
        await self.node.engine.sweeper.sweep()

    async def assert_works(self):
        assert {path for path, _ in self.links.inside.values()} == {self.sandbox.netns_path}
        assert (len(self.links.inside), self.joined, self.node.engine.problems()) == (3, MEMBERS, {})
        assert (await gate(self.node, self.sandbox), len(await self.node.guards())) == (None, 3)


def present(record):
    return {each.allocation.device.name for each in record.siblings if each.attached}


@pytest.fixture
def bond(node_of):
    return Bond(node_of)


@pytest.mark.parametrize("order", [("bond0", "dummy0", "dummy1"), ("dummy0", "bond0", "dummy1")])
async def test_it_is_attached_last_and_detached_first(bond, order):
    claim = await prepared(bond.node, "a", *order)
    await run(bond.node, bond.node.sandbox(claim))
    assert await bond.node.unprepare(claim) == ""
    assert bond.hooks.called("attach_device") == ["dummy0", "dummy1", "bond0"]
    assert bond.hooks.called("detach_device") == ["bond0", "dummy1", "dummy0"]
    assert await is_empty(bond.node)


@pytest.mark.parametrize("error", [DeviceError("no carrier"), AttachPending("no carrier")])
async def test_containers_wait_for_a_member_and_learn_why(bond, error):
    bond.hooks.fail("attach_device", error, device="dummy1", times=2)
    await bond.start()
    refusal = await gate(bond.node, bond.sandbox)
    assert "no carrier" in refusal
    assert "it waits for dummy1" in refusal
    await bond.node.clock.advance(3)
    await bond.assert_works()
    assert "bond0" not in bond.hooks.called("detach_device")


async def test_a_member_that_keeps_failing_is_retried_with_backoff_although_the_link_waits(bond):
    bond.hooks.fail("attach_device", DeviceError("no carrier"), device="dummy1", times=99)
    await bond.start()
    for _ in range(60):
        await bond.node.clock.advance(1)
    assert 5 < bond.hooks.called("attach_device").count("dummy1") < 20


async def test_a_lost_member_rejoins_in_the_pass_that_attaches_it_and_the_link_stays(bond):
    await bond.start()
    await bond.lose("dummy0")
    await bond.assert_works()
    assert bond.hooks.called("detach_device") == ["dummy0"]
    assert [each.reason for each in bond.node.events.events] == ["DeviceLost", "DeviceDrifted"]
    assert "changed in the pod" in bond.node.events.events[-1].message


async def test_a_member_that_stays_away_leaves_the_link_healthy(bond):
    await bond.start()
    bond.hooks.fail("attach_device", DeviceError("no carrier"), device="dummy0", times=99)
    await bond.lose("dummy0")
    assert await bond.node.engine.verifier.verify("bond") == []
    assert (set(bond.node.lost), bond.joined) == ({"dummy0"}, {"dummy1"})


@pytest.mark.parametrize("hook", ["attach_device", "detach_device"])
@pytest.mark.parametrize("target", [BOND, REDUNDANT], ids=["needed", "redundant"])
async def test_containers_start_without_a_lost_member_only_if_it_is_redundant(bond, target, hook):
    async def state():
        return await gate(bond.node, bond.sandbox) is None, len(await bond.node.guards())

    bond.target = target
    await bond.start()
    bond.hooks.fail(hook, DeviceError("its card is gone"), device="dummy0", times=99)
    await bond.lose("dummy0")
    expected = (True, 3) if target is REDUNDANT else (False, 2)
    assert await state() == expected
    assert (set(bond.node.lost), bool(bond.node.sandboxes.waiting())) == ({"dummy0"}, target is BOND)
    for row in bond.node.ledger.allocations():
        await bond.node.cdi.close_guard(row.key)  # as a runtime may at its restart
    await bond.restart()
    assert await state() == expected


async def test_containers_wait_for_every_member_at_first_and_while_all_are_lost(bond):
    bond.target = REDUNDANT
    bond.hooks.fail("attach_device", DeviceError("busy"), device="dummy1")
    await bond.start()
    assert "busy" in await gate(bond.node, bond.sandbox)
    await bond.node.clock.advance(3)
    for name in sorted(MEMBERS):
        bond.hooks.fail("attach_device", DeviceError("its card is gone"), device=name, times=99)
        await bond.lose(name)
    assert "dummy0, dummy1" in await gate(bond.node, bond.sandbox)
    assert len(await bond.node.guards()) == 1


async def test_a_container_gets_no_device_nodes_of_a_lost_member(bond):
    def with_nodes():
        return sum(VERBS in path.read_text() for path in bond.node.folder.rglob("*-device_*.json"))

    bond.target = REDUNDANT
    await bond.start()
    held = bond.hooks.hold("detach_device", manager="dummy")
    bond.hooks.fail("attach_device", DeviceError("its card is gone"), device="dummy0")
    losing = asyncio.create_task(bond.lose("dummy0"))
    await bond.node.clock.settle()
    assert (with_nodes(), len(await bond.node.guards())) == (1, 3)
    held.set()
    await losing
    await bond.node.sandboxes.synchronize([bond.sandbox])
    await bond.node.clock.advance(3)
    await bond.assert_works()
    assert with_nodes() == 2


async def test_a_container_keeps_the_writers_edits_for_a_lost_member(bond):
    bond.target = REDUNDANT
    bond.hooks.writers = (WrittenMetadata(edits={"r1": ContainerEdits(env={"SITE": "lab"})}),)
    await bond.start()
    bond.hooks.fail("detach_device", DeviceError("its card is gone"), device="dummy0", times=99)

    await bond.lose("dummy0")

    (spec,) = [text for path in bond.node.folder.rglob("*-device_*.json") if "DUMMY0" in (text := path.read_text())]
    assert "SITE=lab" in spec
    assert VERBS not in spec


async def test_a_problem_of_a_working_link_is_one_event_each_time_it_appears(bond):
    await bond.start()
    degraded = (Problem(reason="Degraded", message="a member is down", advice="check the cable"),)
    for bond.problems in (degraded, degraded, (), degraded):
        assert await bond.node.engine.verifier.verify("bond") == []
    found = [(each.reason, each.message) for each in bond.node.events.events]
    assert found == [("Degraded", "device bond0: a member is down; check the cable")] * 2
    await bond.assert_works()


async def test_the_periodic_verification_sees_the_siblings_as_they_are_now(bond):
    await bond.start()
    bond.hooks.fail("attach_device", DeviceError("no carrier"), device="dummy0")
    await bond.lose("dummy0")
    assert await bond.node.engine.verifier.verify("bond") == []
    await bond.node.clock.advance(1)
    bond.joined.discard("dummy0")
    assert await bond.node.engine.verifier.verify("bond") == [bond.claim.uid]


async def test_a_link_that_the_pod_deletes_is_created_again_and_the_members_stay(bond):
    await bond.start()
    await bond.lose("bond0")
    await bond.assert_works()
    assert bond.hooks.called("detach_device") == ["bond0"]


async def test_a_new_sandbox_gets_the_members_and_a_new_link(bond):
    await bond.start()
    bond.sandbox = bond.node.sandbox(bond.claim, number=2)
    await run(bond.node, bond.sandbox)
    await bond.assert_works()
    assert bond.hooks.called("detach_device") == ["bond0", "dummy1", "dummy0"]


@pytest.mark.parametrize(
    ("manager", "hook"),
    [
        *((manager, hook) for manager in ("bond", "dummy") for hook in ("attach_device", "detach_device")),
        *(("bond", hook) for hook in ("verify_devices", "recover_devices")),
    ],
)
async def test_the_next_run_finishes_what_a_crash_in_a_hook_has_left(bond, hook, manager):
    await bond.start()
    held = bond.hooks.hold(hook, manager=manager)
    bond.links.take_out("tag:dummy0")
    bond.joined.discard("dummy0")
    if hook in ("attach_device", "detach_device"):
        bond.links.take_out(BOND.identity)
    sweep = asyncio.create_task(bond.node.engine.sweeper.sweep())
    await bond.node.clock.settle()
    assert (bond.hooks.calls[-1].manager, bond.hooks.calls[-1].hook) == (manager, hook)
    sweep.cancel()
    bond.node = bond.node.restart()
    held.set()
    await bond.restart()
    await bond.assert_works()


@pytest.mark.parametrize("deleted", [False, True])
async def test_a_lost_ledger_is_rebuilt_and_a_link_that_went_meanwhile_is_cleaned_up(bond, deleted):
    async with telling(bond.node):
        await bond.start()
    if deleted:
        bond.links.take_out(BOND.identity)
    bond.node = await lost(bond.node, bond.sandbox)
    await bond.assert_works()
    assert bond.hooks.called("detach_device") == (["bond0"] if deleted else [])
    (row,) = bond.node.ledger.of_device("bond0")
    assert (row.target, bond.node.ledger.attached(row.key).snapshot) == (BOND, None)


async def test_after_a_reboot_the_link_is_created_in_the_new_sandbox(bond):
    await bond.start()
    bond.links.remove_namespace(bond.sandbox.netns_path)
    bond.node = bond.node.restart("b2")
    bond.sandbox = bond.node.sandbox(bond.claim, number=2)
    await bond.node.recover()
    await bond.node.sandboxes.synchronize([])
    await run(bond.node, bond.sandbox)
    await bond.assert_works()


async def test_core_deletes_the_link_of_a_manager_that_was_uninstalled(bond):
    await bond.start()
    del bond.hooks.fakes["bond"]
    await bond.restart()
    assert BOND.identity in bond.links.inside
    await bond.node.sandboxes.stop_sandbox(bond.sandbox, BUDGET)
    assert (bond.links.inside, bond.links.restored) == ({}, [])


async def test_link_plugins_act_on_it_once_although_it_waits(bond):
    world = World(bond.node)
    await world.start(firewall={})
    bond.hooks.fail("attach_device", AttachPending("no carrier"), device="dummy0", times=2)
    config = opaque({"linkPlugins": {"firewall": {}}}, "net")
    claim = await prepared(world.node, "a", "bond0", "dummy0", "dummy1", config=(config,))
    await run(world.node, world.node.sandbox(claim))
    await world.node.clock.advance(3)
    world.stop()
    assert [hook for hook, *_ in world.calls] == ["plan_link", "before_attach", "after_attach"]
    link = world.plugins["firewall"].seen["after_attach"].link
    assert (link.interface, link.host_name) == ("bond0", None)
