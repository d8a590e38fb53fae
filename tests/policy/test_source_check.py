"""The source check's link plugin against the kernel, with real frames."""

import contextlib
import socket
import struct
import time
from dataclasses import replace
from functools import partial

import pytest

from dragoman_bridge._parameters import BridgeParameters
from dragoman_hookspecs import CheckLink, CheckTakeover, DeviceError, Ethtool, SweepLinks
from dragoman_kit import netns, schema
from dragoman_kit import pod as kit
from dragoman_kit.hardware._ethtool import Driver
from dragoman_kit.managers import StackedParameters
from dragoman_kit.netlink import Netlink
from dragoman_policy._plugin import source_check
from dragoman_testkit import netns as namespaces
from dragoman_testkit.bench import context
from dragoman_testkit.contract import LinkBench
from dragoman_testkit.contract._link_bench import add_host_link, describe, move_in
from tests.cluster.harness.waiting import until
from tests.lab.features import EGRESS_HOOK, needs, since
from tests.policy import frames, packets
from tests.policy.frames import Frame, arrivals, packet_socket, passing, qdisc_bypass, xdp_socket
from tests.policy.kernels import install_nft
from tests.policy.two_pods import TwoPods, known, ruleset
from tests.support.switches import neighbour

pytestmark = [pytest.mark.nftables, pytest.mark.kernel, needs(EGRESS_HOOK)]

MAC, OWN4, OWN6 = "02:00:00:00:f1:01", "192.0.2.1", "2001:db8::1"
FRAMES = frames.catalogue(MAC, OWN4, OWN6)
FORGED = {name: FRAMES[name] for name in ("IPv4", "IPv4 of a neighbour", "another MAC")}
NAMES = ["@net", "sctp", "a\\*", "x*", "*", '"', "$x", "{a}", "-", "fifteen-bytes-x", "réseau-网", "7"]


def add_macvlan(number):
    """A macvlan link has no place outside the pod where it can be checked."""
    with Netlink() as netlink:
        netlink.add_link(f"parent{number}", "veth", peer=f"eth{number}-wire")
        for name in (f"parent{number}", f"eth{number}-wire"):
            netlink.set_link(netlink.link(name).index, up=True)
        parent = netlink.link(f"parent{number}").index
        netlink.add_link(f"eth{number}", "macvlan", link=parent, address=f"02:00:00:00:f1:0{number}")


class Rig:
    """A host with the plugin, a pod, and the link ``eth1``, whose frames arrive on ``eth1-wire``."""

    def __init__(self, folder, pod):
        self.folder, self.pod, self.path = folder, pod, pod.netns.path
        self.wire = netns.own().path, "eth1-wire"
        self.bench = self.link = None
        self.restart()

    def restart(self, **settings):
        if self.bench:
            self.bench.call("stop", None)
        plugin = source_check.create(
            replace(context(self.folder), cluster=TwoPods()), source_check.settings(**settings)
        )
        self.bench = LinkBench(plugin, 30)

    def describe(self, name="net1", **parameters):
        link = known(describe(1, self.pod, schema.decode(source_check.parameters, parameters)))
        common = replace(link.record.allocation.parameters, addresses=(f"{OWN4}/24", f"{OWN6}/64"))
        record = replace(link.record, allocation=replace(link.record.allocation, parameters=common))
        return replace(link, interface=name, record=record)

    def attach(self, name="net1", **parameters):
        self.link = self.bench.attach(self.describe(name, **parameters))

    def bridge(self):
        """Make ``eth1`` a bridge's port. A packet socket on the port itself would see frames before their check."""
        add_host_link(1)
        commands = "link add br0 up type bridge\nlink add up0 up master br0 type veth peer far\n"
        packets.run(self.wire[0], "ip", "-batch", "-", text=f"{commands}link set far up\nlink set eth1-wire master br0")
        self.wire = self.wire[0], "far"

    def is_forwarding(self):
        """A bridge enables a port a moment after its carrier has come."""
        ports = packets.run(self.wire[0], "ip", "-details", "link", "show", "master", "br0")
        return ports.count("state forwarding") == 2

    def arrivals(self, sent=FRAMES, send=packet_socket):
        if self.wire[1] == "far":
            until(self.is_forwarding, "the bridge forwards")
        return arrivals(sent, (self.path, self.link.interface), self.wire, send)


@pytest.fixture
def rig(tmp_path):
    with namespaces.private_host(), namespaces.pod() as pod:
        made = Rig(tmp_path, pod)
        yield made
        made.bench.call("stop", None)


