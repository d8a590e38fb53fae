"""The node's addresses in pod networks, and those that it must not get."""

import re
import socket
from pathlib import Path

import pytest

from dragoman_hookspecs import DeviceError
from dragoman_kit.host import NodeEndpoints, set_node_endpoints
from dragoman_testkit import netns
from dragoman_testkit.bench import host_links

from .host import GATEWAYS, addresses, change, claim, ip, manager, sysctl

pytestmark = pytest.mark.kernel


def test_a_gateway_serves_pods_and_leaves_with_the_last_of_them(node_bridge, tmp_path):
    bench = manager(tmp_path)
    first = bench.prepare(claim(bench, gateway_addresses=GATEWAYS))
    second = bench.prepare(claim(bench, 1, common={"addresses": ("198.51.100.2/24",)}, gateway_addresses=GATEWAYS))
    bench.free(first)
    with netns.pod() as pod, socket.create_server(("198.51.100.1", 80)) as server:
        second = bench.attach(second, pod.netns)
        with pod.entered(), socket.create_connection(server.getsockname(), 30):
            pass
        bench.free(bench.detach(second, pod.netns))
    assert addresses("br0") == ["192.0.2.10/24"]


def test_a_gateway_forwards_works_at_once_and_keeps_its_mac_when_ports_change(host, tmp_path):
    Path("/proc/sys/net/ipv4/conf/default/forwarding").write_text("0")
    bench = manager(tmp_path, create=True)
    bench.prepare(claim(bench, gateway_addresses=GATEWAYS))
    (before,) = ip("address show br0")
    assert [each.get("nodad") for each in before["addr_info"] if each["scope"] == "global"] == [None, True]
    assert (sysctl("ipv4/conf/br0/forwarding"), sysctl("ipv6/conf/br0/forwarding")) == ("1", "0")
    ip("link add eth1 address 00:00:00:00:00:01 master br0 type veth")
    assert ip("link show br0")[0]["address"] == before["address"]


def test_a_gateway_leaves_the_mac_of_the_nodes_bridge_as_it_is(node_bridge, tmp_path):
    bench = manager(tmp_path)
    bench.prepare(claim(bench, gateway_addresses=GATEWAYS))
    assert ip("link show br0")[0]["address"] == ip("link show eth1")[0]["address"]


def test_two_bridges_cannot_have_gateways_in_one_subnet(host, tmp_path):
    one, other = (manager(tmp_path, if_name=name, create=True) for name in ("br0", "br1"))
    one.prepare(claim(one, gateway_addresses=("10.1.0.1/24",)))
    with pytest.raises(DeviceError, match=r"overlaps the node's address 10\.1\.0\.1/24 on br0"):
        other.prepare(claim(other, 1, gateway_addresses=("10.1.0.2/24",)))


def test_an_address_that_the_node_or_a_cni_pod_relies_on_stays(node_bridge, tmp_path):
    bench = manager(tmp_path)
    record = bench.prepare(claim(bench, gateway_addresses=("192.0.2.10/24", *GATEWAYS)))
    ip("link add veth0123abcd master br0 type veth peer name inpod")
    bench.free(record)
    assert addresses("br0") == ["192.0.2.10/24", *GATEWAYS]
    ip("link delete inpod")
    ip("address add 198.51.100.7/24 dev br0")  # The kernel would delete it with the first of its subnet.
    bench.recover(complete=True)
    assert addresses("br0") == ["192.0.2.10/24", GATEWAYS[0], "198.51.100.7/24"]


@pytest.mark.parametrize(
    ("bridge", "gateway"), [("br0", "192.0.2.1/24"), ("br1", "192.0.2.129/25"), ("br1", "192.0.0.1/16")]
)
def test_a_gateway_in_a_network_of_the_node_is_refused(node_bridge, tmp_path, bridge, gateway):
    before, bench = host_links(), manager(tmp_path, if_name=bridge, create=True)
    with pytest.raises(DeviceError, match=r"overlaps the node's address 192\.0\.2\.10/24 on br0"):
        bench.prepare(claim(bench, gateway_addresses=(gateway,)))
    assert host_links()["br0"] == before["br0"]
    assert "br1" not in host_links()


