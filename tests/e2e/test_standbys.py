"""Pods that stand by for a fixed address, with a real agent and a machine on the LAN that asks who answers."""

import asyncio
from dataclasses import replace

import pytest

from dragoman_addresses.model import _failover
from dragoman_testkit import netns, objects
from dragoman_testkit.sandbox import kernel
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import holds
from tests.e2e.network_histories.moves import kills
from tests.e2e.setups.boots import new_boot
from tests.e2e.setups.standbys import IPV4, ITEM, Lan
from tests.policy import packets
from tests.support.iproute import ip

pytestmark = [pytest.mark.kernel, pytest.mark.nftables, pytest.mark.variation]
extended = pytest.mark.extended


@pytest.fixture
def machine():
    with netns.pod() as namespace:
        yield namespace


async def start_lan(make_harness, machine, **network):
    lan = Lan(await make_harness(pluginConfigs={"addressPools": {"waitSeconds": 1}}), machine)
    lan.network(**network)
    await lan.harness.start()
    return lan


async def with_standby(make_harness, machine, **network):
    """Return a LAN on which the pod ``one`` answers, and ``two`` stands by."""
    lan = await start_lan(make_harness, machine, **network)
    await lan.start("one", "two")
    await lan.has_roles(one="active", two="standby")
    await lan.is_served_by("one")
    return lan


def held_elsewhere(reservation):
    (holder,) = reservation.holders
    return reservation.with_holders([replace(holder, node="far", lease="0" * 32, label="far", pod="far")])


async def test_the_new_pod_of_a_rolling_update_starts_muted_and_takes_over(make_harness, machine):
    lan = await start_lan(make_harness, machine, failover=False)
    await lan.start("old", revision="aaa")
    await lan.start("new", revision="bbb")
    await lan.has_roles(old=None, new="standby")
    await lan.is_served_by("old")
    mac = lan.mac("new")

    await lan.remove("old")
    await eventually(lambda: lan.neighbours() == {mac}, "the machine has heard both announcements")
    await lan.is_served_by("new")
    await lan.has_roles(new=None)
    assert (lan.reservation().mac, lan.reservation().holders[0].pod) == (mac, "new")
    await lan.harness.until(lambda: lan.harness.events("new", "AddressTakenOver"), "the pod is told")
    assert IPV4 in lan.harness.events("new", "StandingBy")[0]


@extended
@pytest.mark.parametrize("had_failover", [False, True])
async def test_without_failover_a_pod_that_has_taken_over_needs_no_agent_after_a_loss_of_carrier(
    make_harness, machine, had_failover
):
    lan = await start_lan(make_harness, machine, failover=False)
    await lan.start("old", revision="aaa")
    await lan.start("new", revision="bbb")
    await lan.remove("old")
    await lan.is_served_by("new")
    await lan.has_roles(new=None)
    if had_failover:
        lan.write(_failover.recorded(lan.reservation(), _failover.Failover()))
        await lan.has_roles(new="active")
        lan.write(_failover.recorded(lan.reservation(), None))
        await lan.has_roles(new=None)

    lan.on_machine("link set eth0 down")
    await holds(lambda: not is_muted(lan.harness, "new"), "the link is not muted", 2)
    await lan.harness.agent.kill()
    lan.on_machine("link set eth0 up", "address add 2001:db8::1/64 dev eth0 nodad")
    await lan.is_served_by("new")


async def test_the_address_moves_to_each_successor_and_no_restart_of_the_agent_moves_it(make_harness, machine):
    lan = await with_standby(make_harness, machine)
    lan.name_successor("two")
    await lan.is_served_by("two")
    await lan.has_roles(one="standby", two="active")

    await lan.harness.agent.kill()
    assert lan.answers() == {lan.mac("two")}
    starting = asyncio.create_task(lan.harness.start())
    while not starting.done():
        assert await asyncio.to_thread(lan.answers) <= {lan.mac("two")}
    await starting

    lan.name_successor("one")
    await lan.is_served_by("one")
    assert len(lan.harness.events("two", "AddressTakenOver")) == 1