@pytest.mark.parametrize("send", [packet_socket, qdisc_bypass, xdp_socket])
def test_without_the_check_every_frame_arrives(rig, send):
    rig.bridge()
    rig.link = move_in(rig.describe())
    assert rig.arrivals(send=send) == set(FRAMES)


@pytest.mark.variation
@pytest.mark.parametrize("parameter", [None, *frames.ALLOWANCES])
def test_a_packet_socket_sends_only_what_is_the_pods_own_or_allowed(rig, parameter):
    add_macvlan(1)
    rig.attach(**{parameter: frames.ALLOWANCES[parameter]} if parameter else {})
    for send in (packet_socket, qdisc_bypass):
        assert rig.arrivals(send=send) == passing(FRAMES, parameter)


@pytest.mark.parametrize("protocol", [frames.EXPERIMENT, frames.ARP])
def test_the_protocol_that_a_packet_socket_declares_changes_nothing(rig, protocol):
    add_macvlan(1)
    rig.attach()
    assert rig.arrivals(send=partial(packet_socket, protocol=protocol)) == passing(FRAMES)

    def past_the_qdisc(link, sent):
        packet_socket(link, sent[:-1], protocol=protocol, bypass=True)
        packet_socket(link, sent[-1:])

    # An older kernel does not note where such a frame begins. No rule can read it, so all are dropped.
    is_older = not since("6.12", "readable frames past the qdisc").present()
    arrived = rig.arrivals(send=past_the_qdisc)
    assert arrived == passing(FRAMES) or (is_older and not arrived)


def test_a_frame_cannot_pass_for_another_protocol_than_the_kernel_has_noted(rig):
    """An ipvlan link in mode l3 would route it as IP."""

    def as_ipv4(link, sent):
        packet_socket(link, sent[:-1], protocol=frames.IPV4)
        packet_socket(link, sent[-1:])

    add_macvlan(1)
    rig.attach()
    assert rig.arrivals({name: FRAMES[name] for name in ("IPv4", "IPv6", "another protocol")}, as_ipv4) == {"IPv4"}


@pytest.mark.parametrize(("without_offload", "expected"), [("up0", {"ping"}), ("net1", set())])
def test_checksum_offload_rewrites_a_frame_after_its_check_unless_the_pods_link_has_none(
    rig, without_offload, expected
):
    """The manual says so. The checksum lands on the ICMP type, and turns this ping into a router advertisement."""

    def offloaded(link, sent):
        with socket.socket(socket.AF_PACKET, socket.SOCK_RAW) as sender:
            sender.setsockopt(263, 15, 1)  # PACKET_VNET_HDR
            with contextlib.suppress(OSError):
                sender.sendto(struct.pack("=BBHHHH", 1, 0, 0, 0, 54, 0) + sent[0], (link, 0))
        packet_socket(link, sent[1:])

    rig.bridge()
    rig.attach()
    with packets.inside(rig.path if without_offload == "net1" else rig.wire[0]), Netlink() as netlink:
        Driver(netlink, without_offload).apply(Ethtool(features={"tx": False}))
    ping = frames.mac(MAC) + frames.ipv6(OWN6, frames.ICMPV6, frames.icmp(128, frames.word(0xF9FE)))

    def received(listener):
        """Return the ping's ICMP type, and whether it still asks for a checksum."""
        while (message := listener.recvmsg(2048, 64))[0][6:54] != ping[:48]:
            pass
        frame, ((_, _, auxiliary),), _, _ = message
        return frame[54], bool(struct.unpack_from("I", auxiliary)[0] & 8)  # TP_STATUS_CSUMNOTREADY

    with frames.capture(rig.wire[0], "eth1-wire") as port, frames.capture(*rig.wire) as wire:
        for listener in (port, wire):
            listener.setsockopt(263, 8, 1)  # PACKET_AUXDATA
        assert rig.arrivals({"ping": Frame("", ping)}, offloaded) == expected
        if expected:
            # Some kernels have forgotten the request when the frame reaches the node, and then nothing rewrites it.
            type_at_port, is_pending = received(port)
            assert (type_at_port, received(wire)) == (128, (134 if is_pending else 128, False))


def test_a_socket_that_needs_no_capability_cannot_forge_an_ipv6_source(rig):
    add_macvlan(1)
    rig.attach()
    packets.run(rig.path, "ip", "neighbour", "add", "2001:db8::250", "lladdr", frames.OTHER_MAC, "dev", "net1")
    with frames.capture(*rig.wire) as listener, packets.inside(rig.path):
        for source in (frames.OTHER6, OWN6):
            with socket.socket(socket.AF_INET6, socket.SOCK_DGRAM) as sender:
                sender.setsockopt(socket.IPPROTO_IP, 15, 1)  # IP_FREEBIND
                sender.bind((source, 0))
                sender.sendto(b"", ("2001:db8::250", 9))
        while (frame := listener.recv(2048))[:6] != frames.mac(frames.OTHER_MAC):
            pass
    assert frame[22:38] == frames.ip(OWN6)


