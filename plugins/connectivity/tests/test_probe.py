"""Three probe processes without capabilities, each in a network namespace, with a bridge as their switch."""

import asyncio
import contextlib
import signal
import subprocess
import sys
import threading

import msgspec
import pytest

from dragoman_connectivity import _diagnosis, _plan
from dragoman_connectivity._messages import ICMP, Link, Order, Reply, Target
from dragoman_connectivity._model import Node
from dragoman_connectivity._probe import checks
from dragoman_connectivity._rounds import Rounds
from dragoman_kit.netlink import Netlink
from dragoman_testkit import netns

pytestmark = pytest.mark.kernel

GATEWAYS = ["192.0.2.254", "2001:db8::fe"]
SECONDS = 6
WITHOUT_CAPABILITIES = ["setpriv", "--bounding-set=-all", "--inh-caps=-all"]


def shell(namespace, script):
    with namespace.entered():
        subprocess.run(["sh", "-ec", script], check=True)


class Lan:
    def __init__(self, stack, folder):
        self.switch, self.pods, self.probes, self._round = stack.enter_context(netns.pod()), {}, {}, 0
        self._folder, self._seconds = folder, SECONDS
        shell(self.switch, "ip link add name lan up address 02:00:00:00:00:fe type bridge mcast_snooping 0")
        # Otherwise a port that has left the bridge still answers for the gateway.
        shell(self.switch, "echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore")
        for number in (1, 2, 3):
            self._plug(stack, number)
        replies = self.ask(dict.fromkeys(self.pods, ()))
        self.nodes = {name: Node(name=name, link=each.link, parent="eth1") for name, each in replies.items()}

    def _plug(self, stack, number):
        name = f"node-{number}"
        pod = self.pods[name] = stack.enter_context(netns.pod())
        shell(self.switch, f"ip link add name {name} master lan type veth peer name net1 netns {pod.netns.path}")
        # Neighbours are confirmed as the agent sets it up, but faster, so that a failure takes half of the usual time.
        shell(
            pod,
            f"""ip link set lo up; ip link set net1 mtu 9000 up; cd /proc/sys/net
            ip address add 192.0.2.{number}/24 dev net1; ip address add 2001:db8::{number}/64 dev net1 nodad
            ip route add default via {GATEWAYS[0]} table 7 onlink dev net1; echo 0 0 >ipv4/ping_group_range
            for each in ipv?/neigh/net1; do
                echo 0 >$each/delay_first_probe_time; echo 0 >$each/ucast_solicit; echo 300 >$each/mcast_resolicit
                echo 200 >$each/retrans_time_ms
            done""",
        )
        (self._folder / name).touch()
        command = [*WITHOUT_CAPABILITIES, sys.executable, "-m", "dragoman_connectivity._probe", self._folder / name]
        self.repair(name)
        with pod.entered():
            self.probes[name] = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE))
        stack.callback(self.probes[name].terminate)

    def repair(self, name):
        shell(
            self.switch,
            f"""ip link set {name} up mtu 9000 master lan; ip link set lan mtu 9000
            ip link set {name} type bridge_slave learning on flood on bcast_flood on mcast_flood on
            ip address replace {GATEWAYS[0]}/24 dev lan; ip address replace {GATEWAYS[1]}/64 dev lan nodad""",
        )
        shell(self.pods[name], "echo 0 >/proc/sys/net/ipv4/icmp_echo_ignore_all")

    def ask(self, targets, **more):
        self._round += 1
        for name, own in targets.items():
            order = Order(round=self._round, interface="net1", targets=tuple(own), seconds=self._seconds, **more)
            (self._folder / "new").write_bytes(msgspec.json.encode(order))
            (self._folder / "new").replace(self._folder / name)
        replies = {
            name: (msgspec.json.decode(line, type=Reply) for line in self.probes[name].stdout) for name in targets
        }
        return {name: next(each for each in own if each.round == self._round) for name, own in replies.items()}

    def test(self):
        # Only now: until the fault was in place, an earlier test's retransmissions could still resolve a neighbour.
        self.forget_neighbours()
        return self.diagnose()

    def forget_neighbours(self):
        for pod in self.pods.values():
            shell(pod, "ip neighbour flush dev net1")

    def diagnose(self):
        rounds = Rounds(self.nodes, self.ask)
        rounds.measure(_plan.first_round(self.nodes, GATEWAYS[1:]))
        # On a busy machine a probe runs out of time, and says so. The command then has a further round too.
        if unfinished := [each for each in rounds.paths if each.lacks_size or each.lacks_count]:
            self._seconds = 5 * SECONDS
            rounds.measure(unfinished)
            self._seconds = SECONDS
        self.paths = rounds.paths
        return _diagnosis.diagnose(rounds.nodes, self.paths, lambda *_: [])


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


