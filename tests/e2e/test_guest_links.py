"""A link that a KubeVirt guest has taken, through the agent."""

import json
import socket

import pytest

from dragoman.status.monitoring import traffic
from dragoman_testkit import netns, objects
from dragoman_testkit._dhcp_server import Offer, serving
from tests.e2e.harness import UPLINK
from tests.e2e.setups.multus import KEY
from tests.faults.signals import node_status
from tests.support.iproute import ip
from tests.support.kubevirt import Namespace, interface_of, take_link

pytestmark = pytest.mark.variation

LINK = interface_of("lan")
MAC = "02:00:00:00:01:01"
PARAMETERS = {
    "podIfName": LINK,
    "addresses": ["192.0.2.9/24"],
    "routes": [{"destination": "0.0.0.0/0", "gateway": "192.0.2.1", "metric": 500}],
    "reportAs": {"name": "default/lan"},
}


async def with_bridge(make_harness):
    node = await make_harness(deviceManagerConfigs={"bridge": {"bridges": [{"name": "br0"}]}})
    ip("link add br0 up address 02:00:00:00:00:01 type bridge", f"link set {UPLINK} master br0")
    await node.start()
    return node


async def start_launcher(node, parameters):
    node.apply(objects.device_class("guests", objects.manager_is("bridge"), parameters))
    node.start_pod("web", request=objects.request("net", "guests"))
    await node.running("web")
    await node.attached("web")
    return Namespace(node.node.pods.netns("web"))


def network_status(node):
    return json.loads(node.api.get("pods", "web", "default")["metadata"]["annotations"][KEY])


def ports():
    return {link["ifname"] for link in json.loads(ip("link show master br0", options=["-json"]))} - {UPLINK}


async def test_it_is_no_difference_and_keeps_its_network_status_when_the_agent_restarts(make_harness):
    node = await with_bridge(make_harness)
    pod = await start_launcher(node, PARAMETERS)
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


async def test_its_loss_is_reported_until_the_pod_ends_and_nothing_is_restored(make_harness):
    node = await with_bridge(make_harness)
    take_link(await start_launcher(node, PARAMETERS), LINK)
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


async def test_its_lease_is_renewed_for_the_guest_and_neither_exchanged_nor_released(make_harness):
    node = await with_bridge(make_harness)
    ip("address add 192.0.2.1/24 dev br0")

    def reported_ips():
        return node.claim_of("web")["status"]["devices"][0]["networkData"].get("ips")

    with serving("br0", Offer(address="192.0.2.50/24")) as server:
        pod = await start_launcher(node, {"podIfName": LINK, "dhcp": True, "mac": MAC, "spoofCheck": True})
        await node.agent.kill()  # the next agent has never seen the link with the guest's MAC
        taken = take_link(pod, LINK)
        server.received.clear()
        await node.start()

        server.change(address="192.0.2.60/24", refuses_others=False)
        await node.until(lambda: node.events("web", "LeaseEnded") and not reported_ips(), "the lease has ended")
        assert "the virtual machine still uses" in str(await node_status(node))
        server.change(address="192.0.2.50/24")
        await node.until(lambda: reported_ips() == ["192.0.2.50/24"], "the lease is valid again")
        assert await node_status(node) == []
        assert "192.0.2." not in pod.sh(f"ip address show dev {taken.port}")

        node.delete_pod("web")
        await node.ended("web")
    assert {(message.type, message.ip, message.mac) for message in server.received} == {("REQUEST", "192.0.2.50", MAC)}


@pytest.mark.kernel
def test_its_traffic_is_counted_and_not_the_placeholders():
    with netns.pod() as pod, pod.entered(), socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as sender:
        ip(f"link add wire up type veth peer name {LINK}")
        taken = take_link(Namespace(pod.netns.path), LINK)
        sender.sendto(bytes(1000), (taken.port, 0))
        link = traffic.PodLink(namespace="a", pod="web", claim="c", interface=LINK, netns=pod.netns)
        counters = traffic.samples([link])
    assert counters["transmit_bytes"]["a", "web", "c", LINK, ""] >= 1000
