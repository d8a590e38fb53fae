"""Counts each Network's nodes and free addresses, and paces the writes of those counts.

One node that joins changes the counts of every Network. So while a Network stays ready, they are written a few a
second, by a queue of their own, and no edit waits for them. So they are if it stays unready with the same message. Any
other change of a status is written at once, together with the present counts.
"""

import logging
import time
from collections import OrderedDict
from collections.abc import Callable
from typing import Any, Final

from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit import controllers
from dragoman_kit.json_access import object_at, objects_at
from dragoman_network._controller._coverage import Availability, Coverage
from dragoman_network._controller._watches import Watches
from dragoman_network._state._status import READY, Verdict
from dragoman_network.translate import Translation

WRITES_PER_SECOND: Final = 4
"""For all Networks together."""
_BATCH_SECONDS: Final = 1.0
_SHARE_OF_CPU: Final = 0.1
"""The most that following the nodes' reports and labels may take."""
_SERVICES_UNKNOWN: Final = "not compared with the range of Services, because the controller cannot list servicecidrs"


class Counts:
    """Follows the devices of the Networks in force.

    ``reconcile(name)`` queues a Network whose readiness may have changed. ``write(body, availability)`` writes a status
    unless it is the stored one, and returns whether it has sent a request.
    """

    def __init__(
        self,
        watches: Watches,
        logger: logging.Logger,
        *,
        reconcile: Callable[[str], object],
        write: Callable[[JsonObject, Availability], bool],
    ) -> None:
        self.coverage = Coverage(watches)
        self._watches = watches
        self._reconcile = reconcile
        self._write = write
        self._entry_queue = controllers.WorkQueue[str](self._check_entry, logger)
        self._write_queue = controllers.WorkQueue[str](self._write_next, logger)
        self._nodes_queue = controllers.WorkQueue[str](self._check_all, logger)
        self._nodes_delay = _BATCH_SECONDS
        self.queues: list[controllers.WorkQueue[Any]] = [self._entry_queue, self._nodes_queue, self._write_queue]

        self._networks: dict[str, Translation] = {}
        self._by_entry = controllers.Index[str, Translation](lambda _, network: network.entries)
        self._counted: dict[str, Availability | None] = {}
        """What the nodes showed at the last ``of``, or None during it. Other Networks' statuses have no counts."""
        self._lagging: OrderedDict[str, None] = OrderedDict()
        """The Networks whose counts may have changed, in the order of their turns."""
        self._next_write = 0.0
        watches.offers.listeners.append(self._offers_changed)
        watches.reports.listeners.append(self._nodes_changed)
        watches.nodes.listeners.append(self._nodes_changed)

    def follow(self, name: str, network: Translation | None) -> None:
        """Set the version of a Network that is to be counted, or None."""
        self._counted.pop(name, None)
        self._by_entry.update(name, self._networks.pop(name, None), network)
        if network:
            self._networks[name] = network

    def of(self, network: Translation) -> Availability:
        """Return what the nodes and the pool show of a Network now."""
        self._counted[network.name] = None
        verdict, counts = self._counted[network.name] = self.coverage.of(network)
        if verdict.reason == READY and (network.pool or network.spec.routes) and not self._watches.services.synced:
            verdict = Verdict(READY, "; ".join(filter(None, (verdict.message, _SERVICES_UNKNOWN))))
        pool_status = object_at(self._watches.stored(network.name).pool, "status") if network.pool else {}
        free = {"freeAddresses": pool_status["free"]} if "free" in pool_status else {}
        return Availability(verdict, {**counts, **free})

    def postpone(self, body: JsonObject, verdict: Verdict) -> bool:
        """If the Network stays ready, have its counts written in their turn, and return True."""
        if not (verdict.reason == READY and is_shown_ready(body)):
            return False
        self._lag(body["metadata"]["name"])
        return True

    def _lag(self, name: str) -> None:
        self._lagging[name] = None
        self._write_soon()

    def _offers_changed(self, entry: str) -> None:
        self.coverage.offers_changed(entry)
        self._entry_queue.add(entry, after=_BATCH_SECONDS)

    def _nodes_changed(self, _key: None) -> None:
        self.coverage.nodes_changed()
        self._nodes_queue.add("the nodes of Networks", after=self._nodes_delay)

    def _check_all(self, _key: str) -> None:
        began = time.thread_time()
        for entry in self._by_entry.snapshot():
            self._check_entry(entry)
        # In a large cluster some report changes all the time, and each can concern every Network.
        self._nodes_delay = max(_BATCH_SECONDS, (time.thread_time() - began) / _SHARE_OF_CPU)

    def _check_entry(self, entry: str) -> None:
        for network in self._by_entry.get(entry):
            body = self._watches.networks.first(network.name)
            if body and is_shown_ready(body):
                if not self.postpone(body, self.coverage.of(network).verdict):
                    self._reconcile(network.name)
            elif network.name in self._counted:
                self._check_unready(network)

    def _check_unready(self, network: Translation) -> None:
        before, now = self._counted.get(network.name), self.coverage.of(network)
        if before is None or before.verdict != now.verdict:
            self._reconcile(network.name)
        elif before.counts != now.counts:
            self._lag(network.name)

    def _write_soon(self) -> None:
        self._write_queue.add("the counts of Networks", after=self._next_write - time.monotonic())

    def _write_next(self, _key: str) -> None:
        """Write the first lagging status that differs, unless the last write is too recent."""
        while self._lagging and time.monotonic() >= self._next_write:
            name, _ = self._lagging.popitem(last=False)
            try:
                if self._refresh(name):
                    self._next_write = time.monotonic() + 1 / WRITES_PER_SECOND
            except DragomanError:
                self._lagging[name] = None
                raise
        if self._lagging:
            self._write_soon()

    def _refresh(self, name: str) -> bool:
        body, network = self._watches.networks.first(name), self._networks.get(name)
        if not (body and network):
            return False  # It is about to be reconciled.
        if not is_shown_ready(body):
            counted = self._counted.get(name)
            if is_outdated := counted is not None and counted != self.coverage.of(network):
                self._reconcile(name)
            return is_outdated
        availability = self.of(network)
        return availability.verdict.reason == READY and self._write(body, availability)


def is_shown_ready(network: JsonObject) -> bool:
    """Return whether the stored status says that the present spec is ready."""
    is_current = object_at(network, "status").get("observedGeneration") == network["metadata"].get("generation", 0)
    reasons = [condition.get("reason") for condition in objects_at(network, "status", "conditions")]
    return is_current and reasons == [READY]
