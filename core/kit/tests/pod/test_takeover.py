"""The packets of a takeover: who sends the probe, and what a link announces once it is unmuted."""

import contextlib
import socket
import struct
from concurrent.futures import ThreadPoolExecutor
from ipaddress import ip_address
from pathlib import Path

import pytest

from dragoman_kit import pod as kit
from dragoman_kit.pod import _arp_schedule, _carrier, _holders, _neighbours, _takeover
from dragoman_testkit.waiting import until
from tests.policy import frames
from tests.support.iproute import ip
from tests.support.standby_links import (
    ADDRESSES,
    IPV4,
    IPV6,
    NO_NOTIFICATIONS,
    V4,
    V6,
    Lan,
    is_icmpv6,
    wait_for_announcements,
)
from tests.support.switches import Reply, neighbour

pytestmark = pytest.mark.kernel

ROUTER_SOLICITATION = 133


@pytest.fixture
def kind():
    return "macvlan"


@pytest.fixture
def lan(kind, pod):
    made = Lan(kind, pod)
    yield made
    made.client.end()


def write_sysctls(pod, values):
    with pod.entered():
        for name, value in values.items():
            Path("/proc/sys/net", name).write_text(str(value))


@pytest.fixture
def settled(lan):
    """A standby whose kernel has sent its own reports and solicitations into the muted link, and repeats none."""
    write_sysctls(
        lan.pod,
        {
            "ipv4/conf/default/igmpv3_unsolicited_report_interval": 1,
            "ipv6/conf/default/mldv2_unsolicited_report_interval": 1,
            "ipv6/conf/default/router_solicitations": 0,
            "ipv6/conf/default/accept_dad": 0,
        },
    )
    lan.attach()
    with lan.pod.entered():
        until(lambda: "fe80" in ip("address show dev net1 -tentative"), "the link has a link-local address")
    return lan


@pytest.mark.parametrize("urgent", [False, True])
@pytest.mark.parametrize("router", [False, True])
def test_each_address_is_announced_twice_and_only_a_router_says_that_it_is_one(lan, monkeypatch, urgent, router):
    monkeypatch.setattr(_takeover, "_REPEAT_SECONDS", 0.01)
    lan.attach(**NO_NOTIFICATIONS)
    kit.unmute_link(lan.pod.netns, "net1")
    with lan.capture() as capture:
        kit.announce_link(lan.pod.netns, "net1", ADDRESSES, identity=lan.identity, router=router, urgent=urgent)
        for _ in range(2):
            wait_for_announcements(lan, capture, router=router)


def test_a_takeover_reports_the_multicast_groups_and_solicits_the_routers(settled):
    lan, solicited_node = settled, ip_address("ff02::1:ff00:10").packed
    with lan.pod.entered():
        member = socket.socket(type=socket.SOCK_DGRAM)
        group = struct.pack("=4s4xi", socket.inet_aton("239.1.2.3"), socket.if_nametoindex("net1"))
    with member, lan.capture() as capture:
        member.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, group)
        assert lan.sent(capture) == []

        lan.take_over()
        lan.wait_for(
            capture,
            igmp=lambda frame: frame[12:14] == frames.word(IPV4) and group[:4] in frame,
            mld=lambda frame: frame[12:14] == frames.word(IPV6) and frame[20] == 0 and solicited_node in frame,
            solicitation=lambda frame: is_icmpv6(frame, ROUTER_SOLICITATION) and frame[22:24] == b"\xfe\x80",
        )


def test_a_link_that_accepts_no_router_advertisements_solicits_none(settled):
    write_sysctls(settled.pod, {"ipv6/conf/net1/accept_ra": 0})
    with settled.capture() as capture:
        settled.take_over()
        assert not any(is_icmpv6(frame, ROUTER_SOLICITATION) for frame in settled.sent(capture))


