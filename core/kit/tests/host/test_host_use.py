"""Which links the host uses, on hosts that are configured with ``ip``."""

import subprocess

import pytest

from dragoman_hookspecs import DeviceError
from dragoman_kit import netns
from dragoman_kit.host import (
    HostView,
    NodeEndpoints,
    created_links,
    default_link,
    host_addresses,
    host_use,
    set_node_endpoints,
)
from dragoman_testkit import netns as namespaces
from tests.support.iproute import ip, wait_until_local

pytestmark = pytest.mark.kernel


@pytest.fixture(autouse=True)
def nics(host):
    """eth0 to eth3 with 10.0.N.2 and fd00:N::2. As with hardware, their other ends are not on the host."""
    with namespaces.pod() as switch, netns.opened(switch.netns) as handle, HostView():
        host_use(host, host.links()), host_addresses()  # the view then learns the rest from events
        for n in range(4):
            ip(f"link add eth{n} type veth peer name port{n}")
            host.set_link(host.link(f"port{n}").index, net_ns_fd=handle, up=True)
            ip(f"link set eth{n} up", f"addr add 10.0.{n}.2/24 dev eth{n}", f"addr add fd00:{n}::2/64 dev eth{n} nodad")
        wait_until_local("fd00::2", "fd00:1::2", "fd00:2::2", "fd00:3::2")
        yield switch
    set_node_endpoints(NodeEndpoints())


@pytest.fixture
def mounted(tmp_path):
    """A namespace as a runtime creates it. Mountinfo escapes the space in its path."""
    path = str(tmp_path / "a pod")
    netns.create(path)
    yield path
    netns.remove(path)


def uses(host):
    """Return the names of the essential links and of the others."""
    found = host_use(host, host.links())
    return tuple({name for name, use in found.items() if use.essential is wanted} for wanted in (True, False))


def reason(host, name):
    return host_use(host, host.links())[name].reason


@pytest.mark.variation
@pytest.mark.parametrize(
    ("commands", "essential", "by_name"),
    [
        ([], "", ""),
        (["route add default via 10.0.0.1", "route add default via 10.0.1.1 table 100"], "eth0", "eth1"),
        (["route add default via 10.0.0.1 metric 200", "route add default via 10.0.1.1 metric 100"], "eth1", "eth0"),
        (["route add default via 10.0.0.1", "route append default via 10.0.1.1"], "eth0 eth1", ""),
        (["route add default via 10.0.0.1", "route add default via fd00:1::1 metric 9000"], "eth0 eth1", ""),
        (["route add default via fd00:0::1 metric 5", "route add default via fd00:1::1"], "eth0", "eth1"),
        (["route add default nexthop via 10.0.0.1 nexthop via 10.0.1.1"], "eth0 eth1", ""),
        (["route add ::/0 nexthop via fd00:0::1 nexthop via fd00:1::1"], "eth0 eth1", ""),
        (["route add default via 10.0.0.1 metric 9", "route add default tos 0x10 via 10.0.1.1"], "eth0", "eth1"),
        (["route add default via 10.0.0.1", "route add default via 10.0.1.1 metric 1"], "eth0", "eth1"),
        (["route add ::/0 via fd00:0::1", "route add ::/0 from fd00:1::/64 via fd00:1::1 metric 1"], "eth0", "eth1"),
        (["route add default via 10.0.0.1 metric 9", "route add blackhole default metric 1"], "eth0", ""),
        (["route add default via 10.0.1.1 table 70000"], "", "eth1"),
    ],
)
def test_only_the_best_default_routes_of_the_main_table_are_essential(host, commands, essential, by_name):
    ip(*commands)
    assert uses(host) == (set(essential.split()), set(by_name.split()))


def test_the_backup_route_is_essential_too_while_the_best_has_no_carrier(host, nics):
    ip(*(f"route add default via 10.0.{n}.1 metric {n}" for n in range(3)))
    with nics.entered():
        ip("link set port0 down")
    host.link("eth0")  # makes the kernel handle the pending carrier event
    assert uses(host) == ({"eth0", "eth1"}, {"eth2"})
    assert default_link(host, host.links()).name == "eth0"


@pytest.mark.parametrize(("down", "essential"), [([0], {"eth0", "eth1"}), ([0, 1], {"eth0", "eth1", "eth2"})])
def test_a_multipath_route_has_carrier_while_one_of_its_hops_has(host, nics, down, essential):
    ip("route add default nexthop via 10.0.0.1 nexthop via 10.0.1.1", "route add default via 10.0.2.1 metric 5")
    with nics.entered():
        ip(*(f"link set port{n} down" for n in down))
    for n in down:
        host.link(f"eth{n}")  # as above
    assert uses(host)[0] == essential


