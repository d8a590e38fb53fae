"""The scheduler charges the node for what the settings say a device costs, and ``explain`` agrees."""

import json

import pytest

from tests.cluster.harness import objects
from tests.cluster.harness.nodes import files
from tests.cluster.harness.programs import build

pytestmark = pytest.mark.skipif(build.minor() < 37, reason="node-allocatable resources need Kubernetes 1.37")


@pytest.mark.extended
def test_only_one_pod_fits_if_its_devices_cost_most_of_the_memory(case):
    memory = case.node.api.get("Node", files.NODE)["status"]["allocatable"]["memory"]
    # Three fifths for each pod: if one kind of cost were ignored, two pods would fit.
    fifth = f"{int(memory.removesuffix('Ki')) // 5}Ki"
    costs = {
        "lab": {"mapping": {"deviceMultiplier": fifth}},
        "shared": {"mapping": {"capacityKey": "links", "capacityMultiplier": fifth}},
        "uplink": {"overhead": {"perPod": fifth}},
    }
    for pool in case.agent.settings["pools"]:
        if pool["name"] in costs:
            pool["nodeAllocatableResources"] = {"memory": costs[pool["name"]]}
    case.agent.restart()

    def is_published():
        devices = [d for each in case.node.api.list("ResourceSlice") for d in each["spec"].get("devices", ())]
        return {d["attributes"]["pool"]["string"] for d in devices if "nodeAllocatableResources" in d} == set(costs)

    case.until(is_published, "the cost is published")
    case.create(objects.template("net", *(objects.request(pool, pool) for pool in costs)))
    case.create(objects.pod("first", objects.of_template("net")))
    case.running("first")
    case.create(objects.pod("second", objects.of_template("net")))
    case.event("second", "FailedScheduling", "Insufficient memory")

    options = ["--namespace", case.namespace, "--kubeconfig", str(case.node.disk / "admin.kubeconfig"), "-o", "json"]
    (report,) = json.loads(case.agent.cli("explain", "pod/second", *options, check=False))["subjects"]
    assert report["state"] == "stuck"
    assert "memory" in report["nodes"][0]["text"]

    case.delete("first")
    case.running("second")
