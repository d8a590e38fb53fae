"""The contract, and real packets between a node, its macvlan pods and another machine. The lab adds ipvlan."""

import contextlib
import json
import socket
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from dragoman_hookspecs import AddressRole, AssignedAddresses, AttachLink, CheckLink, DeviceError, Parameters
from dragoman_kit import netns
from dragoman_kit.netlink import Netlink, add_address, address_entry
from dragoman_node_access import plugin
from dragoman_node_access._plugin import NodeAccessParameters
from dragoman_testkit import netns as namespaces
from dragoman_testkit.contract import LinkPluginContract
from dragoman_testkit.crashes import crash_after

NODE = ("192.0.2.100", "2001:db8::100")
POD = ("192.0.2.1", "2001:db8::1")
FAR = ("192.0.2.200", "2001:db8::200")
_ALL_PROTOCOLS = 3


@contextlib.contextmanager
def at(place):
    """Enter the namespace of a link or a machine; None is the node's."""
    with netns.opened(place.netns if place else netns.own()) as handle, netns.entered(handle):
        yield


def ip(*commands, place=None):
    with at(place):
        output = subprocess.check_output(["ip", "-json", "-batch", "-"], input="\n".join(commands), text=True)
    return json.loads(output or "[]")


def udp(place, family=socket.AF_INET):
    with at(place):
        return socket.socket(family, socket.SOCK_DGRAM)


def exchange(client, server, address, *, wait=5.0):
    """Send a datagram and its answer. Return the client's address as the server sees it, or None."""
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    with udp(server, family) as listener, udp(client, family) as caller, contextlib.suppress(TimeoutError):
        listener.bind((address, 0))
        listener.settimeout(wait)
        caller.settimeout(wait)
        caller.sendto(b"?", listener.getsockname())
        _, peer = listener.recvfrom(1)
        listener.sendto(b"!", peer)
        caller.recv(1)
        return peer[0]
    return None


def assert_connected(link, pod=POD, node=NODE):
    assert [exchange(None, link, each) for each in pod] == list(node)
    assert [exchange(link, None, each) for each in node] == list(pod)


def changed(link, **fields):
    return replace(link, record=replace(link.record, allocation=replace(link.record.allocation, **fields)))


def addressed(link, *addresses):
    cidrs = tuple(f"{each}/{64 if ':' in each else 24}" for each in addresses)
    return changed(link, parameters=replace(link.record.allocation.parameters, addresses=cidrs))


def node_links():
    return [name for _, name in socket.if_nameindex() if name.startswith("drg")]


def repair(bench, link):
    assert bench.verify(link) != [""]
    bench.repair(link)
    assert bench.verify(link) == [""]


@pytest.fixture
def far(bench):
    """Another machine on the wire. The node has both IP families and a strict ``rp_filter``."""
    with namespaces.pod() as machine:
        ip(f"link set wire netns {machine.netns.path}", f"address add {NODE[1]}/64 dev uplink nodad")
        ip(f"address add {FAR[0]}/24 dev wire", f"address add {FAR[1]}/64 dev wire nodad", place=machine)
        ip("link set wire up", place=machine)
        Path("/proc/sys/net/ipv4/conf/all/rp_filter").write_text("1")
        yield machine


