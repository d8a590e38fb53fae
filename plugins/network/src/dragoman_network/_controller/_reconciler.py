"""The reconciler of Networks: it writes each one's objects and status, and removes what no claim needs any more."""

import time
from collections.abc import Mapping
from http import HTTPStatus
from typing import Final

from prometheus_client import generate_latest

from dragoman_hookspecs import (
    ApiRefused,
    Cluster,
    Context,
    DragomanError,
    InvalidConfig,
    JsonObject,
    Problem,
    RunController,
    api_path,
)
from dragoman_kit import controllers
from dragoman_kit.annotations import GeneratedAnnotations
from dragoman_kit.generated import API_VERSION, COLLECTIONS
from dragoman_kit.json_access import object_at
from dragoman_kit.networks import KEPT_ANNOTATION, network_of_fragment
from dragoman_kit.timestamps import format_time
from dragoman_network._controller import _precedence, _versions
from dragoman_network._controller._access import Access, is_closed
from dragoman_network._controller._counts import Counts, is_shown_ready
from dragoman_network._controller._coverage import Availability
from dragoman_network._controller._edits import Edits, Waiting, is_conflict
from dragoman_network._controller._own_devices import OwnDevices
from dragoman_network._controller._records import Records
from dragoman_network._controller._stalls import Stalls
from dragoman_network._controller._translations import ManagerMissing, Translations
from dragoman_network._controller._watches import NETWORKS, Watches
from dragoman_network._state import _status
from dragoman_network._state._ranges import Overlap
from dragoman_network._state._status import PROGRESSING, READY, Verdict
from dragoman_network._state._stored import Objects, Stored, by_key, driver_of, has_lost_label, label_command
from dragoman_network._translation._entries import has_shared_vlans
from dragoman_network.spec import KIND
from dragoman_network.translate import Translation

_BATCH_SECONDS: Final = 1.0
"""How long changes of slices, reports, claims and counts are collected for one pass."""
_REFUSALS: Final = (HTTPStatus.BAD_REQUEST, HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY)


def run(request: RunController, context: Context, grace_seconds: float) -> None:
    """Run until stopped. A cluster without Networks pays only for four empty watches."""
    watches = Watches(request.cluster, context)
    controllers.run(request.stopped, watches.own, until=watches.has_work)
    if request.stopped.is_set():
        return

    watches = Watches(request.cluster, context)
    # One queue adds a namespace, and the other removes it. A limiter that saw only one would take that for a fight.
    limiter = controllers.RepairLimiter(request.cluster)
    access = Access(limiter, context, watches)
    reconciler = _Reconciler(request, limiter, context, watches, grace_seconds)
    informers = [*watches.own, *watches.costly, *reconciler.records.informers]
    controllers.run(request.stopped, informers, [access.queue, *reconciler.queues])


