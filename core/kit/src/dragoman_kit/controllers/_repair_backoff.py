"""Decides when a write to a Kubernetes object may be repeated, if another program keeps undoing it.

Without a pause, the two would *fight* in an endless loop. The caller passes the time, so threads and asyncio can both
use this.
"""

import math
from typing import Final

from dragoman_hookspecs import JsonObject

_PAUSES: Final = (0.0, 0.0, 0.0, 3.0, 9.0, 27.0, 60.0)
"""Seconds from a write to its first repetition, from that to the second, and so on."""
_QUIET_SECONDS: Final = 20.0


class RepairBackoff:
    """Follows the writes to one object. A write is a repair if it has the ``content`` of the one before.

    Times are seconds on any one clock. Not thread-safe.
    """

    def __init__(self) -> None:
        self._content: object = None
        self._repairs = 0
        self._written_at = -math.inf

    def repeats(self, content: object) -> bool:
        """Return whether the last write had this content."""
        return content == self._content

    def delay(self, content: object, now: float) -> float:
        """Return the seconds that a write must wait. New content never waits."""
        return max(0.0, self._written_at + self._pause() - now) if self.repeats(content) else 0.0

    def record(self, content: object, now: float) -> None:
        """Note a write."""
        is_repair = self.repeats(content) and not self.is_over(now)
        self._repairs = self._repairs + 1 if is_repair else 0
        self._content = content
        self._written_at = now

    def is_over(self, now: float) -> bool:
        """Return whether the last write has stayed long enough for the fight to count as over.

        It allows for twice the pause, because a caller's own backoff may delay the next repair that much.
        """
        return now > self._written_at + 2 * self._pause() + _QUIET_SECONDS

    def _pause(self) -> float:
        return _PAUSES[min(self._repairs, len(_PAUSES) - 1)]


def timeless(status: JsonObject) -> JsonObject:
    """Return a status without the times of its conditions, so that a repair has the same content as the first write.

    A condition that somebody has removed is written again with a new time.
    """
    return status | {
        "conditions": [condition | {"lastTransitionTime": ""} for condition in status.get("conditions") or ()]
    }
