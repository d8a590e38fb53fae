"""VLANs of the bridge manager, with real traffic. Hooks are called directly, except where the agent matters."""

import contextlib
import itertools
import json
import uuid
from dataclasses import replace

import pytest

from dragoman_bridge import BridgeEntry, BridgeParameters, BridgeSettings, plugin
from dragoman_hookspecs import Parameters, Record
from dragoman_testkit import objects
from dragoman_testkit.bench import Bench, allocate
from dragoman_testkit.crashes import crash_after
from tests.e2e.netfilter import nft
from tests.e2e.setups.bridged import NODE_RULES, Site, check_gateway
from tests.lab.hardware import sh
from tests.lab.network import link_names, network, pings, run
from tests.lab.node import eventually


@pytest.fixture
def net(tmp_path):
    with network(tmp_path) as created:
        yield created


def manager(folder):
    entry = BridgeEntry(name="br0", create=True, vlans=("1-4094",))
    return Bench.of(plugin, BridgeSettings(bridges=(entry,)), folder, 120)


def is_silent(pod, address):
    return "bytes from" not in run(pod, f"ping -n -c 1 -i 0.3 -w 2 {address} || true")


def vlans():
    listed = json.loads(sh("bridge -json -compressvlans vlan"))
    return {each["ifname"]: each["vlans"] for each in listed}


def test_pods_on_the_nodes_bridge_reach_only_their_vlans(net, tmp_path):
    sh("ip link add br0 up type bridge vlan_filtering 1; ip link set eth1 master br0; bridge vlan add dev eth1 vid 7")
    net.add_switch_vlan()
    before, bench = vlans(), manager(tmp_path)
    access, record = net.start(bench, vlan=7, addresses=("198.51.100.2/24", "192.0.2.2/24"))
    trunk, _ = net.start(bench, addresses=("192.0.2.3/24",), own=BridgeParameters(vlan_trunk=("5-9", "2000-4094")))
    outsider, _ = net.start(bench, vlan=8)
    only_tagged = BridgeParameters(vlan_trunk=(7,), preserve_default_vlan=False)
    tagged, _ = net.start(bench, addresses=("192.0.2.5/24",), own=only_tagged)
    for pod, host in ((trunk, 3), (outsider, 4), (tagged, 5)):
        run(pod, f"ip link add v7 up link net1 type vlan id 7; ip address add 198.51.100.{host}/24 dev v7")

    assert [pings(access, "198.51.100.1"), pings(trunk, "198.51.100.2"), pings(trunk, "192.0.2.1")] == [True] * 3
    assert [is_silent(access, "192.0.2.1"), is_silent(outsider, "198.51.100.1")] == [True] * 2
    assert [pings(tagged, "198.51.100.1"), is_silent(tagged, "192.0.2.1")] == [True] * 2
    assert {name: vlans()[name] for name in before} == before

    untagged_7 = [{"vlan": 7, "flags": ["PVID", "Egress Untagged"]}]
    (port,) = [name for name, listed in vlans().items() if name not in before and listed == untagged_7]
    sh(f"bridge vlan add dev {port} vid 1 pvid untagged; bridge vlan add dev {port} vid 100-300")
    assert "other VLANs" in bench.verify(record)[0].drift[0]
    bench.recover(record)
    assert vlans()[port] == untagged_7


@pytest.mark.extended
def test_isolated_ports_reach_the_gateway_of_their_vlan_but_not_each_other(net, tmp_path):
    bench = manager(tmp_path)
    own = BridgeParameters(port_isolation=True, spoof_check=True, gateway_addresses=("10.7.0.1/24",))
    (one, first), (other, second) = (net.start(bench, vlan=7, addresses=(f"10.7.0.{n}/24",), own=own) for n in (2, 3))
    plain, third = net.start(bench, addresses=("10.7.0.4/24",))
    assert [pings(one, "10.7.0.1"), is_silent(one, "10.7.0.3"), is_silent(plain, "10.7.0.1")] == [True] * 3

    bench.free(bench.detach(first, one.netns))
    sh("ip link delete br0")
    bench.recover(second, third)
    assert pings(other, "10.7.0.1")
    run(other, "ip link set net1 address 02:00:00:00:00:99; ip neighbour flush dev net1")
    assert is_silent(other, "10.7.0.1")

    bench.free(bench.detach(second, other.netns))
    assert {"br0", "br0.7"} & link_names() == {"br0"}
    bench.free(bench.detach(third, plain.netns))
    assert link_names() == {"lo", "eth1"}


@pytest.mark.extended
def test_the_gateway_of_a_vlan_carries_services_on_a_node_that_masquerades(tmp_path):
    with contextlib.ExitStack() as stack:
        sh("modprobe br_netfilter")
        stack.callback(sh, "modprobe --remove br_netfilter")
        site = Site(stack, tmp_path, vlan=7)
        site.start_pods()
        check_gateway(site)

        nft("flush ruleset" + NODE_RULES)
        assert "masquerade" in site.drift()[0]
        site.bench.recover(*site.records, complete=True)
        check_gateway(site)
        site.stop_pod()
        site.stop_pod()
        assert "dragoman" not in nft("list tables")


@pytest.mark.extended
@pytest.mark.parametrize("finished", [False, True])
def test_a_setup_with_a_vlan_gateway_may_die_at_any_point(net, tmp_path, finished):
    bench, own = manager(tmp_path), BridgeParameters(vlan_trunk=(8,), gateway_addresses=("10.7.0.1/24",))
    allocation = replace(allocate(bench.scan().devices[0], Parameters(vlan=7, own=own)), share_id=str(uuid.uuid4()))
    record = Record(allocation=allocation, plan=bench.plan(allocation))
    for changes in itertools.count():
        crashed = crash_after(changes, bench.setup, allocation, record.plan)
        if finished:
            prepared = manager(tmp_path).setup(allocation, record.plan)
            assert bench.verify(replace(record, prepared=prepared))[0].drift == ()
        manager(tmp_path).free(record)
        assert link_names() == {"lo", "eth1"}, f"crashed after {changes} changes"
        if not crashed:
            return


@pytest.mark.extended
async def test_the_agent_restores_a_bridge_after_its_deletion_and_after_a_reboot(lab):
    settings = {"bridge": {"bridges": [{"name": "br0", "create": True, "vlans": [7]}]}}
    await lab.offer("br0-port", deviceManagerConfigs=settings)
    lab.apply(objects.device_class("vlan7", parameters={"vlan": 7, "gatewayAddresses": ["10.7.0.1/24"]}))
    lab.start_pod("app", {"podIfName": "net1", "addresses": ["10.7.0.2/24"]}, objects.request("net", "vlan7"))
    await lab.running("app")
    await eventually(lambda: lab.pings(None, "10.7.0.2"), "the node reaches the pod")

    await lab.sh("ip link delete br0")
    await eventually(lambda: lab.pings(None, "10.7.0.2"), "the bridge is back")

    async with lab.reboot():
        assert "br0" not in link_names()
    await lab.running("app")
    await eventually(lambda: lab.pings(None, "10.7.0.2"), "the node reaches the pod again")
    await lab.end("app")
    await eventually(lambda: not {"br0", "br0.7"} & link_names(), "the bridge is deleted")
