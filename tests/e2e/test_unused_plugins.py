"""A plugin without settings is left out of a pod's life, and still follows new settings and frees old claims."""

import json

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel

pytestmark = pytest.mark.variation


def log_lines(harness):
    return harness.agent.log.read_text().split("\n")[:-1]


async def test_pods_and_their_link_events_call_no_hook_of_an_unused_plugin(make_harness):
    harness = await make_harness(logging={"level": "debug", "format": "json"})
    await harness.start()

    called = []
    for name in ("first", "second", "third"):
        start = len(log_lines(harness))
        harness.start_pod(name, {"podIfName": "net1"})
        await harness.running(name)
        harness.delete_pod(name)
        await harness.ended(name)
        entries = map(json.loads, log_lines(harness)[start:])
        called.append({entry["plugin"] for entry in entries if entry.get("hook")})

    # The scans and sweeps that follow a start, or a timer, do not come with every pod.
    # The writer metadata acts on the devices of every manager.
    assert set.intersection(*called) == {"dummy", "metadata"}


async def test_an_unused_manager_follows_new_settings_and_frees_its_claim_once_they_are_gone(make_harness):
    harness = await make_harness()
    await harness.start()
    kernel.create_uplinks(["nic0"])
    unused = harness.settings()["deviceManagerConfigs"]

    harness.reload(
        deviceManagerConfigs=unused | {"netdev": {"selectors": [{"ifNames": ["nic0"], "drivers": ["veth"]}]}}
    )
    harness.apply(objects.device_class("nics", objects.manager_is("netdev")))
    harness.start_pod("job", {"podIfName": "net1"}, objects.request("net", "nics"))
    await harness.running("job")
    assert "nic0" not in harness.host_links()

    harness.configure(deviceManagerConfigs=unused)
    await harness.agent.terminate()
    await harness.agent.start()
    harness.delete_pod("job")
    await harness.ended("job")

    assert "nic0" in harness.host_links()
    assert await harness.show("allocations") == []
