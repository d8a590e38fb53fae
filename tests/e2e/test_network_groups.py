"""The recipes of docs/workloads/networks.md for nodes that differ, on a sandbox node that is relabelled."""

import json
import re
from pathlib import Path

import pytest
import yaml

from dragoman_network.translate import translate
from dragoman_testkit.objects import DRIVER
from dragoman_testkit.sandbox import kernel
from tests.e2e.harness import UPLINK
from tests.e2e.setups.boots import new_boot
from tests.e2e.setups.terminal import terminal

pytestmark = [pytest.mark.kernel, pytest.mark.variation]

PAGE = Path(__file__).parents[2] / "docs/workloads/networks.md"


@pytest.fixture(scope="module")
def node():
    with terminal("Ctrl-C") as running:
        running.until(running.devices)
        yield running


def recipe(heading):
    return yaml.safe_load(re.search(rf"# {heading}\n.*?```yaml\n(.*?)```", PAGE.read_text(), re.DOTALL)[1])


def label(node, network, value):
    (own,) = node.items("nodes")
    labels = own["metadata"]["labels"] | {network["spec"]["groupBy"]: value}
    node.apply({"apiVersion": "v1", "kind": "Node", "metadata": {"name": own["metadata"]["name"], "labels": labels}})


def pod(name, network):
    limits = {f"deviceclass.resource.kubernetes.io/{network}": 1}
    containers = [{"name": "app", "image": "busybox", "resources": {"limits": limits}}]
    metadata = {"name": name, "namespace": "default"}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"containers": containers}}


def wait_until_running(node, name):
    node.until(lambda: re.search(rf"\b{name} +Running", node.run("get", "pods")))


def ip(node, name, *words):
    return json.loads(node.exec(name, "ip", "-json", *words))


def offered_parents(node):
    devices = (device["attributes"] for each in node.items("slices") for device in each["spec"].get("devices", ()))
    return [
        each["parentIfName"]["string"]
        for each in devices
        if each.get("entry", {}).get("string", "").startswith("network-")
    ]


def test_a_nic_with_another_name_serves_the_same_network(node):
    network = recipe("A NIC with another name")
    node.apply(network)
    node.apply(pod("first", "lan"))
    wait_until_running(node, "first")
    assert offered_parents(node) == ["eth1"]

    label(node, network, "edge")
    node.until(lambda: offered_parents(node) == ["eth2"])
    node.apply(pod("second", "lan"))
    wait_until_running(node, "second")
    first, second = (ip(node, name, "-4", "address", "show", "lan")[0] for name in ("first", "second"))
    assert first["link_index"] != second["link_index"]
    assert all(link["addr_info"][0]["local"].startswith("192.0.2.") for link in (first, second))
    node.until(lambda: re.search("True .*where example.com/model is not edge", node.run("get", "networks")))


def test_a_pod_gets_the_subnet_of_its_rack_and_routes_to_the_others(node):
    network = recipe("A subnet for each rack")
    label(node, network, "z")
    node.apply(network)
    node.apply(pod("in-a", "fabric"))
    node.until(lambda: "NotOffered" in str(node.items("networks")))
    assert "its label example.com/rack=z is in none of the groups" in node.explain("pod/in-a", "networks", "nodes")

    label(node, network, "a")
    wait_until_running(node, "in-a")
    label(node, network, "c")
    node.apply(pod("in-c", "fabric"))
    wait_until_running(node, "in-c")

    def routes(name):
        return {(route["dst"], route.get("gateway")) for route in ip(node, name, "route", "show", "dev", "fabric")}

    assert routes("in-a") == {("10.20.1.0/24", None), ("10.20.2.0/24", "10.20.1.1")}
    assert routes("in-c") == {("10.20.2.0/24", None), ("10.20.1.0/24", "10.20.2.1")}

    # Neither these routes nor another group's IP family make a pod outdated, but a further rack does.
    network["spec"]["groups"][0]["ranges"].append("2001:db8:a::/64")
    node.apply(network)
    node.until(lambda: "2001:db8:a::/64" in str(node.items("addresspools")))
    assert "this pod keeps" not in node.explain("pod/in-c", "addresspools")
    network["spec"]["groups"].append({"values": ["d"], "ranges": ["10.20.3.0/24"], "gateways": ["10.20.3.1"]})
    node.apply(network)
    node.until(lambda: "10.20.3.0/24" in str(node.items("addresspools")))
    assert "10.20.3.0/24 via 10.20.2.1)" in node.explain("pod/in-c", "addresspools")


async def test_a_pod_keeps_its_link_and_address_through_a_relabelling_and_a_reboot(make_harness):
    groups = [{"values": ["b"], "parent": "uplink1", "ranges": ["10.2.0.0/24"]}]
    spec = {"type": "macvlan", "parent": UPLINK, "ranges": ["10.1.0.0/24"], "groupBy": "rack", "groups": groups}
    network = translate({"metadata": {"name": "lan"}, "spec": spec}, DRIVER)
    harness = await make_harness()
    kernel.create_uplinks(["uplink1"])
    harness.apply(*network.objects)
    await harness.start()
    harness.apply(pod("old", "lan"))
    await harness.running("old")
    before = harness.pod_links("old")["lan"]

    (body,) = harness.api.list("nodes")
    harness.api.update(body | {"metadata": body["metadata"] | {"labels": {"rack": "b"}}})
    await harness.until(lambda: network.entries[-1] in str(harness.published()), "the node offers its group's parent")
    async with harness.node.powered_off():
        new_boot(harness)
    await harness.start()
    await harness.until(lambda: "running" in harness.container("old"), "the pod runs again")
    assert harness.pod_links("old")["lan"].addresses == before.addresses


async def test_a_pod_that_was_placed_before_a_relabelling_is_told_to_be_recreated(make_harness):
    async def relabel(_pod):
        (body,) = harness.api.list("nodes")
        harness.api.update(body | {"metadata": body["metadata"] | {"labels": {"rack": "b"}}})
        await harness.until(lambda: "uplink1" in str(harness.published()), "the node offers its group's parent")

    groups = [{"values": ["b"], "parent": "uplink1"}]
    spec = {"type": "macvlan", "parent": UPLINK, "groupBy": "rack", "groups": groups}
    harness = await make_harness()
    kernel.create_uplinks(["uplink1"])
    harness.apply(*translate({"metadata": {"name": "lan"}, "spec": spec}, DRIVER).objects)
    await harness.start()
    harness.node.pods.components.before_prepare = relabel
    harness.apply(pod("app", "lan"))

    await harness.until(lambda: bool(harness.events("app", "FailedPrepare")), "the pod is refused")
    told = harness.events("app", "FailedPrepare")[0]
    assert "the device of network lan" in told
    assert "the node's labels have changed" in told
    assert told.endswith("recreate the pod")
