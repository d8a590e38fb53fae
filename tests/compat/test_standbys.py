"""A rollback leaves no standby muted for ever, and an upgrade lets the pods of the last release hand over."""

import sys

import pytest

from dragoman_addresses.pool import _failover
from dragoman_testkit import netns
from tests.compat.commits import LAST
from tests.compat.releases import each_release
from tests.e2e.harness import holds
from tests.e2e.setups.standbys import Lan
from tests.e2e.workplace import workplace

pytestmark = [
    pytest.mark.kernel,
    pytest.mark.nftables,
    pytest.mark.asyncio(loop_scope="session"),
    pytest.mark.variation,
    pytest.mark.extended,
]


async def switch_to(harness, python):
    await harness.agent.terminate()
    harness.agent.python = python
    await harness.start()


@each_release(LAST)
async def test_the_released_agent_keeps_a_standby_muted_until_it_takes_over(released_python, release):
    async with workplace() as make_harness:
        with netns.pod() as machine:
            lan = Lan(await make_harness(), machine)
            harness = lan.harness
            lan.network()
            harness.agent.python = released_python
            await harness.start()
            await lan.start("one")

            await switch_to(harness, sys.executable)
            await lan.start("two")
            lan.write(_failover.recorded(lan.reservation(), _failover.Failover()))
            await lan.has_roles(one="active", two="standby")
            lan.name_successor("two")
            await lan.is_served_by("two")
            await lan.has_roles(one="standby", two="active")

            await switch_to(harness, released_python)
            await holds(lambda: lan.answers() <= {lan.mac("two")}, "the standby is silent", 4)
            await lan.remove("two")
            lan.on_machine("neighbour flush dev eth0")  # That release announces nothing.
            await lan.is_served_by("one")

            await switch_to(harness, sys.executable)
            await lan.is_served_by("one")
