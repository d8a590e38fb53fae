"""Decides when the class of a new or edited definition may select its devices."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_multus._controller.definitions import Definition
from dragoman_multus._controller.watches import Watches
from dragoman_multus._definition.generated import selected_values
from dragoman_multus._definition.names import tag_name
from dragoman_multus._definition.network import NetworkName

_POLL_SECONDS: Final = 0.1
_CLAIMS_TIMEOUT: Final = 30
"""The most seconds that a class waits for the claims from the old definition to be deleted."""


class Rollout:
    """Delays the write of a definition's class until pods can be placed well.

    The scheduler places all waiting pods the moment that a class fits. Two things must have happened by then.

    First, all nodes with the parent link must offer the device, or else the first such node gets every replica. Their
    number is unknown, so the class waits until no further node has come for half of ``grace_seconds``, but in all for
    at most twice ``grace_seconds``.

    Second, the unallocated claims that were created from the old definition must be gone. ``has_stale_claims`` reports
    whether there are any.
    """

    def __init__(self, watches: Watches, grace_seconds: float) -> None:
        self.has_stale_claims: Callable[[NetworkName], bool] = lambda _: False
        self._watches = watches
        self._grace_seconds = grace_seconds
        self._began: dict[NetworkName, tuple[float, dict[str, object]]] = {}
        """For each waiting definition: when the wait began, and the selectors that it is for."""
        self._last_offer: dict[str, float] = {}
        """When a slice with each entry's devices last changed."""
        watches.offers.listeners.append(self._offers_changed)

    def delay(self, name: NetworkName, definition: Definition | None) -> float:
        """Return the seconds after which to ask again, or 0 if the class may be written."""
        network, forms = (definition.network, definition.forms) if definition else (None, ())
        stored = _selectors(self._watches.generated["DeviceClass"].get(name))
        # There is no delay if the stored class has the selectors of either form (see ``forms``). A move to the shared
        # device has waited for the nodes already, and does not change the claims.
        form_selectors = [_selectors(body for body in form.objects if body["kind"] == "DeviceClass") for form in forms]
        if network is None or any(selectors.items() <= stored.items() for selectors in form_selectors):
            self._began.pop(name, None)
            return 0

        now, wanted = time.monotonic(), form_selectors[0]
        if name not in self._began or self._began[name][1] != wanted:
            self._began[name] = now, wanted
            if stored:
                return _POLL_SECONDS  # the stale claims are known once the caller has published the new network

        waited = now - self._began[name][0]
        tag = tag_name(network.node_label) if network.node_label else None
        entries = filter(None, (network.link.attributes.get("entry"), tag))
        is_spreading = any(now - self._last_offer.get(entry, now) < self._grace_seconds / 2 for entry in entries)
        if is_spreading and waited < 2 * self._grace_seconds:
            return _POLL_SECONDS
        return _POLL_SECONDS if stored and waited < _CLAIMS_TIMEOUT and self.has_stale_claims(name) else 0

    def _offers_changed(self, entry: str) -> None:
        if self._watches.offers.first(entry):
            self._last_offer[entry] = time.monotonic()
        else:
            self._last_offer.pop(entry, None)


def _selectors(classes: Iterable[JsonObject]) -> dict[str, object]:
    return {body["metadata"]["name"]: selected_values(body) for body in classes}
