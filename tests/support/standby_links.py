"""A standby's link with a client on its network, and the checks that each kind of link must pass."""

import contextlib
import itertools
import json
import socket
import time
from ipaddress import ip_address
from pathlib import Path

from dragoman_hookspecs import Link, Parameters, RateLimit, Safeguards
from dragoman_kit import pod as kit
from dragoman_kit.host import created_links, identity
from dragoman_kit.pod._asking import Announcement, Asker, AttachedLink, repeat_announcements
from dragoman_kit.pod._own_macs import on_this_node
from dragoman_testkit import netns as namespaces
from dragoman_testkit.waiting import until
from tests.policy import frames
from tests.support.iproute import ip, wait_until_local

V4, V6 = "192.0.2.10", "2001:db8::10"
ADDRESSES = (f"{V4}/24", f"{V6}/64")
CLIENT = {V4: "192.0.2.1", V6: "2001:db8::1"}
ARP, IPV4, IPV6, EXPERIMENT = 0x0806, 0x0800, 0x86DD, 0x88B5
NO_NOTIFICATIONS = {"interface_sysctl_ipv4": {"arp_notify": "0"}, "interface_sysctl_ipv6": {"ndisc_notify": "0"}}
"""The parameters with which the agent attaches a standby, so that only the agent announces its addresses."""
_PARENT = "link add parent up type veth peer name switch"
_CABLING = {
    "whole link": ["link add {} type veth peer name switch"],
    "macvlan": [_PARENT, "link add {} link parent type macvlan mode bridge"],
    "ipvlan": [_PARENT, "link add {} link parent type ipvlan mode l2"],
    "vlan": [_PARENT, "link add {} link parent type vlan id 7"],
    "bridge port": [
        _PARENT,
        "link add br0 up type bridge",
        "link set parent master br0",
        "link add {} type veth peer name port",
        "link set port up master br0",
    ],
}
_numbers = itertools.count(1)


class Lan:
    """A pod's link, and a client on the link ``switch`` at the other end of its cable.

    ``kind`` is a key of ``_CABLING``. Otherwise it is the name of a card, and the host has a link ``switch`` already.
    """

    def __init__(self, kind, pod):
        self.pod = pod
        self.client = namespaces.Pod()
        if kind in _CABLING:
            tag = f"muting/{next(_numbers)}"  # The kit remembers a link's packets by its identity.
            created_links.ensure("eth1", tag, lambda _, name: ip(*(line.format(name) for line in _CABLING[kind])))
            link = Link(name="eth1", identity=identity.of_tag(tag))
            if kind == "ipvlan":  # The parent has the same MAC, and its frames would count as the pod's.
                Path("/proc/sys/net/ipv6/conf/parent/disable_ipv6").write_text("1")
        else:
            link = Link(name=kind, identity=f"pci:{Path('/sys/class/net', kind, 'device').resolve().name}")
        self.identity, self.snapshot = link.identity, kit.snapshot(link)

        ip(f"link set switch netns {self.client.netns.path}")
        with self.client.entered():
            if kind == "vlan":
                ip("link set switch name trunk up", "link add switch link trunk type vlan id 7")
            ip("link set switch up")
        self.give_client(f"{CLIENT[V4]}/24", f"{CLIENT[V6]}/64")

    def attach(self, *, muted=True, pod=None, **fields):
        parameters = Parameters(pod_if_name="net1", addresses=ADDRESSES, **fields)
        pod = pod or self.pod
        attached = kit.move_in(self.snapshot, parameters, pod.netns, safeguards=Safeguards(probe=muted, muted=muted))
        self.mac = bytes.fromhex(attached.mac.replace(":", ""))
        with pod.entered():
            wait_until_local(V6)
            deadline = time.monotonic() + 60
            while "LOWER_UP" not in ip("link show net1"):
                assert time.monotonic() < deadline, "the link has no carrier"
                time.sleep(0.05)

    def give_client(self, *addresses):
        with self.client.entered():
            ip(*(f"address add {address} dev switch" + " nodad" * (":" in address) for address in addresses))
            wait_until_local(*(address.partition("/")[0] for address in addresses if ":" in address))

    def block_port(self):
        """Have spanning tree block the pod's port of the bridge, as it does with a new one, but not the uplink."""
        until(lambda: "state forwarding" in ip("link show parent", options=["-details"]), "the uplink forwards")
        ip("link set br0 type bridge stp_state 1", "link set port nomaster", "link set port master br0")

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


