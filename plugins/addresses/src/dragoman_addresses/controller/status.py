"""Builds an AddressPool's ``status``: its counts of addresses, and conditions such as Ready and Low. Does no I/O.

A *block* is a small part of the pool that one node has claimed. An address is *reserved* if a node, or a claim with
another source of addresses, already uses it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import asdict, dataclass

from dragoman_addresses import ipset
from dragoman_addresses.ipset import IpSet
from dragoman_addresses.spec import Pool, RefusedPool
from dragoman_hookspecs import JsonObject, Problem

LARGEST_COUNT = 2**53 - 1
"""Counts are capped at the largest integer that every JSON reader keeps exactly; an IPv6 /64 has more addresses."""
_MORE_ADDRESSES = "extend a range within its subnet, or widen the subnet and recreate the running pods"
_LOW = 8
"""A pool is low when less than one address in this many is outside all blocks."""
MAX_RESERVED = 4096
"""The CRD's limit for ``status.reserved``."""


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
    """The addresses of all networks that claims hold, that blocks cover, and that are kept for stable owners."""

    used: IpSet
    blocks: IpSet
    kept: IpSet
    """The stable addresses, which reservations keep for pods that may be recreated."""

    def counts(self, pool: Pool, reserved: IpSet, foreign: Sequence[range] = ()) -> dict[int, Counts]:
        """Count by IP family. ``foreign`` are the addresses that another program has assigned.

        Those are not free, but they count as unclaimed unless a block covers them.
        """
        counts = {}
        for family, usable in pool.usable.items():
            used, skipped = usable & self.used, (usable & reserved).intervals
            kept, theirs = usable & self.kept, usable & IpSet(foreign)
            taken = IpSet((*used.intervals, *kept.intervals, *theirs.intervals, *skipped))
            claimed = IpSet((*(usable & self.blocks).intervals, *skipped))
            size = usable.size
            counts[family] = Counts(size=size, used=used.size, free=size - taken.size, unclaimed=size - claimed.size)
        return counts


def is_low(families: Iterable[Counts]) -> bool:
    """Return whether nodes should return their free addresses at once."""
    return any(not counts.free or counts.unclaimed * _LOW < counts.size for counts in families)


def unlisted(name: str, reserved: Sequence[int]) -> Problem | None:
    """Return a problem if the status has no room for all reserved addresses."""
    if not (rest := reserved[MAX_RESERVED:]):
        return None
    return Problem(
        reason="TooManyReservedAddresses",
        message=f"nodes and other sources use {len(reserved):,} addresses of AddressPool {name}, but its status holds "
        f"only {MAX_RESERVED:,}, so those from {ipset.ip(rest[0])} to {ipset.ip(rest[-1])} could be assigned to pods",
        advice="exclude the ranges of nodes and static addresses in the pool, or in the definition that it comes from",
    )


def pool_status(
    body: JsonObject,
    pool: RefusedPool | Collection[Counts],
    reserved: Sequence[int],
    now: str,
    other_gateways: Iterable[int] = (),
) -> JsonObject:
    """Return the status for the AddressPool ``body``.

    ``pool`` is why it is refused, or else its counts for each IP family. A dual-stack pool shows the counts of the
    family that runs out first.
    """
    # Each condition is its type, status, reason and message.
    if isinstance(pool, RefusedPool):
        counts = Counts()
        # With Ready=False alone, Helm and Flux would wait until their timeout. Stalled tells them that it has failed.
        conditions = [("Ready", False, pool.reason, pool.message), ("Stalled", True, pool.reason, pool.message)]
    else:
        counts = min(pool, key=lambda family: family.free)
        low = ("Low", False, "Available", "")
        if not counts.free:
            low = ("Low", True, "Exhausted", f"every address is in use; {_MORE_ADDRESSES}")
        elif is_low(pool):
            low = ("Low", True, "FewUnclaimed", "most addresses are in blocks, so nodes return free ones at once")
        conditions = [("Ready", True, "Valid", ""), low]
        if problem := unlisted(body["metadata"]["name"], reserved):
            conditions.append((problem.reason, True, problem.reason, f"{problem.message}; {problem.advice}"))

    network = "" if isinstance(pool, RefusedPool) else body["spec"].get("network")
    gateways = [str(ipset.ip(address)) for address in other_gateways]
    before = (body.get("status") or {}).get("conditions") or ()
    # A condition keeps its time of transition as long as its status stays the same.
    since = {(condition["type"], condition["status"]): condition["lastTransitionTime"] for condition in before}
    return {
        "observedGeneration": body["metadata"].get("generation", 0),
        **{name: min(count, LARGEST_COUNT) for name, count in asdict(counts).items()},
        **({"network": network} if network else {}),
        **({"reserved": [str(ipset.ip(address)) for address in reserved[:MAX_RESERVED]]} if reserved else {}),
        # Written even if it is empty, because nodes take it as the sign that the pool was compared with the others.
        **({} if isinstance(pool, RefusedPool) else {"otherGateways": gateways}),
        "conditions": [
            {
                "type": type_,
                "status": str(status),
                "reason": reason,
                "message": message,
                "lastTransitionTime": since.get((type_, str(status)), now),
            }
            for type_, status, reason, message in conditions
        ],
    }