def test_the_reason_names_the_metric_or_the_table_of_another_default_route(host):
    ip("route add default via 10.0.0.1", "route add default via 10.0.1.1 metric 5")
    ip("route add default via 10.0.2.1 table 100")
    assert reason(host, "eth1").endswith("default route with metric 5 (IPv4)")
    assert reason(host, "eth2").endswith("default route in table 100 (IPv4)")


@pytest.mark.parametrize(
    ("addresses", "servers", "essential", "by_name"),
    [
        ("10.0.0.2", "10.0.0.9", "eth0", "eth1"),
        ("", "10.0.0.9", "eth0", "eth1"),
        ("10.0.0.2", "::1 10.0.0.9", "eth0", "eth1"),
        ("fd00:1::2", "fd00:1::9", "eth1", "eth0"),
        ("10.0.0.2 fd00::2", "10.0.0.9", "eth0 eth1", ""),
        ("10.0.0.2", "10.0.0.9 fd00::9", "eth0 eth1", ""),
        ("10.0.0.2", "", "eth0 eth1", ""),
    ],
)
def test_a_default_route_is_essential_unless_the_cluster_lacks_its_family(host, addresses, servers, essential, by_name):
    ip("route add default via 10.0.0.1", "route add default via fe80::1 dev eth1 proto ra")
    api_servers = tuple((each, 6443) for each in servers.split())
    set_node_endpoints(NodeEndpoints(addresses=tuple(addresses.split()), api_servers=api_servers))
    assert [names - {"lo"} for names in uses(host)] == [set(essential.split()), set(by_name.split())]


def test_the_only_default_route_is_essential_while_the_node_has_no_address(host):
    ip("route add default via fd00:1::1")
    set_node_endpoints(NodeEndpoints(api_servers=(("127.0.0.1", 6443),)))
    assert "not known whether the cluster uses" in reason(host, "eth1")


def test_the_only_default_route_is_not_essential_if_the_node_and_the_api_server_have_the_other_family(host):
    ip("route add default via fd00:1::1")
    set_node_endpoints(NodeEndpoints(addresses=("10.0.0.2",), api_servers=(("10.0.0.9", 6443),)))
    assert uses(host) == ({"eth0"}, {"eth1"})
    # 1024 is the kernel's default metric for IPv6.
    assert reason(host, "eth1") == "link eth1 carries a default route with metric 1024 (IPv6)"


def test_an_ipv4_default_route_without_a_metric_is_reported_with_metric_0(host):
    ip("route add default via 10.0.1.1")
    set_node_endpoints(NodeEndpoints(addresses=("fd00::2",), api_servers=(("fd00::9", 6443),)))
    assert reason(host, "eth1") == "link eth1 carries a default route with metric 0 (IPv4)"


def test_the_reason_has_the_evidence_and_a_way_out_unless_the_node_needs_the_link_anyway(host):
    ip("route add default via 10.0.0.1", "route add default via fe80::1 dev eth1 proto ra")
    set_node_endpoints(NodeEndpoints(addresses=("10.0.0.2", "fd00::2"), api_servers=(("10.0.0.9", 6443),)))
    for words in ("router advertisement", "the node's address is fd00::2", "accept_ra_defrtr", "higher metric"):
        assert words in reason(host, "eth1")
    assert "metric" not in reason(host, "eth0")
    ip("route add default via fd00::1 metric 100")
    assert uses(host) == ({"eth0"}, {"eth1"})


def test_the_default_link_is_that_of_ipv4_before_that_of_ipv6(host):
    ip("route add default via 10.0.3.1 table 100")
    assert default_link(host, host.links()) is None
    ip("route add default via fd00:1::1 metric 1")
    assert default_link(host, host.links()).name == "eth1"
    ip("route add default via 10.0.2.1 metric 500", "route add default via 10.0.0.1 metric 600")
    assert default_link(host, host.links()).name == "eth2"


def test_the_hosts_addresses_are_those_of_its_links_and_of_its_default_gateways(host):
    ip(
        "addr add 10.9.0.1 peer 10.9.0.2 dev eth3",
        "route add default nexthop via 10.0.1.1 nexthop via 10.0.2.1",
        "route add default via fd00:1::1",
        "route add default dev eth3 metric 9",
        "route add default via inet6 fd00:2::1 dev eth2 metric 8",
        "route add 198.51.100.0/24 via 10.0.0.1",
    )
    found = {each for each in host_addresses() if each.startswith(("10.", "fd00"))}
    own = {"10.9.0.1", *(f"10.0.{n}.2" for n in range(4)), "fd00::2", *(f"fd00:{n}::2" for n in (1, 2, 3))}
    assert found == own | {"10.0.1.1", "10.0.2.1", "fd00:1::1", "fd00:2::1"}