@pytest.mark.parametrize("kind", ["whole link"])
def test_a_switch_that_remembers_the_standbys_own_mac_does_not_hold_up_its_takeover(lan):
    lan.attach()
    own = Reply(lan.mac.hex(":"))
    with contextlib.ExitStack() as stack:
        with lan.client.entered():
            stack.enter_context(neighbour("switch", lambda request: own if request.address in (V4, V6) else None))
        assert lan.probe() == {}


def test_a_link_without_arp_takes_over_without_a_probe(lan):
    lan.give_client(*ADDRESSES)
    lan.attach()
    with lan.pod.entered():
        ip("link set net1 arp off")
    assert lan.probe() == {}


def test_a_repeated_probe_waits_for_room_in_the_arp_budget(lan, monkeypatch):
    lan.attach()
    with ThreadPoolExecutor(1) as thread, monkeypatch.context() as spent:
        spent.setattr(_arp_schedule, "PARENT_LIMIT", 0)
        probe = thread.submit(lan.probe)
        with pytest.raises(TimeoutError):
            probe.result(0.4)
    assert probe.result() == {}


@pytest.mark.parametrize("kind", ["bridge port"])
def test_the_bridge_probes_for_a_port_that_spanning_tree_blocks(lan, host):
    lan.give_client(ADDRESSES[0])
    lan.attach()
    lan.block_port()
    assert set(lan.probe()) == {V4}

    ip(f"address add {ADDRESSES[0]} dev br0")
    assert lan.probe() == {V4: host.link("br0").mac}


@pytest.mark.parametrize("kind", ["bridge port"])
@pytest.mark.parametrize("stopped", ["net1", "port", "br0"])
def test_a_link_with_carrier_is_not_ready_while_it_or_its_way_to_the_wire_is_not_running(lan, monkeypatch, stopped):
    lan.attach()
    index = _takeover.read_link(lan.pod.netns, "net1").index
    assert _carrier.wait_for_carrier(lan.pod.netns, index, 30)
    monkeypatch.setattr(_carrier, "_LINKWATCH_SECONDS", 0.01)

    def is_awaited():
        # This state stands for one that linkwatch has yet to change. A late event of the kernel can undo it.
        with lan.pod.entered() if stopped == "net1" else contextlib.nullcontext():
            ip(f"link set {stopped} state dormant")
        return _carrier.wait_for_carrier(lan.pod.netns, index, 0) is None

    until(is_awaited, "the link is not ready")


def test_a_link_that_its_pod_has_set_down_has_nothing_to_announce(lan, monkeypatch):
    lan.attach()
    with lan.pod.entered():
        ip("link set net1 down")
    kit.unmute_link(lan.pod.netns, "net1")
    sent = []
    monkeypatch.setattr(_neighbours, "send_announcements", lambda *arguments, **_: sent.append(arguments))
    kit.announce_link(lan.pod.netns, "net1", ADDRESSES, identity=lan.identity, router=False, urgent=True)
    assert sent == []


def test_a_link_solicits_no_router_from_a_tentative_address(lan):
    write_sysctls(lan.pod, {"ipv6/conf/default/dad_transmits": 600, "ipv6/conf/default/accept_dad": 1})
    lan.attach()
    with lan.pod.entered():
        ip("address flush dev net1 scope link", "address add fe80::10/64 dev net1")
        assert "fe80::10" in ip("address show dev net1 tentative")
    assert _takeover._soliciting_address(lan.pod.netns, _takeover.read_link(lan.pod.netns, "net1")) is None


def test_the_announcements_of_a_link_that_was_muted_again_do_not_leave_it(lan):
    lan.attach()
    with lan.capture() as capture:
        kit.announce_link(lan.pod.netns, "net1", ADDRESSES, identity=lan.identity, router=False, urgent=True)
        assert lan.sent(capture) == []


def test_a_standbys_next_probe_does_not_sample_the_subnet_again(lan, monkeypatch):
    monkeypatch.setattr(_holders, "_SAMPLE_SECONDS", 3600)
    searches = []
    monkeypatch.setattr(_holders.HolderSearch, "run", lambda search: searches.append(search) or {})
    lan.attach()
    assert lan.probe() == lan.probe() == {}
    assert searches[0].samples is searches[1].samples
