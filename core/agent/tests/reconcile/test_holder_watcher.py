"""Which links of the agent ask and announce, and what reaches their claim's status."""

from dataclasses import replace

import pytest

from dragoman.reconcile.addresses.holder_rounds import ROUND_SECONDS
from dragoman.reconcile.addresses.holder_watch import HOLDER_SECONDS
from dragoman_hookspecs import AddressHolder, AddressLease, AddressRole, DeviceError
from dragoman_kit.claims import HolderReport, StatusData
from dragoman_kit.pod._asking import Announcement, Answer

from .roleworld import GATEWAY, OTHER_MAC, World

HOLDER = AddressHolder(node="far", mac=OTHER_MAC, nonce="first", failover_seconds=3)
FAR, ROUTER = Answer("192.0.2.50", OTHER_MAC), Answer(GATEWAY, "02:00:00:00:00:01")


@pytest.fixture
async def world(tmp_path):
    made = World(tmp_path)
    await made.restart()
    made.wire.asker.machines = {FAR, ROUTER}
    yield made
    await made.close()


async def set_holder(world, holder):
    lease = AddressLease.of(world.node.engine.context.record(world.row).allocation).id
    world.provider.holders = {lease: holder} if holder else {}
    world.provider.holders_changed.set()
    await world.run(2)


async def report(world):
    (entry,) = (await world.node.source.read(world.row.claim)).entries
    return StatusData.decode(entry.data).holder_report


@pytest.fixture
async def standby(world):
    await world.start_pod(AddressRole.STANDBY)
    await set_holder(world, HOLDER)
    assert await report(world) == HolderReport(nonce="first", answers=True)
    return world


async def test_a_standby_writes_its_status_only_on_a_change_and_at_once_for_a_silent_holder(standby):
    written = standby.node.status_queue.written[standby.row.claim.uid]
    await standby.run(20)
    assert standby.node.status_queue.written[standby.row.claim.uid] is written

    standby.wire.asker.machines.remove(FAR)
    await standby.run(2.9)
    assert (await report(standby)).answers
    await standby.run(0.5)
    assert await report(standby) == HolderReport(nonce="first", answers=False)

    standby.wire.asker.machines.remove(ROUTER)
    await standby.run(2)
    assert await report(standby) is None


async def test_a_gateway_on_the_standbys_node_is_no_witness(standby):
    standby.wire.asker.own_macs.add(ROUTER.mac)
    standby.wire.asker.machines.remove(FAR)
    await standby.run(10)
    assert await report(standby) is None


async def test_a_router_pod_on_the_standbys_node_is_no_witness(standby):
    ledger = standby.node.ledger
    await standby.start_pod(None)
    router = ledger.attached(ledger.allocations()[1].key)
    ledger.put_attachments([replace(router, attached=replace(router.attached, mac=ROUTER.mac))])

    standby.wire.asker.machines.remove(FAR)
    await standby.run(10)
    assert await report(standby) is None


@pytest.mark.parametrize("change", ["none", "same node"])
async def test_a_standby_without_a_holder_on_another_node_stops_asking_and_closes_its_sockets(standby, change):
    await set_holder(standby, None if change == "none" else replace(HOLDER, node=standby.node.engine.context.pool))
    standby.wire.asker.asked.clear()
    await standby.run(5)
    assert (await report(standby), standby.wire.asker.asked, standby.wire.asker.has_sockets) == (None, [], False)


async def test_after_a_restart_a_holder_must_answer_again_before_its_silence_counts(standby):
    standby.wire.asker.machines.remove(FAR)
    await standby.restart()
    await standby.run(10)
    assert await report(standby) is None


@pytest.mark.parametrize(
    ("role", "took_over", "repeats"),
    [(AddressRole.ACTIVE, True, 3), (AddressRole.ACTIVE, False, 0), (AddressRole.STANDBY, True, 0)],
)
async def test_only_an_unmuted_link_that_took_over_repeats_its_announcement(world, role, took_over, repeats):
    await world.start_pod(role)
    await set_holder(world, replace(HOLDER, node=world.node.engine.context.pool, took_over=took_over))
    await world.run(8)
    assert [each.addresses for each in world.wire.asker.announced] == [("192.0.2.50",)] * repeats


async def start_standby(world, **assigned):
    world.provider.assigned = replace(world.provider.assigned, **assigned)
    await world.start_pod(AddressRole.STANDBY)
    await set_holder(world, HOLDER)


async def test_a_standby_of_both_families_asks_for_its_ipv4_address(world):
    await start_standby(world, addresses=("2001:db8::50/64", "192.0.2.50/24"))
    assert {address for address, _ in world.wire.asker.asked} == {FAR.address, GATEWAY}


