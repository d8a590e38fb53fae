"""Builds an AddressPool's ``status``: its counts of addresses, and conditions such as Ready and Low. Does no I/O.

An address is *reserved* if a node, or a claim with another source of addresses, already uses it.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import asdict, dataclass
from typing import NamedTuple

from dragoman_addresses.model.spec import Pool, RefusedPool
from dragoman_hookspecs import JsonObject, Problem
from dragoman_kit.annotations import PoolAnnotations
from dragoman_kit.json_access import objects_at
from dragoman_kit.pools import ipset
from dragoman_kit.pools.ipset import IpSet

LARGEST_COUNT = 2**53 - 1
"""Counts are capped at the largest integer that every JSON reader keeps exactly; an IPv6 /64 has more addresses."""
_MORE_ADDRESSES = "extend a range within its subnet, or widen the subnet and recreate the running pods"
_LOW = 8
"""A pool is low when less than one address in this many is outside all blocks."""
MAX_RESERVED = 4096
"""The CRD's limit for ``status.reserved``."""
_MAX_LINKS = 256
"""The CRD's limit for ``status.links``."""


class _Condition(NamedTuple):
    type: str
    status: bool
    reason: str
    message: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Counts:
    """The counts of one IP family of a pool."""

    size: int = 0
    """The addresses that the pool can assign."""
    used: int = 0
    """Those that claims hold."""
    free: int = 0
    """Those that are not used, reserved, kept as stable addresses, or assigned by another program."""
    unclaimed: int = 0
    """Those that are in no block, and not reserved."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Occupancy:
    """Which addresses are taken, and how."""

    used: IpSet
    """Those that claims hold."""
    blocks: IpSet
    """Those that are in a block."""
    kept: IpSet
    """The stable addresses, which are kept for pods that may be recreated."""

    def counts(self, pool: Pool, reserved: IpSet, foreign: Sequence[range] = ()) -> dict[int, Counts]:
        """Count by IP family. ``foreign`` are the addresses that another program has assigned.

        Those are not free, but they count as unclaimed unless a block covers them.
        """
        counts = {}
        for family, usable in pool.usable.items():
            used = usable & self.used
            skipped = (usable & reserved).intervals
            kept = usable & self.kept
            theirs = usable & IpSet(foreign)
            taken = IpSet((*used.intervals, *kept.intervals, *theirs.intervals, *skipped))
            claimed = IpSet((*(usable & self.blocks).intervals, *skipped))
            size = usable.size
            counts[family] = Counts(size=size, used=used.size, free=size - taken.size, unclaimed=size - claimed.size)
        return counts


def is_low(families: Iterable[Counts]) -> bool:
    """Return whether nodes should return their free addresses at once."""
    return any(not counts.free or counts.unclaimed * _LOW < counts.size for counts in families)


def unlisted(body: JsonObject, reserved: Sequence[int]) -> Problem | None:
    """Return a problem if the status of the AddressPool ``body`` has no room for all reserved addresses."""
    if not (rest := reserved[MAX_RESERVED:]):
        return None

    name = body["metadata"]["name"]
    if PoolAnnotations(body).network:
        title, where = f"network {name}", "the Network"
    else:
        title, where = f"AddressPool {name}", "the pool, or in the definition that it comes from"
    return Problem(
        reason="TooManyReservedAddresses",
        message=f"nodes and other sources use {len(reserved):,} addresses of {title}, but its status holds "
        f"only {MAX_RESERVED:,}, so those from {ipset.ip(rest[0])} to {ipset.ip(rest[-1])} could be assigned to pods",
        advice=f"exclude the ranges of nodes and static addresses in {where}",
    )


def pool_status(
    body: JsonObject,
    pool: RefusedPool | Collection[Counts],
    reserved: Sequence[int],
    now: str,
    other_gateways: Iterable[int] = (),
    refusal: RefusedPool | None = None,
) -> JsonObject:
    """Return the status for the AddressPool ``body``.

    ``pool`` is why it is refused, or else its counts for each IP family. A dual-stack pool shows the counts of the
    family that runs out first. ``other_gateways`` are the gateways of other pools in its ranges, which nodes must skip.
    ``refusal`` is why a pool that is counted, because prepared claims can still use it, serves no new claim.
    """
    is_refused = isinstance(pool, RefusedPool)
    if isinstance(pool, RefusedPool):
        counts = Counts()
        conditions = _readiness(pool)
    else:
        counts = min(pool, key=lambda family: family.free)
        conditions = [*_readiness(refusal), _low_condition(pool)]
        if problem := unlisted(body, reserved):
            message = f"{problem.message}; {problem.advice}"
            conditions.append(_Condition(problem.reason, status=True, reason=problem.reason, message=message))

    status: JsonObject = {"observedGeneration": body["metadata"].get("generation", 0)}
    status |= {name: min(count, LARGEST_COUNT) for name, count in asdict(counts).items()}
    if not is_refused and body["spec"].get("network"):
        status["network"] = body["spec"]["network"]
    if reserved:
        status["reserved"] = [str(ipset.ip(address)) for address in reserved[:MAX_RESERVED]]
    # Written even if it is empty, because nodes take it as the sign that the pool was compared with the others.
    # A retired pool can return with the same generation, and must then be compared with the pool that replaced it.
    if not is_refused and not PoolAnnotations(body).is_retired:
        status["otherGateways"] = [str(ipset.ip(address)) for address in other_gateways]
    status["conditions"] = _with_transition_times(conditions, body, now)
    return status


def links_status(body: JsonObject, links: Collection[tuple[str, int]]) -> JsonObject:
    """Return the field ``links`` of a pool's status. A pool without pods keeps it, because its wire has not moved."""
    listed = [{"parent": parent, "vlan": vlan} for parent, vlan in sorted(links)] or objects_at(body, "status", "links")
    # A part of the list would suggest that the other links lead elsewhere.
    return {"links": listed} if 0 < len(listed) <= _MAX_LINKS else {}


def _readiness(refusal: RefusedPool | None) -> list[_Condition]:
    if refusal is None:
        return [_Condition("Ready", status=True, reason="Valid")]
    # With Ready=False alone, Helm and Flux would wait until their timeout. Stalled tells them that it has failed.
    return [
        _Condition("Ready", status=False, reason=refusal.reason, message=refusal.message),
        _Condition("Stalled", status=True, reason=refusal.reason, message=refusal.message),
    ]


def _low_condition(families: Collection[Counts]) -> _Condition:
    if any(not counts.free for counts in families):
        return _Condition("Low", status=True, reason="Exhausted", message=f"every address is in use; {_MORE_ADDRESSES}")
    if is_low(families):
        message = "most addresses are in blocks, so nodes return free ones at once"
        return _Condition("Low", status=True, reason="FewUnclaimed", message=message)
    return _Condition("Low", status=False, reason="Available")


def _with_transition_times(conditions: Iterable[_Condition], body: JsonObject, now: str) -> list[JsonObject]:
    """Return the conditions as JSON. Each keeps the time that it has in ``body`` while its status stays the same."""
    before = (body.get("status") or {}).get("conditions") or ()
    since = {(condition["type"], condition["status"]): condition["lastTransitionTime"] for condition in before}
    return [
        {
            "type": condition.type,
            "status": str(condition.status),
            "reason": condition.reason,
            "message": condition.message,
            "lastTransitionTime": since.get((condition.type, str(condition.status)), now),
        }
        for condition in conditions
    ]
