"""What macvlan devices declare about their parent, and their bandwidth. The lab tests VLANs and measures the limit."""

import json
import subprocess
from dataclasses import replace

import pytest

from dragoman_hookspecs import CheckConfig, InvalidConfig, Parameters, RateLimit
from dragoman_kit.netlink import Netlink
from dragoman_macvlan import plugin
from dragoman_macvlan.settings import Iface, MacvlanSettings
from dragoman_testkit import netns
from dragoman_testkit.bench import Bench, allocate, host_links

pytestmark = pytest.mark.kernel


@pytest.fixture
def host():
    with netns.private_host(), Netlink() as netlink:
        netlink.add_link("eth1", "veth", peer="switch")
        netlink.set_link(netlink.link("eth1").index, up=True)
        yield netlink


def manager(folder, **iface):
    return Bench.of(plugin, MacvlanSettings(ifaces=(Iface(parent_if_name="eth1", **iface),)), folder, 60)


@pytest.mark.parametrize(("mode", "taken"), [("bridge", ()), ("passthru", ("eth1",))])
def test_only_passthru_takes_over_the_parent(host, tmp_path, mode, taken):
    bench = manager(tmp_path, mode=mode)
    bench.prepare(allocate(bench.scan().devices[0], Parameters()))
    (device,) = bench.scan().devices
    assert (device.depends_on, device.takes_over, device.unhealthy) == (("eth1",), taken, "")


def test_a_bridge_port_is_an_unhealthy_parent(host, tmp_path):
    host.add_link("br0", "bridge")
    host.set_link(host.link("eth1").index, master=host.link("br0").index)
    assert "eth1 is a port of bridge br0" in manager(tmp_path).scan().devices[0].unhealthy


def test_a_parent_with_a_foreign_passthru_link_is_unhealthy(host, tmp_path):
    host.add_link("vm0", "macvlan", link=host.link("eth1").index, macvlan_mode="passthru")
    assert "eth1 is taken by macvlan link vm0" in manager(tmp_path).scan().devices[0].unhealthy


def test_no_vlan_is_reachable_unless_the_settings_list_it(host, tmp_path):
    bench = manager(tmp_path)
    (device,) = bench.scan().devices
    error = bench.call("check_config", CheckConfig(device=device, allocation=allocate(device, Parameters(vlan=7))))
    assert "offers no VLANs; to use 7, add it to vlans of parent eth1" in str(error)


@pytest.mark.parametrize(("quantity", "bits"), [(None, 25e9), ("1500k", 1.5e6), ("1Gi", 2**30), ("80e9", 80e9)])
def test_both_directions_are_limited_to_the_consumed_bandwidth(host, tmp_path, quantity, bits):
    bench = manager(tmp_path, shared=True, count=4, bandwidth="100G")
    allocation = allocate(bench.scan().devices[0], Parameters())
    if quantity:
        allocation = replace(allocation, consumed_capacity={"net.example.com/bandwidth": quantity})
    with netns.pod() as pod:
        record = bench.attach(bench.prepare(allocation), pod.netns)
        with pod.entered():
            qdiscs = json.loads(subprocess.check_output(["tc", "-json", "qdisc"]))
        assert [qdisc["options"]["rate"] * 8 for qdisc in qdiscs if qdisc["kind"] == "tbf"] == [bits] * 2
        bench.detach(record, pod.netns)
        with pod.entered():
            assert list(host_links()) == ["lo"]


def test_a_rate_limit_lowers_the_reserved_bandwidth_but_cannot_raise_it(host, tmp_path):
    bench = manager(tmp_path, shared=True, bandwidth="80M")
    rates = RateLimit(ingress=8 * 10**6, egress=10**9, egress_burst=10**9)
    with netns.pod() as pod:
        parameters = Parameters(pod_if_name="net1", rate_limit=rates)
        bench.attach(bench.prepare(allocate(bench.scan().devices[0], parameters)), pod.netns)
        with pod.entered():
            qdiscs = json.loads(subprocess.check_output(["tc", "-json", "qdisc"]))
    buckets = {each["dev"][:4]: each["options"] for each in qdiscs if each["kind"] == "tbf"}
    assert {name: bucket["rate"] for name, bucket in buckets.items()} == {"ifb-": 10**6, "net1": 10**7}
    assert buckets["net1"]["burst"] == pytest.approx(10**7 / 100, rel=0.01)


@pytest.mark.parametrize(
    ("iface", "message"),
    [
        ({"bandwidth": "1G"}, "bandwidth: needs shared"),
        ({"shared": True, "bandwidth": "10GB"}, "bandwidth: must be bits per second"),
        ({"shared": True, "bandwidth": "100m"}, "bandwidth: must be bits per second"),
        ({"shared": True, "bandwidth": "1G", "default_bandwidth": "2G"}, "defaultBandwidth: needs"),
    ],
)
def test_invalid_bandwidths_are_refused(iface, message):
    with pytest.raises(InvalidConfig, match=message):
        Iface(parent_if_name="eth1", **iface)
