"""Pods beside a closed VLAN, and a named claim, through the upgrade from 0.1.9 and the rollback to it."""

import asyncio
import uuid

import pytest

from dragoman_testkit import objects
from dragoman_testkit.waiting import eventually
from tests.compat.commits import V0_1_9
from tests.compat.releases import each_release
from tests.e2e.harness import UPLINK
from tests.e2e.workplace import workplace
from tests.policy import vlan_tags
from tests.policy.vlan_tags import ALL, PASSING

pytestmark = [pytest.mark.kernel, pytest.mark.variation, pytest.mark.asyncio(loop_scope="session")]


async def arrivals(harness, pod):
    source, wire = (harness.node.pods.netns(pod), "lan"), ("/proc/thread-self/ns/net", f"{UPLINK}-wire")
    return await asyncio.to_thread(vlan_tags.arrivals, source, wire)


async def hand_over(harness, name, python=None):
    old, harness.agent = harness.agent, harness.another_agent(name, podUid=str(uuid.uuid4()))
    if python:
        harness.agent.python = python
    await harness.start()
    assert await old.terminate() == 0


@each_release(V0_1_9)
async def test_a_running_pod_gets_the_rule_and_0_1_9_takes_over_and_frees_it(released_python, release):
    async def is_filtered():
        return await arrivals(harness, "first") == PASSING

    async with workplace() as make:
        harness = await make(podUid=str(uuid.uuid4()))
        harness.agent.python = released_python
        link = {"type": "macvlan", "parent": UPLINK}
        harness.apply(*vlan_tags.closed_network("red", **link), *vlan_tags.open_network("lan", **link))
        harness.apply(objects.claim("nic", objects.devices([objects.request("net", "lan")])))
        await harness.start()
        harness.apply(objects.pod("first", claims={"nic": "nic"}))
        await harness.running("first")
        assert await arrivals(harness, "first") == ALL

        await hand_over(harness, "new")
        await eventually(is_filtered, "the running pod has the rule", pause=0.5)
        harness.apply(objects.pod("second", claims={"nic": "nic"}))
        await harness.until(lambda: harness.events("second", "DeviceNotAttached"), "the second pod waits")
        harness.delete_pod("first")
        await harness.running("second")
        await harness.until(lambda: "admittedPods" in str(harness.api.list("resourceclaims")), "the pass is stored")

        await hand_over(harness, "rolled-back", released_python)
        assert await arrivals(harness, "second") == PASSING
        assert (await harness.agent.ask("status"))["problems"] == []
        await harness.clean()
