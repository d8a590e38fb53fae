"""Source routing, several links of one network, and ``keepClusterRoutes``, with packets between namespaces."""

import contextlib
import json
import logging
import socket
import subprocess
import threading
import time
from pathlib import Path

import pytest

from dragoman_hookspecs import DeviceError, Link, Parameters, Route, Rule
from dragoman_kit.pod import Leases, move_back, move_in, snapshot
from dragoman_testkit import netns
from dragoman_testkit._dhcp_server import Offer, serving

pytestmark = pytest.mark.kernel

GATEWAYS = ("192.0.2.1", "2001:db8::1")
DEFAULTS = tuple(Route(destination="default", gateway=gateway) for gateway in GATEWAYS)
NEIGHBOURS, REMOTE = ("192.0.2.200", "2001:db8::200"), ("203.0.113.1", "2001:db8:f::1")
ETH0, NODE = ("10.244.1.2", "fd00:244:0:1::2"), ("172.16.0.5", "fd00:172::5")
CLUSTER = ("10.96.0.10", "fd00:96::a", "10.244.77.3", "fd00:244:0:77::3", "169.254.20.10")
"""A Service of each family, a pod of another node, and a node-local DNS cache."""
SERVICES = ("10.96.0.0/12", "fd00:96::/108")
CLUSTER_DEFAULTS = {
    "bridge": ("route add 10.244.1.0/24 dev eth0", "route add default via 10.244.1.1"),
    "calico": ("route add 169.254.1.1 dev eth0", "route add default via 169.254.1.1"),
    "cilium": ("route add 10.244.1.1 dev eth0", "route add default via 10.244.1.1 mtu 1450"),
    "onlink": ("route add default via 10.244.1.1 dev eth0 onlink",),
}


def ip(namespace, *commands):
    with namespace.entered():
        return subprocess.check_output(["ip", "-batch", "-"], input="\n".join(commands), text=True)


def add_addresses(link, addresses):
    return [f"address add {each} dev {link}" + " nodad" * (":" in each) for each in addresses]


def own(number):
    return f"192.0.2.{number + 10}", f"2001:db8::{number + 10}"


def mac(number):
    return f"02:00:00:00:01:{number:02x}"


def udp(namespace, address, *, bind=True, device=""):
    with namespace.entered():
        made = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM)
    made.settimeout(30)
    made.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, device.encode())
    if bind:
        made.bind((address, 0))
    return made


def exchange(client, server):
    """Send a request and its reply, and return the client's address as the server sees it."""
    with client, server:
        client.sendto(b"request", server.getsockname())
        _, sender = server.recvfrom(100)
        server.sendto(b"the reply", sender)
        assert client.recv(100) == b"the reply"
    return sender[0]


