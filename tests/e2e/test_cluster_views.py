"""What a machine with only a kubeconfig sees of a node: its problems, devices and allocations."""

import asyncio
import json

import pytest

from dragoman.settings import last_good

pytestmark = pytest.mark.variation


def reported(harness):
    return {
        each["reason"] for report in harness.api.list("nodereports") for each in report["status"].get("problems", ())
    }


async def cluster_problems(harness):
    status = await harness.run("status", "--cluster", "-o", "json")
    return {each["reason"]: each["message"] for each in json.loads(status.out)["problems"]}


async def test_problems_of_a_node_without_a_node_config_reach_the_cluster_and_clear(make_harness):
    attributes = {"rack": {"fromNodeLabel": "rack", "type": "int"}}
    harness = await make_harness(
        monitoring={"heartbeat": 1}, pools=[{"name": "all", "filter": {}, "attributes": attributes}]
    )
    node = harness.api.get("nodes", "sandbox")
    harness.api.update({**node, "metadata": {**node["metadata"], "labels": {"rack": "left"}}})
    await harness.start()
    harness.start_pod("wrong", {"mtu": "large"})
    expected = {"PublishWarning", "PrepareFailed"}
    await harness.until(lambda: reported(harness) == expected, "the report has both")

    problems, metrics = await cluster_problems(harness), await harness.agent.ask("metrics")
    assert problems.keys() == expected
    assert "node sandbox: device dummy0, dummy1, dummy2 and 1 more: attribute rack" in problems["PublishWarning"]
    assert [reason for reason in expected if f'dragoman_problems{{reason="{reason}"}} 1.0' not in metrics] == []
    assert "dragoman_pods_waiting 1.0" in metrics
    assert len(harness.events("sandbox", "PublishWarning")) == 1
    assert harness.events("sandbox", "PrepareFailed") == []

    harness.delete_pod("wrong")
    node = harness.api.get("nodes", "sandbox")
    harness.api.update({**node, "metadata": {**node["metadata"], "labels": {"rack": "7"}}})
    await harness.until(lambda: "PublishWarning" not in reported(harness), "the warning clears")
    await harness.until(
        lambda: "PublishWarning has cleared" in harness.events("sandbox", "ProblemResolved"), "an event"
    )

    await harness.agent.kill()
    (harness.node.state_dir / last_good.FILE).unlink()  # or the agent would start on these
    harness.configure(requiredPlugins=["absent"])
    assert (await harness.run("agent")).code == 1
    assert "absent" in (await cluster_problems(harness))["StartFailed"]
    assert "absent" in harness.events("sandbox", "StartFailed")[0]


async def test_the_cluster_shows_the_devices_and_allocations_that_the_node_shows(make_harness):
    harness = await make_harness(pools=[{"name": "lan", "filter": {}}])
    harness.offer_uplink()
    await harness.start()
    harness.start_pod("a", {"podIfName": "net1"})
    await harness.running("a")
    await harness.attached("a")
    asked = [(command, *scope) for command in ("allocations", "devices") for scope in ((), ("--node", "sandbox"))]
    here, there, devices_here, devices_there = await asyncio.gather(*(harness.show(*each) for each in asked))

    assert there == [{"node": "sandbox", **row} for row in here]
    uid = harness.api.get("pods", "a", "default")["metadata"]["uid"]
    assert (here[0]["pool"], here[0]["podUIDs"], here[0]["parameters"]) == ("lan", [uid], {"podIfName": "net1"})
    assert devices_there == [{**row, "node": "sandbox", "health": "Unknown"} for row in devices_here]


async def test_a_node_without_devices_has_no_slice_and_no_problem(make_harness):
    harness = await make_harness(deviceManagerConfigs={})
    await harness.start()
    assert harness.slices() == []

    harness.reload(deviceManagerConfigs={"dummy": harness.dummies(1)})
    await harness.until(lambda: "dummy0" in harness.published(), "the first device is published")
    harness.reload(deviceManagerConfigs={})
    await harness.until(lambda: not harness.slices(), "the slice goes with the last device")

    def is_reported():
        return any(each.get("status", {}).get("renewTime") for each in harness.api.list("nodereports"))

    await harness.until(is_reported, "the agent has written its report")
    for scope in ((), ("--cluster",)):
        assert (await harness.show("status", *scope))["problems"] == []