def test_the_links_with_the_node_addresses_are_essential_even_when_down(host):
    ip("route add default via 10.0.1.1 table 100", "addr add 10.0.9.9 peer 10.0.1.2 dev eth3", "link set eth1 down")
    set_node_endpoints(NodeEndpoints(addresses=("10.0.1.2", "fd00:2:0:0::2")))
    assert uses(host) == ({"eth1", "eth2"}, set())
    assert reason(host, "eth1") == "link eth1 has the node's address 10.0.1.2"


SOURCE_RULE = ["route add 192.0.2.0/24 via 10.0.2.1 table 7", "rule add from 10.0.1.2 table 7"]


@pytest.mark.variation
@pytest.mark.parametrize(
    ("server", "commands", "essential"),
    [
        ("192.0.2.1", [], ""),
        ("192.0.2.1", ["route add prohibit 192.0.2.0/24"], ""),
        ("192.0.2.1", ["route add blackhole 192.0.2.0/24"], ""),
        ("2001:db8::1", ["route add unreachable 2001:db8::/32"], ""),
        ("10.0.1.77", [], "eth1"),
        ("10.0.1.2", [], "eth1"),
        ("2001:db8::1", ["route add 2001:db8::/32 via fd00:2::1"], "eth2"),
        ("192.0.2.1", ["route add default via 10.0.1.1 table 7", "rule add to 192.0.2.0/24 table 7"], "eth1"),
        ("192.0.2.1", ["route add default via 10.0.1.1 table 7", "rule add ipproto 6 dport 6443 table 7"], "eth1"),
        ("192.0.2.1", ["route add 192.0.2.0/24 via 10.0.1.1", *SOURCE_RULE], "eth1 eth2"),
        ("192.0.2.1", ["route add 192.0.2.0/24 nexthop via 10.0.1.1 nexthop via 10.0.3.1"], "eth1 eth3"),
        ("2001:db8::1", ["route add 2001:db8::/32 nexthop via fd00:1::1 nexthop via fd00:3::1"], "eth1 eth3"),
    ],
)
def test_the_route_to_the_api_server_is_essential(host, server, commands, essential):
    ip(*commands)
    set_node_endpoints(NodeEndpoints(api_servers=((server, 6443),)))
    assert uses(host) == (set(essential.split()), set())


def test_the_route_to_the_api_server_from_the_nodes_address_of_that_family_is_essential(host):
    ip(*SOURCE_RULE)
    set_node_endpoints(NodeEndpoints(addresses=("fd00:0::2", "10.0.1.2"), api_servers=(("192.0.2.1", 6443),)))
    assert uses(host) == ({"eth0", "eth1", "eth2"}, set())


def test_the_route_that_chooses_the_source_for_an_ipv6_api_server_is_essential(host):
    ip("route add 2001:db8::/32 via fd00:1::1", "route add 2001:db8::/32 via fd00:2::1 table 7")
    subprocess.run(["ip", "-6", "rule", "add", "from", "fd00:1::2", "table", "7"], check=True)
    set_node_endpoints(NodeEndpoints(api_servers=(("2001:db8::1", 6443),)))
    assert uses(host) == ({"eth1", "eth2"}, set())


@pytest.mark.parametrize("compatible", [0, 1])
def test_every_member_of_a_nexthop_group_is_essential(host, compatible):
    subprocess.run(["sh", "-c", f"echo {compatible} > /proc/sys/net/ipv4/nexthop_compat_mode"], check=True)
    ip(*(f"nexthop add id {n + 1} via 10.0.{n}.1 dev eth{n} onlink" for n in range(4)))
    ip("nexthop add id 10 group 1/2", "nexthop add id 11 group 3/4", "route add default nhid 10")
    assert uses(host) == ({"eth0", "eth1"}, set())
    ip("route add 192.0.2.0/24 nhid 11")
    set_node_endpoints(NodeEndpoints(api_servers=(("192.0.2.1", 6443),)))
    assert uses(host) == ({"eth0", "eth1", "eth2", "eth3"}, set())


def test_what_the_node_address_is_built_on_is_essential(host):
    ip("link add br0 type bridge", "link set eth1 master br0", "link add mv0 link br0 type macvlan")
    ip("addr add 10.7.0.2/24 dev mv0")
    set_node_endpoints(NodeEndpoints(addresses=("10.7.0.2",)))
    assert uses(host) == ({"mv0", "br0", "eth1"}, set())
    assert reason(host, "eth1") == "link eth1 is part of mv0, which has the node's address 10.7.0.2"


def test_ports_and_lower_links_are_essential_but_the_links_on_top_and_peers_are_free(host):
    ip("link add br0 type bridge", "link set eth1 master br0", "link add mv0 link eth2 type macvlan")
    ip("link add left type veth peer name right", "route add default via 10.0.2.1 table 100")
    assert uses(host) == ({"eth1", "eth2"}, set())
    assert reason(host, "eth1") == "link eth1 is a port of bridge br0 of the host"
    assert reason(host, "eth2") == "link eth2 carries macvlan mv0 of the host"


