"""A standby's link on real packets: what passes while it is muted, its probe, and its takeover."""

import contextlib
import itertools
import socket
import struct
import subprocess
import time
from ipaddress import ip_address

import pytest

from dragoman_hookspecs import DeviceError, Link, Parameters, RateLimit, Safeguards
from dragoman_kit import pod as kit
from dragoman_kit.host import created_links, identity
from dragoman_testkit import netns as namespaces
from tests.policy import frames
from tests.support.iproute import ip, wait_until_local
from tests.support.switches import arp_peak, neighbour

pytestmark = pytest.mark.kernel

V4, V6 = "192.0.2.10", "2001:db8::10"
ADDRESSES = (f"{V4}/24", f"{V6}/64")
CLIENT = {V4: "192.0.2.1", V6: "2001:db8::1"}
ARP, IPV4, IPV6, EXPERIMENT = 0x0806, 0x0800, 0x86DD, 0x88B5
KINDS = pytest.mark.parametrize("kind", ["macvlan", "bridge port", "whole link"])
_numbers = itertools.count(1)


class Lan:
    """A link for a pod, and the link ``switch`` at the other end of its cable, which is also a client."""

    def __init__(self, kind, pod):
        self.pod = pod
        tag = f"muting/{next(_numbers)}"  # The kit remembers a link's packets by its identity.
        self.identity = identity.of_tag(tag)
        if kind == "whole link":
            commands = ["link add {} type veth peer name switch"]
        else:
            ip("link add parent up type veth peer name switch")
            commands = ["link add {} link parent type macvlan mode bridge"]
        if kind == "bridge port":
            ip("link add br0 up type bridge", "link set parent master br0")
            commands = ["link add {} type veth peer name port", "link set port up master br0"]
        created_links.ensure("eth1", tag, lambda _, name: ip(*(command.format(name) for command in commands)))

        self.client = namespaces.Pod()
        ip(f"link set switch netns {self.client.netns.path}")
        with self.client.entered():
            ip("link set switch up")
        self.give_client(f"{CLIENT[V4]}/24", f"{CLIENT[V6]}/64")
        self.snapshot = kit.snapshot(Link(name="eth1", identity=self.identity))

    def attach(self, *, muted=True, pod=None, **fields):
        parameters = Parameters(pod_if_name="net1", addresses=ADDRESSES, **fields)
        pod = pod or self.pod
        attached = kit.move_in(self.snapshot, parameters, pod.netns, safeguards=Safeguards(probe=muted, muted=muted))
        self.mac = bytes.fromhex(attached.mac.replace(":", ""))
        with pod.entered():
            wait_until_local(V6)

    def give_client(self, *addresses):
        with self.client.entered():
            ip(*(f"address add {address} dev switch" + " nodad" * (":" in address) for address in addresses))
            wait_until_local(*(address.partition("/")[0] for address in addresses if ":" in address))

    def probe(self):
        return kit.probe_muted(self.pod.netns, "net1", ADDRESSES, identity=self.identity)

    def take_over(self):
        kit.unmute_link(self.pod.netns, "net1")
        kit.announce_link(self.pod.netns, "net1", ADDRESSES, identity=self.identity, router=False)

    def capture(self):
        return frames.capture(self.client.netns.path, "switch")

    def send_raw(self, send=frames.packet_socket):
        bodies = (frames.word(EXPERIMENT), frames.word(ARP) + bytes([0, 1, 8, 0, 6, 4, 0, 1]) + self.mac)
        with self.pod.entered():
            send("net1", [(b"\xff" * 6 + self.mac + body).ljust(60, b"\0") for body in bodies])

    def sent(self, capture):
        """Return the frames that the pod's link has sent so far."""
        capture.settimeout(0.1)
        arrived = []
        with contextlib.suppress(TimeoutError):
            while True:
                arrived.append(capture.recv(2048))
        return [frame for frame in arrived if frame[6:12] == self.mac]

    def wait_for(self, capture, **wanted):
        """Wait until the pod's link has sent a frame for each of the tests."""
        capture.settimeout(30)
        while wanted:
            frame = capture.recv(2048)
            wanted = {name: fits for name, fits in wanted.items() if not (frame[6:12] == self.mac and fits(frame))}

    def reaches(self, address, seconds=30, pod=None):
        """Return whether the client can connect to a server in the pod."""
        with (pod or self.pod).entered():
            server = socket.create_server((address, 0), family=family(address))
        with server, self.client.entered(), socket.socket(family(address)) as client:
            client.settimeout(seconds)
            return client.connect_ex(server.getsockname()) == 0


