"""A standby's questions to its holder and to the gateway, on real packets."""

import contextlib
import json
import subprocess
from ipaddress import ip_address
from pathlib import Path

import pytest

from dragoman_kit import pod as kit
from dragoman_kit.netlink import Netlink
from dragoman_kit.pod import _arp_schedule, _asking
from dragoman_kit.pod._asking import Announcement, Asker, AttachedLink, repeat_announcements
from dragoman_kit.pod._own_macs import on_this_node
from dragoman_testkit import netns as namespaces
from dragoman_testkit.waiting import until
from tests.support.iproute import ip
from tests.support.standby_links import (
    ADDRESSES,
    CLIENT,
    NO_NOTIFICATIONS,
    V4,
    V6,
    Lan,
    check_questions,
    is_icmpv6,
    is_probe,
    wait_for_announcements,
)

pytestmark = pytest.mark.kernel

GUEST = "02:00:00:00:00:42"


@pytest.fixture
def kind():
    return "macvlan"


@pytest.fixture
def lan(pod, kind):
    made = Lan(kind, pod)
    yield made
    made.client.end()


@pytest.fixture
def asker():
    with contextlib.closing(Asker()) as made:
        yield made


def link_of(lan, pod=None):
    return AttachedLink((pod or lan.pod).netns, "net1", lan.identity)


@pytest.mark.parametrize(
    "kind", ["macvlan", *(pytest.param(kind, marks=pytest.mark.variation) for kind in ("bridge port", "whole link"))]
)
def test_a_muted_link_hears_a_holder_by_unicast(lan):
    check_questions(lan)


def test_a_holders_announcements_are_no_answers(lan, asker):
    lan.give_client(*ADDRESSES)
    lan.attach()
    link = link_of(lan)
    with lan.client.entered(), Netlink() as netlink:
        holder = netlink.link("switch")
    for address in (V4, V6):
        asker.ask({link: (address, "02:00:00:00:00:99")}, 0)

    kit.announce(lan.client.netns, holder, ADDRESSES)
    assert asker.ask({link: (CLIENT[V4], holder.mac)}, 30).answers[link] == {(CLIENT[V4], holder.mac)}


def test_a_link_that_is_down_has_sent_no_question_and_asks_again_once_it_is_up(lan, asker):
    lan.attach()
    link = link_of(lan)
    question = {link: (CLIENT[V4], None)}
    assert asker.ask(question, 30).answers[link]

    with lan.pod.entered():
        ip("link set net1 down")
    assert asker.ask(question, 0)[:2] == (set(), {link})

    with lan.pod.entered():
        ip("link set net1 up")
    until(lambda: asker.ask(question, 0.2).answers.get(link), "the gateway answers")


@pytest.mark.parametrize("kind", ["bridge port"])
def test_asking_keeps_no_namespace_alive(lan, asker):
    other = namespaces.Pod()
    lan.attach(pod=other)
    link = link_of(lan, other)
    assert asker.ask({link: (CLIENT[V4], None)}, 30).answers[link]

    other.end()
    assert asker.ask({link: (CLIENT[V4], None)}, 0).failed == {link}
    until(lambda: "port@" not in ip("link show"), "the pod's veth pair is gone")


@pytest.mark.parametrize(
    ("kind", "cabling"),
    [
        ("macvlan", ["link add guest link parent netns {} type macvlan mode bridge"]),
        ("bridge port", ["link add tap up master br0 type veth peer name guest netns {}"]),
    ],
)
def test_a_gateway_in_another_namespace_of_the_node_is_recognized(lan, asker, cabling):
    lan.attach()
    link = link_of(lan)
    with namespaces.pod() as guest:
        ip(*(line.format(guest.netns.path) for line in cabling))
        with guest.entered():
            ip(f"link set guest address {GUEST} up", "address add 192.0.2.2/24 dev guest")
        until(lambda: asker.ask({link: ("192.0.2.2", None)}, 0.2).answers.get(link), "the guest answers")
        ((_, router),) = asker.ask({link: (CLIENT[V4], None)}, 30).answers[link] - {("192.0.2.2", GUEST)}

        parent = json.loads(ip("link show parent", options=["-json"]))[0]["address"]
        assert on_this_node([GUEST, parent, router]) == {GUEST, parent}


def test_a_question_for_ipv4_is_a_probe_and_one_for_ipv6_comes_from_the_link_local_address(lan, asker):
    lan.attach(mac="02:11:22:33:44:55")
    with lan.capture() as capture:
        for address in (V4, V6):
            asker.ask({link_of(lan): (address, GUEST)}, 0)
        lan.wait_for(
            capture,
            arp=lambda frame: frame[:6].hex(":") == GUEST and is_probe(frame),
            ipv6=lambda frame: is_icmpv6(frame, 135) and frame[22:38] == ip_address("fe80::11:22ff:fe33:4455").packed,
        )


def test_a_question_that_the_budget_refuses_is_neither_sent_nor_failed(lan, asker, monkeypatch):
    lan.attach()
    monkeypatch.setattr(_arp_schedule, "PERIODIC_LIMIT", 0)
    assert asker.ask({link_of(lan): (CLIENT[V4], None)}, 30)[:2] == (set(), set())


def test_a_link_without_carrier_has_sent_no_question(lan, asker):
    lan.attach()
    link = link_of(lan)
    with lan.client.entered():
        ip("link set switch down")
    with lan.pod.entered():
        until(lambda: "NO-CARRIER" in ip("link show net1"), "the carrier is gone")
    assert asker.ask({link: (V4, None)}, 0)[:2] == (set(), {link})


def test_a_question_that_the_link_drops_has_not_been_sent(lan, asker):
    """Otherwise the standby's own fault would count as its holder's silence."""
    lan.attach()
    link = link_of(lan)
    with lan.pod.entered():
        subprocess.run(["tc", "qdisc", "add", "dev", "net1", "root", "pfifo", "limit", "0"], check=True)
    assert asker.ask({link: (V4, None)}, 0)[:2] == (set(), {link})


@pytest.mark.parametrize("end", ["idle", "closed"])
def test_a_link_that_no_longer_asks_has_no_sockets(lan, asker, monkeypatch, end):
    def count_sockets():
        with lan.pod.entered():
            return len(Path("/proc/thread-self/net/packet").read_text().splitlines()[1:])

    lan.attach()
    asker.ask({link_of(lan): (CLIENT[V4], None)}, 30)
    assert count_sockets()

    if end == "idle":
        monkeypatch.setattr(_asking, "_IDLE_SECONDS", 0)
        asker.ask({}, 0)
    else:
        asker.close()
    until(lambda: not count_sockets(), "the sockets are closed")


def test_a_router_repeats_its_announcements_as_a_router_although_another_link_is_gone(lan):
    lan.attach(**NO_NOTIFICATIONS)
    kit.unmute_link(lan.pod.netns, "net1")
    links = link_of(lan)._replace(interface="gone"), link_of(lan)
    with lan.capture() as capture:
        repeat_announcements(dict.fromkeys(links, Announcement((V4, V6), is_router=True)))
        wait_for_announcements(lan, capture, router=True)


@pytest.mark.parametrize("kind", ["bridge port"])
def test_the_bridge_asks_for_a_port_that_spanning_tree_blocks(lan, asker):
    lan.attach()
    lan.block_port()
    link = link_of(lan)
    until(lambda: asker.ask({link: (CLIENT[V4], None)}, 0.2).answers.get(link), "the gateway answers")