def test_an_upper_link_in_another_namespace_counts_unless_dragoman_created_it(host, mounted):
    ip("link add theirs link eth1 type macvlan")
    for name in ("ours", "ours-on-host"):
        created_links.ensure(
            name, f"m/{name}", lambda nl, new: nl.add_link(new, "macvlan", link=host.link("eth2").index)
        )
    with netns.opened(mounted) as handle:
        for name in ("theirs", "ours"):
            host.set_link(host.link(name).index, net_ns_fd=handle)
    assert uses(host) == ({"eth1"}, set())
    assert reason(host, "eth1") == f"link eth1 carries macvlan theirs in network namespace {mounted}"
    assert host_use(host, host.links(), other_namespaces=False) == {}


def test_an_upper_link_on_the_same_index_of_a_third_namespace_does_not_count(host, mounted):
    with namespaces.pod() as third:
        with third.entered():
            ip(f"link add other index {host.link('eth1').index} type ifb", "link add mv0 link other type macvlan")
            ip(f'link set mv0 netns "{mounted}"')
        assert uses(host) == (set(), set())


@pytest.fixture
def vpc(host):
    """eth1 and eth2 each have a table, and the node routes 10.0.1.50 and fd00:1::50 to a pod."""
    with namespaces.pod() as pod:
        ip(f"link add eni0 up type veth peer name eth0 netns {pod.netns.path}")
        with pod.entered():
            ip("link set eth0 up")
        ip("route add default via 10.0.0.1", "route add 10.0.1.50 dev eni0", "route add fd00:1::50 dev eni0")
        for n in (1, 2):
            ip(f"route add default via 10.0.{n}.1 table {n}000", f"route add default via fd00:{n}::1 table {n}000")
        yield


@pytest.mark.variation
@pytest.mark.parametrize(
    ("commands", "is_essential"),
    [
        ("rule add from 10.0.1.50 table 1000", True),
        ("rule add from 10.0.1.50 to 10.0.0.0/16 table 1000", True),
        ("-6 rule add from fd00:1::50 table 1000", True),
        ("route add 10.7.0.0/16 via 10.0.1.1 table 7; rule add from 10.0.1.50 table 7", True),
        ("rule add from 10.0.1.50 table 1000; rule add from 10.0.1.2 table 1000", True),
        ("rule add from 10.0.1.2 table 1000", False),
        ("-6 rule add from fd00:1::2 table 1000", False),
        ("address add 169.254.1.1/32 dev eni0; rule add from 169.254.1.1 table 1000", False),
        ("rule add from 10.0.1.50/31 table 1000", False),
        ("-6 rule add from fd00:1::50/127 table 1000", False),
        ("rule add not from 10.0.1.50 table 1000 priority 40000", False),
        ("rule add to 10.0.1.50 table 1000 priority 40000", False),
        ("rule add from 10.0.1.50 table main", False),
        ("rule add from 10.0.1.50 table 9", False),
        ("rule add from 10.0.1.50 blackhole", False),
        ("rule add from 10.0.0.77 table 1000", False),  # another machine
        ("rule add from 203.0.113.9 table 1000", False),
        ("rule add from 10.0.1.50 table 1000; link delete eni0", False),  # the pod has ended
    ],
)
def test_a_link_is_essential_if_a_rule_sends_a_pods_address_to_its_table(host, vpc, commands, is_essential):
    for command in commands.split(";"):
        subprocess.run(["ip", *command.split()], check=True)
    assert uses(host) == (({"eth0", "eth1"}, {"eth2"}) if is_essential else ({"eth0"}, {"eth1", "eth2"}))


@pytest.mark.parametrize("name", ["flannel.1", "flannel-v6.4096", "vxlan.calico", "vxlan-v6.calico", "cilium_vxlan"])
def test_a_cluster_networks_tunnel_is_offered_only_by_name_and_a_routed_rail_freely(host, name):
    ip(f"link add {name} type vxlan id 1 dstport 8472", "link add flannel-test type vxlan id 2 dstport 8472")
    ip("route add 10.9.0.0/16 via 10.0.1.1")
    assert uses(host) == (set(), {name})
    assert "tunnel of a cluster network" in reason(host, name)


def test_a_passthru_link_cannot_take_over_the_link_with_the_node_address(host):
    set_node_endpoints(NodeEndpoints(addresses=("10.0.1.2",)))
    options = {"link": host.link("eth1").index, "macvlan_mode": "passthru"}
    with pytest.raises(DeviceError, match=r"link eth1 has the node's address 10\.0\.1\.2"):
        created_links.ensure("mv0", "m/x", lambda netlink, name: netlink.add_link(name, "macvlan", **options))
    assert [link.name for link in host.links() if link.kind == "macvlan"] == []