@pytest.mark.extended
@pytest.mark.variation
def test_a_probe_that_keeps_pausing_causes_no_loss_and_no_small_mtu(lan):
    def stutter():
        while not done.wait(0.3):
            lan.probes["node-2"].send_signal(signal.SIGSTOP)
            done.wait(0.7)
            lan.probes["node-2"].send_signal(signal.SIGCONT)

    done, thread = threading.Event(), threading.Thread(target=stutter)
    thread.start()
    try:
        assert lan.test() == []
    finally:
        done.set()
        thread.join()
    assert {each.count.lost for each in lan.paths if each.count} == {0}


@contextlib.contextmanager
def dropping(lan, hook, *matches):
    rules = "".join(f"{each} drop; " for each in matches)
    shell(lan.switch, f"nft 'table bridge acl {{ chain acl {{ type filter hook {hook} priority 0; {rules}}}; }}'")
    try:
        yield
    finally:
        shell(lan.switch, "nft delete table bridge acl")


@pytest.mark.variation
@pytest.mark.nftables
@pytest.mark.parametrize(("sides", "percent", "direction"), [("i", 10, "from"), ("io", 50, "both")])
def test_loss_is_named_with_its_port_direction_and_rate_and_as_nothing_else(lan, sides, percent, direction):
    with dropping(lan, "forward", *(f"{each}ifname node-3 numgen random mod 100 < {percent}" for each in sides)):
        (finding,) = lan.test()
    assert (finding.cause, finding.groups, finding.direction) == ("PacketLoss", (("node-3",),), direction)
    assert finding.loss == pytest.approx(percent / 100, abs=0.05)


@pytest.mark.extended
@pytest.mark.variation
@pytest.mark.nftables
def test_a_gateway_that_limits_pings_is_no_fault(lan):
    with dropping(lan, "input", "icmp type echo-request limit rate over 30/second"):
        assert lan.test() == []


def test_a_lookup_returns_the_mac_of_a_host_and_none_for_a_free_address(lan):
    reply = lan.ask({"node-1": ()}, look_up=(GATEWAYS[0], "192.0.2.77"), linger=2)["node-1"]
    assert {address: macs for address, macs in reply.macs.items() if macs} == {GATEWAYS[0]: ("02:00:00:00:00:fe",)}


@pytest.mark.variation
def test_a_small_port_a_dead_gateway_and_a_filter_are_told_apart_at_once(lan):
    shell(lan.switch, f"ip link set node-3 mtu 1500; ip address delete {GATEWAYS[1]}/64 dev lan")
    shell(lan.pods["node-2"], "echo 1 >/proc/sys/net/ipv4/icmp_echo_ignore_all")
    gateway, mtu, dropped = lan.test()
    assert gateway.message.startswith(f"the gateway {GATEWAYS[1]} does not answer neighbour discovery")
    assert 1500 <= mtu.largest <= 1504  # some kernels leave room for a VLAN tag
    assert (mtu.groups[0], mtu.families) == (("node-3",), ("IPv4", "IPv6"))
    assert dropped.message.startswith("a filter drops ICMP over IPv4 to node-2")


@pytest.mark.extended
@pytest.mark.variation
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


@pytest.mark.variation
def test_a_port_that_gets_no_broadcasts_is_named(lan):
    shell(lan.switch, "ip link set node-2 type bridge_slave bcast_flood off mcast_flood off")
    lan.forget_neighbours()
    # With an old entry, node-2 asks from its link-local address, so node-3 never learns the MAC of the global one.
    mac = lan.nodes["node-3"].link.mac
    shell(lan.pods["node-2"], f"ip neighbour replace 2001:db8::3 lladdr {mac} nud stale dev net1")
    assert [finding.message for finding in lan.diagnose()] == [
        "broadcasts to node-2 are lost, so ARP and neighbour discovery can work in only one direction"
    ]


@pytest.mark.extended
@pytest.mark.variation
@pytest.mark.nftables
@pytest.mark.parametrize(("frames", "families"), [("", ("IPv4", "IPv6")), ("ether type arp", ("IPv4",))])
def test_a_port_that_sends_no_broadcasts_is_named_and_the_gateway_is_not(lan, frames, families):
    with dropping(lan, "prerouting", f"iifname node-2 {frames} ether daddr & 1:0:0:0:0:0 == 1:0:0:0:0:0"):
        (finding,) = lan.test()
    assert finding.message.startswith("broadcasts from node-2 are lost")
    assert finding.families == families


@pytest.mark.variation
def test_a_carrier_that_flaps_is_named_although_every_packet_passes(tmp_path):
    with contextlib.ExitStack() as stack:
        lan = Lan(stack, tmp_path)  # its own, because the probes keep counting
        shell(lan.switch, "for _ in 1 2; do ip link set node-3 down; ip link set node-3 up; done")
        assert [finding.message for finding in lan.test()] == [
            "eth1 on node-3 lost its carrier 2 times during the test"
        ]
