"""The leases of a node that have a reservation, or are about to get one. Does no I/O."""

import threading
from collections.abc import Callable, Iterable

from dragoman_addresses.model._reservations import STATE_KEY
from dragoman_addresses.pool.reservations._reservation_rules import Lease
from dragoman_hookspecs import AddressLease, AssignedAddresses

_ENDED_KEPT = 4096
"""How many released leases are remembered."""


class Leases:
    """The leases by their IDs. Thread-safe.

    A lease is entered before it is written into a reservation, and the reconciler calls ``keeps`` only after reading
    the reservation. So it never takes a new holder for an ended one.
    """

    def __init__(self, known: Iterable[AddressLease]) -> None:
        """Start from the leases in the ledger."""
        self._lock = threading.Lock()
        self._assigned: dict[str, Lease] = {}
        self._names: dict[str, str | None] = {}
        """The name of each lease's reservation, also while it is being assigned.

        It is None for a lease that keeps every reservation that names it: one that is being reassigned, or whose
        assignment the previous run began and did not finish.
        """
        self._ended: dict[str, bool] = {}
        """The leases that have left a reservation here, or have ordinary addresses. A restore of etcd can bring them
        back as holders, with their pods. The value is True if no link had the reservation's addresses."""

        for lease in known:
            if lease.assigned is None:
                self._names[lease.id] = None
            elif STATE_KEY in lease.assigned.state:
                self.assign(lease.id, lease.assigned)
                self.settle(lease.id)
            else:
                self._ended[lease.id] = False

    def __contains__(self, lease: str) -> bool:
        return lease in self._names

    def assigned(self) -> list[Lease]:
        """Return the leases that have their addresses."""
        return list(self._assigned.copy().values())

    def get(self, lease: str) -> Lease | None:
        """Return a lease if it has its addresses."""
        return self._assigned.get(lease)

    def reservation_of(self, lease: str) -> str | None:
        """Return the name of the reservation that a lease has or is about to get, if that is known."""
        return self._names.get(lease)

    def keeps(self, lease: str, reservation: str) -> bool:
        """Return whether a lease may stay the holder of a reservation."""
        return self._names.get(lease, "") in (reservation, None)

    def is_unknown(self, lease: str) -> bool:
        """Return whether this agent has neither the lease, nor has released it."""
        return lease not in self._names and lease not in self._ended

    def has_ended_unused(self, lease: str) -> bool:
        """Return whether a lease has left its reservation before any link had the addresses."""
        return self._ended.get(lease, False)

    def begin(self, lease: str, reservation: str | None) -> Lease | None:
        """Enter a lease that is about to be assigned, and return its former state."""
        with self._lock:
            self._names[lease] = reservation
            return self._assigned.pop(lease, None)

    def assign(self, lease: str, assigned: AssignedAddresses, pod_uid: str = "") -> None:
        """Note the addresses that a lease has got. A role makes it followed."""
        new = Lease(id=lease, assigned=assigned, is_followed=assigned.role is not None, pod_uid=pod_uid)
        with self._lock:
            self._assigned[lease] = new

    def settle(self, lease: str) -> None:
        """Let a lease keep only the reservation whose addresses it has, and forget it if there is none."""
        with self._lock:
            if known := self._assigned.get(lease):
                self._names[lease] = known.reservation
            else:
                self._names.pop(lease, None)

    def update(self, seen: Lease, change: Callable[[Lease], Lease]) -> tuple[Lease, Lease] | None:
        """Change a lease and return its old and new state, unless it was released or assigned again since ``seen``."""
        with self._lock:
            old = self._assigned.get(seen.id)
            if old is None or old.assigned is not seen.assigned:
                return None
            new = self._assigned[seen.id] = change(old)
            return old, new

    def note_end(self, lease: str, *, is_unused: bool) -> None:
        """Remember that a lease has left its reservation."""
        with self._lock:
            self._ended[lease] = is_unused
            for oldest in list(self._ended)[:-_ENDED_KEPT]:
                del self._ended[oldest]

    def remove(self, lease: str) -> None:
        """Forget a lease."""
        with self._lock:
            self._assigned.pop(lease, None)
            self._names.pop(lease, None)
