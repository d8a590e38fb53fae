"""Watches the reservations of the pools in which a link of this node has a role, with one watch for each pool."""

import threading
from collections.abc import Callable

from dragoman_addresses.pool._leases import Leases
from dragoman_addresses.pool._reservations import FIXED, RESERVATIONS, SPEC_KEY, Reservation
from dragoman_addresses.pool.cache import ANY_REFUSAL
from dragoman_hookspecs import Cluster, JsonObject, api_path
from dragoman_kit.controllers import Informer

RETRY_SECONDS = 2.0
"""The longest time until a refused watch or a failed pass is repeated."""
_NOT_OF_REPLICAS = {"spec.owner.ordinal": "", "spec.owner.node": ""}
"""Leaves out the reservations of StatefulSets and DaemonSets, which can be thousands. No selector names the kind."""


class PoolWatches:
    """Calls ``changed`` with the name of a changed reservation for which a link here has a role. Thread-safe."""

    def __init__(self, cluster: Cluster, leases: Leases, changed: Callable[[str], None]) -> None:
        self._cluster = cluster
        self._leases = leases
        self._changed = changed
        self._lock = threading.Lock()
        self._informers: dict[str, Informer[Reservation]] = {}
        """By the name of the pool."""
        self._is_closed = False

    def update(self) -> None:
        """Start and stop watches, after a lease has got or lost a role."""
        with self._lock:
            leases = [] if self._is_closed else self._leases.assigned()
            pools = {lease.assigned.state[SPEC_KEY]["pool"] for lease in leases if lease.is_followed}
            for pool in self._informers.keys() - pools:
                self._informers.pop(pool).stop()
            for pool in pools - self._informers.keys():
                self._informers[pool] = Informer(
                    self._cluster,
                    api_path(RESERVATIONS, fields={"spec.pool": pool} | _NOT_OF_REPLICAS),
                    transform=_if_fixed,
                    on_change=self._reservation_changed,
                    tolerate=ANY_REFUSAL,
                    retry_seconds=RETRY_SECONDS,
                )
                self._informers[pool].start()

    def close(self) -> None:
        """Stop all watches for good."""
        self._is_closed = True
        self.update()

    def _reservation_changed(self, name: str, *_: object) -> None:
        if any(lease.is_followed and lease.reservation == name for lease in self._leases.assigned()):
            self._changed(name)


def _if_fixed(body: JsonObject) -> Reservation | None:
    reservation = Reservation(body)
    return reservation if reservation.owner.kind == FIXED else None