@pytest.fixture
def kind():
    return "macvlan"


@pytest.fixture
def lan(kind, pod):
    made = Lan(kind, pod)
    yield made
    made.client.end()


def family(address):
    return socket.AF_INET6 if ":" in address else socket.AF_INET


def is_icmpv6(frame, type_):
    return frame[12:14] == frames.word(IPV6) and frame[20] == 58 and frame[54] == type_


def is_probe(frame):
    if frame[12:14] == frames.word(ARP):
        return frame[28:32] == bytes(4)
    return is_icmpv6(frame, 135) and frame[22:38] == bytes(16)


def wait_for_link_local(pod):
    deadline = time.monotonic() + 60
    with pod.entered():
        while "fe80" not in ip("address show dev net1 -tentative"):
            assert time.monotonic() < deadline
            time.sleep(0.05)


def test_this_kernel_can_mute_and_the_check_leaves_nothing_behind(host):
    assert kit.muting_obstacle() == ""
    with socket.create_server(("127.0.0.1", 0)) as server:
        socket.create_connection(server.getsockname(), timeout=30).close()


@KINDS
def test_a_standby_sends_nothing_but_its_probes_and_then_takes_over(lan):
    with lan.capture() as capture:
        lan.attach(detect_conflicts=True, rate_limit=RateLimit(egress=10**8))
        kit.drop_vlan_tags(lan.pod.netns, "net1", [100])
        for send in (frames.packet_socket, frames.qdisc_bypass):
            lan.send_raw(send)
        dropped = contextlib.suppress(PermissionError)
        for own, client in CLIENT.items():
            with lan.pod.entered(), socket.socket(family(own), socket.SOCK_DGRAM) as udp, dropped:
                udp.sendto(b"x", (client, 9))
            assert not lan.reaches(own, seconds=0.1)
        assert lan.sent(capture) == []

        assert lan.probe() == {}
        probes = lan.sent(capture)
        assert all(map(is_probe, probes))
        assert {frame[12:14] for frame in probes} == {frames.word(ARP), frames.word(IPV6)}

        lan.take_over()
        lan.wait_for(
            capture,
            arp=lambda frame: frame[28:32] == frame[38:42] == ip_address(V4).packed,
            advertisement=lambda frame: is_icmpv6(frame, 136) and frame[62:78] == ip_address(V6).packed,
        )
    assert lan.reaches(V4)
    assert lan.reaches(V6)


@KINDS
def test_a_standby_hears_the_holder_and_forgets_it_once_that_is_gone(lan):
    lan.give_client(*ADDRESSES)
    lan.attach()
    assert set(lan.probe()) == {V4, V6}

    with lan.client.entered():
        ip(*(f"address delete {address} dev switch" for address in ADDRESSES))
    assert lan.probe() == {}


def test_a_holder_that_is_muted_receives_nothing_until_it_is_unmuted(lan):
    lan.attach(muted=False)
    assert lan.reaches(V4)
    assert lan.reaches(V6)

    with contextlib.ExitStack() as stack:
        with lan.pod.entered():
            udp = stack.enter_context(socket.socket(socket.AF_INET6, socket.SOCK_DGRAM))
            udp.bind(("::", 5353))
            raw = stack.enter_context(socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM))
            raw.bind(("net1", EXPERIMENT))
            tap = stack.enter_context(frames.capture(lan.pod.netns.path, "net1"))

        def send(text):
            with lan.client.entered():
                for address in (V4, V6, "192.0.2.255", "ff02::1%switch"):
                    with socket.socket(family(address), socket.SOCK_DGRAM) as sender:
                        sender.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
                        sender.sendto(text, socket.getaddrinfo(address, 5353)[0][4])
                frames.packet_socket("switch", [lan.mac + b"\x02" * 6 + frames.word(EXPERIMENT) + text])
            for _ in range(5):
                while not tap.recv(2048).endswith(text):
                    pass

        for _ in range(2):
            kit.mute_link(lan.pod.netns, "net1")
        send(b"muted")
        for _ in range(2):
            kit.unmute_link(lan.pod.netns, "net1")
        send(b"open")

        udp.settimeout(30)
        raw.settimeout(30)
        assert [udp.recv(16) for _ in range(4)] == [b"open"] * 4
        assert raw.recv(16) == b"open"


