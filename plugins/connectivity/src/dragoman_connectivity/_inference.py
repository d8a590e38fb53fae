"""Finds the smallest set of faults that explains what the probes of ``dragoman connectivity`` measured. No I/O.

A *path* is one direction from a node's test pod to another one or to a gateway. An *observation* says whether a path
shows one symptom, such as packet loss; if so it is *bad*. A *count* is an observation of loss, whose ``severity`` is
the share of packets that were lost.

A fault is a symptom at a place, such as a node's switch port. It explains the observations whose packets cross that
place. For each symptom on its own, the task is to cover all bad observations with few faults. A *candidate* is a fault
that no observation contradicts. The search is exhaustive for up to two faults of one symptom, and greedy beyond that.

An observation's *legs* are the directions that it measured: one, or two for a round trip, which may cross a place
twice. The symptoms are values of ``State``: ``LOSSY``, ``NO_BROADCAST``, ``UNREACHABLE`` (not even ARP is answered),
``FILTERED`` (some protocols fail) and ``SMALL`` (large packets are lost).
"""

import collections
import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from dragoman_connectivity._evidence import Observation, observe
from dragoman_connectivity._model import Path, State, deviation
from dragoman_connectivity._places import Place, Site, suspects

_EXHAUSTIVE: Final = 2
"""The most faults of one symptom for which every combination is tried."""
_VLAN_TAG: Final = 4
"""The size of a VLAN tag: by this many bytes, the size limit of one port may differ from path to path."""
_DEVIATIONS, _RATE_TOLERANCE = 4.5, 0.1
"""A count fits a loss rate within this many standard deviations, or within this share of the rate."""
_MIN_DELIVERY_FOR_ARP, _MIN_DELIVERY_FOR_PROTOCOL = 0.25, 0.1
"""If a smaller share of round trips succeeds, the loss alone can explain why ARP or a protocol got no answer.

ARP needs the larger share, because it is tried only once a second.
"""
_MIN_DELIVERY_FOR_BROADCAST: Final = 0.5
"""The same for the test of broadcasts. It is higher, because there the peer's own requests cannot help."""
_MIN_SHARE_OF_LOSSY_COUNTS: Final = 0.8
"""More than this share of the counts across a lossy place must show loss. At a low rate, a few lose none by chance."""
_DIRECTED: Final = (State.NO_BROADCAST, State.FILTERED, State.LOSSY)
"""The symptoms whose fault may affect only one direction."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Fault:
    """A symptom at a place."""

    symptom: State
    place: Place
    explains: Mapping[Observation, int]
    """The observations that it explains, and how often each crosses the place."""
    largest: int | None = None
    """The largest packet that still passes, in bytes."""
    loss: float = 0
    """The share of the packets that one crossing loses."""

    @property
    def paths(self) -> list[Path]:
        """The paths that it affects."""
        return list({observation.path.key: observation.path for observation in self.explains}.values())

    @property
    def protocols(self) -> list[str]:
        """What a filter drops."""
        return list(dict.fromkeys(observation.protocol for observation in self.explains if observation.protocol))


def infer(paths: Sequence[Path]) -> tuple[list[Fault], list[Path]]:
    """Return the faults, and the failing paths that they leave unexplained."""
    faults: list[Fault] = []
    unexplained: list[Path] = []
    # Loss and lost broadcasts come first, because they can cause the symptoms after them.
    for symptom in (State.LOSSY, State.NO_BROADCAST, State.UNREACHABLE, State.FILTERED, State.SMALL):
        observations = observe(symptom, paths)
        bad = [
            observation
            for observation in observations
            if observation.is_bad and not _is_side_effect(symptom, observation, faults)
        ]
        if bad:
            candidates = list(_candidates(symptom, observations))
            chosen = _smallest(candidates, bad) or _greedy(candidates, bad)
            faults += _without_overlap(chosen) if symptom is State.FILTERED else chosen
            unexplained += (observation.path for observation in _unexplained(bad, chosen))
    return faults, list(dict.fromkeys(unexplained))


def _is_side_effect(symptom: State, observation: Observation, faults: Sequence[Fault]) -> bool:
    """Return whether the faults of other symptoms already account for a bad observation."""
    if symptom in (State.LOSSY, State.SMALL):
        return False
    if symptom is State.NO_BROADCAST:
        return _delivery_rate(observation, faults) < _MIN_DELIVERY_FOR_BROADCAST

    if symptom is State.UNREACHABLE:
        # Lost broadcasts explain a missing answer to ARP. For a peer, that holds in both directions: a peer that has
        # forgotten the sender's MAC needs a broadcast of its own before it can answer.
        requests = _round_trip(observation) if observation.path.destination else observation
        without_broadcasts = [fault.place for fault in faults if fault.symptom is State.NO_BROADCAST]
        if any(place.crossings(requests) for place in without_broadcasts):
            return True

    needed = _MIN_DELIVERY_FOR_PROTOCOL if observation.path.result.passed else _MIN_DELIVERY_FOR_ARP
    return _delivery_rate(observation, faults) < needed


def _delivery_rate(observation: Observation, faults: Sequence[Fault]) -> float:
    """Return the share of round trips on an observation's path that these faults do not lose."""
    round_trip = _round_trip(observation)
    return math.prod((1 - fault.loss) ** fault.place.crossings(round_trip) for fault in faults if fault.loss)


