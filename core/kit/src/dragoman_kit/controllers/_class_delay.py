"""Decides when the DeviceClass of a new or edited network is written, so that waiting pods are placed well."""

import math
import time
from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass
from typing import Any, Final

from dragoman_kit.controllers._index import Index

_POLL_SECONDS: Final = 0.1
_CLAIMS_TIMEOUT: Final = 30
"""The most seconds that a class waits for the stale claims to be deleted."""


@dataclass(frozen=True, slots=True)
class _Wait:
    """A network's wait for its classes to get these selectors."""

    began: float
    selectors: object


class ClassDelay[K: Hashable]:
    """Delays the write of a network's class. ``offers`` has the ResourceSlices by the ``entry`` of their devices.

    The scheduler places all waiting pods the moment that a class fits. Two things must have happened by then.

    First, all nodes with the parent link must offer the device, or else the first such node gets every replica. Their
    number is unknown, so the class waits until no further node has come for half of ``grace_seconds``, but in all for
    at most twice ``grace_seconds``.

    Second, any unallocated claims that were created for the network before an edit must be gone. Set
    ``has_stale_claims`` to a function that reports whether there are any.
    """

    def __init__(self, offers: Index[str, Any], grace_seconds: float) -> None:
        self.has_stale_claims: Callable[[K], bool] = lambda _: False
        self._offers = offers
        self._grace_seconds = grace_seconds
        self._waits: dict[K, _Wait] = {}
        self._last_offer: dict[str, float] = {}
        """When a slice with each entry's devices last changed."""
        offers.listeners.append(self._offers_changed)

    def delay(self, key: K, selectors: object, entries: Iterable[str], *, is_edit: bool) -> float:
        """Return the seconds after which to ask again, or 0 if the class may get these selectors, for these entries."""
        now = time.monotonic()
        if key not in self._waits or self._waits[key].selectors != selectors:
            self._waits[key] = _Wait(began=now, selectors=selectors)
            if is_edit:
                return _POLL_SECONDS  # the stale claims are known once the caller has published the new network

        waited = now - self._waits[key].began
        # No node offers the devices yet, or another node has only just begun to.
        last_offer = max((self._last_offer.get(entry, now) for entry in entries), default=-math.inf)
        # Not polled, because thousands of new networks may wait at once, and nothing can end the wait sooner.
        if (left := min(last_offer + self._grace_seconds / 2 - now, 2 * self._grace_seconds - waited)) > 0:
            return left
        if is_edit and waited < _CLAIMS_TIMEOUT and self.has_stale_claims(key):
            return _POLL_SECONDS
        return 0

    def forget(self, key: K) -> None:
        """End the wait of a network that is gone, or whose class has the wanted selectors."""
        self._waits.pop(key, None)

    def _offers_changed(self, entry: str) -> None:
        if self._offers.first(entry):
            self._last_offer[entry] = time.monotonic()
        else:
            self._last_offer.pop(entry, None)
