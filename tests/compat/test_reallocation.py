"""The last release opens a ledger with reallocated claims. Rows of 0.1.6 have no digest, so their devices count."""

import pytest

from dragoman_testkit.waiting import eventually
from tests.compat.commits import LAST, V0_1_6
from tests.compat.releases import each_release
from tests.e2e.setups import reallocation
from tests.e2e.setups.reallocation import pass_on, reported_pod, start_first_pod
from tests.e2e.workplace import workplace

pytestmark = [pytest.mark.kernel, pytest.mark.variation, pytest.mark.asyncio(loop_scope="session")]

NET1 = {"podIfName": "net1", "mtu": 1400, "addresses": ["192.0.2.10/24"]}


async def switch(harness, agent):
    await harness.agent.terminate()
    harness.agent = agent
    await harness.start()


def released_agent(harness, python):
    agent = harness.another_agent("old")
    agent.python = python
    return agent


@each_release(LAST)
async def test_after_a_rollback_a_pod_keeps_its_new_share_until_it_ends(released_python):
    async with workplace() as make:
        harness = await make()
        harness.offer_uplink()
        await harness.start()
        await start_first_pod(harness, "uplink", NET1)
        await pass_on(harness, reallocation.new_share)
        await harness.until(lambda: reported_pod(harness) == "app", "the status is written")
        links, current = harness.pod_links("app"), harness.agent

        await switch(harness, released_agent(harness, released_python))
        [row] = await harness.agent.ask("allocations")
        assert (row["pods"], row["attachment"], harness.pod_links("app")) == (["app"], "ATTACHED", links)
        assert list(harness.node.state_dir.glob("ledger.db.corrupt*")) == []

        await switch(harness, current)
        await harness.until(lambda: reported_pod(harness) == "app", "the status is written again")
        assert harness.pod_links("app") == links
        await harness.clean()


@each_release(V0_1_6)
async def test_a_pod_that_got_an_earlier_device_from_the_release_keeps_it_and_is_told(released_python):
    async with workplace() as make:
        harness = await make()
        harness.offer_uplink()
        current, harness.agent = harness.agent, released_agent(harness, released_python)
        await harness.start()
        await start_first_pod(harness, "dummy", NET1)
        await pass_on(harness, reallocation.other_device)
        await harness.running("app")
        links = harness.pod_links("app")

        await switch(harness, current)
        await eventually(lambda: bool(harness.events("app", "AllocationChanged")), "the pod is told")
        assert harness.pod_links("app") == links
        await harness.clean()