@pytest.fixture
def routed(host):
    """As in many clouds, no address of the node has its routers in its subnet."""
    change("""
        link add eth0 up type veth peer name switch
        link set switch up
        link add br0 up type bridge
        link add eth1 master br0 up type veth peer name wire
        link set wire up
        address add 192.0.2.10/32 dev eth0
        address add 2001:db8:f::10/128 dev eth0 nodad
        route add default via 203.0.113.1 dev eth0 onlink
    """)
    Path("/proc/sys/net/ipv4/nexthop_compat_mode").write_text("0")
    set_node_endpoints(NodeEndpoints(addresses=("192.0.2.10",), api_servers=(("10.200.0.9", 443),)))
    yield
    set_node_endpoints(NodeEndpoints())


ROUTER = "is the node's router for"
V4, V6 = "via 10.1.0.1 dev eth0 onlink", "via 2001:db8:1::1 dev eth0 onlink"
OTHER = "via 203.0.113.1 dev eth0 onlink"


@pytest.mark.variation
@pytest.mark.parametrize(
    ("routes", "gateway", "reason"),
    [
        ("", "203.0.113.1/24", f"{ROUTER} 0.0.0.0/0 on eth0"),
        ("", "203.0.113.1/32", f"{ROUTER} 0.0.0.0/0 on eth0"),
        (f"route add 10.9.0.0/16 {V4} table 1000", "10.1.0.1/24", f"{ROUTER} 10.9.0.0/16 on eth0 in table 1000"),
        ("route add 10.9.0.0/16 via 10.1.0.1 dev br0 onlink", "10.1.0.1/24", f"{ROUTER} 10.9.0.0/16 on br0"),
        (f"route add 10.9.0.0/16 nexthop {OTHER} nexthop {V4}", "10.1.0.1/24", f"{ROUTER} 10.9.0.0/16 on eth0"),
        (
            f"nexthop add id 1 {OTHER}; nexthop add id 2 {V4}; nexthop add id 3 group 1/2;"
            "route add 10.8.0.0/16 nhid 1; route add 10.9.0.0/16 nhid 3",
            "10.1.0.1/24",
            f"{ROUTER} 10.9.0.0/16 on eth0",
        ),
        (f"route add ::/0 {V6} table 7", "2001:db8:1::1/64", f"{ROUTER} ::/0 on eth0 in table 7"),
        ("route add ::/0 via fe80::1 dev br0", "fe80::1/64", f"{ROUTER} ::/0 on br0"),
        ("route add 10.9.0.0/16 via inet6 fe80::1 dev br0", "fe80::1/64", f"{ROUTER} 10.9.0.0/16 on br0"),
        ("", "203.0.113.7/24", "has the node's router 203.0.113.1 in its subnet, for 0.0.0.0/0 on eth0"),
        (f"route add 10.1.0.0/16 {OTHER}", "10.1.5.1/24", "lies in the node's route for 10.1.0.0/16 on eth0"),
        (f"route add 10.1.0.1/32 {OTHER}", "10.1.0.1/24", "lies in the node's route for 10.1.0.1/32 on eth0"),
        (f"route add 10.0.0.0/9 {OTHER}", "10.1.0.1/24", "lies in the node's route for 10.0.0.0/9 on eth0"),
        (
            "route add 192.168.0.0/16 dev eth0",
            "192.168.0.1/16",
            "lies in the node's route for 192.168.0.0/16 on eth0",
        ),
        ("route add fd00:1::/48 dev eth0", "fd00:1::1/64", "lies in the node's route for fd00:1::/48 on eth0"),
        ("", "192.0.2.1/24", "overlaps the node's address 192.0.2.10/32 on eth0"),
        (
            "address add 2001:db8:1::10/64 dev br0 nodad",
            "2001:db8:1::1/64",
            "overlaps the node's address 2001:db8:1::10/64 on br0",
        ),
        ("", "10.200.0.1/24", "has the API server 10.200.0.9 in its subnet"),
    ],
)
def test_a_gateway_that_would_take_traffic_of_the_node_is_refused(routed, tmp_path, routes, gateway, reason):
    change(routes)
    before, bench = addresses("br0"), manager(tmp_path)
    with pytest.raises(DeviceError, match=re.escape(f"gateway address {gateway} {reason}; use another subnet")):
        bench.prepare(claim(bench, gateway_addresses=("198.51.100.1/24", gateway)))
    assert addresses("br0") == before


