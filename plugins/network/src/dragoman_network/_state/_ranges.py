"""Decides whether a Network may have its ranges: those in force win, and written ones without a conflict all apply.

Say that ``a`` and ``b`` are edited to swap their ranges. Each overlaps what the other has in force. But the other is
about to move, and the two written versions do not overlap, so they form a *group* that applies together. If only ``a``
is edited, ``b`` stays where it is, and ``a`` is refused.
"""

import functools
import itertools
import json
import threading
from collections.abc import Callable, Mapping
from typing import NamedTuple

from dragoman_hookspecs import InvalidConfig, JsonObject
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.controllers import Index
from dragoman_kit.json_access import objects_at
from dragoman_kit.pools import overlap
from dragoman_kit.pools.ipset import IpSet
from dragoman_kit.pools.overlap import Footprint
from dragoman_kit.pools.spec import ValidSpec, read_spec
from dragoman_network._state._spans import SpanIndex
from dragoman_network._translation._rivals import Assignment

type Wishes = Mapping[str, Footprint | None]
"""The addresses that Networks ask for, by their names. None for one that has no ranges any more."""


class PoolInUse(NamedTuple):
    """A stored AddressPool of any origin."""

    footprint: Footprint
    is_refused: bool
    """Whether the address controller has refused it for an overlap with an older one."""
    assignment: Assignment | None = None
    """Set for the pool of a Network."""

    @classmethod
    def of(cls, body: JsonObject) -> PoolInUse | None:
        """Read a pool. Returns None for an invalid one."""
        if (valid := _valid_spec(json.dumps(body.get("spec")))) is None:
            return None
        name, annotations = body["metadata"]["name"], PoolAnnotations(body)
        footprint = valid.footprint(name, of_network=bool(annotations.network), retired=annotations.is_retired)
        is_judged = (body.get("status") or {}).get("observedGeneration") == body["metadata"].get("generation")
        reasons = [condition.get("reason") for condition in objects_at(body, "status", "conditions")]
        assignment = Assignment.of(footprint, body)
        return cls(footprint, is_refused=is_judged and "Overlap" in reasons, assignment=assignment)


def usable_addresses(pool: JsonObject) -> IpSet:
    """Return the addresses that a pool may draw, without the name of its network. An invalid pool has none."""
    valid = _valid_spec(json.dumps(pool.get("spec")))
    subnets = valid.subnets if valid else ()
    return IpSet(interval for subnet in subnets for interval in subnet.usable.intervals).on_network("")


@functools.lru_cache(maxsize=1024)
def _valid_spec(spec_json: str) -> ValidSpec | None:
    """Parse a pool's spec. It is cached, because a pool's status changes with every pod."""
    try:
        return read_spec(json.loads(spec_json))
    except InvalidConfig:
        return None


class Overlap(Exception):
    """The ranges of a Network overlap others that stay in force."""


class Ranges:
    """The addresses that are in force. Thread-safe.

    ``pools`` has all stored pools by name, and is still empty. ``wish(name)`` returns what the Network of that name
    asks for, and raises ``LookupError`` if its written version cannot apply.
    """

    def __init__(self, pools: Index[str, PoolInUse], wish: Callable[[str], Footprint | None]) -> None:
        self._pools = pools
        self._wish = wish
        self._lock = threading.Lock()
        self._stored = SpanIndex()
        self._held = SpanIndex()
        """What this controller has granted. The cache of pools lags behind, and lacks a pool that somebody deleted."""
        pools.listeners.append(self._pool_changed)

    def group(self, name: str, wanted: Footprint | None) -> Wishes:
        """Return a Network, and those that must give up addresses for it. Raises ``Overlap``."""
        if wanted is None or self._in_force(name) == wanted:
            return {name: wanted}

        members: dict[str, Footprint | None] = {name: wanted}
        refusals = []
        unchecked = [wanted]
        while unchecked:
            footprint = unchecked.pop()
            nearby = sorted(self._stored.near(footprint) | self._held.near(footprint))
            for other in filter(None, map(self._in_force, nearby)):
                if other.name in members or not (refusal := overlap.refusal(footprint, other)):
                    continue
                # A refused pool counts too, since it serves once its rival is gone. But not for that rival itself.
                own, pool = self._in_force(footprint.name), self._pools.first(other.name)
                if own and pool and pool.is_refused and overlap.refusal(own, other):
                    continue
                refusals.append(refusal)
                try:
                    members[other.name] = wish = self._wish(other.name)
                except LookupError:
                    raise Overlap(refusal if footprint is wanted else refusals[0]) from None
                if wish and (lasting := overlap.refusal(wanted, wish)):
                    raise Overlap(lasting)
                unchecked += filter(None, [wish])

        if any(overlap.refusal(*pair) for pair in itertools.combinations(filter(None, members.values()), 2)):
            raise Overlap(refusals[0])
        return members

    def take(self, name: str, members: Wishes) -> Wishes | None:
        """Grant a group its addresses, and return what they held before. None if the group is no longer the same."""
        with self._lock:
            if self.group(name, members[name]) != members:
                return None
            before = {member: self._held.get(member) for member in members}
            self.hold(members)
        return before

    def hold(self, footprints: Wishes) -> None:
        """Record what Networks have in force."""
        for name, footprint in footprints.items():
            self._held.set(name, footprint)

    def _in_force(self, name: str) -> Footprint | None:
        return self._held.get(name) or self._stored.get(name)

    def _pool_changed(self, name: str) -> None:
        pool = self._pools.first(name)
        self._stored.set(name, pool.footprint if pool else None)
