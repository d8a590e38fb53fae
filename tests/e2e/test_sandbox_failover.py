"""The reader of the sandbox's page watches the fixed address of the LAN recipe move."""

import re
from pathlib import Path

import pytest
import yaml

from dragoman_kit.claims import StatusData
from tests.e2e.setups.terminal import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.nftables, pytest.mark.variation, pytest.mark.extended]

RECIPE = (Path(__file__).parents[2] / "docs/workloads/lan-service.md").read_text()


def pods_by_role(node):
    statuses = (claim.get("status", {}) for claim in node.items("claims"))
    data = (StatusData.decode(device.get("data")) for status in statuses for device in status.get("devices", ()))
    return {each.role: each.attachment.pod_uid for each in data if each and each.attachment}


def test_the_address_leaves_a_holder_during_its_pre_stop_sleep():
    network, deployment = yaml.safe_load_all(re.search(r"(?ms)^```yaml\n(.*?)^```", RECIPE)[1])
    pod_spec = deployment["spec"]["template"]["spec"]
    pod_spec["terminationGracePeriodSeconds"] = 3600
    pod_spec["containers"][0] |= {
        "command": ["sleep", "infinity"],
        "lifecycle": {"preStop": {"sleep": {"seconds": 3600}}},
    }

    with terminal("Ctrl-C") as node:
        node.apply(network, deployment)
        node.until(lambda: pods_by_role(node).keys() == {"active", "standby"} and node.phases() == ["Running"] * 2)
        before = pods_by_role(node)
        names = {pod["metadata"]["uid"]: pod["metadata"]["name"] for pod in node.items("pods")}

        assert "is terminating" in node.run("delete", "pod", names[before["active"]])

        node.until(lambda: pods_by_role(node) == {"active": before["standby"], "standby": before["active"]})