class _Reconciler:
    """Reconciles one Network at a time, with its name as the queue's key."""

    def __init__(
        self, request: RunController, limiter: Cluster, context: Context, watches: Watches, grace_seconds: float
    ) -> None:
        self.queue = controllers.WorkQueue[str](self._reconcile, context.logger)
        self._cluster = request.cluster
        self._context = context
        self._watches = watches
        self._grace_seconds = grace_seconds
        self.records = Records(request.cluster, context.logger, watches, on_problems=self._report_soon)
        self._objects = controllers.GeneratedObjects[str](
            limiter,
            claims=watches.claims.get,
            users=watches.users,
            is_ours=lambda stored, _: driver_of(stored) == context.driver_name,
            kept_annotation=KEPT_ANNOTATION,
            grace_seconds=grace_seconds,
            before_write=self.records.current,
        )
        self._own_devices = OwnDevices(watches, context.driver_name)
        self._translations = Translations(
            request, context.driver_name, lambda: watches.service_ranges.get(None), self._own_devices
        )
        self._edits = Edits(
            request.cluster, watches, self._objects, self._translations, self._own_devices, grace_seconds
        )
        self._stalls = Stalls(2 * grace_seconds, lambda name, seconds: self.queue.add(name, after=seconds))
        self._counts = Counts(watches, context.logger, reconcile=self.queue.add, write=self._write_status)
        self._problem_queue = controllers.WorkQueue[str](self._report_all, context.logger)
        self.queues = [self.queue, self._problem_queue, *self._counts.queues, *self.records.queues]
        self._overlapping: set[str] = set()
        """The Networks whose written ranges are refused."""
        self._rivals: dict[str, set[str]] = {}
        """The rivals of each Network that has some."""
        self._problems: dict[str, Problem] = {}
        """By Network."""

        for index in (watches.networks, watches.generated["ConfigFragment"], watches.generated["DeviceClass"]):
            index.listeners.append(self.queue.add)
        watches.generated["AddressPool"].listeners.append(self._add_soon)
        watches.networks.listeners.append(self._ranges_changed)
        watches.pools.listeners.append(self._ranges_changed)
        watches.pools.listeners.append(self._pool_changed)
        watches.service_ranges.listeners.append(lambda _: self._add_all())
        watches.claims.listeners.append(self._claims_changed)
        watches.conflicts.listeners.append(self._conflict_reported)
        request.metrics(lambda: generate_latest(self._counts.coverage).decode())

    def _ranges_changed(self, _name: str) -> None:
        for name in self._overlapping.copy():
            self._add_soon(name)

    def _pool_changed(self, name: str) -> None:
        former = {other for other, rivals in self._rivals.copy().items() if name in rivals}
        for rival in former | self._watches.rivals(self._watches.assignment(name)):
            self.queue.add(rival)

    def _conflict_reported(self, fragment: str) -> None:
        """Queue a Network that may have to leave its shared device. This is called for each change of the report."""
        name = network_of_fragment(fragment)
        if name and name not in self._own_devices and any(map(has_shared_vlans, self._watches.stored(name).entries)):
            self.queue.add(name)

    def _add_all(self) -> None:
        for name in self._watches.networks.snapshot():
            self._add_soon(name)

    def _add_soon(self, name: str) -> None:
        self.queue.add(name, after=_BATCH_SECONDS)

    def _claims_changed(self, name: str) -> None:
        if self._objects.has_outdated(name):
            self._add_soon(name)

    def _reconcile(self, name: str) -> None:
        body, stored = self._watches.networks.first(name), self._watches.stored(name)
        self._counts.follow(name, None)
        self._overlapping.discard(name)
        if rivals := stored.rivals:
            self._rivals[name] = rivals
        else:
            self._rivals.pop(name, None)
        try:
            if body is None:
                self._translations.forget(name)
                self._edits.forget(name)
                self._stalls.forget(name)
                self._counts.coverage.forget(name)
                self._report(name, None)
                self._remove(stored, {})
            elif isinstance(network := self._translations.of(body), InvalidConfig):
                reason = _status.MANAGER_MISSING if isinstance(network, ManagerMissing) else "InvalidSpec"
                self._refuse(body, stored, Verdict(reason, str(network)))
            else:
                self._apply(body, network, stored)
        except DragomanError as error:
            if not is_conflict(error):
                raise
            self._add_soon(name)

    def _apply(self, body: JsonObject, network: Translation, stored: Stored) -> None:
        """Write a valid Network's objects and status. Raises ``DragomanError``."""
        name = network.name
        # Set before the caches are read, so that a change meanwhile queues the Network again.
        self._counts.follow(name, network)
        self._overlapping.add(name)
        try:
            wanted = self._edits.apply(body, network, stored)
        except Overlap as error:
            self._refuse(body, stored, Verdict("AddressesRefused", f"ranges: {error}"))
            return
        except Waiting as waiting:
            self.queue.add(name, after=waiting.seconds)
            # A Network that only moves to or from a shared device works all the while.
            if not (is_shown_ready(body) and stored.device_class and stored.entries != network.entries):
                self._show(body, Verdict(PROGRESSING, str(waiting)), {})
        except controllers.NameTaken as error:
            self._name_taken(body, stored, error)
        except ApiRefused as error:
            if error.status in _REFUSALS:
                self._refuse(body, stored, Verdict("Refused", str(error)))
            elif not is_conflict(error):
                self._show(body, Verdict(PROGRESSING, str(error)), {})
            raise
        else:
            self._complete(body, network, wanted, stored)
        self._overlapping.discard(name)

    def _complete(self, body: JsonObject, network: Translation, wanted: Objects, stored: Stored) -> None:
        """Remove what the version in force has replaced, and show whether pods can use it."""
        moved = {
            key: self._cluster.update(api_path(COLLECTIONS["ConfigFragment"], key[1]), old)
            for key, old in _precedence.outranked(wanted, stored).items()
        }
        self._remove(Stored(stored.name, {**stored.objects, **moved}), wanted)

        verdict, counts = self._counts.of(network)
        if network.pool:
            verdict = self._with_addresses(verdict, network.pool, stored)
        self._show(body, verdict, counts)

    def _with_addresses(self, of_devices: Verdict, wanted: JsonObject, stored: Stored) -> Verdict:
        """Return the verdict for a Network with a pool, which the address controller must have accepted."""
        pool = stored.pool
        is_current = pool is not None and pool["spec"] == wanted["spec"]
        judged = object_at(pool, "status").get("observedGeneration")
        if not is_current or judged is None or judged != object_at(pool, "metadata").get("generation"):
            return (
                Verdict(PROGRESSING, "waiting for the address controller") if of_devices.reason == READY else of_devices
            )
        for _, condition in self._objects.refusals(by_key(wanted), stored.objects):
            return Verdict("AddressesRefused", f"ranges: {condition.get('message') or condition['reason']}")
        return of_devices

    def _refuse(self, body: JsonObject, stored: Stored, verdict: Verdict) -> None:
        """Show why the written version does not apply. The one in force stays, and what the edit has staged goes."""
        self._counts.coverage.forget(stored.name)
        in_force = self._in_force(body, stored)
        self._edits.abandon(stored.name, keeps_pool=in_force.pool is not None)
        if in_force.device_class is None:
            consequence = ""
        elif is_closed(in_force, body):
            consequence = "; it is closed to all namespaces"
        elif _versions.is_superseded(in_force):
            consequence = "; the controller was stopped in the middle of an edit, so no new pod starts"
        else:
            consequence = "; new pods still get the last valid version"
        self._show(body, Verdict(verdict.reason, verdict.message + consequence), {})
        self._remove(stored, in_force.objects)

    def _in_force(self, body: JsonObject, stored: Stored) -> Stored:
        """Return the version in force, also if its class has lost the label, or is not in the cache yet."""
        are_all_kept = all(GeneratedAnnotations(old).is_kept for old in stored.objects.values())
        if stored.device_class is None and not are_all_kept:
            found = self._watches.find("DeviceClass", stored.name)
            driver = self._context.driver_name
            if found and (driver_of(found) == driver or has_lost_label(found, driver)):
                stored = Stored(stored.name, {**stored.objects, ("DeviceClass", stored.name): found})
        return stored.in_force() if stored.is_of(body) else Stored(stored.name, {})

    def _name_taken(self, body: JsonObject, stored: Stored, error: controllers.NameTaken) -> None:
        # Objects of others are not watched, so poll.
        self.queue.add(stored.name, after=2 * self._grace_seconds)
        driver, kind, name = self._context.driver_name, error.kind, error.stored["metadata"]["name"]
        if has_lost_label(error.stored, driver):
            message = f"{kind} {name} has lost its label, so edits wait; run: {label_command(kind, name, driver)}"
        elif driver_of(error.stored):
            self._report(stored.name, None)  # Another release serves the Network, and writes its status.
            return
        else:
            advice = f"give the Network another name, or delete the {kind}"
            message = f"{kind} {name} exists and is not from this Network; {advice}"
        self._refuse(body, stored, Verdict("NameTaken", message))

    def _remove(self, stored: Stored, wanted: Objects) -> None:
        if retry_after := self._objects.remove(stored.name, wanted, stored.objects):
            self.queue.add(stored.name, after=retry_after)

    def _show(self, body: JsonObject, verdict: Verdict, counts: Mapping[str, object]) -> None:
        """Report the verdict, and write it into the Network's status if that differs."""
        name = body["metadata"]["name"]
        is_problem = verdict.reason not in (READY, PROGRESSING)
        message = f"network {name}: {verdict.message}"
        problem = Problem(reason="NetworkNotReady", message=message, advice=_status.not_ready_advice(verdict.reason))
        self._report(name, problem if is_problem else None)

        is_stalled = self._stalls.is_stalled(body, verdict.reason)
        if not self._counts.postpone(body, verdict):
            self._write_status(body, Availability(verdict, counts), is_stalled=is_stalled)

    def _write_status(self, body: JsonObject, shown: Availability, *, is_stalled: bool = False) -> bool:
        """Return whether the status differed, and so was sent."""
        status = _status.status(body, shown.verdict, shown.counts, format_time(time.time()), is_stalled=is_stalled)
        if status == body.get("status"):
            return False
        try:
            head = {"apiVersion": API_VERSION, "kind": KIND}
            self._cluster.update(
                api_path(NETWORKS, body["metadata"]["name"], "status"), head | body | {"status": status}
            )
        except ApiRefused as error:
            # The Network has changed or is gone, and the watch is about to say so.
            if error.status not in (HTTPStatus.CONFLICT, HTTPStatus.NOT_FOUND):
                raise
        return True

    def _report(self, name: str, problem: Problem | None) -> None:
        if problem == self._problems.get(name):
            return
        if problem:
            self._problems[name] = problem
        else:
            del self._problems[name]
        self._report_soon()

    def _report_soon(self) -> None:
        # Each report has all problems, so the more there are, the more changes are collected for one.
        self._problem_queue.add("problems", after=len(self._problems) / 1000)

    def _report_all(self, _key: str) -> None:
        by_network = (self._problems.copy(), self.records.problems.copy())
        self._context.report_problems(problems[name] for problems in by_network for name in sorted(problems))
