"""Starts the address controller: creates its parts, and runs their work queues on one set of informers.

Node agents create this plugin too, and never run it. So the parts are imported lazily.
"""

import threading
from collections.abc import Iterable
from contextlib import closing
from dataclasses import replace
from typing import Any

lazy from prometheus_client import generate_latest

from dragoman_addresses.settings import ControllerSettings
from dragoman_hookspecs import Context, Problem, RunController, hookimpl
lazy from dragoman_addresses.controller._accounting import Accounting
lazy from dragoman_addresses.controller._dead_nodes import DeadNodes
lazy from dragoman_addresses.controller._displaced import DisplacedClaims
lazy from dragoman_addresses.controller._duplicates import Duplicates
lazy from dragoman_addresses.controller._failover.reconciler import Failovers
lazy from dragoman_addresses.controller._fixed_uses import FixedUses
lazy from dragoman_addresses.controller._ipam_claims import IpamClaims
lazy from dragoman_addresses.controller._last_uses import LastUses
lazy from dragoman_addresses.controller._missed_events import MissedEvents
lazy from dragoman_addresses.controller._namespace_pods import NamespacePods
lazy from dragoman_addresses.controller._outside_pool import OutsidePool
lazy from dragoman_addresses.controller._restored import RestoredObjects
lazy from dragoman_addresses.controller._role_counts import RoleCounts
lazy from dragoman_addresses.controller._segments import Segments
lazy from dragoman_addresses.controller._stable import Reservations
lazy from dragoman_addresses.controller._stalled_events import StalledEvents
lazy from dragoman_addresses.controller._watches import Watches
lazy from dragoman_addresses.controller._whereabouts import KeptEntries
lazy from dragoman_kit import controllers


class AddressController:
    """The plugin that Dragoman's controller runs. Nodes assign addresses correctly while it is down."""

    def __init__(self, context: Context, settings: ControllerSettings | None) -> None:
        self._context = context
        self._settings = settings or ControllerSettings()
        self._lock = threading.Lock()
        self._problems: dict[object, list[Problem]] = {}

    @hookimpl
    def run_controller(self, request: RunController) -> None:
        """Run until stopped. In a cluster that is not set up for pools it waits, and does not affect readiness."""
        cluster = request.cluster
        watches = Watches(cluster, self._context.logger)
        segments = Segments(watches)
        pods = NamespacePods(cluster, self._context.logger)

        accounting = Accounting(cluster, self._context_of(Accounting), watches, segments)
        duplicates = Duplicates(cluster, self._context_of(Duplicates), watches, segments)
        reservations = Reservations(cluster, self._context_of(Reservations), watches, self._settings)
        restored = RestoredObjects(cluster, self._context, watches)
        last_uses = LastUses(cluster, self._context, watches)
        fixed_uses = FixedUses(cluster, self._context, watches, pods, self._settings.retention_seconds)
        missed_events = MissedEvents(cluster, self._context, watches)
        stalled_events = StalledEvents(cluster, self._context, watches)
        outside_pool = OutsidePool(cluster, self._context, watches, self._settings.retention_seconds)
        dead_nodes = DeadNodes(cluster, self._context, watches, self._settings.grace_seconds)
        ipam_claims = IpamClaims(controllers.RepairLimiter(cluster), self._context, watches)
        entries = KeptEntries(cluster, self._context_of(KeptEntries), watches)
        failovers = Failovers(cluster, self._context, watches, pods)
        displaced = DisplacedClaims(self._context_of(DisplacedClaims), watches)

        collectors = (accounting, duplicates, failovers, RoleCounts(watches))
        request.metrics(lambda: "".join(generate_latest(part).decode() for part in collectors))
        queues: list[controllers.WorkQueue[Any]] = [
            *accounting.queues,
            *duplicates.queues,
            *restored.queues,
            displaced.queue,
        ]
        queues += (*reservations.queues, *dead_nodes.queues, *ipam_claims.queues, *entries.queues, stalled_events.queue)
        queues += (last_uses.queue, fixed_uses.queue, outside_pool.queue, failovers.queue, *missed_events.queues)
        with closing(accounting), closing(ipam_claims), closing(entries), closing(pods):
            controllers.run(request.stopped, watches.informers, queues)

    def _context_of(self, part: object) -> Context:
        """Return a context whose ``report_problems`` replaces only the problems of that part."""

        def report(problems: Iterable[Problem]) -> None:
            with self._lock:
                self._problems[part] = list(problems)
                self._context.report_problems([problem for of_part in self._problems.values() for problem in of_part])

        self._problems[part] = []
        return replace(self._context, report_problems=report)
