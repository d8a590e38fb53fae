"""Lists the places in a network at which ``dragoman connectivity`` may blame a fault. No I/O.

The command does not know the switches. So a place is defined by the paths that cross it: all paths of one node stand
for its switch port, and those between two groups of nodes for the link between their switches. ``_inference`` chooses
among the places.

A *path* is one direction from a node to another node or to a gateway. An *observation* says whether a path shows one
symptom; if so it is *bad*, and its ``severity`` says how bad. Its *legs* are the directions that it measured.
"""

import enum
import itertools
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from dragoman_connectivity import _plan
from dragoman_connectivity._evidence import Observation
from dragoman_connectivity._model import Path, grouped

_LEVELS: Final = 3
"""How many thresholds of severity are tried to split the nodes. Two faults make up to four degrees of severity."""
_FEW_PARTS: Final = 6
"""With up to this many groups of nodes, their unions are tried as well."""


class Site(enum.IntEnum):
    """The kinds of place. The number is a cost: of two explanations with equally many faults, the cheaper one wins."""

    GATEWAY = 0
    """A router, or its own switch port."""
    EVERYWHERE = 1
    PORT = 2
    """The switch port of one node."""
    GROUP = 4
    """The link between two groups of nodes."""
    WAY_TO_GATEWAY = 5
    """The link between some of the nodes and a gateway."""
    PAIR = 6
    """The link between two single nodes."""


class Direction(enum.StrEnum):
    """The direction of the affected packets, as seen from the ``near`` ends of a place."""

    BOTH = "both"
    FROM = "from"
    TO = "to"


@dataclass(frozen=True, slots=True)
class Place:
    """A place, as the paths between the ends ``near`` and the ends ``far``. An end is a node or a gateway."""

    site: Site
    near: frozenset[str] | None = None
    """None means any end."""
    far: frozenset[str] | None = None
    """None means any end that is not near."""
    direction: Direction = Direction.BOTH
    family: str | None = None
    """The only IP family that is affected, or None for both."""
    spares_gateways: bool = False
    """Whether paths to gateways are not affected, as with port isolation."""

    @property
    def cost(self) -> int:
        """How special the place is. The cheaper of two explanations is the more plausible."""
        cost = 2 * self.site
        if self.direction is not Direction.BOTH:
            cost += 1
        if self.family:
            cost += 1
        if self.spares_gateways:
            cost += 3
        return cost

    def crossings(self, observation: Observation) -> int:
        """Return how many of an observation's legs lead through here."""
        path = observation.path
        if self.family not in (None, path.family):
            return 0
        if self.spares_gateways and not path.destination:
            return 0
        return sum(1 for sender, receiver in observation.legs if self._is_on(sender, receiver))

    def _is_on(self, sender: str, receiver: str) -> bool:
        if self.direction is not Direction.TO and self._leaves(sender, receiver):
            return True
        return self.direction is not Direction.FROM and self._leaves(receiver, sender)

    def _leaves(self, start: str, end: str) -> bool:
        """Return whether a packet from ``start`` to ``end`` goes from the near side to the far side."""
        if self.near is None:
            return True
        return start in self.near and end not in self.near and (self.far is None or end in self.far)


def suspects(observations: Sequence[Observation], *, is_directed: bool) -> list[Place]:
    """Return the places that may explain a bad observation, the most plausible first.

    ``is_directed`` means that the symptom can affect only one direction, so that such places are added too.
    """
    bad = [observation.path for observation in observations if observation.is_bad]
    places = [Place(Site.EVERYWHERE), *_ports(bad), *_groups(observations)]
    places += [replace(place, spares_gateways=True) for place in places]
    places += _pairs(bad)
    if is_directed:
        places += _in_one_direction(places)
    places += _in_one_family(places)
    places += _gateways(bad)
    return sorted(places, key=lambda place: place.cost)


def _ports(bad: Sequence[Path]) -> list[Place]:
    nodes = {path.source for path in bad} | {path.destination for path in bad if path.destination}
    return [Place(Site.PORT, frozenset([node])) for node in sorted(nodes)]


def _groups(observations: Sequence[Observation]) -> list[Place]:
    return [Place(Site.GROUP, side) for side in dict.fromkeys(_sides(observations))]


def _pairs(bad: Sequence[Path]) -> list[Place]:
    pairs = dict.fromkeys(tuple(sorted(path.ends)) for path in bad if path.destination)
    return [Place(Site.PAIR, frozenset([first]), frozenset([second])) for first, second in pairs]


def _in_one_direction(places: Sequence[Place]) -> list[Place]:
    with_sides = [place for place in places if place.near]
    return [replace(place, direction=way) for place in with_sides for way in (Direction.FROM, Direction.TO)]


def _in_one_family(places: Sequence[Place]) -> list[Place]:
    return [replace(place, family=family) for place in places for family in ("IPv4", "IPv6")]


def _gateways(bad: Sequence[Path]) -> Iterator[Place]:
    """Yield the gateways and the ways to them: first all together, then each alone."""
    to_gateways = [path for path in bad if not path.destination]
    if not to_gateways:
        return
    by_gateway = grouped(to_gateways, lambda path: path.target.address)
    for paths in (to_gateways, *by_gateway.values()):
        addresses = frozenset(path.target.address for path in paths)
        yield Place(Site.GATEWAY, addresses)
        yield Place(Site.WAY_TO_GATEWAY, addresses, frozenset(path.source for path in paths))


def _sides(observations: Sequence[Observation]) -> Iterator[frozenset[str]]:
    """Yield sets of nodes that reach each other better than they reach the rest, as those of one switch may.

    For each IP family and protocol, the pairs of nodes that are no worse than some threshold connect the nodes into
    *parts*. A part, or a union of parts, is one side of a possible fault, and all other nodes are the other side.
    """
    between_nodes = [observation for observation in observations if observation.path.destination]
    nodes = frozenset(name for observation in between_nodes for name in observation.path.ends)
    flows = grouped(between_nodes, lambda observation: (observation.path.family, observation.protocol))
    for of_flow in flows.values():
        pairs = grouped(of_flow, lambda observation: (min(observation.path.ends), max(observation.path.ends)))
        worst = {pair: max(observation.severity for observation in of_pair) for pair, of_pair in pairs.items()}

        for threshold in _thresholds(worst.values()):
            good_pairs = (pair for pair, severity in worst.items() if severity <= threshold)
            parts = _plan.groups(nodes, good_pairs)  # the connected components
            joined = {name for part in parts if len(part) > 1 for name in part}
            for side in _unions(parts):
                # Both sides need nodes that reach each other. Otherwise one side is only a set of nodes with bad ports.
                if joined & side and joined - side:
                    yield from sorted((side, nodes - side), key=len)


def _thresholds(severities: Iterable[float]) -> list[float]:
    """Return the severities that best separate good from bad: those just below the widest gaps, the widest first."""
    gaps = list(itertools.pairwise(sorted(set(severities))))
    gaps.sort(key=lambda gap: gap[1] - gap[0], reverse=True)
    return [below for below, _above in gaps[:_LEVELS]]


def _unions(parts: Sequence[Sequence[str]]) -> Iterator[frozenset[str]]:
    """Yield each part, and, if there are few, also each union of up to half of them."""
    most = len(parts) // 2 if len(parts) <= _FEW_PARTS else 1
    for size in range(1, most + 1):
        for chosen in itertools.combinations(parts, size):
            yield frozenset(itertools.chain(*chosen))
