"""Finds the smallest set of faults that explains what the probes measured. Pure.

Each symptom is a set cover problem of its own. A *candidate* is a fault that no observation contradicts. The search is
exhaustive for up to two faults of one symptom, and greedy beyond that.
"""

from __future__ import annotations

import collections
import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from dragoman_connectivity._evidence import Observation, observe
from dragoman_connectivity._model import Path, State, deviation
from dragoman_connectivity._places import Place, Site, suspects

_EXHAUSTIVE: Final = 2
_VLAN_TAG: Final = 4
"""Bytes by which the limits of one port may differ from path to path."""
_DEVIATIONS, _RATE_TOLERANCE = 4.5, 0.1
"""A count fits a loss rate within this many standard deviations, or within this share of the rate."""
_DROWNS_ARP, _DROWNS_PROTOCOL = 0.25, 0.1
"""Where a smaller share of round trips succeeds, loss alone can make that fail. ARP is tried only once a second."""


@dataclass(frozen=True, slots=True, kw_only=True, eq=False)
class Fault:
    """A symptom at a place, with the observations that it ``explains`` and how often each crosses the place.

    ``largest`` is the size that still passes, and ``loss`` the share of the packets that one crossing loses.
    """

    symptom: State
    place: Place
    explains: Mapping[Observation, int]
    largest: int | None = None
    loss: float = 0

    @property
    def paths(self) -> list[Path]:
        """The paths that it affects."""
        return list({each.path.key: each.path for each in self.explains}.values())

    @property
    def protocols(self) -> list[str]:
        """What a filter drops."""
        return list(dict.fromkeys(each.protocol for each in self.explains if each.protocol))


def infer(paths: Sequence[Path]) -> tuple[list[Fault], list[Path]]:
    """Return the faults, and the failing paths that they leave unexplained."""
    faults: list[Fault] = []
    unexplained: list[Path] = []
    for symptom in (State.LOSSY, State.UNREACHABLE, State.FILTERED, State.SMALL):
        observations = observe(symptom, paths)
        bad = [each for each in observations if each.is_bad]
        if symptom in (State.UNREACHABLE, State.FILTERED):
            bad = [each for each in bad if not _is_drowned(each, faults)]
        if bad:
            candidates = list(_candidates(symptom, observations))
            found = _smallest(candidates, bad) or _greedy(candidates, bad)
            faults += _without_overlap(found) if symptom is State.FILTERED else found
            unexplained += (each.path for each in _left(bad, found))
    return faults, list(dict.fromkeys(unexplained))


def _is_drowned(seen: Observation, faults: Sequence[Fault]) -> bool:
    source, destination = seen.path.ends
    round_trip = replace(seen, legs=((source, destination), (destination, source)))
    survival = math.prod((1 - each.loss) ** each.place.crossings(round_trip) for each in faults if each.loss)
    return survival < (_DROWNS_PROTOCOL if seen.path.result.passed else _DROWNS_ARP)


def _candidates(symptom: State, observations: Sequence[Observation]) -> Iterator[Fault]:
    """Of the places that the observations cannot tell apart, only the plainest is a candidate."""
    by_end = collections.defaultdict(list)
    for seen in observations:
        for end in seen.path.ends:
            by_end[end].append(seen)
    known = set()
    for place in suspects(observations, is_directed=symptom in (State.FILTERED, State.LOSSY)):
        nearby = [seen for end in sorted(place.near) for seen in by_end[end]] if place.near else observations
        crossing = {seen: times for seen in nearby if (times := place.crossings(seen))}
        if not crossing:
            continue
        fault = _gravest_possible(Fault(symptom=symptom, place=place, explains=crossing))
        effect = frozenset(fault.explains.items())
        if any(each.is_bad for each in fault.explains) and effect not in known:
            known.add(effect)
            yield fault


def _gravest_possible(fault: Fault) -> Fault:
    """Limit a fault by the best that passed through its place."""
    crossing = fault.explains
    if fault.symptom is State.LOSSY:
        is_plausible = sum(each.severity > 0 for each in crossing) > 0.8 * len(crossing)
        return _with_rate(fault, list(crossing), []) if is_plausible else replace(fault, explains={})
    if fault.symptom is State.SMALL:
        sizes = {each: each.path.result.largest or 0 for each in crossing}
        limit = max(sizes.values()) - _VLAN_TAG
        at_limit = {each: 1 for each in crossing if each.is_bad and sizes[each] >= limit}
        largest = min((sizes[each] for each in at_limit), default=0)
        is_refuted = any(sizes[each] > largest for each in crossing if not each.is_bad)
        return replace(fault, explains={} if is_refuted else at_limit, largest=largest)
    passing = {each.protocol for each in crossing if not each.is_bad}
    return replace(fault, explains={each: 1 for each in crossing if each.protocol not in passing})