@pytest.mark.parametrize(
    ("routes", "gateway"),
    [
        (f"route add 10.0.0.0/8 {OTHER}", "10.1.0.1/24"),
        (f"route add 172.16.0.0/12 {OTHER}", "172.20.0.1/24"),
        (f"route add 10.1.7.0/24 {OTHER}", "10.1.0.1/16"),
        ("route add blackhole 10.1.0.0/16", "10.1.0.1/24"),
        ("route add 10.1.0.0/16 dev br0; route add 10.9.0.0/16 via 10.1.0.5", "10.1.0.1/24"),
        ("address add 10.1.0.200/32 dev eth0", "10.1.0.1/24"),
        ("route add ::/0 via fe80::1 dev eth0", "fe80::2/64"),
    ],
)
def test_a_gateway_that_takes_nothing_from_the_node_is_added(routed, tmp_path, routes, gateway):
    change(routes)
    bench = manager(tmp_path)
    bench.prepare(claim(bench, gateway_addresses=(gateway,)))
    assert gateway in [f"{each['local']}/{each['prefixlen']}" for each in ip("address show br0")[0]["addr_info"]]


def test_two_networks_on_one_bridge_may_each_have_a_gateway_in_one_subnet(host, tmp_path):
    bench = manager(tmp_path, create=True)
    for number, gateway in enumerate(("10.1.0.1/24", "10.1.0.254/24")):
        bench.prepare(claim(bench, number, gateway_addresses=(gateway,)))
    assert addresses("br0") == ["10.1.0.1/24", "10.1.0.254/24"]


def test_a_single_address_beside_a_gateway_does_not_keep_out_another_gateway(host, tmp_path):
    bench = manager(tmp_path, create=True)
    bench.prepare(claim(bench, gateway_addresses=("10.1.0.1/24",)))
    change("address add 10.1.0.200/32 dev br0")
    bench.prepare(claim(bench, 1, gateway_addresses=("10.1.0.254/24",)))
    assert "10.1.0.254/24" in addresses("br0")


def test_an_address_of_the_node_is_found_behind_a_gateway_and_a_single_address(host, tmp_path):
    bench = manager(tmp_path, create=True)
    bench.prepare(claim(bench, gateway_addresses=("10.1.0.1/24",)))
    change("address add 10.2.0.200/32 dev br0; address add 10.2.0.10/24 dev br0")
    with pytest.raises(DeviceError, match=r"overlaps the node's address 10\.2\.0\.10/24 on br0"):
        bench.prepare(claim(bench, 1, gateway_addresses=("10.2.0.1/24",)))


def test_an_ipv4_link_local_address_of_the_node_claims_its_subnet(routed, tmp_path):
    change("address add 169.254.7.10/24 dev eth0")
    bench = manager(tmp_path)
    with pytest.raises(DeviceError, match=r"overlaps the node's address 169\.254\.7\.10/24 on eth0"):
        bench.prepare(claim(bench, gateway_addresses=("169.254.7.1/24",)))


def test_the_last_pod_of_one_bridge_leaves_the_gateway_of_another(node_bridge, tmp_path):
    one, other = manager(tmp_path), manager(tmp_path, if_name="br1", create=True)
    other.prepare(claim(other, 1, gateway_addresses=("10.1.0.1/24",)))
    one.free(one.prepare(claim(one, gateway_addresses=GATEWAYS)))
    assert (addresses("br0"), addresses("br1")) == (["192.0.2.10/24"], ["10.1.0.1/24"])


FLANNEL = "10.244.1.1/24"


def run_flannel():
    """Do what Flannel's CNI plugin does for a pod. It refuses a bridge that has other addresses but not its own."""
    if "cni0" not in host_links():
        change("link add cni0 up type bridge")
    if FLANNEL not in addresses("cni0"):
        assert addresses("cni0") == []
        change(f"address add {FLANNEL} dev cni0")


@pytest.mark.parametrize("event", ["prepare", "restart", "reboot", "empty bridge of the node"])
def test_cni0_gets_its_gateway_only_at_the_attach(host, tmp_path, event):
    if event == "empty bridge of the node":
        change("link add cni0 up type bridge")
    bench = manager(tmp_path, if_name="cni0", create=True)
    record = bench.prepare(claim(bench, gateway_addresses=GATEWAYS))
    if event == "reboot":
        change(f"link delete cni0; link delete {record.prepared.target.name}")
    if event != "prepare":
        bench = manager(tmp_path, if_name="cni0", create=True)
        bench.recover(record, complete=True)
    assert (addresses("cni0"), bench.verify(record)[0].drift) == ([], ())

    run_flannel()
    with netns.pod() as pod:
        record = bench.attach(record, pod.netns)
        assert (addresses("cni0"), bench.verify(record)[0].drift) == ([FLANNEL, *GATEWAYS], ())
        bench.free(bench.detach(record, pod.netns))
    assert addresses("cni0") == [FLANNEL]


