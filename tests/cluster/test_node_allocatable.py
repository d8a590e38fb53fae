"""The scheduler charges the node for what the settings say a device costs, and ``explain`` agrees."""

import json

import pytest

from tests.cluster import build, files, objects

pytestmark = pytest.mark.skipif(build.minor() < 37, reason="node-allocatable resources need Kubernetes 1.37")


@pytest.mark.parametrize(
    ("pool", "cost"),
    [
        ("lab", lambda amount: {"mapping": {"deviceMultiplier": amount}}),
        ("shared", lambda amount: {"mapping": {"capacityKey": "links", "capacityMultiplier": amount}}),
        ("uplink", lambda amount: {"overhead": {"perPod": amount}}),
    ],
    ids=["per device", "per capacity", "per pod"],
)
def test_only_one_pod_fits_if_its_device_costs_most_of_the_memory(case, pool, cost):
    memory = case.node.api.get("Node", files.NODE)["status"]["allocatable"]["memory"]
    amount = f"{int(memory.removesuffix('Ki')) * 6 // 10}Ki"
    (settings,) = [each for each in case.agent.settings["pools"] if each["name"] == pool]
    settings["nodeAllocatableResources"] = {"memory": cost(amount)}
    case.agent.restart()

    def is_published():
        devices = [d for each in case.node.api.list("ResourceSlice") for d in each["spec"].get("devices", ())]
        return {d["attributes"]["pool"]["string"] for d in devices if "nodeAllocatableResources" in d} == {pool}

    case.until(is_published, "the cost is published")
    case.create(objects.template("net", objects.request("net", pool)), objects.pod("first", objects.of_template("net")))
    case.running("first")
    case.create(objects.pod("second", objects.of_template("net")))
    case.event("second", "FailedScheduling", "Insufficient memory")

    options = ["--namespace", case.namespace, "--kubeconfig", str(case.node.disk / "admin.kubeconfig"), "-o", "json"]
    (report,) = json.loads(case.agent.cli("explain", "pod/second", *options, check=False))["subjects"]
    assert report["state"] == "stuck"
    assert "memory" in report["nodes"][0]["text"]

    case.delete("first")
    case.running("second")
