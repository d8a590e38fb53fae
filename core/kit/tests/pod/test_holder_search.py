"""Whom a probe believes if answers are slow. Time is counted in rounds; ``test_probe`` uses real packets."""

from collections import defaultdict
from ipaddress import ip_interface
from typing import NamedTuple

import pytest

from dragoman_kit.pod._holders import Holder, HolderSearch
from dragoman_kit.pod._neighbours import ROUNDS, Answer

ADDRESS = "192.0.2.10"
MACHINE, CACHED = "02:00:00:00:00:99", "02:00:00:00:00:77"
DELAYS = range(ROUNDS)


class Neighbour(NamedTuple):
    """Answers for ``ADDRESS`` after ``delay`` rounds. A switch's cache answers only broadcasts."""

    mac: str
    delay: int
    is_cache: bool = False


class FakeResolver:
    def __init__(self, neighbours):
        self._neighbours = neighbours
        self._round = 0
        self._answers_by_round = defaultdict(set)

    def request(self, ip, *, to=None, **_):
        for neighbour in self._neighbours:
            is_asked = to is None or (to == neighbour.mac and not neighbour.is_cache)
            if is_asked and str(ip) == ADDRESS:
                self._answers_by_round[self._round + neighbour.delay].add(Answer(ADDRESS, neighbour.mac))

    def listen(self, _seconds):
        answers = self._answers_by_round[self._round]
        self._round += 1
        return answers


def search(*neighbours):
    addresses = [ip_interface(f"{ADDRESS}/24")]
    resolver = FakeResolver(neighbours)
    return HolderSearch(resolver=resolver, samples={}, addresses=addresses, round_seconds=0.1, own_macs=()).run()


@pytest.mark.parametrize("delay", DELAYS)
def test_a_caches_answers_to_later_broadcasts_do_not_confirm_its_first(delay):
    assert search(Neighbour(CACHED, delay, is_cache=True)) == {}


@pytest.mark.parametrize("cache_delay", DELAYS)
@pytest.mark.parametrize("delay", DELAYS)
def test_a_slow_machine_is_found_beside_a_stale_cache(delay, cache_delay):
    holders = search(Neighbour(MACHINE, delay), Neighbour(CACHED, cache_delay, is_cache=True))
    assert holders == {ADDRESS: Holder(MACHINE)}