def test_cni0_gets_its_gateway_at_the_attach_if_no_cluster_network_uses_it(host, tmp_path):
    bench = manager(tmp_path, if_name="cni0", create=True)
    with netns.pod() as pod:
        bench.attach(bench.prepare(claim(bench, gateway_addresses=GATEWAYS)), pod.netns)
        assert addresses("cni0") == list(GATEWAYS)


@pytest.mark.variation
@pytest.mark.parametrize("loss", ["address flush dev cni0", "link delete cni0"])
@pytest.mark.parametrize("has_flannel", [False, True])
@pytest.mark.parametrize("event", ["none", "restart", "upgrade", "reboot"])
def test_a_lost_gateway_returns_at_once_only_to_a_cni0_without_cluster_network(
    host, tmp_path, event, has_flannel, loss
):
    bench = manager(tmp_path, if_name="cni0", create=True)
    record = bench.prepare(claim(bench, gateway_addresses=GATEWAYS))
    if has_flannel:
        run_flannel()
    with netns.pod() as pod:
        record = bench.attach(record, pod.netns)
        stored = tmp_path / "cluster-bridge"
        if event == "upgrade":  # from 0.1.7, which has no such file
            stored.unlink()
            manager(tmp_path, if_name="cni0", create=True).recover(record, complete=True)
        elif event == "reboot":  # The node may have got a cluster network.
            stored.write_text(stored.read_text().replace(sysctl("../kernel/random/boot_id"), "earlier"))

        change(loss)
        if event != "none":
            bench = manager(tmp_path, if_name="cni0", create=True)
        bench.recover(record, complete=True)
        assert addresses("cni0") == ([] if has_flannel or event == "reboot" else list(GATEWAYS))


def test_a_deleted_cni0_gets_its_gateway_back_only_after_the_address_of_the_cluster_network(host, tmp_path):
    bench = manager(tmp_path, if_name="cni0", create=True)
    record = bench.prepare(claim(bench, gateway_addresses=GATEWAYS[:1]))
    run_flannel()
    with netns.pod() as pod:
        record = bench.attach(record, pod.netns)
        change("link delete cni0")
        bench.recover(record)
        (lack,) = bench.verify(record)[0].drift
        assert "lacks the gateway address 198.51.100.1/24, which must not be added before the cluster" in lack

        run_flannel()
        bench.recover(record)
        assert (addresses("cni0"), bench.verify(record)[0].drift) == ([FLANNEL, GATEWAYS[0]], ())


def test_the_cluster_networks_ipv6_address_does_not_let_an_ipv4_gateway_return_first(host, tmp_path):
    bench = manager(tmp_path, if_name="cni0", create=True)
    record = bench.prepare(claim(bench, gateway_addresses=GATEWAYS))
    run_flannel()
    change("address add fd00:244:1::1/64 dev cni0 nodad")
    with netns.pod() as pod:
        record = bench.attach(record, pod.netns)
        change(f"address delete {FLANNEL} dev cni0; address flush dev cni0 to 198.51.100.0/24")
        change(f"address delete {GATEWAYS[1]} dev cni0")
        bench.recover(record)
        assert set(addresses("cni0")) == {"fd00:244:1::1/64", GATEWAYS[1]}

        change(f"address add {FLANNEL} dev cni0")
        bench.recover(record)
        assert GATEWAYS[0] in addresses("cni0")


def test_a_gateway_in_the_pod_range_of_cni0_is_refused_at_the_attach(host, tmp_path):
    bench = manager(tmp_path, if_name="cni0", create=True)
    record = bench.prepare(claim(bench, gateway_addresses=("10.244.1.254/24",)))
    run_flannel()
    with netns.pod() as pod, pytest.raises(DeviceError, match=r"overlaps the node's address 10\.244\.1\.1/24 on cni0"):
        bench.attach(record, pod.netns)
    assert addresses("cni0") == [FLANNEL]
