"""Decides when a Network gets the condition ``Stalled``, with which Helm and Flux stop waiting for it, and fail.

An invalid spec gets it at once. Other refusals must last a while first, because the rest of the same rollout may end
them: a renamed Network overlaps the old one until that is deleted. A Network that waits for nodes never gets it.
"""

import time
from collections.abc import Callable
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_kit.json_access import objects_at
from dragoman_network._state._status import STALLED

_INVALID: Final = "InvalidSpec"
_CONFLICTS: Final = ("NameTaken", "Refused", "AddressesRefused")


class Stalls:
    """Remembers since when each Network is refused. ``retry(name, seconds)`` queues a Network again."""

    def __init__(self, delay_seconds: float, retry: Callable[[str, float], None]) -> None:
        self._delay_seconds = delay_seconds
        self._retry = retry
        self._deadlines: dict[str, tuple[object, float]] = {}
        """By Network: the refused version, and when it stalls."""

    def is_stalled(self, body: JsonObject, reason: str) -> bool:
        """Return whether a Network is stalled, given the present reason of its condition ``Ready``."""
        metadata = body["metadata"]
        name, generation = metadata["name"], metadata.get("generation", 0)
        if reason not in _CONFLICTS:
            self.forget(name)
            return reason == _INVALID
        # A restart of the controller must not lift the condition.
        shown = [(each["type"], each.get("observedGeneration")) for each in objects_at(body, "status", "conditions")]
        if (STALLED, generation) in shown:
            return True

        now, version = time.monotonic(), (metadata.get("uid"), generation)
        if name not in self._deadlines or self._deadlines[name][0] != version:
            self._deadlines[name] = version, now + self._delay_seconds
        remaining = self._deadlines[name][1] - now
        if remaining > 0:
            self._retry(name, remaining)
        return remaining <= 0

    def forget(self, name: str) -> None:
        """Drop a Network that is deleted, or no longer refused."""
        self._deadlines.pop(name, None)
