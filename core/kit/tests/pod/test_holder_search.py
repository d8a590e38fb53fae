"""Whom a probe believes if answers are slow, lost or from a proxy.

Time is counted in rounds; ``test_probe`` uses real packets.
"""

from collections import defaultdict
from ipaddress import ip_address, ip_interface, ip_network
from typing import NamedTuple

import pytest

from dragoman_hookspecs import DeviceError
from dragoman_kit.pod import _holders
from dragoman_kit.pod._arp_schedule import LINK_LIMIT
from dragoman_kit.pod._holders import Holder, HolderSearch, Sample, recent_samples
from dragoman_kit.pod._neighbours import ROUNDS, Answer

ADDRESS = "192.0.2.10"
MACHINE, CACHED = "02:00:00:00:00:99", "02:00:00:00:00:77"
PROXY = "02:00:00:00:00:01"
DELAYS = range(ROUNDS)


class Neighbour(NamedTuple):
    """Answers for ``ADDRESS`` after ``delay`` rounds. A switch's cache answers only broadcasts."""

    mac: str
    delay: int
    is_cache: bool = False
    others: int = 0
    """For how many other addresses it answers too."""
    lost: int = 0
    """How many unicasts to it are lost."""


class FakeResolver:
    def __init__(self, neighbours):
        self._neighbours = neighbours
        self._round = 0
        self._answers_by_round = defaultdict(set)
        self.unicasts, self.sampled, self.first_packets = [], [], []

    def request(self, ip, *, to=None, is_follow_up=False):
        if not is_follow_up:
            self.first_packets.append((str(ip), to))
        if to:
            self.unicasts.append(to)
        if str(ip) != ADDRESS:
            self.sampled.append(ip)
        for neighbour in self._neighbours:
            hears_unicast = to == neighbour.mac and not neighbour.is_cache and self.unicasts.count(to) > neighbour.lost
            has_address = str(ip) == ADDRESS or len(self.sampled) <= neighbour.others
            if (to is None or hears_unicast) and has_address:
                self._answers_by_round[self._round + neighbour.delay].add(Answer(str(ip), neighbour.mac))

    def listen(self, _seconds):
        answers = self._answers_by_round[self._round]
        self._round += 1
        return answers


def search(*neighbours, **fields):
    defaults = {
        "resolver": FakeResolver(neighbours),
        "addresses": [ip_interface(f"{ADDRESS}/24")],
        "samples": {},
        "own_macs": (),
    }
    return HolderSearch(round_seconds=0.1, **defaults | fields).run()


@pytest.mark.parametrize("delay", DELAYS)
def test_a_caches_answers_to_later_broadcasts_do_not_confirm_its_first(delay):
    assert search(Neighbour(CACHED, delay, is_cache=True)) == {}


@pytest.mark.parametrize("cache_delay", DELAYS)
@pytest.mark.parametrize("delay", DELAYS)
def test_a_slow_machine_is_found_beside_a_stale_cache(delay, cache_delay):
    holders = search(Neighbour(MACHINE, delay), Neighbour(CACHED, cache_delay, is_cache=True))
    assert holders == {ADDRESS: Holder(MACHINE)}


@pytest.mark.parametrize("lost", [1, 2])
def test_a_machine_is_found_although_unicasts_are_lost(lost):
    assert search(Neighbour(MACHINE, 0, lost=lost)) == {ADDRESS: Holder(MACHINE)}


def test_an_answer_with_an_own_mac_is_no_holder():
    assert search(Neighbour(MACHINE, 0), own_macs=(MACHINE,)) == {}


@pytest.mark.parametrize("delay", DELAYS)
@pytest.mark.parametrize(("others", "is_proxy"), [(1, False), (3, False), (4, True), (6, True)])
def test_a_proxy_answers_for_two_thirds_of_the_sample(others, is_proxy, delay):
    assert search(Neighbour(MACHINE, delay, others=others)) == ({} if is_proxy else {ADDRESS: Holder(MACHINE)})


def test_a_machine_with_several_addresses_is_found_behind_a_proxy():
    assert search(Neighbour(PROXY, 0, others=6), Neighbour(MACHINE, 0, others=3)) == {ADDRESS: Holder(MACHINE)}


