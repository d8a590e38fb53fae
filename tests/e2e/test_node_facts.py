"""What the node depends on, attributes from its labels, and flapping, with the whole agent and real links."""

import json
import sys

import pytest

from dragoman_testkit import netns, objects
from dragoman_testkit.waiting import eventually
from tests.e2e.setups.node_object import change_node
from tests.e2e.trial import UPLINK
from tests.support.iproute import ip

pytestmark = pytest.mark.variation


def add_nics(count):
    for n in range(1, count + 1):
        ip(f"link add eth{n} type veth peer name wire{n}", f"link set eth{n} up", f"link set wire{n} up")
        ip(f"addr add 10.9.{n}.2/24 dev eth{n}")


async def notes(trial):
    return {device["device"]: device["note"] for device in await trial.agent.ask("devices")}


async def test_the_links_and_labels_of_the_node_hold_from_the_first_slice_and_without_the_api_server(make_trial):
    selectors = [{"ifNames": ["eth1", "eth2", "eth3"]}, {"ifNames": ["eth*"], "drivers": ["veth"]}]
    attributes = {"example.com/rack": {"fromNodeLabel": "rack"}, "rail": {"value": 3}}
    trial = await make_trial(
        deviceManagerConfigs={"netdev": {"selectors": selectors}},
        pools=[{"name": "rails", "filter": {}, "attributes": attributes}],
    )
    add_nics(4)
    ip(f"route add default dev {UPLINK}", "link add mv0 link eth3 type macvlan")
    ip(*(f"route add default via 10.9.{n}.1 table 10{n}" for n in range(1, 5)))
    change_node(trial, labels={"rack": "r1"}, addresses=["10.9.2.2", "10.9.1.2"])
    trial.api.faults.fail(503, verb="get", path="/nodes/")
    await trial.start()
    assert [each["spec"]["pool"]["generation"] for each in trial.slices()] == [1]
    assert list(trial.published()) == ["nic-eth1"]
    expected = await notes(trial)
    assert expected["nic-eth2"] == "link eth2 has the node's address 10.9.2.2"
    assert expected["nic-eth3"] == "link eth3 carries macvlan mv0 of the host"
    assert "exact name or PCI address" in expected["nic-eth4"]

    change_node(trial, labels={"rack": "r2"}, addresses=["10.9.2.2"])
    wanted = {"example.com/rack": {"string": "r2"}, "rail": {"int": 3}}
    await trial.until(lambda: wanted.items() <= trial.published()["nic-eth1"]["attributes"].items(), "the new label")

    versions = trial.slice_versions()
    await trial.agent.kill()
    await trial.api.stop()
    await trial.agent.start()
    assert await notes(trial) == expected
    assert "example.com/rack=r2, rail=3" in (await trial.run("devices")).out
    await trial.api.start()
    await trial.settled()
    assert trial.slice_versions() == versions

    trial.apply(objects.device_class("nic", objects.manager_is("netdev")))
    trial.start_pod("tenant", request=objects.request("net", "nic"))
    await trial.running("tenant")
    command = (sys.executable, "-m", "dragoman_metadata.cli", "show", "-o", "json")
    (request,) = json.loads(await trial.node.pods.container("tenant", "app").exec(*command))["requests"]
    assert {"example.com/rack", "rail"} <= request["devices"][0]["attributes"].keys()


async def test_the_links_that_carry_other_pods_are_not_offered(make_trial):
    selectors = [{"ifNames": ["eth1", "eth2"]}, {"ifNames": ["*"], "drivers": ["vxlan"]}]
    trial = await make_trial(deviceManagerConfigs={"netdev": {"selectors": selectors}})
    add_nics(2)
    tunnels = ("flannel.1", "vxlan.calico", "overlay0")
    ip(*(f"link add {name} up type vxlan id {n} dstport 4789" for n, name in enumerate(tunnels, 1)))
    for n in (1, 2):
        ip(f"route add default via 10.9.{n}.1 table {n}", f"rule add from 10.9.{n}.2 table {n}")
    with netns.pod() as ordinary:
        ip(f"link add eni0 up type veth peer name eth0 netns {ordinary.netns.path}", "route add 10.9.1.50 dev eni0")
        await trial.start()
        assert set(trial.published()) == {"nic-eth1", "nic-eth2", "nic-overlay0"}

        ip("rule add from 10.9.1.50 table 1")
        await trial.until(lambda: "nic-eth1" not in trial.published(), "the pod's NIC is withdrawn")
        assert "the cluster network's pods" in (await notes(trial))["nic-eth1"]
        ip("rule delete from 10.9.1.50 table 1")
        await trial.until(lambda: "nic-eth1" in trial.published(), "the idle NIC is offered")

    trial.reload(deviceManagerConfigs={"netdev": {"selectors": [{"ifNames": ["flannel.1"]}]}})
    await trial.until(lambda: any("flannel" in name for name in trial.published()), "the named tunnel is offered")


async def test_flaps_that_no_scan_sees_taint_the_device(make_trial):
    trial = await make_trial(deviceManagerConfigs={"macvlan": {"ifaces": [{"parentIfName": UPLINK}]}})
    await trial.start()
    ip(*[f"link set {UPLINK}-wire {state}" for state in ("down", "up")] * 3)

    async def is_flapping():
        return "it is flapping" in (await notes(trial))[f"{UPLINK}-mv0"]

    await eventually(is_flapping, "the flaps are noticed")
    await trial.until(lambda: trial.published()[f"{UPLINK}-mv0"].get("taints"), "the device is tainted")