def test_af_xdp_gets_past_the_rules_in_the_pod(rig):
    """The manual says so. If a kernel closes this, say there from which version on."""
    add_macvlan(1)
    rig.attach()
    assert rig.arrivals(send=xdp_socket) == set(FRAMES)


@pytest.mark.parametrize("parameters", [{}, frames.ALLOWANCES])
def test_af_xdp_is_checked_at_a_bridges_port(rig, parameters):
    rig.bridge()
    rig.attach(**parameters)
    assert rig.arrivals(send=xdp_socket) == passing(FRAMES, *parameters)


@pytest.mark.variation
@pytest.mark.parametrize("name", NAMES)
def test_the_links_name_is_only_a_name(rig, name):
    add_macvlan(1)
    commands = "link add x1 up type veth peer x2\nlink set x2 up"
    packets.run(rig.path, "ip", "-batch", "-", text=commands)
    rig.attach(name)
    assert (rig.arrivals(FORGED), rig.bench.verify(rig.link)) == ({"IPv4"}, [""])
    assert arrivals(FORGED, (rig.path, "x1"), (rig.path, "x2")) == set(FORGED), "another link is not checked"


@needs(since("6.16", "hooks for links that are yet to arrive"))
def test_a_link_is_checked_from_the_moment_at_which_it_arrives(rig):
    add_macvlan(1)
    link = rig.bench.plan(rig.describe())
    rig.bench.step("before_attach", link)
    rig.bench.call("stop", None)
    rig.link = move_in(link)
    assert rig.arrivals(FORGED) == {"IPv4"}


def test_a_standbys_probes_and_announcements_pass_the_check_which_holds_after_the_takeover(rig):
    add_macvlan(1)
    rig.attach()
    addresses, target = (f"{OWN4}/24", f"{OWN6}/64"), rig.pod.netns
    kit.mute_link(target, "net1")
    with neighbour("eth1-wire") as requests:
        assert kit.probe_muted(target, "net1", addresses, identity="checked") == {}
        until(lambda: {each.address for each in requests if each.is_probe} >= {OWN4, OWN6}, "the probes arrive")
        kit.unmute_link(target, "net1")
        kit.announce_link(target, "net1", addresses, identity="checked", router=False)
        until(lambda: any(each.address == OWN4 and not each.is_probe for each in requests), "the link announces")
    assert rig.arrivals(FORGED) == {"IPv4"}


def test_an_address_is_the_pods_own_only_while_this_link_has_it(rig):
    def settles(expected):
        return any(rig.arrivals(FORGED) == expected for _ in range(2000))

    add_macvlan(1)
    packets.run(rig.path, "ip", "address", "add", frames.OTHER4, "dev", "lo")
    rig.attach()
    assert rig.arrivals(FORGED) == {"IPv4"}
    packets.run(rig.path, "ip", "address", "add", frames.OTHER4, "dev", "net1")
    assert settles({"IPv4", "IPv4 of a neighbour"})

    rig.restart()
    packets.run(rig.path, "ip", "address", "del", f"{frames.OTHER4}/32", "dev", "net1")
    assert rig.bench.verify(rig.link) == [""]
    assert settles({"IPv4"})


def test_no_frame_is_misjudged_while_the_rules_change(rig):
    add_macvlan(1)
    rig.attach()
    for number in range(100, 105):
        address = f"192.0.2.{number}"
        sent = FORGED | {"new": Frame("", frames.mac(MAC) + frames.ipv4(address))}
        packets.run(rig.path, "ip", "address", "add", address, "dev", "net1")
        for _ in range(2000):
            arrived = rig.arrivals(sent)
            assert arrived - {"new"} == {"IPv4"}
            if "new" in arrived:
                break
        assert "new" in arrived


