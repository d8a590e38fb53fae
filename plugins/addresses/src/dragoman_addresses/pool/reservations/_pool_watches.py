"""Watches the reservations of the pools in which a link of this node has a role, with one watch for each pool.

The watches also show each link whom to ask on the wire, or that it is to repeat its announcements.
"""

import threading
from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from typing import NamedTuple

from dragoman_addresses.model import _failover
from dragoman_addresses.model._reservations import FIXED, RESERVATIONS, SPEC_KEY, Holder, Reservation
from dragoman_addresses.model.spec import ANY_REFUSAL
from dragoman_addresses.pool.reservations._leases import Leases
from dragoman_addresses.pool.reservations._reservation_rules import TAKEN_OVER_BY, Lease
from dragoman_hookspecs import AddressHolder, Cluster, JsonObject, api_path
from dragoman_kit.controllers import Informer
from dragoman_kit.generated import annotation
from dragoman_kit.json_access import text_at

RETRY_SECONDS = 2.0
"""The longest time until a refused watch or a failed pass is repeated."""
_NOT_OF_REPLICAS = {"spec.owner.ordinal": "", "spec.owner.node": ""}
"""Leaves out the reservations of StatefulSets and DaemonSets, which can be thousands. No selector names the kind."""


class Watched(NamedTuple):
    """What a node keeps of a fixed address's reservation."""

    version: str
    """Its resourceVersion, so that any change shows."""
    holder: Holder | None
    mac: str
    nonce: str
    failover_seconds: int
    askers: tuple[str, ...]
    taken_over_by: str

    @classmethod
    def of(cls, body: JsonObject) -> Watched | None:
        """Decode a reservation. Returns None for one of another kind."""
        reservation = Reservation(body)
        if reservation.owner.kind != FIXED:
            return None
        return cls(
            version=text_at(body, "metadata", "resourceVersion"),
            holder=next(iter(reservation.holders), None),
            mac=reservation.mac,
            nonce=text_at(body, "spec", "nonce"),
            failover_seconds=_failover.seconds(reservation),
            askers=_failover.askers(reservation),
            taken_over_by=annotation(body, TAKEN_OVER_BY),
        )


def holders_on_wire(leases: Iterable[Lease], of_pool: Mapping[str, Watched]) -> dict[str, AddressHolder]:
    """Return the holder for each lease that is to ask it, or that has taken over. ``of_pool`` is by name.

    If node a holds four addresses for each of which two standbys ask, each standby has a share of 1/8
    in the questions to that node.
    """
    asked = Counter(each.holder.node for each in of_pool.values() if each.holder for _ in each.askers)
    holders = {}
    for lease in leases:
        watched = of_pool.get(lease.reservation)
        if watched is None or watched.holder is None or not watched.failover_seconds:
            continue
        is_holder = watched.holder.lease == lease.id
        took_over = is_holder and watched.taken_over_by == lease.id
        if took_over or (not is_holder and lease.pod_uid in watched.askers):
            holders[lease.id] = AddressHolder(
                node=watched.holder.node,
                mac=watched.mac,
                nonce=watched.nonce,
                failover_seconds=watched.failover_seconds,
                share=1 / max(asked[watched.holder.node], 1),
                took_over=took_over,
            )
    return holders


class PoolWatches:
    """Calls ``changed`` with the name of each reservation that changes in those pools. Thread-safe."""

    def __init__(
        self,
        cluster: Cluster,
        leases: Leases,
        changed: Callable[[str], None],
        holder_changed: Callable[[str, AddressHolder | None], None],
    ) -> None:
        self._cluster = cluster
        self._leases = leases
        self._changed = changed
        self._holder_changed = holder_changed
        self._lock = threading.Lock()
        self._informers: dict[str, Informer[Watched]] = {}
        """By the name of the pool."""
        self._reported: dict[str, AddressHolder] = {}
        """By the ID of the lease."""
        self._is_closed = False

    def update(self) -> None:
        """Start and stop watches, after a lease has got or lost a role."""
        with self._lock:
            pools = set(map(_pool_of, self._followed()))
            for pool in self._informers.keys() - pools:
                self._informers.pop(pool).stop()
            for pool in pools - self._informers.keys():
                self._informers[pool] = Informer(
                    self._cluster,
                    api_path(RESERVATIONS, fields={"spec.pool": pool} | _NOT_OF_REPLICAS),
                    transform=Watched.of,
                    on_change=lambda name, *_: self._changed(name),
                    tolerate=ANY_REFUSAL,
                    retry_seconds=RETRY_SECONDS,
                )
                self._informers[pool].start()

    def report_holders(self) -> None:
        """Pass each holder that has changed to the agent. It makes no request."""
        with self._lock:
            leases = self._followed()
            holders: dict[str, AddressHolder] = {}
            for pool, informer in self._informers.items():
                holders |= holders_on_wire((each for each in leases if _pool_of(each) == pool), informer.snapshot())
            for lease in self._reported.keys() | holders.keys():
                if holders.get(lease) != self._reported.get(lease):
                    self._holder_changed(lease, holders.get(lease))
            self._reported = holders

    def close(self) -> None:
        """Stop all watches for good, and withdraw the holders, which the next provider object does not know of."""
        self._is_closed = True
        self.update()
        self.report_holders()

    def _followed(self) -> list[Lease]:
        return [] if self._is_closed else [lease for lease in self._leases.assigned() if lease.is_followed]


def _pool_of(lease: Lease) -> str:
    return str(lease.assigned.state[SPEC_KEY]["pool"])