@extended
@pytest.mark.parametrize("delay", [0.0, 0.02, 0.05, 0.1, 0.2, 0.3])
async def test_a_move_finishes_after_a_kill(make_harness, machine, delay):
    lan = await with_standby(make_harness, machine)
    lan.name_successor("two")
    await asyncio.sleep(delay)
    await lan.harness.agent.kill()
    assert len(lan.answers()) <= 1
    await lan.harness.start()
    await lan.is_served_by("two")
    await lan.has_roles(one="standby", two="active")


@extended
async def test_nothing_moves_while_the_api_server_is_away_and_a_silent_probe_ends_a_loss_of_carrier(
    make_harness, machine
):
    lan = await with_standby(make_harness, machine)
    harness, mac = lan.harness, lan.mac("one")
    await harness.api.stop(for_now=True)
    await harness.agent.kill()
    await harness.agent.start()
    await holds(lambda: lan.answers() == {mac}, "the holder answers", 2)

    lan.on_machine("link set eth0 down")
    await eventually(lambda: is_muted(harness, "one"), "the holder is muted")
    lan.on_machine("link set eth0 up", "address add 2001:db8::1/64 dev eth0 nodad")
    await lan.is_served_by("one")

    await harness.api.start()
    await lan.has_roles(one="active", two="standby")


@extended
async def test_an_interrupted_unmuting_finishes_while_the_api_server_is_away(make_harness, machine, tmp_path):
    lan = Lan(await make_harness(), machine)
    harness = lan.harness
    harness.agent.prelude = kills.PRELUDE
    harness.environ[kills.FOLDER] = str(tmp_path)
    lan.network()
    await harness.start()
    await lan.start("one")
    await lan.is_served_by("one")

    await harness.api.stop(for_now=True)
    lan.on_machine("link set eth0 down")
    await eventually(lambda: is_muted(harness, "one"), "the holder is muted")
    (tmp_path / "stored active").touch()
    lan.on_machine("link set eth0 up", "address add 2001:db8::1/64 dev eth0 nodad")
    await eventually(lambda: harness.agent.pid is None, "the agent is killed")
    await harness.agent.start()
    await lan.is_served_by("one")


def is_muted(harness, pod):
    return "dragoman-mute" in packets.run(harness.node.pods.netns(pod), "nft", "list", "tables")


@extended
async def test_a_holder_that_was_displaced_without_carrier_becomes_a_standby(make_harness, machine):
    lan = await with_standby(make_harness, machine)
    lan.on_machine("link set eth0 down")
    await lan.has_roles(one="unconfirmed")
    await lan.harness.until(lambda: lan.status("one").lacks_carrier and lan.status("two").lacks_carrier, "dead links")

    # A standby with a dead link leaves a free reservation alone.
    held = lan.reservation()
    lan.write(_failover.released(held, lan.uid("two")))
    await lan.has_roles(one="standby")
    await holds(lambda: not lan.reservation().holders, "nobody takes it", 1)

    lan.on_machine("link set eth0 up", "address add 2001:db8::1/64 dev eth0 nodad")
    await lan.is_served_by("two")


@extended
async def test_a_standby_stays_muted_while_the_former_holder_answers_even_without_conflict_detection(
    make_harness, machine
):
    lan = await start_lan(make_harness, machine, parameters={"detectConflicts": False})
    await lan.start("one")
    lan.write(held_elsewhere(lan.reservation()))
    await lan.has_roles(one="standby")

    lan.on_machine(f"address add {IPV4}/24 dev eth0")
    lan.write(_failover.released(lan.reservation(), lan.uid("one")))
    await lan.harness.until(lambda: lan.harness.events("one", "AddressStillAnswered"), "the pod is told")
    assert is_muted(lan.harness, "one")

    lan.on_machine(f"address delete {IPV4}/24 dev eth0")
    await lan.is_served_by("one")


@extended
@pytest.mark.parametrize("is_displaced", [False, True])
async def test_after_a_reboot_only_the_pod_in_the_reservation_answers(make_harness, machine, is_displaced):
    lan = await with_standby(make_harness, machine)
    harness, macs = lan.harness, (lan.mac("one"), lan.mac("two"))
    async with harness.node.powered_off():
        new_boot(harness)
        if is_displaced:
            lan.write(_failover.released(lan.reservation(), lan.uid("two")))
    await harness.start()
    await eventually(lambda: all("running" in harness.container(pod) for pod in ("one", "two")), "the pods run again")
    await lan.is_served_by("two" if is_displaced else "one")
    assert (lan.mac("one"), lan.mac("two")) == macs


