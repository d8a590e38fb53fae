"""Pods beside a closed VLAN, and a named claim, through the upgrade from the last release and the rollback to it."""

import asyncio
import uuid

import pytest

from dragoman_testkit import objects
from tests.compat.commits import LAST
from tests.compat.releases import each_release
from tests.e2e.harness import UPLINK
from tests.e2e.workplace import workplace
from tests.policy import vlan_tags
from tests.policy.vlan_tags import PASSING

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


@each_release(LAST)
async def test_pods_keep_the_rule_and_the_last_release_takes_over_and_frees_it(released_python, release):
    async with workplace() as make:
        harness = await make(podUid=str(uuid.uuid4()))
        harness.agent.python = released_python
        link = {"type": "macvlan", "parent": UPLINK}
        harness.apply(*vlan_tags.closed_network("red", **link), *vlan_tags.open_network("lan", **link))
        harness.apply(objects.claim("nic", objects.devices([objects.request("net", "lan")])))
        await harness.start()
        harness.apply(objects.pod("first", claims={"nic": "nic"}))
        await harness.running("first")
        assert await arrivals(harness, "first") == PASSING

        await hand_over(harness, "new")
        assert await arrivals(harness, "first") == PASSING
        harness.apply(objects.pod("second", claims={"nic": "nic"}))
        await harness.until(lambda: harness.events("second", "DeviceNotAttached"), "the second pod waits")
        harness.delete_pod("first")
        await harness.running("second")
        await harness.until(lambda: "admittedPods" in str(harness.api.list("resourceclaims")), "the pass is stored")

        await hand_over(harness, "rolled-back", released_python)
        assert await arrivals(harness, "second") == PASSING
        assert (await harness.agent.ask("status"))["problems"] == []
        await harness.clean()
