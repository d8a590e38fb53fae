"""The steps by which the agent changes a link's role, with a real ledger and in virtual time."""

from dataclasses import replace

import pytest

from dragoman_hookspecs import AddressRole, Attached

from .roleworld import OTHER_MAC, World

ACTIVE, STANDBY = AddressRole.ACTIVE, AddressRole.STANDBY
UNCONFIRMED, PERMANENT = AddressRole.UNCONFIRMED, AddressRole.PERMANENT
UNMUTING = ["store active", "shown active", "unmute", "announce", "store active"]
MUTING_UNCONFIRMED = ["mute", "store unconfirmed", "shown unconfirmed"]


@pytest.fixture
async def world(tmp_path):
    made = World(tmp_path)
    await made.restart()
    yield made
    await made.close()


@pytest.fixture
async def holder(world):
    await world.start_pod(ACTIVE)
    return world


@pytest.fixture
async def standby(world):
    await world.start_pod(STANDBY)
    return world


def once_stored_as_active(world, action):
    def on_store(role):
        if role is ACTIVE:
            world.on_store = lambda _: None
            action()

    world.on_store = on_store


async def test_a_new_holder_is_never_muted(holder):
    assert await holder.run(10) == []
    assert not holder.wire.muted
    assert await holder.reported() == (ACTIVE, False)


async def test_a_standby_probes_stores_asks_unmutes_and_announces(standby):
    assert standby.wire.muted
    standby.provider.set(ACTIVE)
    assert await standby.run() == ["probe", *UNMUTING]
    assert await standby.reported() == (ACTIVE, False)
    assert standby.reasons()[-1] == "AddressTakenOver"
    assert not standby.row.addresses.shared


async def test_a_takeover_announces_with_the_parameters_that_were_written(world):
    await world.start_pod(STANDBY, interfaceSysctlIPv4={"arp_ignore": "1"})
    silenced = world.node.context.record(world.row).allocation.parameters
    assert silenced.interface_sysctl_ipv4 == {"arp_ignore": "1", "arp_notify": "0"}

    world.provider.set(ACTIVE)
    await world.run()
    assert world.wire.announced.interface_sysctl_ipv4 == {"arp_ignore": "1"}


async def test_a_standby_stays_muted_and_probes_ever_less_often_while_another_machine_answers(standby):
    standby.wire.is_answered, standby.wire.probe_seconds = True, 0
    standby.provider.set(ACTIVE)
    assert set(await standby.run(18)) == {"probe"}
    times = standby.wire.probed_at
    assert [time - times[0] for time in times] == pytest.approx([0, 0.5, 1.5, 3.5, 7.5, 12.5, 17.5])
    (event,) = (event for event in standby.node.events.events if event.reason == "AddressStillAnswered")
    assert OTHER_MAC in event.message

    standby.wire.is_answered = False
    assert await standby.run(6) == ["probe", *UNMUTING]


@pytest.mark.parametrize(
    ("parameters", "answer", "probes"),
    [({"detectConflicts": False}, PERMANENT, False), ({"detectConflicts": False}, ACTIVE, True), ({}, PERMANENT, True)],
)
async def test_a_takeover_probes_unless_that_is_off_and_the_address_stays(world, parameters, answer, probes):
    await world.start_pod(STANDBY, **parameters)
    world.provider.set(answer)
    assert ("probe" in await world.run()) == probes
    assert not world.wire.muted
    assert world.row.role is (None if answer is PERMANENT else ACTIVE)


async def test_a_holder_is_muted_before_it_is_stored_and_shown_as_a_standby(holder):
    holder.provider.set(STANDBY)
    assert await holder.run() == ["mute", "store standby", "shown standby"]
    assert await holder.reported() == (STANDBY, False)
    assert holder.reasons()[-1] == "StandingBy"


@pytest.mark.parametrize(("failing", "first"), [((), ["reset"]), (["reset"], [])])
async def test_a_handover_resets_connections_first_and_does_not_wait_if_that_fails(holder, failing, first):
    holder.wire.failing.update(failing)
    holder.provider.set(AddressRole.HANDOVER)
    assert await holder.run(0.1) == [*first, "mute", "store standby", "shown standby"]
    assert await holder.run(5) == []


async def test_only_a_standby_uses_its_second_link(holder):
    holder.wire.set_carrier(False)
    await holder.run()
    assert (holder.row.role, holder.wire.stands_by) == (UNCONFIRMED, False)

    holder.provider.set(STANDBY)
    await holder.run()
    assert holder.wire.stands_by


async def test_a_holder_that_cannot_be_muted_is_not_shown_as_a_standby(holder):
    holder.wire.failing.add("mute")
    holder.provider.set(STANDBY)
    assert await holder.run(5) == []

    holder.wire.failing.clear()
    assert await holder.run() == ["mute", "store standby", "shown standby"]


