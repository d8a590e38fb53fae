"""Remembers when each condition in a claim's device status last changed.

``lastTransitionTime`` must not move while the condition's status stays the same.

Server-side apply sends conditions whole and reads nothing, so the times are kept here. They come from the read at
prepare, from own writes, and after a restart from one read before the first write of a claim.
"""

from collections import OrderedDict
from collections.abc import Iterable, Mapping
from typing import Any

_CLAIMS = 1024
"""Size of the LRU cache. An evicted claim costs one read at its next write."""

type EntryKey = tuple[str, str, str, str]
"""Driver, pool, device and share id ("" for none)."""


def entry_key(entry: Mapping[str, Any]) -> EntryKey:
    """Return the map key of an entry of ``status.devices``."""
    driver, pool, device, share = (str(entry.get(name) or "") for name in ("driver", "pool", "device", "shareID"))
    return driver, pool, device, share


class TransitionTimes:
    """An LRU cache: by claim UID, the status and transition time of each condition of each entry."""

    def __init__(self) -> None:
        self._claims: OrderedDict[str, dict[tuple[EntryKey, str], tuple[str, str]]] = OrderedDict()
        """By claim UID, and then by (entry, condition type): the condition's (status, lastTransitionTime)."""

    def knows(self, uid: str) -> bool:
        """Return whether the claim is cached, even with no entries."""
        return uid in self._claims

    def learn(self, uid: str, entries: Iterable[Mapping[str, Any]]) -> None:
        """Remember the conditions of a claim's entries, as the API has them."""
        conditions = {}
        for entry in entries:
            for condition in entry.get("conditions") or ():
                since = str(condition.get("lastTransitionTime") or "")
                conditions[entry_key(entry), str(condition.get("type"))] = str(condition.get("status")), since

        self._claims[uid] = conditions
        self._claims.move_to_end(uid)
        if len(self._claims) > _CLAIMS:
            self._claims.popitem(last=False)

    def time_of(self, uid: str, entry: EntryKey, kind: str, status: str, now: str) -> str:
        """Return the time since which the condition of type ``kind`` has this status, or ``now`` if that is new."""
        known = self._claims.get(uid, {}).get((entry, kind))
        if known is None:
            return now
        known_status, since = known
        return since if known_status == status and since else now

    def forget(self, uid: str) -> None:
        """Forget a claim."""
        self._claims.pop(uid, None)
