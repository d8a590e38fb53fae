"""Writes one event on each running pod that lacks its fixed address. See ``model._missed_addresses``.

Pods are not watched. One is read when its addresses or its pool's items have changed, and only if the pool has an item
for its namespace. So a cluster without fixed addresses pays nothing.
"""

import threading
from collections.abc import Collection, Iterator
from http import HTTPStatus
from typing import Final

from dragoman_addresses.controller._watches import ClaimRecord, PoolRecord, Watches, pool_of
from dragoman_addresses.model._missed_addresses import REASON, missed_address
from dragoman_addresses.model._pod import Pod, PodRef
from dragoman_addresses.model._pods import find_pod, list_pods
from dragoman_addresses.model.spec import Pool
from dragoman_hookspecs import ApiRefused, Cluster, Context, DragomanError, api_path
from dragoman_kit.controllers import Informer, WorkQueue, warn
from dragoman_kit.pools.fixed import FixedItem

_BATCH_SECONDS: Final = 2.0
_MAX_READS: Final = 20
"""For more pods than this, one list of their namespace is cheaper than a request for each."""


class MissedEvents:
    """The part of the controller that compares running pods with the items of their pools."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches) -> None:
        self._cluster = cluster
        self._logger = context.logger
        self._watches = watches
        self._lock = threading.Lock()
        self._pending: dict[str, dict[str, str]] = {}
        """By namespace, the claims whose pods are to be compared, each with its pod's name."""
        self._written: dict[str, set[tuple[str, str]]] = {}
        """By claim, the UID of the pod and the text of each event, so that an expired one is not written again."""
        self._pool_queue: WorkQueue[str] = WorkQueue(self._add_claims, context.logger)
        self._namespace_queue: WorkQueue[str] = WorkQueue(self._compare_pending, context.logger)
        self.queues = (self._pool_queue, self._namespace_queue)
        watches.subscribe(watches.pools, self._pool_changed)
        watches.subscribe(watches.claims, self._claim_changed)

    def _pool_changed(self, name: str, old: PoolRecord | None, new: PoolRecord | None) -> None:
        if _items(new) and _items(new) != _items(old):
            self._pool_queue.add(name)

    def _claim_changed(self, key: str, old: ClaimRecord | None, new: ClaimRecord | None) -> None:
        if new is None:
            self._written.pop(key, None)
        elif new != old:
            self._add(new)

    def _add_claims(self, pool: str) -> None:
        for claim in self._watches.claims.snapshot().values():
            if any(usage.pool == pool for usage in claim.usages):
                self._add(claim)

    def _add(self, claim: ClaimRecord) -> None:
        for usage in claim.usages:
            items = _items(self._watches.pools.get(usage.pool)) if usage.pool and usage.live else ()
            if any(item.spec.namespace == usage.namespace for item in items):
                with self._lock:
                    self._pending.setdefault(usage.namespace, {})[usage.claim] = usage.pod
                self._namespace_queue.add(usage.namespace, after=_BATCH_SECONDS)

    def _compare_pending(self, namespace: str) -> None:
        with self._lock:
            pending = self._pending.pop(namespace, {})
        try:
            for pod in self._read(namespace, set(pending.values())):
                self._compare(pod)
        except DragomanError:
            with self._lock:  # The queue tries again.
                self._pending[namespace] = pending | self._pending.get(namespace, {})
            raise

    def _read(self, namespace: str, names: Collection[str]) -> Iterator[Pod]:
        if len(names) <= _MAX_READS:
            return filter(None, (find_pod(self._cluster, namespace, name) for name in names))
        listed = list_pods(self._cluster, api_path("/api/v1/namespaces", namespace, "pods"))
        return (pod for pod in listed if pod.name in names)

    def _compare(self, pod: Pod) -> None:
        keys = (f"{pod.namespace}/{name}" for name in pod.claim_names)
        claims = {key: claim for key in keys if (claim := self._watches.claims.get(key))}
        # A claim whose status is late may have the address. That status brings the pod back here.
        if pod.is_terminating or any(claim.unreported for claim in claims.values()):
            return

        usages = [usage for claim in claims.values() for usage in claim.usages if usage.pod_uid == pod.uid]
        stored = self._watches.reservations
        for name in {usage.pool for usage in usages if usage.live}:
            pool = _with_items(self._watches.pools.get(name))
            reservations = _lazily(stored) if stored.synced else None
            if pool and (missed := missed_address(pool, pod, usages, reservations)):
                subject = PodRef(pod.namespace, pod.name, pod.uid)
                self._write(next(iter(claims)), subject, missed.text("this pod"), missed.advice)

    def _write(self, claim_key: str, pod: PodRef, text: str, advice: str) -> None:
        written = self._written.setdefault(claim_key, set())
        if (pod.uid, text) in written:
            return
        try:
            warn(self._cluster, pod.reference, REASON, f"{text}; {advice}")
        except ApiRefused as error:
            if error.status != HTTPStatus.FORBIDDEN:  # as in a namespace that is being deleted
                raise
            self._logger.warning("cannot write the event %s for pod %s: %s", REASON, pod.name, error)
        written.add((pod.uid, text))


def _lazily[T](informer: Informer[T]) -> Iterator[T]:
    """Yield the cached values. Few pods need them, so they are copied only on demand."""
    yield from informer.snapshot().values()


def _with_items(record: PoolRecord | None) -> Pool | None:
    pool = pool_of(record)
    return pool if pool and pool.fixed and not pool.retired else None


def _items(record: PoolRecord | None) -> tuple[FixedItem, ...]:
    pool = _with_items(record)
    return pool.fixed if pool else ()
