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


async def switch(trial, agent):
    await trial.agent.terminate()
    trial.agent = agent
    await trial.start()


def released_agent(trial, python):
    agent = trial.another_agent("old")
    agent.python = python
    return agent


@each_release(LAST)
async def test_after_a_rollback_a_pod_keeps_its_new_share_until_it_ends(released_python):
    async with workplace() as make:
        trial = await make()
        trial.offer_uplink()
        await trial.start()
        await start_first_pod(trial, "uplink", NET1)
        await pass_on(trial, reallocation.new_share)
        await trial.until(lambda: reported_pod(trial) == "app", "the status is written")
        links, current = trial.pod_links("app"), trial.agent

        await switch(trial, released_agent(trial, released_python))
        [row] = await trial.agent.ask("allocations")
        assert (row["pods"], row["attachment"], trial.pod_links("app")) == (["app"], "ATTACHED", links)
        assert list(trial.node.state_dir.glob("ledger.db.corrupt*")) == []

        await switch(trial, current)
        await trial.until(lambda: reported_pod(trial) == "app", "the status is written again")
        assert trial.pod_links("app") == links
        await trial.clean()


@each_release(V0_1_6)
async def test_a_pod_that_got_an_earlier_device_from_the_release_keeps_it_and_is_told(released_python):
    async with workplace() as make:
        trial = await make()
        trial.offer_uplink()
        current, trial.agent = trial.agent, released_agent(trial, released_python)
        await trial.start()
        await start_first_pod(trial, "dummy", NET1)
        await pass_on(trial, reallocation.other_device)
        await trial.running("app")
        links = trial.pod_links("app")

        await switch(trial, current)
        await eventually(lambda: bool(trial.events("app", "AllocationChanged")), "the pod is told")
        assert trial.pod_links("app") == links
        await trial.clean()