def _smallest(candidates: Sequence[Fault], bad: Sequence[Observation]) -> list[Fault]:
    """Search breadth first: a set that fails on an observation grows by each candidate that explains that one."""
    failed: list[tuple[list[Fault], Observation]] = [([], each) for each in bad[:1]]
    for _ in range(_EXHAUSTIVE):
        grown: list[list[Fault]] = []
        for faults, misfit in failed:
            grown += ([*faults, each] for each in candidates if misfit in each.explains and each not in faults)
        failed = []
        for faults in sorted(grown, key=lambda faults: sum(each.place.cost for each in faults)):
            if wrong := next(_left(bad, faults), None) or _worst_count(_with_rates(faults)):
                failed.append((faults, wrong))
            else:
                return _with_rates(faults)
    return []


def _greedy(candidates: Sequence[Fault], bad: Sequence[Observation]) -> list[Fault]:
    """Take the widest faults first. Pairs could explain anything, so only a few may explain the rest."""
    chosen: list[Fault] = []
    left = set(bad)
    for site in (Site.EVERYWHERE, Site.GATEWAY, Site.PORT, Site.GROUP, Site.WAY_TO_GATEWAY):
        here = [each for each in candidates if each.place.site is site]
        while here := [each for each in here if not left.isdisjoint(each.explains)]:
            chosen.append(max(here, key=lambda each: len(left.intersection(each.explains))))
            left.difference_update(chosen[-1].explains)
    return chosen + _smallest(candidates, list(_left(bad, chosen)))


def _left(bad: Sequence[Observation], faults: Sequence[Fault]) -> Iterator[Observation]:
    return (seen for seen in bad if not any(seen in each.explains for each in faults))


def _without_overlap(filters: Sequence[Fault]) -> list[Fault]:
    """Do not blame a filter for a protocol that the other filters drop anyway."""
    kept: list[Fault] = []
    for index, fault in enumerate(filters):
        own = {each.protocol for each in _left(list(fault.explains), [*kept, *filters[index + 1 :]])}
        if own:
            kept.append(replace(fault, explains={each: 1 for each in fault.explains if each.protocol in own}))
    return kept


def _with_rates(faults: Sequence[Fault]) -> list[Fault]:
    """Estimate each loss rate, the widest fault first, from the counts that the later faults do not affect."""
    if faults[0].symptom is not State.LOSSY:
        return list(faults)
    done: list[Fault] = []
    pending = sorted(faults, key=lambda each: len(each.explains))
    while pending:
        fault = pending.pop()
        counts = list(fault.explains)
        done.append(_with_rate(fault, list(_left(counts, pending)) or counts, done))
    return done


def _with_rate(fault: Fault, counts: Sequence[Observation], others: Sequence[Fault]) -> Fault:
    times = min(fault.explains[each] for each in counts)
    alike = [each for each in counts if fault.explains[each] == times]
    arrived = sum(each.sent * (1 - each.severity) for each in alike)
    expected = sum(each.sent * _survival(each, others) for each in alike)
    return replace(fault, loss=1 - (arrived / expected) ** (1 / times) if arrived < expected else 0)


def _survival(seen: Observation, faults: Sequence[Fault]) -> float:
    return math.prod((1 - each.loss) ** each.explains.get(seen, 0) for each in faults)


def _worst_count(faults: Sequence[Fault]) -> Observation | None:
    """Return None if all counts fit the loss rates, and otherwise the count with the most loss beyond them."""
    excess, fits = {}, True
    for seen in (seen for each in faults for seen in each.explains if seen.sent):
        expected = 1 - _survival(seen, faults)
        excess[seen] = deviation(seen.severity, expected, seen.sent)
        fits &= abs(excess[seen]) < _DEVIATIONS or math.isclose(seen.severity, expected, rel_tol=_RATE_TOLERANCE)
    return None if fits else max(excess, key=excess.__getitem__)
