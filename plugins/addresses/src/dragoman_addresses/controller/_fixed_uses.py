"""Maintains the record of the workload that had a fixed address last. See ``pool._jobs``."""

import time

from dragoman_addresses._pod import Pod
from dragoman_addresses.controller._watches import Watches, pool_of
from dragoman_addresses.pool import _fixed, _jobs
from dragoman_addresses.pool._matching import LAST_USE
from dragoman_addresses.pool._pods import list_pods
from dragoman_addresses.pool._reservations import FIXED, Reservation
from dragoman_addresses.pool._workloads import workload_of
from dragoman_hookspecs import Cluster, Context, api_path
from dragoman_kit.controllers import WorkQueue

_SHORTEST_PAUSE, _LONGEST_PAUSE = 1.0, 30.0
"""The seconds between two searches for the pods of a workload whose address is free."""


class FixedUses:
    """The part of the controller that writes a missing record, and removes one whose workload is gone.

    Times count from when this process saw no pod, so a restart makes them longer, never shorter.
    """

    def __init__(self, cluster: Cluster, context: Context, watches: Watches, retention_seconds: float) -> None:
        self._cluster = cluster
        self._watches = watches
        self._retention = retention_seconds
        self._without_pods: dict[str, tuple[str, float]] = {}
        """For each reservation whose workload has no pod: the UID of its last holder, and since when."""
        self.queue = WorkQueue(self._reconcile, context.logger)
        watches.subscribe(watches.reservations, self._reservation_changed)

    def _reservation_changed(self, name: str, old: Reservation | None, new: Reservation | None) -> None:
        if (reservation := new or old) and reservation.owner.kind == FIXED:
            self.queue.add(name)

    def _reconcile(self, name: str) -> None:
        # After a conflict of a write, the watch brings the newer version.
        reservation = self._watches.reservations.get(name)
        if reservation and not reservation.holders and self._has_expired(reservation):
            reservation.with_annotation(LAST_USE, "").write(self._cluster)
        elif reservation is None or reservation.holders:
            self._without_pods.pop(name, None)
            # A node that has not stored the addresses yet is about to write again.
            if reservation and reservation.addresses and (corrected := _jobs.corrected(self._cluster, reservation)):
                corrected.write(self._cluster)

    def _has_expired(self, reservation: Reservation) -> bool:
        """Return whether the recorded workload has lost its right to a free address. If not, look again later."""
        name, use = reservation.name, _jobs.LastUse.read(reservation)
        if use.workload is None:
            self._without_pods.pop(name, None)
            return False
        pool = pool_of(self._watches.pools.get(reservation.pool))
        if pool is None or (item := _fixed.item_for(reservation, pool)) is None:
            self.queue.add(name, after=_LONGEST_PAUSE)
            return False

        def pods(labels: dict[str, str]) -> list[Pod]:
            path = api_path("/api/v1/namespaces", reservation.namespace, "pods", labels=labels)
            return [pod for pod in list_pods(self._cluster, path) if workload_of(pod) == use.workload]

        # Only a workload without a matching pod costs a list of its whole namespace.
        labels = dict(item.spec.pod_labels or {})
        if found := pods(labels) or (pods({}) if labels else []):
            self._without_pods.pop(name, None)
            self._recheck(name, after=self._retention)
            return not any(_fixed.item_of(pool, pod) is item for pod in found)

        now = time.monotonic()
        last_holder, since = self._without_pods.get(name, (None, now))
        since = since if last_holder == use.pod_uid else now
        self._without_pods[name] = use.pod_uid, since
        waited = now - since
        # The first pauses are short, because the workload's next pod may have other labels.
        self._recheck(name, after=min(waited, self._retention - waited))
        return waited >= self._retention

    def _recheck(self, name: str, after: float) -> None:
        self.queue.add(name, after=min(max(after, _SHORTEST_PAUSE), _LONGEST_PAUSE))
