"""The ARP budget on real links: which of them share it, and what their switch sees."""

import itertools
from concurrent.futures import ThreadPoolExecutor

import pytest

from dragoman_hookspecs import DeviceError, HostPaths, Link, Parameters, ProbeAttempt, Safeguards
from dragoman_kit import netns
from dragoman_kit import pod as kit
from dragoman_kit.host import created_links, identity
from dragoman_kit.pod import _arp_budget, _arp_schedule, _takeover
from dragoman_testkit.waiting import until
from tests.support.iproute import ip
from tests.support.switches import arp_peak, neighbour

pytestmark = [pytest.mark.kernel, pytest.mark.usefixtures("host")]

_numbers = itertools.count(1)


@pytest.fixture(autouse=True)
def parent(host):
    ip("link add parent up type veth peer name switch", "link set switch up")
    return host.link("parent")


def create(options="link parent type macvlan"):
    number = next(_numbers)
    created_links.ensure(f"eth{number}", f"budget/{number}", lambda _, name: ip(f"link add {name} {options}"))
    return Link(name=f"eth{number}", identity=identity.of_tag(f"budget/{number}"))


def attach(link, pod, *addresses, muted=False):
    parameters = Parameters(pod_if_name=link.name, addresses=addresses)
    kit.move_in(kit.snapshot(link), parameters, pod.netns, safeguards=Safeguards(probe=True, muted=muted))


def test_links_on_a_card_and_on_its_bridge_share_its_budget_on_the_host_and_in_a_pod(host, pod, parent):
    ip("link add br0 up type bridge", "link set parent master br0", "link add other up type veth")
    links = [create("type veth peer name port"), create("link br0 type macvlan"), create("link other type macvlan")]
    ip("link set port up master br0")
    expected = [parent.mac, parent.mac, host.link("other").mac]

    assert [_arp_budget.parent_of(netns.own(), host.link(link.name)) for link in links] == expected
    for link in links:
        attach(link, pod)
    assert [_arp_budget.parent_of(pod.netns, _takeover.read_link(pod.netns, link.name)) for link in links] == expected


def test_links_that_probe_side_by_side_and_then_announce_stay_within_the_parents_limit(pod):
    links = [create() for _ in range(10)]

    def start(number):
        attach(links[number], pod, f"192.0.{number}.10/24")

    with neighbour("switch") as requests, ThreadPoolExecutor(len(links)) as threads:
        list(threads.map(start, range(len(links))))
        until(lambda: sum(request.address.startswith("192.") for request in requests) == 40, "all is sent")
    assert arp_peak(requests) <= 28


@pytest.fixture
def spent(monkeypatch):
    """Leave no parent any room."""
    monkeypatch.setattr(_arp_schedule, "PARENT_LIMIT", 0)


@pytest.mark.usefixtures("spent")
def test_only_a_probe_for_ipv4_waits_and_it_can_give_up():
    def probe(address):
        parameters = Parameters(addresses=(address,))
        kit.probe_early(create(), parameters, ProbeAttempt(), gateways=(), host=HostPaths(), gives_up=lambda: True)

    with neighbour("switch") as requests:
        probe("2001:db8::10/64")
        with pytest.raises(DeviceError, match="switches limit the rate of ARP"):
            probe("192.0.2.10/24")
    assert [request.address for request in requests if request.address.endswith("10")] == ["2001:db8::10"] * 3


@pytest.mark.nftables
def test_a_takeover_sends_its_broadcasts_and_its_announcement_without_any_room(pod, spent):
    link, addresses = create(), ("192.0.2.10/24",)
    attach(link, pod, *addresses, muted=True)
    with neighbour("switch") as requests:
        assert kit.probe_muted(pod.netns, link.name, addresses, identity=link.identity, urgent=True) == {}
        kit.unmute_link(pod.netns, link.name)
        kit.announce_link(pod.netns, link.name, addresses, identity=link.identity, router=False, urgent=True)
    assert [request.is_probe for request in requests if request.address == "192.0.2.10"][:4] == [True] * 3 + [False]


@pytest.mark.usefixtures("spent")
def test_a_follow_up_waits_also_in_a_takeover_until_its_sender_gives_up(parent):
    account = _arp_budget.Account(
        target=netns.own(),
        link=parent,
        identity="follow-up",
        priority=_arp_schedule.Priority.TAKEOVER,
        gives_up=_arp_budget.after(0.05),
    )
    with pytest.raises(_arp_budget.BudgetExhausted), account.packet(is_follow_up=True):
        pass