class Site:
    """A pod with strict reverse-path filtering. ``eth0`` leads to ``node``, each other link to a port of ``lan``."""

    def __init__(self, host, pod, node, lan, cni):
        self.host, self.pod, self.node, self.lan = host, pod, node, lan
        self.attached = {}
        for each in (pod, node, lan):
            with each.entered():
                Path("/proc/sys/net/ipv6/conf/default/accept_dad").write_text("0")
                Path("/proc/sys/net/ipv4/conf/all/rp_filter").write_text(str(int(each is pod)))
        ip(lan, "link set lo up", "link add switch address 02:00:00:00:02:01 up type bridge mcast_snooping 0")
        ip(lan, *add_addresses("switch", ("192.0.2.1/24", "2001:db8::1/64", *NEIGHBOURS)), *add_addresses("lo", REMOTE))
        ip(pod, "link set lo up", f"link add eth0 up type veth peer name pod netns {node.netns.path}")
        ip(node, "link set lo up", "link set pod up", *add_addresses("lo", (*NODE, *CLUSTER)))
        ip(node, *add_addresses("pod", ("10.244.1.1/24", "169.254.1.1", "fe80::1/64")), f"route add {ETH0[1]} dev pod")
        ip(pod, *add_addresses("eth0", ETH0), *CLUSTER_DEFAULTS[cni], "route add default via fe80::1 dev eth0")

    def cable(self, number):
        self.host.add_link(f"nic{number}", "veth", peer=f"port{number}", address=mac(number))
        with open(self.lan.netns.path) as handle:  # noqa: PTH123
            self.host.set_link(self.host.link(f"port{number}").index, net_ns_fd=handle.fileno())
        ip(self.lan, f"link set port{number} master switch up")
        return snapshot(Link(name=f"nic{number}", identity=f"mac:{mac(number)}"))

    def attach(self, number, saved=None, *, leases=None, gateways=(), **fields):
        addresses = (f"{own(number)[0]}/24", f"{own(number)[1]}/64")
        parameters = Parameters(**{"pod_if_name": f"net{number}", "addresses": addresses} | fields)
        self.attached[number] = (saved := saved or self.cable(number)), parameters, leases
        move_in(saved, parameters, self.pod.netns, leases=leases, gateways=gateways)

    def detach(self, number):
        saved, parameters, leases = self.attached.pop(number)
        move_back(saved, self.pod.netns, parameters=parameters, leases=leases)

    def state(self):
        with self.pod.entered():
            commands = (
                ["ip", family, *what]
                for family in ("-4", "-6")
                for what in (["rule"], ["route", "show", "table", "all"])
            )
            lines = [line for command in commands for line in subprocess.check_output(command, text=True).splitlines()]
        return sorted(line for line in lines if "fe80::" not in line or "via" in line)

    def way(self, destination, source=""):
        with self.pod.entered():
            command = ["ip", "-json", "route", "get", destination, *(("from", source) if source else ())]
            (route,) = json.loads(subprocess.check_output(command))
        return route["dev"], route.get("gateway")

    def replies_on(self, number, addresses=None, clients=REMOTE):
        """Assert that clients get their replies, and that those pass the link's port."""
        for address, client in zip(addresses or own(number), clients, strict=False):
            with self.lan.entered(), socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as port:
                port.bind((f"port{number}", 3))
                port.settimeout(30)
                exchange(udp(self.lan, client), udp(self.pod, address))
                while not (frame := port.recv(2000)).endswith(b"the reply"):
                    pass
            assert frame[6:12].hex(":") == mac(number)

    def seen_as(self, namespace, server, device=""):
        return exchange(udp(self.pod, server, bind=False, device=device), udp(namespace, server))


@pytest.fixture
def site(host, pod, request):
    with netns.pod() as node, netns.pod() as lan:
        yield Site(host, pod, node, lan, getattr(request, "param", "bridge"))


@pytest.mark.parametrize(
    "gateway",
    [
        {"routes": DEFAULTS},
        {"gateways": GATEWAYS},
        {
            "routes": tuple(
                Route(destination=to, gateway=via)
                for to, via in zip(("10.9.0.0/16", "fd00:9::/64"), GATEWAYS, strict=True)
            )
        },
    ],
    ids=["default route", "provider's gateway", "gateway of another route"],
)
def test_replies_leave_by_their_link_and_the_rest_stays_on_eth0(site, gateway):
    before = site.state()
    site.attach(1, source_routing=True, **gateway)

    site.replies_on(1)
    assert [site.way(to, source) for to, source in zip(NEIGHBOURS, own(1), strict=True)] == [("net1", None)] * 2
    assert [site.seen_as(site.node, each) for each in NODE] == list(ETH0)
    assert [site.seen_as(site.lan, each, device="net1") for each in REMOTE] == list(own(1))
    site.detach(1)
    assert site.state() == before


def test_a_lost_link_leaves_no_rule_and_its_replacement_works(site):
    before = site.state()
    site.attach(1, source_routing=True, routes=DEFAULTS)
    ip(site.pod, "link delete net1")
    site.detach(1)
    assert site.state() == before
    site.attach(1, source_routing=True, routes=DEFAULTS)
    site.replies_on(1)


def test_a_written_table_gets_the_links_subnets(site):
    before = site.state()
    rules = (Rule(source="192.0.2.11/32", table=100), Rule(source="2001:db8::11/128", table=100))
    site.attach(
        1, rules=rules, routes=tuple(Route(destination="default", gateway=each, table=100) for each in GATEWAYS)
    )

    assert [site.way(to, source) for to, source in zip(NEIGHBOURS, own(1), strict=True)] == [("net1", None)] * 2
    site.replies_on(1)
    site.detach(1)
    assert site.state() == before