@extended
async def test_a_ready_standby_goes_first_and_a_vanished_successor_is_passed_over(make_harness, machine):
    lan = await with_standby(make_harness, machine)
    await lan.start("three", "four")
    for name in ("two", "four"):
        lan.set_ready(name, ready=False)
    await lan.remove("one")
    await lan.is_served_by("three")

    await lan.remove("four")
    lan.set_ready("two")
    await lan.remove("three")
    await lan.is_served_by("two")
    lan.write(_failover.with_successor(lan.reservation(), "gone"))
    await lan.harness.until(lambda: len(lan.harness.events("two", "AddressTakenOver")) and not named(lan), "retaken")
    await lan.is_served_by("two")


def named(lan):
    return _failover.successor(lan.reservation())


@extended
async def test_a_holder_from_before_failover_was_turned_on_hands_over(make_harness, machine):
    lan = await start_lan(make_harness, machine, failover=False)
    await lan.start("old", revision="aaa")
    await lan.start("new", revision="bbb")
    lan.write(_failover.recorded(lan.reservation(), _failover.Failover()))
    await lan.has_roles(old="active")
    lan.name_successor("new")
    await lan.is_served_by("new")


@extended
@pytest.mark.parametrize(
    ("network", "pod", "reason"),
    [
        ({"fixed": [ITEM | {"mac": "02:00:00:00:00:53"}]}, {}, "its item of fixed has mac"),
        ({}, {"securityContext": {"capabilities": {"add": ["NET_ADMIN"]}}}, "its container app has NET_ADMIN"),
        ({}, {"networks": ("lan", "other")}, "it has fixed addresses on several links"),
    ],
)
async def test_a_pod_that_cannot_stand_by_is_told_why_and_starts_after_the_holder(
    make_harness, machine, network, pod, reason
):
    lan = await start_lan(make_harness, machine, **network)
    kernel.create_uplinks(["uplink1"])
    lan.network("other", parent="uplink1", ranges=["10.1.0.0/24"], fixed=[ITEM | {"addresses": ["10.1.0.53"]}])
    await lan.start("one")
    lan.create("two", **pod)
    await lan.waits("two", f"it cannot stand by, because {reason}")

    await lan.remove("one")
    await lan.harness.running("two")
    await lan.is_served_by("two")


@extended
async def test_a_device_that_cannot_be_muted_gets_no_role(make_harness, machine):
    lan = Lan(await make_harness(pluginConfigs={"addressPools": {"waitSeconds": 1}}), machine)
    harness, pool = lan.harness, {"addressFrom": {"pool": "lan"}}
    lan.network()
    harness.script("addressed").play(setup_device="no_link")
    harness.apply(objects.device_class("vfio", objects.manager_is("addressed"), pool))
    harness.apply(objects.device_class("leased", objects.manager_is("dummy"), pool | {"dhcp": True}))
    await harness.start()
    await lan.start("one")

    lan.create("leased", networks=["leased"])
    await lan.waits("leased", "it cannot stand by, because its link uses DHCP")
    await lan.remove("leased")
    lan.create("two", networks=["vfio"])
    await lan.waits("two", "it cannot stand by, because its device is no link")

    await lan.remove("one")
    await harness.running("two")
    await harness.until(lambda: lan.status("two").addresses is not None, "its status is written")
    assert (lan.reservation().holders[0].pod, lan.status("two").role) == ("two", None)


@extended
async def test_a_bridges_port_is_dead_while_its_uplink_is(make_harness, machine):
    lan = Lan(await make_harness(), machine)
    ip(
        "link add br0 up type bridge",
        "link set data0 master br0",
        "link set data0 down",
        "link set data0 name eth7",
        "link set eth7 up",
    )
    lan.network(type="bridge", parent="br0")
    await lan.harness.start()
    await lan.start("one", "two")
    await lan.is_served_by("one")

    lan.on_machine("link set eth0 down")
    await lan.harness.until(lambda: lan.status("one").lacks_carrier, "the link is reported as dead")
    lan.name_successor("two")
    lan.on_machine("link set eth0 up", "address add 2001:db8::1/64 dev eth0 nodad")
    await lan.is_served_by("two")
