"""Three probe processes without capabilities, each in a network namespace, with a bridge as their switch."""

import asyncio
import contextlib
import socket
import subprocess
import sys
from dataclasses import replace

import msgspec
import pytest

from dragoman_connectivity import _diagnosis, _plan
from dragoman_connectivity._messages import ICMP, PORT, UDP, Link, Order, Reply, Target
from dragoman_connectivity._model import Node
from dragoman_connectivity._probe import checks
from dragoman_kit.netlink import Netlink
from dragoman_testkit import netns

pytestmark = pytest.mark.kernel

GATEWAYS = ["192.0.2.254", "2001:db8::fe"]
WITHOUT_CAPABILITIES = ["setpriv", "--bounding-set=-all", "--inh-caps=-all"]


def shell(namespace, script):
    with namespace.entered():
        subprocess.run(["sh", "-ec", script], check=True)


class Lan:
    def __init__(self, stack, folder):
        self.switch, self.pods, self._probes, self._round = stack.enter_context(netns.pod()), {}, {}, 0
        self._folder = folder
        shell(self.switch, "ip link add name lan up address 02:00:00:00:00:fe type bridge mcast_snooping 0")
        # Otherwise a port that has left the bridge still answers for the gateway.
        shell(self.switch, "echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore")
        for number in (1, 2, 3):
            self._plug(stack, number)
        replies = self._ask(dict.fromkeys(self.pods, ()))
        self.nodes = {name: Node(name=name, link=each.link, parent="eth1") for name, each in replies.items()}

    def _plug(self, stack, number):
        name = f"node-{number}"
        pod = self.pods[name] = stack.enter_context(netns.pod())
        shell(self.switch, f"ip link add name {name} master lan type veth peer name net1 netns {pod.netns.path}")
        # The kernel checks neighbours sooner, so that a failure takes half of the probe's usual time.
        shell(
            pod,
            f"""ip link set lo up; ip link set net1 mtu 9000 up; cd /proc/sys/net
            ip address add 192.0.2.{number}/24 dev net1; ip address add 2001:db8::{number}/64 dev net1 nodad
            ip route add default via {GATEWAYS[0]} table 7 onlink dev net1; echo 0 0 >ipv4/ping_group_range
            for each in ipv?/neigh/net1; do
                echo 1 >$each/delay_first_probe_time; echo 200 >$each/retrans_time_ms
            done""",
        )
        (self._folder / name).touch()
        command = [*WITHOUT_CAPABILITIES, sys.executable, "-m", "dragoman_connectivity._probe", self._folder / name]
        self.repair(name)
        with pod.entered():
            self._probes[name] = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE))
        stack.callback(self._probes[name].terminate)

    def repair(self, name):
        shell(
            self.switch,
            f"""ip link set {name} up mtu 9000 master lan; ip link set lan mtu 9000
            ip link set {name} type bridge_slave learning on flood on
            ip address replace {GATEWAYS[0]}/24 dev lan; ip address replace {GATEWAYS[1]}/64 dev lan nodad""",
        )
        shell(self.pods[name], "ip neighbour flush dev net1; echo 0 >/proc/sys/net/ipv4/icmp_echo_ignore_all")

    def _ask(self, targets):
        self._round += 1
        for name, own in targets.items():
            order = Order(round=self._round, interface="net1", targets=tuple(own), seconds=6)
            (self._folder / "new").write_bytes(msgspec.json.encode(order))
            (self._folder / "new").replace(self._folder / name)
        replies = {
            name: (msgspec.json.decode(line, type=Reply) for line in self._probes[name].stdout) for name in targets
        }
        return {name: next(each for each in own if each.round == self._round) for name, own in replies.items()}

    def test(self):
        planned = _plan.first_round(self.nodes, GATEWAYS[1:])
        by_source = {name: [each for each in planned if each.source == name] for name in self.nodes}
        replies = self._ask({name: [each.target for each in own] for name, own in by_source.items()})
        self.paths = [
            replace(path, result=result)
            for name, own in by_source.items()
            for path, result in zip(own, replies[name].results, strict=True)
        ]
        return _diagnosis.diagnose(self.nodes, self.paths, lambda *_: [])


