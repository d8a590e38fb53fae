"""A standby's link on real packets: what passes while it is muted, its probe, and its takeover."""

import contextlib
import errno
import os
import socket
import struct
import subprocess
import time
from ipaddress import ip_address

import pytest

from dragoman_hookspecs import DeviceError, Link, Parameters, RateLimit, Safeguards
from dragoman_kit import pod as kit
from dragoman_kit.host import created_links, identity, tags
from dragoman_kit.netlink import nfnetlink
from dragoman_kit.pod import _muting
from dragoman_kit.pod._holders import HolderSearch
from dragoman_testkit import netns as namespaces
from tests.policy import frames
from tests.support.iproute import ip
from tests.support.standby_links import (
    ADDRESSES,
    EXPERIMENT,
    IPV4,
    IPV6,
    V4,
    V6,
    Lan,
    check_probe,
    check_silence_and_takeover,
    family,
    is_icmpv6,
)
from tests.support.switches import arp_peak, neighbour

pytestmark = pytest.mark.kernel

KINDS = pytest.mark.parametrize(
    "kind", ["macvlan", *(pytest.param(kind, marks=pytest.mark.variation) for kind in ("bridge port", "whole link"))]
)


@pytest.fixture
def kind():
    return "macvlan"


@pytest.fixture
def lan(kind, pod):
    made = Lan(kind, pod)
    yield made
    made.client.end()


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
    check_silence_and_takeover(lan)


@KINDS
def test_a_standby_hears_the_holder_and_forgets_it_once_that_is_gone(lan):
    check_probe(lan)


def test_a_standby_finds_its_address_on_its_own_parent_which_never_hears_the_probe(lan, host):
    lan.attach()
    ip(f"address add {ADDRESSES[0]} dev parent")
    assert lan.probe() == {V4: host.link("parent").mac}


@pytest.mark.parametrize("rate_limit", [None, RateLimit(ingress=10**8)])
def test_a_holder_that_is_muted_receives_nothing_until_it_is_unmuted(lan, rate_limit):
    lan.attach(muted=False, rate_limit=rate_limit)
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
        if not rate_limit:  # Its frames skip the ingress hook, so only the kernel's protocols are muted.
            assert raw.recv(16) == b"open"


@pytest.mark.variation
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


@pytest.mark.parametrize("was_holder", [False, True])
def test_another_link_of_the_pod_does_not_answer_for_a_standby(lan, was_holder):
    lan.attach(muted=not was_holder)
    if was_holder:
        kit.mute_link(lan.pod.netns, "net1", stands_by=True)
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


def test_a_probe_fails_if_the_carrier_goes_and_returns_meanwhile(lan, monkeypatch):
    lan.attach()
    search = HolderSearch.run

    def search_and_flap(self):
        holders = search(self)
        for state, flag in (("down", "NO-CARRIER"), ("up", "LOWER_UP")):
            with lan.client.entered():
                ip(f"link set switch {state}")
            deadline = time.monotonic() + 60
            with lan.pod.entered():
                while flag not in ip("link show net1"):
                    assert time.monotonic() < deadline
                    time.sleep(0.05)
        return holders

    monkeypatch.setattr(HolderSearch, "run", search_and_flap)
    with pytest.raises(DeviceError, match="lost its carrier during the probe"):
        lan.probe()


@pytest.mark.parametrize("kind", ["whole link"])
def test_a_link_that_leaves_a_standby_is_not_muted_in_the_next_pod(lan):
    lan.attach()
    kit.move_back(lan.snapshot, lan.pod.netns)
    with namespaces.pod() as following:
        lan.attach(muted=False, pod=following)
        assert lan.reaches(V4, pod=following)