def family(address):
    return socket.AF_INET6 if ":" in address else socket.AF_INET


def is_icmpv6(frame, type_):
    return frame[12:14] == frames.word(IPV6) and frame[20] == 58 and frame[54] == type_


def is_probe(frame):
    if frame[12:14] == frames.word(ARP):
        return frame[28:32] == bytes(4)
    return is_icmpv6(frame, 135) and frame[22:38] == bytes(16)


def check_silence_and_takeover(lan):
    with lan.capture() as capture:
        lan.attach(detect_conflicts=True, rate_limit=RateLimit(ingress=10**8, egress=10**8))
        kit.drop_vlan_tags(lan.pod.netns, "net1", [100])
        for send in (frames.packet_socket, frames.qdisc_bypass):
            lan.send_raw(send)
        for own, client in CLIENT.items():
            with lan.pod.entered(), socket.socket(family(own), socket.SOCK_DGRAM) as udp:
                udp.sendto(b"x", (client, 9))
            assert not lan.reaches(own, seconds=0.1)
        assert lan.sent(capture) == []

        assert lan.probe() == {}
        probes = lan.sent(capture)
        assert all(map(is_probe, probes))
        assert {frame[12:14] for frame in probes} == {frames.word(ARP), frames.word(IPV6)}

        lan.take_over()
        wait_for_announcements(lan, capture)
    assert lan.reaches(V4)
    assert lan.reaches(V6)


def check_questions(lan):
    """Check that a muted link hears a holder by unicast, and only while that has the address at that MAC."""
    lan.give_client(*ADDRESSES)
    lan.attach()
    link, asker = AttachedLink(lan.pod.netns, "net1", lan.identity), Asker()
    with lan.client.entered():
        mac = json.loads(ip("link show switch", options=["-json"]))[0]["address"]

    def ask(address, to, seconds):
        sent, _, answers = asker.ask({link: (address, to)}, seconds)
        assert sent == {link}
        return answers[link]

    with contextlib.closing(asker):
        for address in (V4, V6):
            assert ask(address, "02:00:00:00:00:99", 0.05) == set()
        for address in (V4, V6):
            assert ask(address, None, 30) == ask(address, mac, 30) == {(address, mac)}
        assert on_this_node([mac]) == set()

        with lan.client.entered():
            ip(*(f"address delete {address} dev switch" for address in ADDRESSES))
        asker.ask({}, 0)  # Reads any answer that came twice.
        assert ask(V4, mac, 0.05) == ask(V6, mac, 0.05) == set()

    kit.unmute_link(lan.pod.netns, "net1")
    with lan.capture() as capture:
        repeat_announcements({link: Announcement((V4, V6), is_router=False)})
        wait_for_announcements(lan, capture)


def wait_for_announcements(lan, capture, *, router=False):
    flags_and_target = bytes([0xA0 if router else 0x20, 0, 0, 0]) + ip_address(V6).packed  # 0x20: override
    lan.wait_for(
        capture,
        arp=lambda frame: frame[28:32] == frame[38:42] == ip_address(V4).packed,
        advertisement=lambda frame: is_icmpv6(frame, 136) and frame[58:78] == flags_and_target,
    )


def check_probe(lan):
    lan.give_client(*ADDRESSES)
    lan.attach(rate_limit=RateLimit(ingress=10**8))
    assert set(lan.probe()) == {V4, V6}

    with lan.client.entered():
        ip(*(f"address delete {address} dev switch" for address in ADDRESSES))
    assert lan.probe() == {}
