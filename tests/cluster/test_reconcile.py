"""Lost links and later pods of a claim, with a real kubelet and runtime."""

import pytest

from dragoman_kit import netns
from dragoman_kit.netlink import Netlink
from tests.cluster.harness.objects import claim, config, container, of_claim, of_template, pod, request, template

NET1 = [config({"podIfName": "net1", "addresses": ["192.0.2.10/24"]})]


def test_a_link_deleted_under_a_running_pod_comes_back(case):
    case.create(claim("nic", request("net", "uplink"), config=NET1), pod("red", of_claim("nic")))
    case.running("red")
    (handle,) = (case.root("red") / "run/dragoman/netns").iterdir()
    with netns.opened(str(handle)) as namespace, Netlink.inside(namespace) as inside:
        inside.delete_link(inside.link("net1").index)
    assert case.event("red", "DeviceLost", "net1")
    case.until(lambda: "192.0.2.10/24" in case.exec("red", "ip", "address"), "the link is back with its address")


@pytest.mark.parametrize("init", [False, True], ids=["no container names it", "an init container names it"])
def test_a_later_pod_of_a_generated_claim_waits_and_then_gets_the_device(case, init):
    case.create(template("nic", request("net", "lab"), config=NET1), pod("red", of_template("nic")))
    case.running("red")
    blue = pod("blue", of_claim(case.claim_of("red", "nic")["metadata"]["name"], "nic"))
    blue["spec"]["containers"] = [container("app")]
    blue["spec"]["initContainers"] = [container("init", "nic", script="ip link show net1")] if init else []
    case.create(blue)
    case.event("blue", "DeviceNotAttached", "/red")
    assert case.pod("blue")["status"]["phase"] == "Pending"
    case.delete("red")
    case.running("blue")
    assert "192.0.2.10/24" in case.exec("blue", "ip", "address")
