"""Decides when the DeviceClass of a new or edited Multus definition is written, so that it selects its devices.

A class selects devices by their attribute ``entry``, the name of the item in the agents' settings that offers them.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Final

from dragoman_hookspecs import JsonObject
from dragoman_multus._controller.definitions import Definition
from dragoman_multus._controller.watches import Watches
from dragoman_multus._definition.generated import selected_values
from dragoman_multus._definition.names import tag_name
from dragoman_multus._definition.network import Network, NetworkName

_POLL_SECONDS: Final = 0.1
_CLAIMS_TIMEOUT: Final = 30
"""The most seconds that a class waits for the claims from the old definition to be deleted."""


@dataclass(frozen=True, slots=True)
class _Wait:
    """A definition's wait for its classes to get these selectors."""

    began: float
    selectors: dict[str, object]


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
        self._waits: dict[NetworkName, _Wait] = {}
        self._last_offer: dict[str, float] = {}
        """When a slice with each entry's devices last changed."""
        watches.offers.listeners.append(self._offers_changed)

    def delay(self, name: NetworkName, definition: Definition | None) -> float:
        """Return the seconds after which to ask again, or 0 if the class may be written."""
        stored = _selectors(self._watches.generated["DeviceClass"].get(name))
        if definition is None or definition.network is None or _is_in_force(definition, stored):
            self._waits.pop(name, None)
            return 0

        now = time.monotonic()
        wanted = _selectors(_classes(definition))
        if name not in self._waits or self._waits[name].selectors != wanted:
            self._waits[name] = _Wait(began=now, selectors=wanted)
            if stored:
                return _POLL_SECONDS  # the stale claims are known once the caller has published the new network

        waited = now - self._waits[name].began
        if self._is_spreading(definition.network, now) and waited < 2 * self._grace_seconds:
            return _POLL_SECONDS
        if stored and waited < _CLAIMS_TIMEOUT and self.has_stale_claims(name):
            return _POLL_SECONDS
        return 0

    def _is_spreading(self, network: Network, now: float) -> bool:
        """Return whether no node offers the network's devices yet, or another node has only just begun to."""
        # A network with a node selector also needs its node tag, a placeholder device of the selected nodes.
        tag = tag_name(network.node_label) if network.node_label else None
        entries = filter(None, (network.link.attributes.get("entry"), tag))
        return any(now - self._last_offer.get(entry, now) < self._grace_seconds / 2 for entry in entries)

    def _offers_changed(self, entry: str) -> None:
        if self._watches.offers.first(entry):
            self._last_offer[entry] = time.monotonic()
        else:
            self._last_offer.pop(entry, None)


def _is_in_force(definition: Definition, stored: dict[str, object]) -> bool:
    """Return whether the stored classes already have the selectors of one of the definition's forms.

    A definition on a VLAN has two forms: with a device of its own, or with the one that a trunk's VLANs share. A move
    between them has waited for the nodes already, and does not change the claims.
    """
    return any(_selectors(_classes(form)).items() <= stored.items() for form in definition.forms)


def _selectors(classes: Iterable[JsonObject]) -> dict[str, object]:
    """Return, for each DeviceClass, the attribute values that it selects."""
    return {body["metadata"]["name"]: selected_values(body) for body in classes}


def _classes(definition: Definition) -> list[JsonObject]:
    return [body for body in definition.objects if body["kind"] == "DeviceClass"]
