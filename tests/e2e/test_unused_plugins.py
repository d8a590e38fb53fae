"""A plugin without settings is left out of a pod's life, and still follows new settings and frees old claims."""

import json

import pytest

from dragoman_testkit import objects
from dragoman_testkit.sandbox import kernel

pytestmark = pytest.mark.variation

NEED_NO_SETTINGS = {"metadata", "policy"}
"""These act on the devices of every manager."""


def log_lines(trial):
    return trial.agent.log.read_text().split("\n")[:-1]


async def test_pods_and_their_link_events_call_no_hook_of_an_unused_plugin(make_trial):
    trial = await make_trial(logging={"level": "debug", "format": "json"})
    await trial.start()

    called = []
    for name in ("first", "second", "third"):
        start = len(log_lines(trial))
        trial.start_pod(name, {"podIfName": "net1"})
        await trial.running(name)
        trial.delete_pod(name)
        await trial.ended(name)
        entries = map(json.loads, log_lines(trial)[start:])
        called.append({entry["plugin"] for entry in entries if entry.get("hook")})

    # The scans and sweeps that follow a start, or a timer, do not come with every pod.
    assert set.intersection(*called) == {"dummy", *NEED_NO_SETTINGS}


async def test_an_unused_manager_follows_new_settings_and_frees_its_claim_once_they_are_gone(make_trial):
    trial = await make_trial()
    await trial.start()
    kernel.create_uplinks(["nic0"])
    unused = trial.settings()["deviceManagerConfigs"]

    trial.reload(deviceManagerConfigs=unused | {"netdev": {"selectors": [{"ifNames": ["nic0"], "drivers": ["veth"]}]}})
    trial.apply(objects.device_class("nics", objects.manager_is("netdev")))
    trial.start_pod("job", {"podIfName": "net1"}, objects.request("net", "nics"))
    await trial.running("job")
    assert "nic0" not in trial.host_links()

    trial.configure(deviceManagerConfigs=unused)
    await trial.agent.terminate()
    await trial.agent.start()
    trial.delete_pod("job")
    await trial.ended("job")

    assert "nic0" in trial.host_links()
    assert await trial.show("allocations") == []
