"""The bridge manager and the parameters of chained CNI plugins, with the privileges of the chart's container."""

import pytest

from tests.cluster.harness import objects

PARAMETERS = {
    "podIfName": "net1",
    "spoofCheck": True,
    "gatewayAddresses": ["192.0.2.1/24"],
    "rateLimit": {"ingress": "100M", "egress": "100M"},
    "podSysctls": {"net.core.somaxconn": 500},
}


@pytest.mark.extended
def test_pods_reach_each_other_and_the_node_after_their_bridge_was_deleted_without_an_agent(case):
    def reaches(address):
        return "bytes from" in case.exec("a", "sh", "-c", f"ping -c 1 -w 2 {address} || true")

    settings = case.agent.settings
    settings["deviceManagerConfigs"]["bridge"] = {"bridges": [{"name": "br-test", "create": True}]}
    settings["pools"].insert(0, {"name": "ports", "filter": {"deviceManagers": ["bridge"]}})
    case.agent.restart()
    case.api.apply(objects.device_class("ports", PARAMETERS))
    for name, address in (("a", "192.0.2.2/24"), ("b", "192.0.2.3/24")):
        config = objects.config({"addresses": [address]})
        case.create(objects.template(name, objects.request("net", "ports"), config=[config]))
        case.create(objects.pod(name, objects.of_template(name)))
    case.running("a", "b")
    assert case.exec("a", "cat", "/proc/sys/net/core/somaxconn").strip() == "500"
    case.until(lambda: reaches("192.0.2.3") and reaches("192.0.2.1"), "the pod reaches its neighbour and the node")

    case.agent.kill()
    case.node.run("ip", "link", "delete", "br-test")
    assert not reaches("192.0.2.3")
    case.agent.start()
    case.until(lambda: reaches("192.0.2.3") and reaches("192.0.2.1"), "the bridge is back")

    case.delete("a", "b")
    case.until(lambda: "br-test" not in case.node.run("ip", "link"), "the bridge is deleted")
    case.api.delete("DeviceClass", "ports")