def _round_trip(observation: Observation) -> Observation:
    source, destination = observation.path.ends
    return replace(observation, legs=((source, destination), (destination, source)))


def _candidates(symptom: State, observations: Sequence[Observation]) -> Iterator[Fault]:
    """Yield the faults that explain at least one bad observation.

    If several places explain exactly the same observations, only the most plausible one is yielded.
    """
    by_end = collections.defaultdict(list)
    for observation in observations:
        for end in observation.path.ends:
            by_end[end].append(observation)

    known_effects = set()
    for place in suspects(observations, is_directed=symptom in _DIRECTED):
        # To save time, look only at the observations that start or end at the place.
        nearby = observations
        if place.near:
            nearby = [observation for end in sorted(place.near) for observation in by_end[end]]
        crossing = {}
        for observation in nearby:
            if times := place.crossings(observation):
                crossing[observation] = times
        if not crossing:
            continue

        fault = _fit_to_observations(Fault(symptom=symptom, place=place, explains=crossing))
        effect = frozenset(fault.explains.items())
        if any(observation.is_bad for observation in fault.explains) and effect not in known_effects:
            known_effects.add(effect)
            yield fault


def _fit_to_observations(fault: Fault) -> Fault:
    """Narrow a fault down to what the good observations at its place leave possible. It may then explain nothing.

    On entry, ``fault.explains`` has all observations that cross the place, good and bad.
    """
    if fault.symptom is State.LOSSY:
        return _fit_loss(fault)
    if fault.symptom is State.SMALL:
        return _fit_mtu(fault)
    # What passes the place on any path is not blocked there. Symptoms other than ``FILTERED`` have the protocol "".
    passing = {observation.protocol for observation in fault.explains if not observation.is_bad}
    explains = {observation: 1 for observation in fault.explains if observation.protocol not in passing}
    return replace(fault, explains=explains)


def _fit_loss(fault: Fault) -> Fault:
    """Return the fault with its loss rate, or explaining nothing if too few counts across the place show loss."""
    counts = list(fault.explains)
    with_loss = [count for count in counts if count.severity > 0]
    if len(with_loss) > _MIN_SHARE_OF_LOSSY_COUNTS * len(counts):
        return _with_rate(fault, counts, others=[])
    return replace(fault, explains={})


def _fit_mtu(fault: Fault) -> Fault:
    """Return the fault with the place's size limit, or explaining nothing if a good path carries larger packets."""
    sizes = {observation: observation.path.result.largest or 0 for observation in fault.explains}
    # The place lets through the largest size that any path carries across it. A path with less has another fault.
    limit = max(sizes.values()) - _VLAN_TAG
    at_limit = {observation: 1 for observation, size in sizes.items() if observation.is_bad and size >= limit}
    largest = min((sizes[observation] for observation in at_limit), default=0)
    is_refuted = any(size > largest for observation, size in sizes.items() if not observation.is_bad)
    return replace(fault, explains={} if is_refuted else at_limit, largest=largest)


def _smallest(candidates: Sequence[Fault], bad: Sequence[Observation]) -> list[Fault]:
    """Return the smallest set of up to ``_EXHAUSTIVE`` faults that explains all bad observations, or none.

    The search is breadth first: a set that fails on an observation grows by each candidate that explains that one.
    """
    if not bad:
        return []

    # Each set of faults that is not enough yet, with one observation that it fails on. It starts as the empty set.
    failed: list[tuple[list[Fault], Observation]] = [([], bad[0])]
    for _ in range(_EXHAUSTIVE):
        grown: list[list[Fault]] = []
        for faults, misfit in failed:
            grown += ([*faults, fault] for fault in candidates if misfit in fault.explains and fault not in faults)

        failed = []
        # Try the most plausible sets first. A set must explain every bad observation, and its loss rates must fit.
        for faults in sorted(grown, key=lambda faults: sum(fault.place.cost for fault in faults)):
            wrong = next(_unexplained(bad, faults), None)
            if wrong is None:
                wrong = _worst_count(_with_rates(faults))
            if wrong is None:
                return _with_rates(faults)
            failed.append((faults, wrong))
    return []