class TestNodeAccess(LinkPluginContract):
    descriptor = plugin

    def parameters(self):
        return NodeAccessParameters(enabled=True)

    def create_link(self, number):
        with Netlink() as netlink:
            if netlink.link("uplink") is None:
                netlink.add_link("uplink", "veth", peer="wire")
                for name in ("uplink", "wire"):
                    netlink.set_link(netlink.link(name).index, up=True)
            parent, mac = netlink.link("uplink").index, f"02:00:00:00:f1:0{number}"
            netlink.add_link(f"eth{number}", "macvlan", link=parent, macvlan_mode="bridge", address=mac)

    def describe_link(self, link):
        device = replace(link.record.allocation.device, attributes={"mode": "bridge"})
        return replace(changed(link, device=device), manager="macvlan")

    def prepare_host(self, netlink):
        add_address(netlink, netlink.link("uplink").index, address_entry("192.0.2.100/24"), detect_duplicates=False)

    def observe_host(self, state_dir):
        with Netlink() as netlink:
            return sorted(each["dst"] for each in netlink.neighbours(0) if each["state"] == 0x80)

    def observe_pod(self):
        return self.observe_host(None)

    def simulate_drift(self, link):
        with Netlink() as netlink:
            (route,) = [each for each in netlink.table(254) if each.get("dst") == "192.0.2.1"]
            netlink.delete_route(route)

    def test_node_and_pods_reach_each_other_until_the_last_one_ends(self, bench, link, other, far):
        second = ("192.0.2.2", "2001:db8::2")
        link, other = bench.attach(addressed(link, *POD)), bench.attach(addressed(other, *second))
        assert_connected(link)
        assert len(node_links()) == 1
        bench.detach(link)
        assert_connected(other, second)
        bench.detach(other)
        assert node_links() == []

    def test_it_is_off_unless_enabled(self, bench, link, far):
        link = bench.attach(replace(link, parameters=NodeAccessParameters(enabled=False)))
        assert exchange(None, link, POD[0], wait=0.2) is None
        assert (node_links(), bench.verify(link)) == ([], [""])
        bench.detach(link)

    def test_other_machines_see_nothing_of_the_node_link(self, bench, link, far):
        for name in ("ipv4/ip_forward", "ipv6/conf/all/forwarding", "ipv4/conf/default/proxy_arp"):
            Path("/proc/sys/net", name).write_text("1")
        with at(far):
            wire = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(_ALL_PROTOCOLS))
        with wire:
            link = bench.attach(addressed(link, *POD))
            assert_connected(link)
            assert [exchange(far, None, each) for each in NODE] == list(FAR)
            assert [exchange(far, link, each) for each in POD] == list(FAR)
            uplink, node_link = (ip(f"link show {name}")[0]["address"] for name in ("uplink", *node_links()))
            senders = set()
            with contextlib.suppress(BlockingIOError):
                while True:
                    senders.add(wire.recv(2000, socket.MSG_DONTWAIT)[6:12].hex(":"))
        assert uplink in senders
        assert node_link not in senders
        assert [ip(f"neighbour show {each}", place=far)[0]["lladdr"] for each in NODE] == [uplink] * 2

    def test_a_broadcast_reaches_the_node_once(self, bench, link, far):
        Path("/proc/sys/net/ipv4/conf/all/rp_filter").write_text("0")
        bench.attach(link)
        with udp(None) as node, udp(far) as sender:
            node.bind(("192.0.2.255", 0))
            sender.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
            sender.sendto(b"!", node.getsockname())
            node.settimeout(10)
            node.recv(1)
            node.settimeout(0.2)
            with pytest.raises(TimeoutError):
                node.recv(1)

    def test_it_follows_the_parents_addresses(self, bench, link, far):
        link, new = bench.attach(addressed(link, *POD)), ("192.0.2.101", "2001:db8::101")
        ip("address flush dev uplink scope global")
        assert "parent uplink has no address" in bench.verify(link)[0]
        with pytest.raises(DeviceError, match="parent uplink has no address"):
            bench.repair(link)
        assert node_links() == []

        ip(f"address add {new[0]}/24 dev uplink", f"address add {new[1]}/64 dev uplink nodad")
        repair(bench, link)
        assert_connected(link, node=new)

        ip("address add 192.0.2.50/32 dev uplink")  # as keepalived does
        repair(bench, link)
        assert exchange(link, None, "192.0.2.50") == POD[0]
        ip("address delete 192.0.2.50/32 dev uplink")
        ip("address add 192.0.2.50/32 dev wire", place=far)
        repair(bench, link)
        assert exchange(link, far, "192.0.2.50") == POD[0]

    def test_the_node_reaches_whichever_pod_answers_for_an_address(self, bench, link, far):
        def as_role(link, role):
            return replace(link, record=replace(link.record, addresses=AssignedAddresses(role=role)))

        holder_elsewhere = f"{POD[0]}/24 dev wire"
        ip(f"address add {holder_elsewhere}", place=far)
        link = bench.attach(as_role(link, AddressRole.STANDBY))
        assert (exchange(None, far, POD[0]), bench.verify(link)) == (NODE[0], [""])

        ip(f"address delete {holder_elsewhere}", place=far)
        repair(bench, link := as_role(link, AddressRole.ACTIVE))
        assert_connected(link, POD[:1], NODE[:1])

        ip(f"address add {holder_elsewhere}", place=far)
        repair(bench, as_role(link, AddressRole.STANDBY))
        assert exchange(None, far, POD[0]) == NODE[0]

    def test_it_follows_a_new_lease(self, bench, link, far):
        link = bench.attach(link)
        ip("address flush dev net1", "address add 192.0.2.9/24 dev net1", place=link)
        link = replace(link, record=replace(link.record, attached=replace(link.record.attached, ips=("192.0.2.9/24",))))
        repair(bench, link)
        assert_connected(link, ["192.0.2.9"], NODE[:1])
        ip(f"address add {POD[0]}/24 dev wire", place=far)
        assert exchange(None, far, POD[0]) == NODE[0]

    @pytest.mark.parametrize(
        ("in_pod", "command"),
        [
            (False, "link delete {}"),
            (False, "link set {} down"),
            (False, "link set {} address 02:00:00:00:00:77"),
            (False, "neighbour flush dev {} nud permanent"),
            (True, "neighbour flush dev net1 nud permanent"),
            (True, "link set net1 down\nlink set net1 up"),
        ],
    )
    def test_a_change_is_repaired(self, bench, link, far, in_pod, command):
        link = bench.attach(link)
        ip(command.format(*node_links()), place=link if in_pod else None)
        repair(bench, link)
        assert_connected(link, POD[:1], NODE[:1])

    def test_the_nodes_source_routing_keeps_working(self, bench, link, far, state):
        ip("route add 192.0.2.0/24 dev uplink table 100", f"rule add from {NODE[0]} lookup 100")
        before = state()
        link = bench.attach(link)
        assert_connected(link, POD[:1], NODE[:1])
        bench.detach(link)
        assert state() == before

    @pytest.mark.nftables
    def test_the_rule_for_replies_is_repaired_and_leaves_with_the_link(self, bench, link, far):
        chain = "add table ip cluster; add chain ip cluster out { type nat hook postrouting priority 100; }"
        subprocess.run(["nft", f"{chain}; add rule ip cluster out masquerade"], check=True)
        assert exchange(None, far, FAR[0]) == NODE[0]  # From now on, the node tracks connections.
        ip("link set lo up", "address add 203.0.113.1/32 dev lo")
        before = ip("rule show", place=link)
        link = bench.attach(link)
        for command in ("rule delete priority 32764", "link set net1 down\nlink set net1 up"):
            ip(command, place=link)
            repair(bench, link)
            assert ip(f"route get 203.0.113.1 from {POD[0]}", place=link)[0]["gateway"] == NODE[0]

        ip("link set net1 down", place=link)
        bench.repair(link)
        assert bench.verify(link) == [""]
        ip("link set net1 up", place=link)
        repair(bench, link)
        assert ip(f"route get 203.0.113.1 from {POD[0]}", place=link)[0]["gateway"] == NODE[0]

        bench.detach(link)
        assert ip("rule show", place=link) == before

    @pytest.mark.nftables
    def test_without_its_table_a_new_link_is_refused_and_that_of_a_running_pod_is_served(self, bench, link, far):
        chain = "add table ip cluster; add chain ip cluster out { type nat hook postrouting priority 100; }"
        subprocess.run(["nft", f"{chain}; add rule ip cluster out masquerade"], check=True)
        assert exchange(None, far, FAR[0]) == NODE[0]  # From now on, the node tracks connections.
        link = bench.attach(link)
        tables = subprocess.check_output(["nft", "list", "tables", "inet"], text=True)
        (table,) = tables.splitlines()

        # The kernel lets nobody else change a table with the flag owner, for as long as its creator lives.
        with subprocess.Popen(["nft", "--interactive"], stdin=subprocess.PIPE, text=True) as owner:
            print(f"delete {table}; add {table} {{ flags owner; }}", file=owner.stdin, flush=True)
            while "owner" not in subprocess.check_output(["nft", "list", "ruleset"], text=True):
                assert owner.poll() is None
            with pytest.raises(DeviceError, match="refuses the nftables table of node access"):
                bench.call("after_attach", AttachLink(link=link))
            bench.call("after_attach", AttachLink(link=link, is_new=False))
            assert exchange(None, link, POD[0]) is not None

    def test_a_family_that_the_parent_lacks_is_left_out(self, bench, link):
        link = bench.attach(addressed(link, *POD))
        assert_connected(link, POD[:1], NODE[:1])
        assert bench.verify(link) == [""]

    @pytest.mark.parametrize("parent_has_address", [True, False])
    def test_the_administrators_link_keeps_serving(self, bench, link, far, parent_has_address):
        ip(*() if parent_has_address else ["address flush dev uplink"])
        ip("link add shim up link uplink type macvlan mode bridge", "address add 192.0.2.99/32 dev shim")
        ip("route add 192.0.2.0/26 dev shim")
        link = bench.attach(link)
        assert_connected(link, POD[:1], ["192.0.2.99"])
        assert (node_links(), bench.verify(link)) == ([], [""])

        if parent_has_address:
            ip("link delete shim")
            repair(bench, link)
            assert_connected(link, POD[:1], NODE[:1])

    def test_of_two_links_with_one_address_the_remaining_one_is_reached(self, bench, link, other, far):
        link, other = bench.attach(link), bench.attach(addressed(other, POD[0]))
        assert bench.verify(link, other) == ["", ""]
        bench.detach(link)
        bench.repair(other)
        assert_connected(other, POD[:1], NODE[:1])

    @pytest.mark.parametrize(
        ("commands", "address", "reason"),
        [
            (["address flush dev uplink"], POD[0], "parent uplink has no address; give the node one"),
            ([], "198.51.100.1", "parent uplink has no address in the subnet of 198.51.100.1"),
            (["route add 192.0.2.0/28 via 192.0.2.254"], POD[0], "no address in the subnet of 192.0.2.1"),
            (["route add default via 192.0.2.1"], POD[0], "192.0.2.1 belongs to the node, its router or"),
            ([], NODE[0], "192.0.2.100 belongs to the node"),
        ],
    )
    def test_an_address_that_the_node_must_not_route_is_refused(self, bench, link, state, commands, address, reason):
        ip(*commands)
        before = state()["host"]["all routes"]
        with pytest.raises(DeviceError, match=reason):
            bench.attach(addressed(link, address))
        assert (node_links(), state()["host"]["all routes"]) == ([], before)

    @pytest.mark.parametrize(
        ("manager", "mode", "parameters", "reason"),
        [
            ("macvlan", "private", Parameters(dhcp=True), "needs macvlan mode bridge, not private"),
            ("ipvlan", "l3", Parameters(dhcp=True), "needs ipvlan mode l2, not l3"),
            ("sr-iov", "bridge", Parameters(dhcp=True), "not those of manager sr-iov"),
            ("macvlan", "bridge", Parameters(), "set addresses, addressFrom or dhcp"),
        ],
    )
    def test_a_link_that_cannot_be_reached_is_refused(self, bench, link, manager, mode, parameters, reason):
        device = replace(link.record.allocation.device, attributes={"mode": mode})
        allocation = changed(link, device=device, parameters=parameters).record.allocation
        request = CheckLink(allocation=allocation, manager=manager, parameters=link.parameters)
        assert reason in str(bench.call("check_link", request))

    def test_a_sweep_removes_an_unfinished_node_link(self, bench, link):
        link = bench.attach(link)
        ip(f"link delete {node_links()[0]}")
        assert crash_after(1, bench.repair, link)
        assert node_links()
        bench.sweep()
        assert node_links() == []