@pytest.fixture(scope="module")
def _lan(tmp_path_factory):
    with contextlib.ExitStack() as stack:
        yield Lan(stack, tmp_path_factory.mktemp("orders"))


@pytest.fixture
def lan(_lan):
    for name in _lan.pods:
        _lan.repair(name)
    return _lan


def test_a_healthy_network_passes_each_protocol_and_the_full_mtu_in_both_families(lan):
    assert lan.test() == []
    assert len(lan.paths) == 3 * 3 * 2
    assert {(each.result.passed, each.result.largest) for each in lan.paths} == {
        (("ICMP", "UDP", "TCP"), 9000),
        (("ICMP",), 9000),
    }


def test_link_local_addresses_can_be_tested(lan):
    one, other = (lan.pods[name] for name in ("node-1", "node-2"))
    shell(one, "ip address add fe80::1/64 dev net1 nodad")
    shell(other, "ip address add fe80::2/64 dev net1 nodad")
    link = Link(name="net1", mtu=9000, addresses=("fe80::1/64",))
    with one.entered(), Netlink() as netlink:
        result = asyncio.run(checks.check(netlink, link, Target(address="fe80::2", mtu=9000, protocols=(ICMP,)), 6))
    assert (result.passed, result.largest) == ((ICMP,), 9000)


# The full size gets 2 s, and each step of the search 0.75 s. The pauses end in the first and in the second step.
@pytest.mark.parametrize(("limit", "pause"), [(9000, 2.3), (1500, 3)], ids=["sound path", "small path"])
async def test_a_peer_that_pauses_does_not_lower_the_largest_packet(lan, limit, pause):
    async def echo(server):
        loop, pauses = asyncio.get_running_loop(), [pause]
        while True:
            data, sender = await loop.sock_recvfrom(server, 9000)
            if len(data) > 1000 and pauses:
                await asyncio.sleep(pauses.pop())
            if 20 + 8 + len(data) <= limit:  # with the IP and UDP headers
                server.sendto(data, sender)

    pod = lan.pods["node-1"]
    link = Link(name="lo", mtu=9000, addresses=("127.0.0.1/8",))
    target = Target(address="127.0.0.2", mtu=9000, protocols=(UDP,))
    with pod.entered(), Netlink() as netlink, socket.socket(type=socket.SOCK_DGRAM | socket.SOCK_NONBLOCK) as server:
        server.bind((target.address, PORT))
        peer = asyncio.create_task(echo(server))
        result = await checks.check(netlink, link, target, 6)
        peer.cancel()
    assert result.largest == limit


def test_a_small_port_a_dead_gateway_and_a_filter_are_told_apart_at_once(lan):
    shell(lan.switch, f"ip link set node-3 mtu 1500; ip address delete {GATEWAYS[1]}/64 dev lan")
    shell(lan.pods["node-2"], "echo 1 >/proc/sys/net/ipv4/icmp_echo_ignore_all")
    gateway, mtu, dropped = lan.test()
    assert gateway.message.startswith(f"the gateway {GATEWAYS[1]} does not answer neighbour discovery")
    assert 1500 <= mtu.largest <= 1504  # some kernels leave room for a VLAN tag
    assert (mtu.groups[0], mtu.families) == (("node-3",), ("IPv4", "IPv6"))
    assert dropped.message.startswith("a filter drops ICMP over IPv4 to node-2")


@pytest.mark.parametrize(
    ("change", "names_the_port"),
    [("nomaster", True), ("type bridge_slave learning off flood off fdb_flush", False)],
    ids=["port outside the VLAN", "unknown MACs dropped"],
)
def test_a_node_that_is_cut_off_is_named_with_the_causes_that_remain(lan, change, names_the_port):
    shell(lan.switch, f"ip link set node-3 {change}")
    finding, *others = lan.test()
    assert others == []
    assert finding.message == "node-3 reaches nobody on this network, although eth1 has carrier"
    assert ("switch port" in finding.advice, "unknown MAC" in finding.advice) == (names_the_port, True)
