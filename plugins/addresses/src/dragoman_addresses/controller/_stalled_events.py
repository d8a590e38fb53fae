"""Writes an event on the new pod of an update that is stalled. See ``model._stalled_updates``.

Pods are not watched. Those of an address are read two minutes after it has got a standby, and again only while an
update is in progress. So an update that finishes costs no request, and neither does a standby that waits for a failure.
"""

import time
from collections.abc import Collection, Iterator
from http import HTTPStatus
from typing import Final

from dragoman_addresses.controller._watches import ClaimRecord, Watches
from dragoman_addresses.model import _stalled_updates
from dragoman_addresses.model._pod import Pod, PodRef
from dragoman_addresses.model._readiness import Readiness
from dragoman_addresses.model._reservations import find
from dragoman_addresses.model._stalled_updates import Standby
from dragoman_hookspecs import ApiRefused, Cluster, Context, JsonObject, Problem, api_path
from dragoman_kit.controllers import Index, WorkQueue, warn
from dragoman_kit.json_access import text_at

_MAX_READS: Final = 20
"""For more pods than this, one list of their namespace is cheaper than a request for each."""


class StalledEvents:
    """The part of the controller that looks for unready standbys of updates. Its keys are names of reservations."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches) -> None:
        self._cluster = cluster
        self._logger = context.logger
        self._watches = watches
        self.queue = WorkQueue(self._reconcile, context.logger)
        self._claims = Index[str, ClaimRecord](lambda _, claim: (link.reservation for link in claim.fixed_links))
        self._claims.listeners.append(self._check_later)
        watches.subscribe(watches.claims, self._claims.update)

    def _check_later(self, name: str) -> None:
        self.queue.add(name, after=_stalled_updates.STALLED_SECONDS)

    def _reconcile(self, name: str) -> None:
        links = (link for claim in self._claims.get(name) for link in claim.fixed_links)
        names = {link.pod for link in links if link.reservation == name and link.is_standby}
        reservation = self._watches.reservations.get(name)
        if not (names and reservation and reservation.holders):
            return

        holder = reservation.holders[0]
        bodies = {body["metadata"]["name"]: body for body in self._read(reservation.namespace, {holder.pod, *names})}
        holder_pod = Pod.of(bodies.pop(holder.pod, {}))
        now = time.time()
        for body in bodies.values():
            standby = Standby(Pod.of(body), Readiness.of(body), holder_pod)
            if problem := standby.problem(reservation.title, now):
                self._write(standby.pod, problem)
                self._check_later(name)  # An event expires.
            elif standby.is_of_update:
                unready_for = max(standby.readiness.age(now), 0) if standby.readiness.is_unready else 0
                self.queue.add(name, after=max(_stalled_updates.STALLED_SECONDS - unready_for, 1))

    def _read(self, namespace: str, names: Collection[str]) -> Iterator[JsonObject]:
        path = api_path("/api/v1/namespaces", namespace, "pods")
        if len(names) <= _MAX_READS:
            return filter(None, (find(self._cluster, api_path(path, name)) for name in names if name))
        return (body for body in self._cluster.list(path) if text_at(body, "metadata", "name") in names)

    def _write(self, pod: Pod, problem: Problem) -> None:
        subject = PodRef(pod.namespace, pod.name, pod.uid)
        try:
            warn(self._cluster, subject.reference, problem.reason, f"{problem.message}; {problem.advice}")
        except ApiRefused as error:
            if error.status != HTTPStatus.FORBIDDEN:  # as in a namespace that is being deleted
                raise
            self._logger.warning("cannot write the event %s for pod %s: %s", problem.reason, pod.name, error)