async def test_a_holder_is_muted_while_a_step_of_its_claim_hangs(holder):
    async with holder.lock:
        holder.provider.set(STANDBY)
        assert await holder.run() == ["mute"]
    assert await holder.run() == ["store standby", "shown standby"]


async def test_a_failed_muting_is_repeated_while_a_step_of_its_claim_hangs(holder):
    async with holder.lock:
        holder.wire.failing.add("mute")
        holder.wire.set_carrier(False)
        await holder.run(0.2)
        holder.wire.failing.clear()
        assert await holder.run(0.6) == ["mute"]


async def test_a_holder_is_muted_while_its_announcement_waits(standby):
    standby.wire.announce_seconds = 20
    standby.provider.set(ACTIVE)
    assert (await standby.run())[-1] == "unmute"
    assert await standby.reported() == (ACTIVE, False)

    standby.provider.set(STANDBY)
    assert await standby.run() == ["mute", "store standby", "shown standby"]


async def test_a_failed_announcement_is_repeated(standby):
    standby.wire.failing.add("announce")
    standby.provider.set(ACTIVE)
    assert (await standby.run())[-1] == "unmute"

    standby.wire.failing.clear()
    assert await standby.run() == ["announce", "store active"]


async def test_a_holder_is_muted_without_carrier_and_answers_again_once_it_is_confirmed(holder):
    holder.wire.set_carrier(False)
    assert await holder.run() == MUTING_UNCONFIRMED
    assert await holder.reported() == (UNCONFIRMED, True)

    holder.wire.set_carrier(True)
    assert await holder.run() == UNMUTING
    assert await holder.reported() == (ACTIVE, False)
    assert holder.reasons()[-1] == "AddressConfirmed"


@pytest.mark.parametrize("is_answered", [False, True])
async def test_after_a_short_loss_of_carrier_and_without_the_api_server_the_probe_decides(holder, is_answered):
    holder.provider.reaches_server, holder.wire.is_answered = False, is_answered
    holder.wire.set_carrier(False, True)
    assert await holder.run(0.6) == [*MUTING_UNCONFIRMED, "probe", *([] if is_answered else UNMUTING)]


async def test_a_confirmation_does_not_wait_for_a_probe(holder):
    holder.provider.reaches_server, holder.wire.probe_seconds = False, 20
    holder.wire.set_carrier(False, True)
    assert await holder.run() == [*MUTING_UNCONFIRMED, "probe"]

    holder.provider.set(ACTIVE)
    assert await holder.run() == UNMUTING


async def test_a_probe_during_which_the_carrier_was_lost_is_repeated(standby):
    standby.wire.probe_seconds = 2
    standby.provider.set(ACTIVE)
    await standby.run()
    standby.wire.set_carrier(False, True)
    assert await standby.run(5) == ["probe", *UNMUTING]


async def test_a_successor_that_is_displaced_while_it_stores_stays_muted(standby):
    def displace_unnoticed():
        standby.provider.answer = STANDBY

    once_stored_as_active(standby, displace_unnoticed)
    standby.provider.set(ACTIVE)
    assert await standby.run() == ["probe", "store active", "shown active", "store standby", "shown standby"]


@pytest.mark.parametrize("role", [STANDBY, UNCONFIRMED])
@pytest.mark.parametrize("is_answered", [False, True])
async def test_a_link_probes_again_if_storing_was_slow(world, role, is_answered):
    def stall():
        world.clock.jump(25)
        world.wire.is_answered, world.provider.reaches_server = is_answered, False

    await world.start_pod(STANDBY if role is STANDBY else ACTIVE)
    once_stored_as_active(world, stall)
    world.provider.set(ACTIVE)
    if role is UNCONFIRMED:
        world.wire.set_carrier(False, True)

    log = await world.run(2)
    after_store = log[log.index("store active") + 1 :]
    assert after_store[:3] == ["shown active", "probe", f"store {role}" if is_answered else "unmute"]
    assert bool(world.wire.muted) == is_answered


async def test_a_holder_with_an_unwritable_disk_answers_again_and_still_hands_over(holder):
    holder.node.is_disk_full = True
    holder.wire.set_carrier(False)
    await holder.run()
    assert await holder.reported() == (UNCONFIRMED, True)

    holder.wire.set_carrier(True)
    assert await holder.run() == UNMUTING

    holder.provider.set(STANDBY)
    assert await holder.run() == ["mute", "store standby", "shown standby"]
    assert await holder.reported() == (STANDBY, False)


