"""What goes with a link's role, in virtual time: its plugins and events, the periodic checks, and its end."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from dragoman.ledger.ledger import LedgerError
from dragoman.model.allocations.states import AttachmentState
from dragoman.plugins import Sections, load_descriptors
from dragoman.plugins.hooks import Hooks
from dragoman.reconcile.addresses.roles.service import INTERVAL
from dragoman_hookspecs import AddressRole, Context, LinkPlugin

from .linkworld import FakeLinkPlugin, Parameters
from .roleworld import World

ACTIVE, STANDBY, PERMANENT = AddressRole.ACTIVE, AddressRole.STANDBY, AddressRole.PERMANENT


@pytest.fixture
async def world(tmp_path):
    made = World(tmp_path)
    await made.restart()
    yield made
    await made.close()


async def add_plugin(world):
    plugin, folder = FakeLinkPlugin("rules", SimpleNamespace(node=world.node, calls=[])), world.node.folder
    descriptor = LinkPlugin(
        type="rules", settings_key="rules", create=plugin.create, parameters=Parameters, all_links=True
    )
    context = Context(node_name="n", driver_name="d", state_dir=folder, cdi_dir=folder)
    hooks = Hooks(
        load_descriptors([("rules", descriptor)], Sections(others={}), context=lambda _: context), inline=True
    )
    await hooks.start()
    world.node.hooks.link_plugins = hooks.link_plugins
    return plugin


async def end_pods(world):
    for _, sandbox in world.pods:
        await world.node.sandboxes.stop_sandbox(sandbox, 1)
    await world.run(INTERVAL)
    for claim, _ in world.pods:
        await world.node.unprepare(claim)


@pytest.mark.parametrize(("before", "after"), [(ACTIVE, STANDBY), (STANDBY, ACTIVE)])
async def test_link_plugins_follow_a_new_role_at_once_and_without_a_report_of_drift(world, before, after):
    plugin = await add_plugin(world)
    await world.start_pod(before)
    plugin.applied.clear()

    world.provider.set(after)
    await world.run()
    assert plugin.applied
    assert plugin.seen["after_attach"].link.record.addresses.role is after
    assert "DeviceDrifted" not in world.reasons()


async def test_each_step_covers_both_families(world):
    addresses = ("192.0.2.50/24", "2001:db8::50/64")
    world.provider.assigned = replace(world.provider.assigned, addresses=addresses)
    await world.start_pod(STANDBY)
    for answer in (ACTIVE, AddressRole.HANDOVER):
        world.provider.set(answer)
        await world.run()
    assert world.wire.addresses == dict.fromkeys(("probe", "announce", "reset"), addresses)


async def test_a_link_is_muted_by_its_name_in_the_pod(world):
    await world.start_pod(ACTIVE, podIfName="lan0")
    world.provider.set(STANDBY)
    await world.run()
    assert world.wire.last_muted == "lan0"


async def test_rules_are_checked_again_after_a_time_without_any_role(world):
    await world.start_pod(ACTIVE)
    for answer in (PERMANENT, STANDBY):
        world.provider.set(answer)
        await world.run(2 * INTERVAL)
    world.wire.muted.clear()
    assert await world.run(INTERVAL) == ["mute"]


async def test_a_muted_link_without_a_role_is_found_after_a_restart_beside_one_with_a_role(world):
    await world.start_pod(ACTIVE)
    await world.start_pod(None)
    world.wire.muted.add(world.pods[1][1].netns_path)
    await world.restart()
    await world.run(2)
    assert not world.wire.muted


async def test_a_link_that_cannot_be_muted_gets_no_role(world):
    await world.start_pod(ACTIVE)
    world.provider.set(PERMANENT)
    await world.run()
    world.wire.obstacle = "the kernel is too old"
    world.provider.set(ACTIVE)
    assert (await world.run(), world.row.role) == ([], None)


async def test_a_link_that_cannot_be_inspected_after_a_restart_does_not_stop_the_others(world):
    await world.start_pod(None)
    await world.start_pod(STANDBY)
    world.wire.failing.add("inspect")
    await world.restart()
    await world.run()
    world.wire.failing.clear()
    world.provider.set(ACTIVE)
    assert "unmute" in await world.run(2)


async def test_a_change_of_one_lease_gives_no_role_to_another_link(world):
    await world.start_pod(None)
    await world.start_pod(STANDBY)
    world.provider._changed_roles.add("a lease that has ended")
    world.provider.set(ACTIVE)
    await world.run()
    assert [row.role for row in world.node.ledger.allocations()] == [None, ACTIVE]


async def test_a_link_outside_of_its_pod_is_reported_as_dead_with_the_pod_of_its_claim(world):
    await world.start_pod(STANDBY)
    ((_, sandbox),) = world.pods
    await world.node.sandboxes.stop_sandbox(sandbox, 1)
    await world.run(INTERVAL)
    assert world.provider.last_report == (sandbox.pod_name, sandbox.pod_uid, False)
    assert world.wire.followed == 0


async def test_a_probe_is_repeated_after_a_long_wait_for_the_claims_lock(world):
    await world.start_pod(STANDBY)
    async with world.lock:
        world.provider.set(ACTIVE)
        assert await world.run(0.4) == ["probe"]
        world.wire.is_answered = True
        await world.run(1.2)
    assert await world.run(0.1) == ["probe"]


async def test_a_successor_that_stays_muted_is_not_reported_as_a_new_standby(world):
    def stall(role):
        if role is ACTIVE:
            world.clock.jump(25)
            world.wire.is_answered = True

    await world.start_pod(STANDBY)
    world.on_store = stall
    world.provider.set(ACTIVE)
    assert "store standby" in await world.run(2)
    assert world.reasons().count("StandingBy") == 1


async def test_a_holder_without_carrier_is_not_reported_as_a_standby(world):
    await world.start_pod(ACTIVE)
    world.wire.set_carrier(False)
    await world.run()
    assert "StandingBy" not in world.reasons()


async def test_a_machine_that_still_answers_is_reported_in_each_takeover(world):
    await world.start_pod(STANDBY)
    for _ in range(2):
        for answer, is_answered in ((ACTIVE, True), (ACTIVE, False), (STANDBY, False)):
            world.wire.is_answered = is_answered
            world.provider.set(answer)
            await world.run(6)
    assert world.reasons().count("AddressStillAnswered") == 2


async def test_a_link_that_takes_over_during_the_check_of_its_rules_has_not_drifted(world):
    find_unmuted = world.wire.find_unmuted

    async def find_after_takeover(links):
        world.provider.set(ACTIVE)
        await world.clock.sleep(1)
        return await find_unmuted(links)

    await world.start_pod(STANDBY)
    world.wire.find_unmuted = find_after_takeover
    assert "unmute" in await world.run(INTERVAL + 2)
    assert "DeviceDrifted" not in world.reasons()


async def test_each_link_without_an_answer_is_asked_for_every_few_seconds(world):
    for _ in range(3):
        await world.start_pod(STANDBY)
    world.provider.set(None)
    await world.run()
    calls = world.provider.calls
    await world.run(INTERVAL)
    assert world.provider.calls - calls == 3


async def test_links_that_are_freed_together_do_not_wait_for_their_turn_to_end(world):
    for _ in range(4):
        await world.start_pod(STANDBY)
    await end_pods(world)
    await world.run(2 * INTERVAL + 0.1)
    assert world.clock.pending() == 0


async def test_an_announcement_that_waits_ends_with_its_device(world):
    await world.start_pod(STANDBY)
    world.wire.announce_seconds = 20
    world.provider.set(ACTIVE)
    await world.run()
    await end_pods(world)
    assert "announce" not in await world.run(30)


async def test_a_link_without_a_role_hands_over_although_its_disk_cannot_sync(world):
    async def fail():
        raise LedgerError("the disk has failed")

    await world.start_pod(ACTIVE)
    world.provider.set(PERMANENT)
    await world.run()
    world.node.ledger.flush = fail
    world.provider.set(AddressRole.HANDOVER)
    assert (await world.run())[-1] == "shown standby"


async def test_a_link_that_has_just_got_a_role_is_muted_at_once_without_carrier(world):
    await world.start_pod(ACTIVE)
    for answer in (PERMANENT, ACTIVE):
        world.provider.set(answer)
        await world.run(0.1)
    world.wire.set_carrier(False)
    assert "mute" in await world.run(0.1)


async def test_a_new_role_is_synced_without_a_pass_of_the_claim(world):
    await world.start_pod(STANDBY)
    world.node.engine.workers.request = lambda _: None
    world.provider.set(ACTIVE)
    await world.run()
    assert not world.node.ledger.unsynced


async def test_a_dead_link_that_could_not_be_written_is_written_once_the_disk_works(world):
    await world.start_pod(STANDBY)
    world.node.is_disk_full = True
    world.wire.set_carrier(False)
    await world.run()
    world.node.is_disk_full = False
    await world.run(INTERVAL)
    world.wire.failing.add("read")
    await world.restart()
    assert world.node.ledger.attached(world.row.key).lacks_carrier


async def test_an_answer_to_a_probe_that_no_longer_counts_is_not_reported(world):
    await world.start_pod(STANDBY)
    world.wire.is_answered, world.wire.probe_seconds = True, 2
    for answer in (ACTIVE, STANDBY):
        world.provider.set(answer)
        await world.run()
    await world.run()
    assert (len(world.wire.probed_at), "AddressStillAnswered" in world.reasons()) == (1, False)


async def test_a_link_whose_detach_is_unfinished_may_still_answer_and_is_not_shown_as_a_standby(world):
    await world.start_pod(ACTIVE)
    ledger = world.node.ledger
    ledger.put_attachments([replace(ledger.attached(world.row.key), state=AttachmentState.DETACHING)])
    world.provider.set(STANDBY)
    assert await world.run(2) == []
