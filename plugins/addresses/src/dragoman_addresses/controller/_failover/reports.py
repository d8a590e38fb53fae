"""Reports failovers: events for the holder's pod, lines in the log, and metrics."""

import logging
import threading
from collections import Counter
from collections.abc import Iterable

from prometheus_client import Metric
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily

from dragoman_addresses.controller._failover.facts import Cause, Observed, is_node_ready
from dragoman_addresses.controller._failover.rules import Decision, Notice
from dragoman_hookspecs import Cluster, DragomanError
from dragoman_kit.controllers import record_event

_WHY = {
    Cause.NODE_NOT_READY: "is on a node that is not ready",
    Cause.SILENT: "does not answer on the wire",
    Cause.TERMINATING: "is terminating",
    Cause.LINK_DEAD: "has a dead link",
    Cause.STILL_MUTED: "has not taken it over",
    Cause.UNREADY: "is not ready",
}


class Reports:
    """Writes the events, and counts the moves. Thread-safe."""

    def __init__(self, cluster: Cluster, logger: logging.Logger) -> None:
        self._cluster = cluster
        self._logger = logger
        self._lock = threading.Lock()
        self._moves = Counter[tuple[str, Cause]]()

    def report(self, seen: Observed, decision: Decision) -> None:
        """Report a decision that has been carried out."""
        if decision.completed:
            with self._lock:
                self._moves[seen.reservation.pool, decision.completed] += 1
        if decision.notice is None:
            return

        notice, cause = decision.notice
        pod, message = seen.holder_pod, _message(seen, decision, notice, cause)
        is_warning = (notice, cause) != (Notice.NAMED, Cause.TERMINATING)
        self._logger.log(logging.WARNING if is_warning else logging.INFO, "namespace %s: %s", pod.namespace, message)
        try:
            record_event(self._cluster, pod.reference, notice.value, message, is_warning=is_warning)
        except DragomanError as error:
            self._logger.warning("cannot write the event %s for pod %s: %s", notice, pod.name, error)

    def moves(self, pools: Iterable[str]) -> Metric:
        """Return the counter for these pools, and forget the others. It starts at 0, so that the first move shows."""
        counter = CounterMetricFamily(
            "dragoman_address_failovers", "Moves of a fixed address to a standby.", labels=["pool", "reason"]
        )
        with self._lock:
            self._moves = Counter({(pool, cause): self._moves[pool, cause] for pool in pools for cause in Cause})
            for (pool, cause), count in self._moves.items():
                counter.add_metric([pool, cause.value], count)
        return counter

    def standbys(self, addresses: Iterable[Observed]) -> Metric:
        """Return the gauge of standbys. The claim of a node that is not ready may show a carrier that is gone."""
        counts = Counter[tuple[str, str]]()
        for seen in addresses:
            if seen.seconds:
                working = sum(link.works and is_node_ready(seen.nodes.get(link.node)) for link in seen.waiting)
                counts[seen.reservation.pool, seen.reservation.owner.name] += working

        text = "Standbys with carrier, on a ready node, of a fixed address that fails over."
        gauge = GaugeMetricFamily("dragoman_fixed_address_standbys", text, labels=["pool", "address"])
        for labels, count in sorted(counts.items()):
            gauge.add_metric(labels, count)
        return gauge


def _message(seen: Observed, decision: Decision, notice: Notice, cause: Cause) -> str:
    title, pod = seen.reservation.title, seen.holder_pod.name
    if decision.move:
        successor = decision.move.successor
        return f"{title} is to move to pod {successor.pod} on node {successor.node}, because pod {pod} {_WHY[cause]}"
    if notice is Notice.BLOCKED:
        return (
            f"{title} stays with pod {pod}, which {_WHY[cause]}, because no standby is ready and has carrier; "
            f"dragoman explain shows why for pod {min(link.pod for link in seen.waiting)}"
        )
    return (
        f"{title} cannot fail over, because node {seen.reservation.holders[0].node} has not released it; "
        f"check that its agent runs and is up to date; pod {pod} keeps it if it has NET_ADMIN or belongs to a Job"
    )