@pytest.mark.variation
def test_sixteen_links_of_one_network_keep_their_addresses_apart(site):
    before, numbers = site.state(), range(1, 17)
    routes = (
        Route(destination="203.0.113.0/24", gateway=GATEWAYS[0]),
        Route(destination="2001:db8:f::/48", gateway=GATEWAYS[1]),
    )
    threads = [
        threading.Thread(target=site.attach, args=(n, site.cable(n)), kwargs={"routes": routes}) for n in numbers
    ]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    for number in numbers:
        site.replies_on(number)
        assert site.seen_as(site.lan, REMOTE[0], device=f"net{number}") == own(number)[0]
    learnt = {line.split()[0]: line.split()[2] for line in ip(site.lan, "neighbour show dev switch").splitlines()}
    assert [learnt[address] for n in numbers for address in own(n)] == [mac(n) for n in numbers for _ in own(n)]
    for number in numbers:
        site.detach(number)
    assert site.state() == before


def test_only_the_link_that_has_an_address_answers_arp_for_it(site):
    for number in (1, 2):
        site.attach(number)
    with site.lan.entered(), socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM) as wire:
        wire.bind(("port1", 3))
        wire.settimeout(30)
        for number in (2, 1):  # both requests reach net1 alone, which answers in order
            request = bytes.fromhex("0001 0800 06 04 0001 020000000201 c0000201 000000000000")
            wire.sendto(request + socket.inet_aton(own(number)[0]), ("port1", 0x806, 0, 0, b"\xff" * 6))
        while (packet := wire.recv(2000))[:8] != bytes.fromhex("0001 0800 06 04 0002"):
            pass
    assert socket.inet_ntoa(packet[14:18]) == own(1)[0]


def test_the_first_link_of_a_network_keeps_the_default_route_and_can_be_replaced(site):
    for number in (1, 2):
        site.attach(number, routes=DEFAULTS)
    assert [site.way(each)[0] for each in REMOTE] == ["net1"] * 2
    site.replies_on(1)
    ip(site.pod, "link delete net1")
    site.detach(1)
    site.attach(1, routes=DEFAULTS)
    assert {site.way(each)[0] for each in REMOTE} <= {"net1", "net2"}
    for number in (1, 2):
        site.replies_on(number)


def test_a_route_that_eth0_has_is_refused(site):
    with pytest.raises(DeviceError, match="the pod already has a route there"):
        site.attach(1, routes=(Route(destination="10.244.1.0/24", gateway=GATEWAYS[0]),))


@pytest.mark.variation
@pytest.mark.parametrize("site", CLUSTER_DEFAULTS, indirect=True)
def test_the_cluster_stays_on_eth0_when_the_default_route_leaves(site):
    before = site.state()
    for number in (1, 2):
        site.attach(number, routes=DEFAULTS, keep_cluster_routes=True, cluster_networks=SERVICES)
    site.detach(2)

    assert [site.seen_as(site.lan, each) for each in REMOTE] == list(own(1))
    assert {site.seen_as(site.node, each) for each in CLUSTER} == set(ETH0)
    for kubelet, address in zip(NODE, ETH0, strict=True):
        assert exchange(udp(site.node, kubelet), udp(site.pod, address)) == kubelet
    assert site.way(CLUSTER[0], own(1)[0]) == ("net1", GATEWAYS[0])
    site.detach(1)
    assert site.state() == before


@pytest.mark.parametrize("site", CLUSTER_DEFAULTS, indirect=True)
def test_a_node_in_the_subnet_of_a_link_gets_its_replies_over_eth0(site):
    nodes = ("192.0.2.77", "2001:db8::77")
    ip(site.node, *add_addresses("lo", nodes))
    site.attach(1)
    assert {site.way(node, address)[0] for node, address in zip(nodes, ETH0, strict=True)} == {"net1"}
    site.detach(1)

    site.attach(2, keep_cluster_routes=True)
    for node, address in zip(nodes, ETH0, strict=True):
        assert exchange(udp(site.node, node), udp(site.pod, address)) == node
    assert [site.seen_as(site.lan, each) for each in NEIGHBOURS] == list(own(2))
    assert {site.way(each)[0] for each in REMOTE} == {"eth0"}