def _greedy(candidates: Sequence[Fault], bad: Sequence[Observation]) -> list[Fault]:
    """Choose faults one by one, starting with the kinds of place that affect the most paths.

    Faults between single pairs of nodes could explain anything, so they are not chosen here. Only ``_smallest`` may add
    a few of them for what remains.
    """
    chosen: list[Fault] = []
    unexplained = set(bad)
    for site in (Site.EVERYWHERE, Site.GATEWAY, Site.PORT, Site.GROUP, Site.WAY_TO_GATEWAY):
        useful = [fault for fault in candidates if fault.place.site is site]
        while True:
            useful = [fault for fault in useful if not unexplained.isdisjoint(fault.explains)]
            if not useful:
                break
            best = max(useful, key=lambda fault: len(unexplained.intersection(fault.explains)))
            chosen.append(best)
            unexplained.difference_update(best.explains)
    return chosen + _smallest(candidates, list(_unexplained(bad, chosen)))


def _unexplained(bad: Sequence[Observation], faults: Sequence[Fault]) -> Iterator[Observation]:
    """Yield the observations that none of the faults explains."""
    return (observation for observation in bad if not any(observation in fault.explains for fault in faults))


def _without_overlap(filters: Sequence[Fault]) -> list[Fault]:
    """Return the filters, each without the protocols that the other filters drop anyway."""
    kept: list[Fault] = []
    for index, fault in enumerate(filters):
        others = [*kept, *filters[index + 1 :]]
        protocols = {observation.protocol for observation in _unexplained(list(fault.explains), others)}
        if protocols:
            explains = {observation: 1 for observation in fault.explains if observation.protocol in protocols}
            kept.append(replace(fault, explains=explains))
    return kept


def _with_rates(faults: Sequence[Fault]) -> list[Fault]:
    """Return the faults with their loss rates estimated anew, as they act together. Other symptoms are unchanged.

    The fault that explains the most counts comes first. Its rate is taken from the counts that cross none of the
    remaining faults, if there are such counts, after allowing for the loss of the faults that are estimated already.
    """
    if faults[0].symptom is not State.LOSSY:
        return list(faults)

    estimated: list[Fault] = []
    pending = sorted(faults, key=lambda fault: len(fault.explains))
    while pending:
        fault = pending.pop()
        counts = list(fault.explains)
        exclusive_counts = list(_unexplained(counts, pending))  # those that cross none of the remaining faults
        estimated.append(_with_rate(fault, exclusive_counts or counts, others=estimated))
    return estimated


def _with_rate(fault: Fault, counts: Sequence[Observation], others: Sequence[Fault]) -> Fault:
    """Return the fault with the loss rate that these counts show beyond what the other faults lose."""
    # Use the counts that cross the place least often. Each crossing lets the same share pass, hence the root below.
    times = min(fault.explains[count] for count in counts)
    samples = [count for count in counts if fault.explains[count] == times]
    arrived = sum(count.sent * (1 - count.severity) for count in samples)
    expected = sum(count.sent * _survival(count, others) for count in samples)
    if arrived >= expected:
        return replace(fault, loss=0)
    passing_per_crossing = (arrived / expected) ** (1 / times)
    return replace(fault, loss=1 - passing_per_crossing)


def _survival(observation: Observation, faults: Sequence[Fault]) -> float:
    """Return the share of an observation's packets that these faults let pass."""
    return math.prod((1 - fault.loss) ** fault.explains.get(observation, 0) for fault in faults)


def _worst_count(faults: Sequence[Fault]) -> Observation | None:
    """Return None if all counts fit the loss rates, and otherwise the count with the most loss beyond them."""
    # ``excess`` is by how many standard deviations each count's loss lies above what the faults predict.
    excess = {}
    all_fit = True
    counts = [observation for fault in faults for observation in fault.explains if observation.sent]
    for count in counts:
        expected = 1 - _survival(count, faults)
        excess[count] = deviation(count.severity, expected, count.sent)
        is_within_chance = abs(excess[count]) < _DEVIATIONS
        if not (is_within_chance or math.isclose(count.severity, expected, rel_tol=_RATE_TOLERANCE)):
            all_fit = False
    return None if all_fit else max(excess, key=lambda count: excess[count])
