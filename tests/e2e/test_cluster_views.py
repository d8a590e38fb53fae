"""What a machine with only a kubeconfig sees of a node: its problems, devices and allocations."""

import asyncio
import json

import pytest

from dragoman.settings import last_good

pytestmark = pytest.mark.variation


def reported(trial):
    return {each["reason"] for report in trial.api.list("nodereports") for each in report["status"].get("problems", ())}


async def cluster_problems(trial):
    status = await trial.run("status", "--cluster", "-o", "json")
    return {each["reason"]: each["message"] for each in json.loads(status.out)["problems"]}


async def test_problems_of_a_node_without_a_node_config_reach_the_cluster_and_clear(make_trial):
    attributes = {"rack": {"fromNodeLabel": "rack", "type": "int"}}
    trial = await make_trial(
        monitoring={"heartbeat": 1}, pools=[{"name": "all", "filter": {}, "attributes": attributes}]
    )
    node = trial.api.get("nodes", "sandbox")
    trial.api.update({**node, "metadata": {**node["metadata"], "labels": {"rack": "left"}}})
    await trial.start()
    trial.start_pod("wrong", {"mtu": "large"})
    expected = {"PublishWarning", "PrepareFailed"}
    await trial.until(lambda: reported(trial) == expected, "the report has both")

    problems, metrics = await cluster_problems(trial), await trial.agent.ask("metrics")
    assert problems.keys() == expected
    assert "node sandbox: device dummy0, dummy1, dummy2 and 1 more: attribute rack" in problems["PublishWarning"]
    assert [reason for reason in expected if f'dragoman_problems{{reason="{reason}"}} 1.0' not in metrics] == []
    assert "dragoman_pods_waiting 1.0" in metrics
    assert len(trial.events("sandbox", "PublishWarning")) == 1
    assert trial.events("sandbox", "PrepareFailed") == []

    trial.delete_pod("wrong")
    node = trial.api.get("nodes", "sandbox")
    trial.api.update({**node, "metadata": {**node["metadata"], "labels": {"rack": "7"}}})
    await trial.until(lambda: "PublishWarning" not in reported(trial), "the warning clears")
    await trial.until(lambda: "PublishWarning has cleared" in trial.events("sandbox", "ProblemResolved"), "an event")

    await trial.agent.kill()
    (trial.node.state_dir / last_good.FILE).unlink()  # or the agent would start on these
    trial.configure(requiredPlugins=["absent"])
    assert (await trial.run("agent")).code == 1
    assert "absent" in (await cluster_problems(trial))["StartFailed"]
    assert "absent" in trial.events("sandbox", "StartFailed")[0]


async def test_the_cluster_shows_the_devices_and_allocations_that_the_node_shows(make_trial):
    trial = await make_trial(pools=[{"name": "lan", "filter": {}}])
    trial.offer_uplink()
    await trial.start()
    trial.start_pod("a", {"podIfName": "net1"})
    await trial.running("a")
    await trial.attached("a")
    asked = [(command, *scope) for command in ("allocations", "devices") for scope in ((), ("--node", "sandbox"))]
    here, there, devices_here, devices_there = await asyncio.gather(*(trial.show(*each) for each in asked))

    assert there == [{"node": "sandbox", **row} for row in here]
    uid = trial.api.get("pods", "a", "default")["metadata"]["uid"]
    assert (here[0]["pool"], here[0]["podUIDs"], here[0]["parameters"]) == ("lan", [uid], {"podIfName": "net1"})
    assert devices_there == [{**row, "node": "sandbox", "health": "Unknown"} for row in devices_here]


async def test_a_node_without_devices_has_no_slice_and_no_problem(make_trial):
    trial = await make_trial(deviceManagerConfigs={})
    await trial.start()
    assert trial.slices() == []

    trial.reload(deviceManagerConfigs={"dummy": trial.dummies(1)})
    await trial.until(lambda: "dummy0" in trial.published(), "the first device is published")
    trial.reload(deviceManagerConfigs={})
    await trial.until(lambda: not trial.slices(), "the slice goes with the last device")

    def is_reported():
        return any(each.get("status", {}).get("renewTime") for each in trial.api.list("nodereports"))

    await trial.until(is_reported, "the agent has written its report")
    for scope in ((), ("--cluster",)):
        assert (await trial.show("status", *scope))["problems"] == []
