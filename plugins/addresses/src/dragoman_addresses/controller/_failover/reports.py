"""Reports failovers: an event for the holder's pod, a line in the log, and a counter."""

import logging
import threading
from collections import Counter
from collections.abc import Iterable, Iterator

from prometheus_client import Metric
from prometheus_client.core import CounterMetricFamily

from dragoman_addresses._pod import PodRef
from dragoman_addresses.controller._failover.rules import Cause
from dragoman_addresses.controller._link_roles import FixedLink
from dragoman_addresses.pool._reservations import Reservation
from dragoman_hookspecs import Cluster, DragomanError
from dragoman_kit.controllers import record_event

_WHY = {
    Cause.NODE_NOT_READY: "is on a node that is not ready",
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

    def named(self, reservation: Reservation, holder: PodRef, successor: FixedLink, cause: Cause) -> None:
        """Report that a successor was named."""
        target = f"pod {successor.pod} on node {successor.node}"
        message = f"{reservation.title} moves to {target}, because pod {holder.name} {_WHY[cause]}"
        self._write(holder, "AddressFailover", message, is_warning=cause is not Cause.TERMINATING)

    def delayed(self, reservation: Reservation, holder: PodRef) -> None:
        """Report that the holder's agent does not hand over."""
        message = (
            f"{reservation.title} cannot fail over, because node {reservation.holders[0].node} has not released it; "
            f"check that its agent runs and is up to date, and that pod {holder.name} lacks the capability NET_ADMIN"
        )
        self._write(holder, "AddressFailoverDelayed", message, is_warning=True)

    def moved(self, pool: str, cause: Cause) -> None:
        """Count a move that is complete."""
        with self._lock:
            self._moves[pool, cause] += 1

    def metrics(self, pools: Iterable[str]) -> Iterator[Metric]:
        """Yield the counter for these pools, and forget the others. It starts at 0, so that the first move shows."""
        counter = CounterMetricFamily(
            "dragoman_address_failovers", "Moves of a fixed address to a standby.", labels=["pool", "reason"]
        )
        with self._lock:
            self._moves = Counter({(pool, cause): self._moves[pool, cause] for pool in pools for cause in Cause})
            for (pool, cause), count in self._moves.items():
                counter.add_metric([pool, cause.value], count)
        yield counter

    def _write(self, pod: PodRef, reason: str, message: str, *, is_warning: bool) -> None:
        self._logger.log(logging.WARNING if is_warning else logging.INFO, "namespace %s: %s", pod.namespace, message)
        try:
            record_event(self._cluster, pod.reference, reason, message, is_warning=is_warning)
        except DragomanError as error:
            self._logger.warning("cannot write the event %s for pod %s: %s", reason, pod.name, error)
