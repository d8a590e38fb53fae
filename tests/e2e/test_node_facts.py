"""What the node depends on, attributes from its labels, and flapping, with the whole agent and real links."""

import json
import sys

import pytest

from dragoman_testkit import netns, objects
from dragoman_testkit.waiting import eventually
from tests.e2e.harness import UPLINK
from tests.e2e.setups.node_object import change_node
from tests.support.iproute import ip

pytestmark = pytest.mark.variation


def add_nics(count):
    for n in range(1, count + 1):
        ip(f"link add eth{n} type veth peer name wire{n}", f"link set eth{n} up", f"link set wire{n} up")
        ip(f"addr add 10.9.{n}.2/24 dev eth{n}")


async def notes(harness):
    return {device["device"]: device["note"] for device in await harness.agent.ask("devices")}


async def test_the_links_and_labels_of_the_node_hold_from_the_first_slice_and_without_the_api_server(make_harness):
    selectors = [{"ifNames": ["eth1", "eth2", "eth3"]}, {"ifNames": ["eth*"], "drivers": ["veth"]}]
    attributes = {"example.com/rack": {"fromNodeLabel": "rack"}, "rail": {"value": 3}}
    harness = await make_harness(
        deviceManagerConfigs={"netdev": {"selectors": selectors}},
        pools=[{"name": "rails", "filter": {}, "attributes": attributes}],
    )
    add_nics(4)
    ip(f"route add default dev {UPLINK}", "link add mv0 link eth3 type macvlan")
    ip(*(f"route add default via 10.9.{n}.1 table 10{n}" for n in range(1, 5)))
    change_node(harness, labels={"rack": "r1"}, addresses=["10.9.2.2", "10.9.1.2"])
    harness.api.faults.fail(503, verb="get", path="/nodes/")
    await harness.start()
    assert [each["spec"]["pool"]["generation"] for each in harness.slices()] == [1]
    assert list(harness.published()) == ["nic-eth1"]
    expected = await notes(harness)
    assert expected["nic-eth2"] == "link eth2 has the node's address 10.9.2.2"
    assert expected["nic-eth3"] == "link eth3 carries macvlan mv0 of the host"
    assert "exact name or PCI address" in expected["nic-eth4"]

    change_node(harness, labels={"rack": "r2"}, addresses=["10.9.2.2"])
    wanted = {"example.com/rack": {"string": "r2"}, "rail": {"int": 3}}
    await harness.until(
        lambda: wanted.items() <= harness.published()["nic-eth1"]["attributes"].items(), "the new label"
    )

    versions = harness.slice_versions()
    await harness.agent.kill()
    await harness.api.stop()
    await harness.agent.start()
    assert await notes(harness) == expected
    assert "example.com/rack=r2, rail=3" in (await harness.run("devices")).out
    await harness.api.start()
    await harness.settled()
    assert harness.slice_versions() == versions

    harness.apply(objects.device_class("nic", objects.manager_is("netdev")))
    harness.start_pod("tenant", request=objects.request("net", "nic"))
    await harness.running("tenant")
    command = (sys.executable, "-m", "dragoman_metadata.cli", "show", "-o", "json")
    (request,) = json.loads(await harness.node.pods.container("tenant", "app").exec(*command))["requests"]
    assert {"example.com/rack", "rail"} <= request["devices"][0]["attributes"].keys()


async def test_the_links_that_carry_other_pods_are_not_offered(make_harness):
    selectors = [{"ifNames": ["eth1", "eth2"]}, {"ifNames": ["*"], "drivers": ["vxlan"]}]
    harness = await make_harness(deviceManagerConfigs={"netdev": {"selectors": selectors}})
    add_nics(2)
    tunnels = ("flannel.1", "vxlan.calico", "overlay0")
    ip(*(f"link add {name} up type vxlan id {n} dstport 4789" for n, name in enumerate(tunnels, 1)))
    for n in (1, 2):
        ip(f"route add default via 10.9.{n}.1 table {n}", f"rule add from 10.9.{n}.2 table {n}")
    with netns.pod() as ordinary:
        ip(f"link add eni0 up type veth peer name eth0 netns {ordinary.netns.path}", "route add 10.9.1.50 dev eni0")
        await harness.start()
        assert set(harness.published()) == {"nic-eth1", "nic-eth2", "nic-overlay0"}

        ip("rule add from 10.9.1.50 table 1")
        await harness.until(lambda: "nic-eth1" not in harness.published(), "the pod's NIC is withdrawn")
        assert "the cluster network's pods" in (await notes(harness))["nic-eth1"]
        ip("rule delete from 10.9.1.50 table 1")
        await harness.until(lambda: "nic-eth1" in harness.published(), "the idle NIC is offered")

    harness.reload(deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": ["flannel.1"]}]}})
    await harness.until(lambda: any("flannel" in name for name in harness.published()), "the named tunnel is offered")


async def test_flaps_that_no_scan_sees_taint_the_device(make_harness):
    harness = await make_harness(deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": UPLINK}]}})
    await harness.start()
    ip(*[f"link set {UPLINK}-wire {state}" for state in ("down", "up")] * 3)

    async def is_flapping():
        return "it is flapping" in (await notes(harness))[f"{UPLINK}-mv0"]

    await eventually(is_flapping, "the flaps are noticed")
    await harness.until(lambda: harness.published()[f"{UPLINK}-mv0"].get("taints"), "the device is tainted")