async def test_a_router_pod_is_not_the_witness_of_its_own_address(world):
    await start_standby(world, gateways=(FAR.address, GATEWAY))
    assert GATEWAY in {address for address, _ in world.wire.asker.asked}


@pytest.mark.parametrize("has_own_mac", [False, True])
async def test_only_a_link_without_an_assigned_mac_learns_that_of_the_holder(world, has_own_mac):
    """The links of one address are alike, so the holder then does not have the reservation's MAC either."""
    world.manager.own_mac = has_own_mac
    world.wire.asker.machines = {FAR._replace(mac="02:00:00:00:00:02"), ROUTER}
    await start_standby(world, mac="02:00:00:00:00:50" if has_own_mac else None)
    assert await report(world) == (None if has_own_mac else HolderReport(nonce="first", answers=True))


async def test_repeated_announcements_follow_the_parameters(world):
    world.provider.assigned = replace(world.provider.assigned, addresses=("192.0.2.50/24", "2001:db8::50/64"))
    sysctls = {"interfaceSysctlIPv4": {"arp_notify": "0"}, "interfaceSysctlIPv6": {"forwarding": "1"}}
    await world.start_pod(AddressRole.ACTIVE, **sysctls)
    await set_holder(world, replace(HOLDER, took_over=True))
    await world.run(4)
    assert set(world.wire.asker.announced) == {Announcement(("2001:db8::50",), is_router=True)}


async def fail(_subject):
    raise DeviceError("the link is gone")


async def test_a_gateway_that_may_be_on_the_standbys_node_is_no_witness_until_that_is_known(standby):
    asker = standby.wire.asker
    asker.on_this_node = fail
    asker.machines.remove(FAR)
    await standby.run(10)
    assert await report(standby) is None

    del asker.on_this_node
    await standby.run(10)
    assert await report(standby) == HolderReport(nonce="first", answers=False)


async def test_a_standby_whose_parent_could_not_be_read_asks_once_it_can(world):
    world.wire.asker.parent_of = fail
    await start_standby(world)
    assert world.wire.asker.asked == []

    del world.wire.asker.parent_of
    await world.run(2)
    assert await report(world) == HolderReport(nonce="first", answers=True)


@pytest.mark.parametrize("took_over", [False, True])
async def test_a_holder_without_carrier_neither_asks_nor_announces(world, took_over):
    await world.start_pod(AddressRole.ACTIVE)
    world.wire.set_carrier(False)
    await world.run()
    await set_holder(world, replace(HOLDER, took_over=took_over))
    await world.run(4)
    assert (world.wire.asker.asked, world.wire.asker.announced) == ([], [])


async def test_a_successor_that_has_not_finished_its_takeover_repeats_no_announcement(world):
    await world.start_pod(AddressRole.STANDBY)
    world.wire.announce_seconds = 60
    world.provider.set(AddressRole.ACTIVE)
    await set_holder(world, replace(HOLDER, took_over=True))
    await world.run(4)
    assert (world.row.role, world.wire.asker.announced) == (AddressRole.ACTIVE, [])


async def test_an_agent_that_stops_closes_its_sockets(standby):
    standby.provider.holders = {}
    await standby.restart()
    assert not standby.wire.asker.has_sockets


async def test_a_standby_stops_asking_when_it_leaves_its_pod(standby):
    await standby.node.sandboxes.stop_sandbox(standby.pods[0][1], 1)
    await standby.run(2)
    assert (standby.node.context.holder_reports, standby.wire.asker.has_sockets) == ({}, False)


async def test_a_standby_that_starts_after_its_holder_is_known_asks_without_another_event(world):
    await world.start_pod(AddressRole.STANDBY)
    ((claim, sandbox),) = world.pods
    await world.node.sandboxes.stop_sandbox(sandbox, 1)
    await set_holder(world, HOLDER)
    await world.node.sandboxes.run_sandbox(world.node.sandbox(claim, number=2), 1)
    await world.run(3)
    assert await report(world) == HolderReport(nonce="first", answers=True)


async def test_slow_answers_do_not_stretch_the_rounds(standby):
    asker, started_at = standby.wire.asker, []
    ask = asker.ask

    async def ask_slowly(questions, seconds):
        if seconds == HOLDER_SECONDS:
            started_at.append(standby.clock.monotonic())
        await standby.clock.sleep(0.05)
        return await ask(questions, seconds)

    asker.ask = ask_slowly
    await standby.run(5)
    assert started_at[-1] - started_at[-2] == pytest.approx(ROUND_SECONDS)
