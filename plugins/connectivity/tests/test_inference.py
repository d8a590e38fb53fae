"""Generated networks with planted faults. The simulation knows packets, and nothing of how faults are inferred."""

import collections
import itertools
import math
import os
import random
from dataclasses import dataclass

import pytest

from dragoman_connectivity import _inference
from dragoman_connectivity._messages import Count, Reply, Result
from plugins.connectivity.tests import wire
from plugins.connectivity.tests.wire import GATEWAY

NETWORKS = int(os.environ.get("DRAGOMAN_CONNECTIVITY_NETWORKS", "100"))
FAMILIES = ("IPv4", "IPv6")


@dataclass(frozen=True)
class Defect:
    """It affects packets on its ``hops``, each a sender, a receiver and a family."""

    symptom: str
    hops: frozenset
    value: object = None


def hops(near, far, direction="both", family=None):
    pairs = [(one, other) for one in near for other in far if one != other]
    ways = pairs * (direction != "to") + [each[::-1] for each in pairs] * (direction != "from")
    return frozenset((*way, each) for way in ways for each in FAMILIES if family in (None, each))


def plant(chance, names):
    symptom = chance.choice(["unreachable", "small", "filtered", "lossy"])
    order = chance.sample(names, len(names))
    places = [(order[:1], [*order[1:], GATEWAY]), (order[:1], order[1:]), (order[:1], order[1:2]), (names, names)]
    if len(names) >= 6:
        size = chance.randint(3, len(names) - 3)
        places.append((order[:size], [*order[size:], GATEWAY]))
    direction = chance.choice(["both", "from", "to"]) if symptom in ("filtered", "lossy") else "both"
    where = hops(*chance.choice(places), direction, chance.choice([None, None, *FAMILIES]))
    if symptom != "filtered" and chance.random() < 0.15:
        where = hops([GATEWAY], names)
    values = {"small": [1400, 1500, 4000], "filtered": [("TCP",), ("UDP",), ("ICMP", "TCP")], "lossy": [0.1, 0.3, 0.6]}
    return Defect(symptom, where, chance.choice(values.get(symptom, [None])))


def simulate(defects, path, arriving):
    """``arriving(packets, share)`` returns how many get through."""
    there, back = (*path.ends, path.family), (*path.ends[::-1], path.family)

    def values(symptom, hop):
        return [each.value for each in defects if each.symptom == symptom and hop in each.hops]

    if values("unreachable", there):
        return wire.silent(path)
    dropped = set(itertools.chain(*values("filtered", there))) if path.destination else set()
    passed = tuple(each for each in path.target.protocols if each not in dropped)
    result = {"passed": passed, "failed": tuple(sorted(dropped)), "neighbour": True}
    if {"ICMP", "UDP"} & set(passed):
        received = arriving(path.target.packets, math.prod(1 - each for each in values("lossy", there)))
        answered = arriving(received, math.prod(1 - each for each in values("lossy", back)))
        result["count"] = Count(
            sent=path.target.packets, received=received if "UDP" in passed else None, answered=answered
        )
        result["largest"] = min([path.target.mtu, *values("small", there)])
    return Result(**result)


def measure(chance, members, defects):
    """One node is slow: in some rounds it answers no UDP."""
    slow, naps, paused = chance.choice(members).name, chance.randint(0, 2), 0

    def arriving(packets, share):
        return packets if share == 1 else sum(chance.random() < share for _ in range(packets))

    def answer(paths):
        nonlocal naps, paused
        present = list(defects)
        if naps and any(paths.values()):
            naps, paused = naps - 1, paused + 15
            present.append(Defect("filtered", hops(paths, [slow], "from"), ("UDP",)))
        results = {name: tuple(simulate(present, each, arriving) for each in own) for name, own in paths.items()}
        return {
            name: Reply(round=1, results=own, paused_seconds=paused * (name == slow)) for name, own in results.items()
        }

    return [each for each in wire.measured(members, answer) if each.result != Result()]


def as_defect(fault, names):
    place = fault.place
    ends = {*names} if place.spares_gateways else {*names, GATEWAY}
    where = hops(place.near or ends, place.far or ends - (place.near or set()), place.direction, place.family)
    return Defect(fault.symptom, where, fault.largest or fault.loss or tuple(fault.protocols))


def explains(defects, paths):
    for path in paths:
        expected, seen = simulate(defects, path, lambda packets, share: packets * share), path.result
        if not seen.passed and expected.count and expected.count.sent and expected.count.loss > 0.75:
            continue  # such loss can defeat every ARP request
        if (expected.neighbour, expected.passed, expected.largest) != (seen.neighbour, seen.passed, seen.largest):
            return False
        if path.count:
            margin = 0.12 * seen.count.loss + 3 / math.sqrt(seen.count.sent)
            if abs(expected.count.loss - seen.count.loss) > margin or (path.is_lossy and not expected.count.lost):
                return False
    return True


@pytest.mark.variation
@pytest.mark.parametrize("seed", range(NETWORKS))
def test_no_more_faults_than_were_planted_explain_all_counts(seed):
    """So they are the planted ones, unless another set that small fits too."""
    chance = random.Random(seed)
    members = wire.nodes(chance.choice([2, 3, 3, 3, 4, 5, 7, 12]))
    names = [each.name for each in members]
    planted = [plant(chance, names) for _ in range(chance.choice([0, 1, 2, 2, 2]))]
    paths = measure(chance, members, planted)
    faults, unexplained = _inference.infer(paths)
    assert unexplained == []
    assert len(faults) <= len(planted)
    assert explains([as_defect(each, names) for each in faults], paths)


@pytest.mark.parametrize(("loss", "silent_rounds"), [(0.65, {1, 2}), (0.4, {2})])
def test_neighbour_discovery_that_fails_by_chance_on_a_lossy_port_is_no_second_fault(loss, silent_rounds):
    planted, rounds = [Defect("lossy", hops(["node-1"], ["node-2", "node-3"]), loss)], collections.Counter()

    def network(path):
        rounds[path.key] += 1
        if {*path.ends, path.family} == {"node-1", "node-2", "IPv6"} and rounds[path.key] in silent_rounds:
            return wire.silent(path)
        return simulate(planted, path, lambda packets, share: round(packets * share))

    assert [each.cause for each in wire.report(wire.nodes(3), network).findings] == ["PacketLoss"]


@pytest.mark.parametrize("count", [3, 60])
def test_two_lossy_ports_are_named_with_their_directions_and_rates_from_few_paths(count):
    members = wire.nodes(count)
    ends = [GATEWAY, *(each.name for each in members)]
    planted = [Defect("lossy", hops(["node-2"], ends, "to"), 0.1), Defect("lossy", hops(["node-3"], ends), 0.5)]
    found = wire.report(members, lambda path: simulate(planted, path, lambda packets, share: round(packets * share)))
    assert {each.message for each in found.findings} == {
        "packet loss of 10 % to node-2",
        "packet loss of 50 % to and from node-3",
    }
    assert max(collections.Counter(each.source for each in found.paths).values()) <= 1 + 2 * 15