@pytest.mark.parametrize(("others", "expected"), [(6, {ADDRESS: Holder(PROXY, is_proxy=True)}), (0, {})])
def test_a_likely_router_is_taken_by_a_proxy_and_not_by_a_cache(others, expected):
    routers = [ip_interface(f"{ADDRESS}/24")]
    assert search(Neighbour(PROXY, 0, is_cache=True, others=others), likely_routers=routers) == expected


@pytest.mark.parametrize(
    ("prefix", "hosts"), [(29, [9, 11, 12, 13, 14]), (30, [9]), (31, [9, 11, 12, 13, 14]), (32, [9, 11, 12, 13, 14])]
)
def test_the_sample_of_a_small_subnet_has_the_other_host_addresses(prefix, hosts):
    resolver = FakeResolver([Neighbour(MACHINE, 0)])
    search(resolver=resolver, addresses=[ip_interface(f"{ADDRESS}/{prefix}")])
    assert resolver.sampled == [ip_address(f"192.0.2.{host}") for host in hosts]


def test_a_links_next_probe_reuses_its_sample_for_a_short_time(monkeypatch):
    def is_sampled(identity):
        resolver = FakeResolver([Neighbour(MACHINE, 0)])
        search(resolver=resolver, samples=recent_samples(identity))
        return bool(resolver.sampled)

    monkeypatch.setattr(_holders, "_samples", {})
    monkeypatch.setattr(_holders, "_SAMPLE_SECONDS", 3600)
    assert [is_sampled(identity) for identity in ("one", "one", "other")] == [True, False, True]

    monkeypatch.setattr(_holders, "_SAMPLE_SECONDS", -1)
    assert is_sampled("one")


@pytest.mark.parametrize(("neighbours", "broadcasts"), [([], 3), ([Neighbour(MACHINE, 0)], 1)])
def test_only_the_broadcasts_until_an_answer_may_skip_the_arp_budget(neighbours, broadcasts):
    resolver = FakeResolver(neighbours)
    search(resolver=resolver)
    assert resolver.first_packets == [(ADDRESS, None)] * broadcasts


def test_only_a_few_of_the_macs_that_answer_are_asked_again():
    resolver = FakeResolver([Neighbour(f"02:00:00:00:01:{number:02}", 0, is_cache=True) for number in range(20)])
    search(resolver=resolver)
    assert len(set(resolver.unicasts)) == 4


@pytest.mark.parametrize(
    ("subnet", "count", "rounds"), [("192.0.2.{}/24", LINK_LIMIT, 1), ("2001:db8::{}/64", LINK_LIMIT, ROUNDS)]
)
def test_a_link_with_many_ipv4_addresses_probes_once_for_each(subnet, count, rounds):
    resolver = FakeResolver([])
    search(resolver=resolver, addresses=[ip_interface(subnet.format(100 + host)) for host in range(count)])
    assert len(resolver.first_packets) == count * rounds


@pytest.mark.parametrize(("subnet", "is_proxy"), [("198.51.100.0/24", True), ("2001:db8::/64", False)])
def test_a_known_proxy_needs_no_sample_of_another_subnet_of_its_family(subnet, is_proxy):
    network, resolver = ip_network(subnet), FakeResolver([Neighbour(PROXY, 0)])
    others = [str(network[host]) for host in range(1, 7)]
    samples = {network: Sample(others, {Answer(other, PROXY) for other in others})}
    holders = search(resolver=resolver, samples=samples)
    assert (holders, bool(resolver.sampled)) == (({}, False) if is_proxy else ({ADDRESS: Holder(PROXY)}, True))


def test_a_sample_that_could_not_be_sent_does_not_make_a_proxy_look_like_a_machine():
    class WithoutBudget(FakeResolver):
        def request(self, ip, **options):
            if str(ip) != ADDRESS:
                raise DeviceError("it has given up")
            super().request(ip, **options)

    proxy, samples = Neighbour(PROXY, 0, others=6), {}
    with pytest.raises(DeviceError):
        search(resolver=WithoutBudget([proxy]), samples=samples)
    assert search(proxy, samples=samples) == {}


def test_a_first_answer_after_the_last_broadcasts_round_does_not_prolong_the_probe():
    resolver = FakeResolver([Neighbour(CACHED, 2, is_cache=True), Neighbour(MACHINE, ROUNDS)])
    search(resolver=resolver)
    assert set(resolver.unicasts) == {CACHED}