@pytest.mark.variation
@pytest.mark.parametrize("site", CLUSTER_DEFAULTS, indirect=True)
def test_confined_routes_leave_the_cluster_and_replies_to_eth0_and_go_with_their_link(site):
    before = site.state()
    wide = (Route(destination="10.0.0.0/8", gateway=GATEWAYS[0]), Route(destination="fd00::/16", gateway=GATEWAYS[1]))
    site.attach(1, source_routing=True, confine_routes=True, routes=wide, cluster_networks=SERVICES)

    assert {site.seen_as(site.node, server) for server in CLUSTER} == set(ETH0)
    assert [site.way(*reply)[0] for reply in zip(NEIGHBOURS, ETH0, strict=True)] == ["eth0", "eth0"]
    assert tuple(site.seen_as(site.lan, server) for server in NEIGHBOURS) == own(1)
    assert site.way("10.20.0.1") == ("net1", GATEWAYS[0])
    site.detach(1)
    assert site.state() == before


@pytest.mark.variation
@pytest.mark.parametrize("site", CLUSTER_DEFAULTS, indirect=True)
def test_a_removed_default_route_never_returns_and_the_kept_routes_outlast_the_link(site):
    states = []
    for number in (1, 2):
        kept = {"keep_cluster_routes": True, "cluster_networks": SERVICES}
        site.attach(number, routes=DEFAULTS, remove_default_route=True, **kept)
        assert tuple(site.seen_as(site.lan, server) for server in REMOTE) == own(number)
        site.detach(number)
        for server in REMOTE:
            with pytest.raises(OSError, match="unreachable"):
                site.seen_as(site.lan, server)
        assert {site.seen_as(site.node, server) for server in CLUSTER} == set(ETH0)
        states.append(site.state())
    assert states[0] == states[1]


def test_source_routing_follows_a_dhcp_lease(site, tmp_path):
    before, leases = site.state(), Leases(tmp_path, logging.getLogger("leases"), wait=60)
    with contextlib.ExitStack() as stack:
        stack.callback(leases.stop)
        with site.lan.entered():
            server = stack.enter_context(serving("switch", Offer(routes=[("0.0.0.0/0", GATEWAYS[0])])))
        site.attach(1, leases=leases, addresses=(), dhcp=True, source_routing=True)
        site.replies_on(1, ["192.0.2.50"])

        server.change(address="192.0.2.60/24", routes=[("0.0.0.0/0", NEIGHBOURS[0])], refuses_others=False)
        deadline = time.monotonic() + 60
        while "from 192.0.2.60" not in (rules := ip(site.pod, "rule")):
            assert time.monotonic() < deadline
            time.sleep(0.1)
        assert "192.0.2.50" not in rules
        assert site.way(REMOTE[0], "192.0.2.60") == ("net1", NEIGHBOURS[0])
        site.replies_on(1, ["192.0.2.60"])
        assert site.way(REMOTE[0])[0] == "eth0"
        site.detach(1)
    assert site.state() == before


def test_a_leased_default_route_comes_and_goes_with_the_router_even_after_a_restart(site, tmp_path):
    before = site.state()
    first, restarted = (Leases(tmp_path, logging.getLogger("leases"), wait=60) for _ in range(2))
    kept = {"keep_cluster_routes": True, "cluster_networks": SERVICES}
    with contextlib.ExitStack() as stack:
        stack.callback(first.stop)
        stack.callback(restarted.stop)
        with site.lan.entered():
            server = stack.enter_context(serving("switch", Offer()))
        site.attach(1, leases=first, addresses=(), dhcp=True, dhcp_default_route="preferred", **kept)
        over_eth0 = site.way(REMOTE[0])
        assert over_eth0[0] == "eth0"
        first.stop()
        restarted.resume()

        for router in (GATEWAYS[0], NEIGHBOURS[0], None):
            server.change(routes=[("0.0.0.0/0", router)] if router else [])
            deadline = time.monotonic() + 60
            while site.way(REMOTE[0]) != (("net1", router) if router else over_eth0):
                assert time.monotonic() < deadline
                time.sleep(0.1)
            assert site.way(CLUSTER[0]) == over_eth0
        restarted.stop()
        site.detach(1)
    assert site.state() == before


def test_a_route_gets_its_mtu_and_advmss_and_no_unspecified_gateway(site):
    sized = Route(destination="203.0.113.0/24", gateway=GATEWAYS[0], mtu=1300, advmss=1200)
    site.attach(
        1,
        routes=(
            sized,
            Route(destination="fd00:9::/64", gateway="::"),
            Route(destination="192.0.2.0/24", gateway="0.0.0.0"),
        ),
    )
    assert "mtu 1300 advmss 1200" in ip(site.pod, "route show 203.0.113.0/24")
    assert site.way("fd00:9::1") == ("net1", None)