def test_a_pod_cannot_configure_an_address_from_its_own_router_advertisement(rig):
    def advertise(prefix):
        information = struct.pack("!BBBBIII", 3, 4, 64, 0xC0, 600, 600, 0) + frames.ip(prefix)
        with packets.inside(rig.path), socket.socket(socket.AF_INET6, socket.SOCK_RAW, frames.ICMPV6) as sender:
            sender.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
            sender.bind(("fe80::1", 0, 0, index := socket.if_nametoindex("net1")))
            with contextlib.suppress(PermissionError):
                sender.sendto(frames.icmp(134, bytes(8) + information), ("ff02::1", 0, 0, index))
        return prefix.removesuffix(":") in packets.run(rig.path, "ip", "address", "show", "net1")

    add_macvlan(1)
    rig.link = move_in(rig.bench.plan(rig.describe()))
    packets.run(rig.path, "ip", "address", "add", "fe80::1/64", "dev", "net1", "nodad")
    assert advertise("2001:db8:a::")
    rig.bench.repair(rig.link)
    assert not advertise("2001:db8:b::")


@pytest.mark.variation
@pytest.mark.parametrize("place", [pytest.param("in the pod", marks=pytest.mark.extended), "on the node"])
@pytest.mark.parametrize(
    "command",
    ["flush ruleset", "flush chain {} source4", "insert rule {} frame accept", "add table {} {{ flags dormant; }}"],
)
def test_changed_rules_are_found_and_repaired(rig, place, command):
    rig.bridge()
    packets.run(rig.path, "tee", "/proc/sys/net/ipv6/conf/default/addr_gen_mode", text="1")  # no later address
    rig.attach()
    namespace = rig.path if place == "in the pod" else rig.wire[0]
    table = packets.run(namespace, "nft", "list", "tables", "netdev").removeprefix("table").strip()
    packets.run(namespace, "nft", command.format(table))
    assert rig.bench.verify(rig.link)[0].startswith(f"its source check {place} was")
    rig.bench.repair(rig.link)
    assert rig.arrivals(FORGED, xdp_socket) == {"IPv4"}
    assert rig.bench.verify(rig.link) == [""]


def test_damage_that_a_new_agent_finds_is_not_undone_before_it_is_reported(rig):
    """The agent reports only what a second verification confirms."""
    add_macvlan(1)
    rig.attach()
    rig.restart()
    packets.run(rig.path, "nft", "flush ruleset")
    removed = ["its source check in the pod was removed"]
    assert rig.bench.verify(rig.link) == removed
    packets.run(rig.path, "ip", "address", "add", frames.OTHER4, "dev", "net1")
    time.sleep(0.5)  # no state shows that nothing is going to happen
    assert rig.bench.verify(rig.link) == removed


def test_a_sweep_keeps_the_tables_of_others(rig):
    rig.bridge()
    packets.run(rig.wire[0], "nft", "add table netdev dragoman_source_000000_0")
    before = ruleset()
    rig.attach()
    rig.bench.call("sweep_links", SweepLinks(links=()))
    assert ruleset() == before


def test_without_nft_the_attach_fails_and_is_undone(rig):
    rig.bridge()
    link = rig.bench.plan(rig.describe())
    rig.restart(nft="missing")
    with pytest.raises(DeviceError, match="demands a source check, but the agent has no program missing"):
        rig.bench.step("before_attach", link)
    rig.bench.detach(link)


def test_a_device_with_rdma_is_refused(rig):
    rig.bridge()
    link = rig.describe()
    common = replace(link.record.allocation.parameters, own=StackedParameters(parent_rdma=True))
    record = replace(link.record, allocation=replace(link.record.allocation, parameters=common))
    with pytest.raises(DeviceError, match="cannot be enforced: its device eth1 has RDMA"):
        rig.bench.plan(replace(link, record=record))


def test_a_trunk_is_refused(rig):
    rig.bridge()
    allocation = rig.describe().record.allocation
    trunk = replace(allocation, parameters=replace(allocation.parameters, own=BridgeParameters(vlan_trunk=(5,))))
    assert str(rig.bench.call("check_link", CheckLink(allocation=trunk, manager="bridge"))).startswith("vlanTrunk")


@pytest.mark.parametrize("option", ["NF_TABLES_NETDEV", "NFT_OBJREF"])
def test_a_missing_kernel_option_is_named_and_stops_the_upgrade_of_a_node_with_checked_pods(rig, option):
    program, takeover = install_nft(rig.folder / "nft", option), CheckTakeover(namespaces=[rig.pod.netns])
    add_macvlan(1)
    rig.restart(nft=program)
    with pytest.raises(DeviceError, match=f"lacks CONFIG_{option}"):
        rig.attach()
    rig.bench.call("check_takeover", takeover)

    rig.restart()
    rig.attach()
    rig.bench.call("check_takeover", takeover)
    rig.restart(nft=program)
    with pytest.raises(DeviceError, match=f"lacks CONFIG_{option}"):
        rig.bench.call("check_takeover", takeover)
