"""Computes an AddressPool's status."""

from __future__ import annotations

from collections.abc import Collection

from dragoman_addresses.ipset import IpSet
from dragoman_addresses.spec import Pool, RefusedPool
from dragoman_hookspecs import JsonObject

LARGEST_COUNT = 2**53 - 1
"""Counts are capped at the largest integer that every JSON reader keeps exactly; an IPv6 /64 has more addresses."""
_LOW = 8
"""A pool is low when less than one address in this many is outside all blocks."""


def pool_status(
    body: JsonObject, pool: Pool | RefusedPool, used: Collection[int], blocks: IpSet, now: str
) -> JsonObject:
    """Return the status. A dual-stack pool shows the counts of the family that runs out first."""
    if isinstance(pool, RefusedPool):
        counts = dict.fromkeys(("size", "used", "free", "unclaimed"), 0)
        conditions = [("Ready", False, pool.reason, pool.message)]
    else:
        families = [_counts(usable, used, blocks) for usable in pool.usable.values()]
        counts = min(families, key=lambda each: each["free"])
        low = ("Low", False, "Available", "")
        if not counts["free"]:
            low = ("Low", True, "Exhausted", "every address is in use; add a range")
        elif any(each["unclaimed"] * _LOW < each["size"] for each in families):
            low = ("Low", True, "FewUnclaimed", "most addresses are in blocks, so nodes return free ones at once")
        conditions = [("Ready", True, "Valid", ""), low]
    before = (body.get("status") or {}).get("conditions") or ()
    since = {(each["type"], each["status"]): each["lastTransitionTime"] for each in before}
    return {
        "observedGeneration": body["metadata"].get("generation", 0),
        **{name: min(count, LARGEST_COUNT) for name, count in counts.items()},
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


def _counts(usable: IpSet, used: Collection[int], blocks: IpSet) -> dict[str, int]:
    count = sum(address in usable for address in used)
    return {"size": usable.size, "used": count, "free": usable.size - count, "unclaimed": (usable - blocks).size}