def test_two_standbys_do_not_answer_each_other(lan):
    lan.attach()
    with namespaces.pod() as other:
        created_links.ensure(
            "eth2", "muting/other", lambda _, name: ip(f"link add {name} link parent type macvlan mode bridge")
        )
        saved = kit.snapshot(Link(name="eth2", identity=identity.of_tag("muting/other")))
        parameters = Parameters(pod_if_name="net1", addresses=ADDRESSES)
        second = kit.move_in(saved, parameters, other.netns, safeguards=Safeguards(muted=True))
        assert lan.probe() == {}

        kit.unmute_link(other.netns, "net1")
        assert lan.probe() == {V4: second.mac, V6: second.mac}


def test_another_link_of_the_pod_does_not_answer_for_a_standby(lan):
    lan.attach()
    ip(f"link add net2 link parent netns {lan.pod.netns.path} type macvlan mode bridge")
    with lan.pod.entered():
        ip("link set net2 up", "address add 198.51.100.2/24 dev net2")
    assert not lan.reaches(V4, seconds=0.2)
    with lan.client.entered():
        assert "lladdr" not in ip(f"neighbour show {V4}")


@pytest.mark.variation
def test_a_takeover_makes_up_for_the_reports_and_advertisements_that_were_dropped(lan):
    lan.give_client(*ADDRESSES)
    with lan.capture() as capture:
        lan.attach()
        with lan.pod.entered():
            member = socket.socket(type=socket.SOCK_DGRAM)
            group = struct.pack("=4s4xi", socket.inet_aton("239.1.2.3"), socket.if_nametoindex("net1"))
        with member:
            member.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, group)
            wait_for_link_local(lan.pod)
            time.sleep(2.1)  # The kernel repeats its own reports once, within a second or two.
            with lan.pod.entered():
                assert "tentative" not in ip("address show dev net1")
            assert lan.sent(capture) == []

            lan.take_over()
            solicited_node = ip_address("ff02::1:ff00:10").packed
            lan.wait_for(
                capture,
                igmp=lambda frame: frame[12:14] == frames.word(IPV4) and group[:4] in frame,
                mld=lambda frame: frame[12:14] == frames.word(IPV6) and frame[20] == 0 and solicited_node in frame,
                solicitation=lambda frame: is_icmpv6(frame, 133),
            )


@pytest.mark.variation
def test_repeated_probes_and_the_announcements_stay_below_the_limit_of_arp_inspection(lan):
    lan.give_client(ADDRESSES[0])
    lan.attach()
    with contextlib.ExitStack() as stack:
        with lan.client.entered():
            requests = stack.enter_context(neighbour("switch"))
        for _ in range(6):
            assert set(lan.probe()) == {V4}
        lan.take_over()
    assert arp_peak(requests) < 15


def test_a_link_without_carrier_cannot_probe(lan):
    lan.attach()
    with lan.client.entered():
        ip("link set switch down")
    deadline = time.monotonic() + 60
    with lan.pod.entered():
        while "NO-CARRIER" not in ip("link show net1"):
            assert time.monotonic() < deadline
    with pytest.raises(DeviceError, match="no carrier"):
        lan.probe()


@pytest.mark.parametrize("kind", ["whole link"])
def test_a_link_that_leaves_a_standby_is_not_muted_in_the_next_pod(lan):
    lan.attach()
    kit.move_back(lan.snapshot, lan.pod.netns)
    with namespaces.pod() as following:
        lan.attach(muted=False, pod=following)
        assert lan.reaches(V4, pod=following)


@pytest.mark.parametrize("address", [V4, V6])
def test_the_unmuting_of_release_0_1_9_opens_the_whole_link(lan, address):
    lan.attach()
    kit.set_muted(lan.pod.netns, "net1", muted=False)
    assert lan.reaches(address)
    with lan.capture() as capture:
        lan.send_raw()
        lan.wait_for(capture, raw=lambda frame: frame[12:14] == frames.word(EXPERIMENT))

        kit.mute_link(lan.pod.netns, "net1")
        lan.sent(capture)
        lan.send_raw()
        assert lan.sent(capture) == []


@pytest.mark.nftables
def test_the_program_nft_can_list_the_rules(lan):
    lan.attach()
    with lan.pod.entered():
        for options in ([], ["--json"]):
            assert subprocess.check_output(["nft", *options, "list", "tables"], text=True).count("dragoman-mute") == 3
            assert "drop" in subprocess.check_output(["nft", *options, "list", "ruleset"], text=True)
