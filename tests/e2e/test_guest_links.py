"""A link that a KubeVirt guest has taken, through the agent."""

import json

import pytest

from tests.e2e import objects
from tests.e2e.setups.multus import KEY
from tests.e2e.trial import UPLINK
from tests.faults.signals import node_status
from tests.iproute import ip
from tests.kubevirt import Namespace, interface_of, take_link

pytestmark = pytest.mark.variation

LINK = interface_of("lan")
PARAMETERS = {
    "podIfName": LINK,
    "addresses": ["192.0.2.9/24"],
    "routes": [{"destination": "0.0.0.0/0", "gateway": "192.0.2.1", "metric": 500}],
    "reportAs": {"name": "default/lan"},
}


async def with_launcher(make_trial):
    trial = await make_trial(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br0"}]}})
    ip("link add br0 up type bridge", f"link set {UPLINK} master br0")
    await trial.start()
    trial.apply(objects.device_class("guests", objects.manager_is("bridge"), PARAMETERS))
    trial.start_pod("web", request=objects.request("net", "guests"))
    await trial.running("web")
    await trial.attached("web")
    return trial


def network_status(node):
    return json.loads(node.api.get("pods", "web", "default")["metadata"]["annotations"][KEY])


def ports():
    return {link["ifname"] for link in json.loads(ip("link show master br0", options=["-json"]))} - {UPLINK}


async def test_it_is_no_difference_and_keeps_its_network_status_when_the_agent_restarts(make_trial):
    node = await with_launcher(make_trial)
    pod = Namespace(node.node.pods.netns("web"))
    default, lan = network_status(node)
    assert lan["gateway"] == ["192.0.2.1"]
    take_link(pod, "eth0")
    taken = take_link(pod, LINK)
    (row,) = await node.show("allocations", "--verify")
    assert (row["kernel"], row["differences"]) == (taken.port, [])

    await node.agent.kill()
    pod.sh(f"ip link set {LINK} mtu 1400")  # shows when the annotation has been written again
    await node.start()
    await node.until(lambda: network_status(node) != [default, lan], "the annotation is written")
    assert network_status(node) == [default, lan | {"mtu": 1400}]
    assert await node_status(node) == []


async def test_its_loss_is_reported_until_the_pod_ends_and_nothing_is_restored(make_trial):
    node = await with_launcher(make_trial)
    take_link(Namespace(node.node.pods.netns("web")), LINK)
    ip(f"link delete {ports().pop()}")

    await node.until(lambda: "LinkLost" in str(node.claim_of("web")["status"]), "the claim shows the loss")
    await node.until(lambda: node.events("web", "DeviceLost"), "the pod has an event")
    assert f"interface {LINK} disappeared" in node.events("web", "DeviceLost")[0]
    await node.agent.kill()
    await node.start()
    await node.settled()
    assert "migrate or restart" in str(await node_status(node))
    assert "the link is not in the pod" in str(await node.run("allocations", "--verify", "-o", "json"))
    assert ports() == set()
    assert node.guards_of("web") == []
    assert node.events("web", "DeviceDrifted") == node.events("web", "DeviceNotAttached") == []

    node.delete_pod("web")
    await node.ended("web")
    assert await node_status(node) == []