@pytest.mark.nftables
def test_the_check_finds_a_link_whose_rules_were_changed_until_it_is_muted_again(lan):
    lan.attach()
    check, links = kit.MutingCheck(), {(lan.pod.netns, "net1")}
    table = f"dragoman-mute-{tags.digest('net1', 8)}"
    damages = [
        "flush ruleset",
        f"delete table arp {table}",
        f"flush chain netdev {table} outgoing",
        f"insert rule inet {table} incoming accept",
        f"add table inet {table} {{ flags dormant; }}",
    ]
    for damage in damages:
        with lan.pod.entered():
            subprocess.run(["nft", "add table inet unrelated"], check=True)
        assert check.find_damaged(links) == set()

        with lan.pod.entered():
            subprocess.run(["nft", damage], check=True)
        assert check.find_damaged(links) == links, damage
        assert check.find_damaged(links) == links, damage
        kit.mute_link(lan.pod.netns, "net1")


def test_the_check_leaves_out_a_pod_that_has_ended(host):
    with namespaces.pod() as ended:
        links = {(ended.netns, "net1")}
        assert kit.MutingCheck().find_damaged(links) == links
    assert kit.MutingCheck().find_damaged(links) == set()


@pytest.mark.nftables
def test_the_program_nft_can_list_the_rules(lan):
    lan.attach()
    with lan.pod.entered():
        for options in ([], ["--json"]):
            assert subprocess.check_output(["nft", *options, "list", "tables"], text=True).count("dragoman-mute") == 3
            assert "drop" in subprocess.check_output(["nft", *options, "list", "ruleset"], text=True)


def test_a_link_with_only_some_of_the_tables_counts_as_muted_and_can_be_unmuted(lan):
    lan.attach(muted=False)
    kit.set_muted(lan.pod.netns, "net1", muted=True)
    assert kit.is_muted(lan.pod.netns, "net1")
    assert not lan.reaches(V4, seconds=0.1)

    kit.unmute_link(lan.pod.netns, "net1")
    assert not kit.is_muted(lan.pod.netns, "net1")


def failing(number):
    def fail(*_):
        raise OSError(number, os.strerror(number))

    return fail


@pytest.mark.parametrize(
    ("number", "lacking"),
    [
        (errno.EPERM, "CAP_NET_ADMIN"),
        *((number, "CONFIG_NETFILTER_EGRESS") for number in (errno.EOPNOTSUPP, errno.ENOENT, errno.EINVAL)),
    ],
)
def test_a_node_that_cannot_mute_says_what_it_lacks_and_checks_again(host, monkeypatch, number, lacking):
    _muting._try_muting.cache_clear()
    with monkeypatch.context() as old_kernel:
        old_kernel.setattr(nfnetlink, "commit", failing(number))
        assert lacking in kit.muting_obstacle()
    assert kit.muting_obstacle() == ""


def test_a_passing_error_is_neither_an_obstacle_nor_a_success(lan, monkeypatch):
    lan.attach()
    _muting._try_muting.cache_clear()
    monkeypatch.setattr(nfnetlink, "commit", failing(errno.ENOMEM))
    with pytest.raises(DeviceError, match="check whether this node can mute"):
        kit.muting_obstacle()
    for change in (kit.mute_link, kit.unmute_link):
        with pytest.raises(DeviceError, match="mute link net1"):
            change(lan.pod.netns, "net1")


def test_a_link_that_its_pod_has_deleted_can_be_unmuted(lan):
    lan.attach()
    with lan.pod.entered():
        ip("link delete net1")
    kit.unmute_link(lan.pod.netns, "net1")
    assert not kit.is_muted(lan.pod.netns, "net1")


@pytest.mark.nftables
def test_the_check_finds_the_right_rules_on_another_hook(lan):
    lan.attach()
    table = f"dragoman-mute-{tags.digest('net1', 8)}"
    with lan.pod.entered():
        listed = subprocess.check_output(["nft", f"list table inet {table}"], text=True)
        moved = f"delete table inet {table}\n" + listed.replace("hook prerouting", "hook forward")
        subprocess.run(["nft", "--file", "-"], input=moved, text=True, check=True)
    assert kit.MutingCheck().find_damaged([(lan.pod.netns, "net1")])


def test_a_standby_learns_no_neighbour_from_the_requests_that_it_hears(lan):
    lan.attach()
    assert not lan.reaches(V4, seconds=0.1)
    with lan.pod.entered():
        assert "lladdr" not in ip("neighbour show dev net1", options=["-4"])