async def test_a_role_that_could_not_be_written_is_written_once_the_disk_works(holder):
    holder.node.is_disk_full = True
    holder.provider.set(STANDBY)
    await holder.run()
    holder.node.is_disk_full = False
    await holder.run(4)
    assert not holder.node.ledger.unsynced

    await holder.restart()
    assert holder.row.role is STANDBY


async def test_a_restart_leaves_a_holder_alone(holder):
    await holder.restart()
    assert await holder.run(5) == []


async def test_a_holder_that_is_found_muted_after_a_restart_is_unconfirmed(holder):
    holder.wire.muted.add(holder.pods[0][1].netns_path)
    holder.provider.reaches_server, holder.wire.is_answered = False, True
    await holder.restart()
    assert await holder.run(0.6) == [*MUTING_UNCONFIRMED, "probe"]


@pytest.mark.parametrize("role", [ACTIVE, UNCONFIRMED, STANDBY])
async def test_a_link_that_is_stored_as_shared_ends_up_announced(holder, role):
    """That is an unfinished takeover, or any muted link of 0.1.10."""
    row = holder.row
    holder.node.ledger.put_allocations([replace(row, addresses=replace(row.addresses, role=role, shared=True))])
    await holder.restart()
    assert (await holder.run())[-5:] == UNMUTING
    assert not holder.row.addresses.shared


async def test_a_standby_whose_rules_are_gone_is_muted_again(standby):
    assert await standby.run(7) == []
    standby.wire.muted.clear()
    assert await standby.run(3) == ["mute"]
    assert standby.reasons()[-1] == "DeviceDrifted"


async def test_a_role_ends_and_can_begin_again(holder):
    holder.provider.set(PERMANENT)
    assert await holder.run() == ["store None", "shown None"]
    holder.wire.set_carrier(False, True)
    calls = holder.provider.calls
    assert await holder.run(10) == []
    assert (holder.provider.calls, holder.clock.pending()) == (calls, 0)

    holder.provider.set(ACTIVE)
    assert await holder.run() == ["store active", "shown active"]


async def test_a_link_without_a_role_hands_over(holder):
    holder.provider.set(PERMANENT)
    await holder.run()
    holder.provider.set(STANDBY)
    assert await holder.run() == ["mute", "store standby", "shown standby"]


async def test_a_link_without_a_role_gets_one_before_a_handover_mutes_it(holder):
    """After a kill in between, 0.1.10 would never look at a muted link that has no role."""
    holder.provider.set(PERMANENT)
    await holder.run()
    holder.provider.set(AddressRole.HANDOVER)
    assert await holder.run() == ["store active", "shown active", "reset", "mute", "store standby", "shown standby"]


@pytest.mark.parametrize("had_role", [False, True])
async def test_a_handover_waits_for_a_slow_fsync_only_if_the_disk_has_no_role_yet(holder, had_role):
    """After a power cut, a link without a role would be attached unmuted, beside its successor."""
    holder.provider.set(ACTIVE if had_role else PERMANENT)
    await holder.run()
    holder.node.ledger.flush = lambda: holder.clock.sleep(20)

    holder.provider.set(AddressRole.HANDOVER)
    assert ("shown standby" in await holder.run(19), bool(holder.wire.muted)) == (had_role, True)
    assert ("shown standby" in await holder.run(2)) != had_role


async def test_a_link_that_was_muted_before_it_got_a_role_is_unconfirmed_after_a_restart(holder):
    holder.provider.set(PERMANENT)
    await holder.run()
    holder.wire.muted.add(holder.pods[0][1].netns_path)
    await holder.restart()
    assert await holder.run() == [*MUTING_UNCONFIRMED, *UNMUTING, "store None", "shown None"]


async def test_idle_standbys_share_one_timer_and_one_call(standby):
    timers = standby.clock.pending()
    for _ in range(5):
        await standby.start_pod(STANDBY)
    calls = standby.provider.calls
    await standby.run(30)
    assert (standby.provider.calls - calls, standby.clock.pending()) == (10, timers)


async def test_a_provider_that_reports_no_changes_is_asked_every_few_seconds(standby):
    await standby.start_pod(STANDBY)
    standby.provider.is_pushing = False
    standby.provider.set(ACTIVE)
    await standby.run(3.5)
    assert not standby.wire.muted


async def test_only_a_takeovers_first_probe_and_its_announcement_skip_the_arp_budget(standby):
    standby.wire.is_answered = True
    standby.provider.set(ACTIVE)
    await standby.run(0.4)
    standby.wire.is_answered = False
    await standby.run(2)
    assert standby.wire.urgencies == [("probe", True), ("probe", False), ("announce", True)]

    standby.wire.urgencies.clear()
    standby.provider.reaches_server = False
    standby.wire.set_carrier(False, True)
    await standby.run(5)
    assert standby.wire.urgencies == [("probe", False), ("announce", False)]


