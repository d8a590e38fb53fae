"""Maintains the record of the workload that had a fixed address last. See ``model._jobs``."""

import time
from functools import partial

from dragoman_addresses.controller._namespace_pods import LISTING_SECONDS, NamespacePods
from dragoman_addresses.controller._watches import PoolRecord, Watches, pool_of
from dragoman_addresses.model import _fixed, _jobs
from dragoman_addresses.model._matching import LAST_USE
from dragoman_addresses.model._reservations import FIXED, Reservation
from dragoman_hookspecs import Cluster, Context
from dragoman_kit.controllers import WorkQueue
from dragoman_kit.pools.fixed import first_match


class FixedUses:
    """The part of the controller that writes a missing record, and removes one whose workload is gone.

    Times count from when this process saw no pod, so a restart makes them longer, never shorter.
    """

    def __init__(
        self, cluster: Cluster, context: Context, watches: Watches, pods: NamespacePods, retention_seconds: float
    ) -> None:
        self._cluster = cluster
        self._watches = watches
        self._pods = pods
        self._retention = retention_seconds
        self._without_pods: dict[str, tuple[str, float]] = {}
        """For each reservation whose workload has no pod: the UID of its last holder, and since when."""
        self.queue = WorkQueue(self._reconcile, context.logger)
        watches.subscribe(watches.reservations, self._reservation_changed)
        watches.subscribe(watches.pools, self._pool_changed)

    def _reservation_changed(self, name: str, old: Reservation | None, new: Reservation | None) -> None:
        if (reservation := new or old) and reservation.owner.kind == FIXED:
            self.queue.add(name)

    def _pool_changed(self, name: str, old: PoolRecord | None, new: PoolRecord | None) -> None:
        for reservation in self._watches.concerned_by_items(name, old, new):
            self.queue.add(reservation)

    def _reconcile(self, name: str) -> None:
        # After a conflict of a write, the watch brings the newer version.
        reservation = self._watches.reservations.get(name)
        if reservation and not reservation.holders and self._has_expired(reservation):
            reservation.with_annotation(LAST_USE, "").write(self._cluster)
        elif reservation is None or reservation.holders:
            self._forget(name)
            # A node that has not stored the addresses yet is about to write again.
            if reservation and reservation.addresses and (corrected := _jobs.corrected(self._cluster, reservation)):
                corrected.write(self._cluster)

    def _has_expired(self, reservation: Reservation) -> bool:
        """Return whether the recorded workload has lost its right to a free address. If not, follow its pods."""
        name, namespace, use = reservation.name, reservation.namespace, _jobs.LastUse.read(reservation)
        pool = pool_of(self._watches.pools.get(reservation.pool))
        if use.workload is None or pool is None or (item := _fixed.item_for(reservation, pool)) is None:
            self._forget(name)
            return False

        pods = self._pods.follow((FixedUses, name), namespace, [use.workload], partial(self.queue.add, name))
        if pods is None:
            self.queue.add(name, after=LISTING_SECONDS)
            return False
        if pods:
            self._without_pods.pop(name, None)
            stateful_set = use.workload.name if use.workload.kind == "StatefulSet" else None
            return not any(first_match(pool.fixed, namespace, dict(pod.labels), stateful_set) is item for pod in pods)

        now = time.monotonic()
        last_holder, since = self._without_pods.get(name, (None, now))
        since = since if last_holder == use.pod_uid else now
        self._without_pods[name] = use.pod_uid, since
        if (remaining := since + self._retention - now) > 0:
            self.queue.add(name, after=remaining)
        return remaining <= 0

    def _forget(self, name: str) -> None:
        self._without_pods.pop(name, None)
        self._pods.unfollow((FixedUses, name))
