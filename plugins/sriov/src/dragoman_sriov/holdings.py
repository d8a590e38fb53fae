"""The VFs that claims hold, as the scan, the provisioning and the hooks see them from their threads."""

from __future__ import annotations

import threading
from collections.abc import Iterable
from dataclasses import dataclass

from dragoman_hookspecs import Allocation, Prepared
from dragoman_sriov.plan import Plan


@dataclass(frozen=True, slots=True)
class Holding:
    """A held VF. ``prepared`` is None while it is being set up or freed."""

    allocation: Allocation
    plan: Plan
    prepared: Prepared | None = None


class Holdings:
    """A thread-safe copy of this manager's part of the ledger."""

    def __init__(self) -> None:
        self._by_address: dict[str, Holding] = {}
        self._locks: dict[str, threading.Lock] = {}

    def lock(self, pf: str) -> threading.Lock:
        """Return the lock that keeps claims off the PF at this address while its VF count changes."""
        return self._locks.setdefault(pf, threading.Lock())

    def reset(self, holdings: Iterable[Holding]) -> None:
        """Replace all holdings: another agent may have served the node meanwhile."""
        self._by_address = {holding.plan.address: holding for holding in holdings}

    def put(self, holding: Holding) -> None:
        """Add or update a holding; waits while the PF's VF count changes."""
        with self.lock(holding.plan.pf):
            self._by_address[holding.plan.address] = holding

    def remove(self, address: str) -> None:
        """Forget a VF that was freed."""
        self._by_address.pop(address, None)

    def snapshot(self) -> dict[str, Holding]:
        """Return the holdings by VF address."""
        return self._by_address.copy()