def record_attaches(world):
    """Return the growing list of the records with which the manager attaches."""
    records = []

    def attach(record, _netns):
        records.append(record)
        return Attached(interface=record.allocation.device.name, ips=record.allocation.parameters.addresses)

    world.manager.answers["attach_device"] = attach
    return records


@pytest.mark.parametrize("role", [ACTIVE, STANDBY])
async def test_a_standby_enters_its_pod_muted_and_does_not_probe_for_its_holder(world, role):
    records = record_attaches(world)
    await world.start_pod(role, detectConflicts=True)
    (record,) = records
    is_standby = role is STANDBY
    assert (record.safeguards.muted, record.allocation.parameters.detect_conflicts) == (is_standby, not is_standby)
    assert (world.wire.stands_by, "StandingBy" in world.reasons()) == (is_standby or None, is_standby)


async def test_a_holder_enters_a_new_sandbox_muted_since_it_may_have_lost_its_address(holder):
    ((claim, sandbox),) = holder.pods
    records = record_attaches(holder)
    holder.wire.is_answered = True
    holder.provider.set(None)
    await holder.node.sandboxes.stop_sandbox(sandbox, 1)
    await holder.node.sandboxes.run_sandbox(new := holder.node.sandbox(claim, number=2), 1)
    await holder.run(5)
    assert [record.safeguards.muted for record in records] == [True]
    assert (holder.row.role, holder.wire.muted, holder.wire.stands_by) == (UNCONFIRMED, {new.netns_path}, False)

    holder.provider.set(ACTIVE)
    assert await holder.run() == UNMUTING


async def test_the_first_attach_ends_the_first_use_of_an_address(world):
    world.provider.assigned = replace(world.provider.assigned, is_mac_unproven=True, drawn=("192.0.2.50/24",))
    await world.start_pod(ACTIVE)
    assert (world.row.addresses.is_mac_unproven, world.row.addresses.drawn) == (False, ())


@pytest.mark.parametrize(
    ("parameters", "source", "probes"),
    [
        ({}, {"skips_probe": True}, False),
        ({"detectConflicts": True}, {"skips_probe": True}, True),
        ({"detectConflicts": False}, {"detect_conflicts": True}, True),
    ],
)
async def test_the_source_of_the_addresses_can_turn_the_probe_off_or_on(world, parameters, source, probes):
    world.provider.assigned = replace(world.provider.assigned, **source)
    await world.start_pod(STANDBY, **parameters)
    world.provider.set(PERMANENT)
    assert ("probe" in await world.run()) == probes


async def test_the_provider_learns_that_the_node_cannot_mute(world):
    world.wire.obstacle = "the kernel is too old"
    await world.start_pod(None)
    assert world.provider.obstacle == "the kernel is too old"


async def test_the_provider_learns_the_pod_and_whether_its_link_works(standby):
    ((_, sandbox),) = standby.pods
    assert standby.provider.last_report == (sandbox.pod_name, sandbox.pod_uid, True)

    standby.wire.set_carrier(False)
    await standby.run()
    assert standby.provider.last_report == (sandbox.pod_name, sandbox.pod_uid, False)
    assert await standby.reported() == (STANDBY, True)


async def test_a_link_whose_unmuting_has_failed_is_muted_again_before_the_next_attempt(standby):
    """The failure may have come after a part of its rules was removed."""
    standby.wire.failing.add("unmute")
    standby.provider.set(ACTIVE)
    assert "mute" in await standby.run()
    assert await standby.reported() == (STANDBY, False)

    standby.wire.failing.clear()
    assert (await standby.run(2))[-3:] == UNMUTING[-3:]


async def test_a_standby_stays_muted_while_it_cannot_probe(standby):
    standby.wire.failing.add("probe")
    standby.provider.set(ACTIVE)
    assert await standby.run(5) == []

    standby.wire.failing.clear()
    assert await standby.run() == ["probe", *UNMUTING]


async def test_roles_go_on_after_the_links_could_not_be_read(standby):
    standby.wire.failing.add("read")
    await standby.run(4)
    standby.wire.failing.clear()
    standby.provider.set(ACTIVE)
    assert await standby.run() == ["probe", *UNMUTING]


async def test_a_standby_that_has_ended_is_no_longer_asked_for_and_leaves_no_timer(standby):
    ((claim, sandbox),) = standby.pods
    await standby.node.sandboxes.stop_sandbox(sandbox, 1)
    await standby.node.unprepare(claim)
    await standby.run(4)
    calls = standby.provider.calls
    await standby.run(60)
    assert (standby.provider.calls, standby.clock.pending()) == (calls, 0)
