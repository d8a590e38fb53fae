"""A fixed address moves between the pods of both releases, and a rollback leaves no link muted for ever."""

import sys
import uuid
from contextlib import asynccontextmanager

import pytest

from dragoman_addresses.model import _failover
from dragoman_testkit import netns
from dragoman_testkit.sandbox.apiserver import ApiServer
from tests.compat.commits import LAST
from tests.compat.controller import controller
from tests.compat.recorders import KINDS
from tests.compat.releases import each_release
from tests.e2e.harness import holds
from tests.e2e.setups.networks import network
from tests.e2e.setups.standbys import LAN, Lan
from tests.e2e.workplace import workplace
from tests.policy import packets

pytestmark = [
    pytest.mark.kernel,
    pytest.mark.nftables,
    pytest.mark.asyncio(loop_scope="session"),
    pytest.mark.variation,
]
TODAY = sys.executable


@asynccontextmanager
async def lan_with_agent(python, **spec):
    async with workplace() as make:
        with netns.pod() as machine:
            harness = await make(api=ApiServer(extra=KINDS), podUid=str(uuid.uuid4()), deviceManagerConfigs={})
            lan = Lan(harness, machine)
            harness.apply(network("lan", **LAN, **spec))
            harness.agent.python = python
            await harness.start()
            yield lan


async def hand_over(lan, python):
    harness, uid = lan.harness, str(uuid.uuid4())
    old, harness.agent = harness.agent, harness.another_agent(uid, podUid=uid)
    harness.agent.python = python
    await harness.start()
    assert await old.terminate() == 0


async def fail_over(lan, holder, standby):
    lan.set_ready(standby)
    lan.set_ready(holder, ready=False)
    await lan.is_served_by(standby)
    await lan.has_roles(**{holder: "standby", standby: "active"})
    lan.set_ready(holder)


async def assert_unmuted(lan, name):
    await lan.is_served_by(name)
    assert "dragoman-mute" not in packets.run(lan.harness.node.pods.netns(name), "nft", "list", "tables")


@each_release(LAST)
async def test_an_address_fails_over_under_each_mix_of_agent_and_controller(released_python, release):
    async with lan_with_agent(released_python, failoverSeconds=1) as lan:
        async with controller(lan.harness, released_python):
            await lan.start("one", "two")
            await lan.has_roles(one="active", two="standby")

            await hand_over(lan, TODAY)
            await lan.is_served_by("one")
            assert (await lan.harness.run("allocations", "--verify")).code == 0
            await fail_over(lan, "one", "two")

        async with controller(lan.harness, TODAY):
            await fail_over(lan, "two", "one")
            await hand_over(lan, released_python)
            await lan.is_served_by("one")
            await fail_over(lan, "one", "two")
            await assert_unmuted(lan, "two")

        async with controller(lan.harness, released_python):
            await lan.remove("two")
            await assert_unmuted(lan, "one")


@pytest.mark.extended
@each_release(LAST)
@pytest.mark.parametrize("is_rollback", [False, True], ids=["upgrade", "rollback"])
async def test_an_update_that_one_release_has_begun_ends_under_the_other(released_python, release, is_rollback):
    first, second = (TODAY, released_python) if is_rollback else (released_python, TODAY)
    async with lan_with_agent(first) as lan:
        async with controller(lan.harness, first):
            await lan.start("old", revision="a")
            await lan.start("new", revision="b")
            await lan.has_roles(new="standby")

        async with controller(lan.harness, second):
            await hand_over(lan, second)
            await holds(lambda: lan.answers() <= {lan.mac("old")}, "the standby is silent", 4)
            await lan.remove("old")
            await assert_unmuted(lan, "new")


@pytest.mark.extended
@each_release(LAST)
@pytest.mark.parametrize("is_rollback", [False, True], ids=["upgrade", "rollback"])
async def test_a_holder_that_one_release_has_muted_answers_again_under_the_other(released_python, release, is_rollback):
    first, second = (TODAY, released_python) if is_rollback else (released_python, TODAY)
    async with lan_with_agent(first, failoverSeconds=1) as lan:
        async with controller(lan.harness, first):
            await lan.start("one")
            await lan.has_roles(one="active")
            lan.on_machine("link set eth0 down")
            await lan.has_roles(one="unconfirmed")

        async with controller(lan.harness, second):
            await hand_over(lan, second)
            lan.on_machine("link set eth0 up", "address replace 2001:db8::1/64 dev eth0 nodad")
            await assert_unmuted(lan, "one")


@pytest.mark.extended
@each_release(LAST)
async def test_under_the_released_agent_an_unready_holder_gives_way_without_failover_seconds(released_python, release):
    async with lan_with_agent(released_python) as lan, controller(lan.harness, TODAY):
        await lan.start("broken", revision="a")
        await lan.start("healthy", revision="b")

        lan.set_ready("broken", ready=False)

        await assert_unmuted(lan, "healthy")
        await lan.has_roles(broken="standby")
        await lan.harness.until(lambda: _failover.read(lan.reservation()) is None, "the mark for the move is gone")
        await lan.remove("healthy")
        await assert_unmuted(lan, "broken")
