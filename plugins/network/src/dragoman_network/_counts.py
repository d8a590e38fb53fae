"""Counts each Network's nodes and free addresses, and paces the writes of those counts.

One node that joins changes the counts of every Network. So while a Network stays ready, they are written a few a
second, by a queue of their own, and no edit waits for them. Any other change of a status is written at once, together
with the present counts.
"""

import logging
import time
from collections import OrderedDict
from collections.abc import Callable, Mapping
from typing import Any, Final, NamedTuple

from dragoman_hookspecs import DragomanError, JsonObject
from dragoman_kit import controllers
from dragoman_kit.causes import NodeCauses
from dragoman_kit.json_access import object_at, objects_at
from dragoman_network import _host_use, _status
from dragoman_network._status import READY, Verdict
from dragoman_network._watches import Watches
from dragoman_network.translate import Translation

WRITES_PER_SECOND: Final = 4
"""For all Networks together."""
_BATCH_SECONDS: Final = 1.0
_SERVICES_UNKNOWN: Final = "not compared with the range of Services, because the controller cannot list servicecidrs"


class Availability(NamedTuple):
    """Whether nodes offer a Network, and the fields of its status that may lag."""

    verdict: Verdict
    counts: Mapping[str, int]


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
        self._watches = watches
        self._reconcile = reconcile
        self._write = write
        self._entry_queue = controllers.WorkQueue[str](self._check_entry, logger)
        self._write_queue = controllers.WorkQueue[str](self._write_next, logger)
        self.queues: list[controllers.WorkQueue[Any]] = [self._entry_queue, self._write_queue]

        self._networks: dict[str, Translation] = {}
        self._by_entry = controllers.Index[str, Translation](lambda _, network: network.entries)
        self._ready: dict[str, dict[object, Availability]] = {}
        """For each entry, what its devices mean for the ready Networks. Thousands of Networks may share one."""
        self._lagging: OrderedDict[str, None] = OrderedDict()
        """The Networks whose counts may have changed, in the order of their turns."""
        self._next_write = 0.0
        watches.offers.listeners.append(self._offers_changed)

    def follow(self, name: str, network: Translation | None) -> None:
        """Set the version of a Network that is to be counted, or None."""
        self._by_entry.update(name, self._networks.pop(name, None), network)
        if network:
            self._networks[name] = network

    def of(self, network: Translation) -> Availability:
        """Return what the nodes and the pool show of a Network now."""
        verdict, counts = self._of_devices(network)
        if verdict.reason == READY and (network.pool or network.spec.routes) and not self._watches.services.synced:
            verdict = Verdict(READY, "; ".join(filter(None, (verdict.message, _SERVICES_UNKNOWN))))
        pool_status = object_at(self._watches.stored(network.name).pool, "status") if network.pool else {}
        free = {"freeAddresses": pool_status["free"]} if "free" in pool_status else {}
        return Availability(verdict, {**counts, **free})

    def postpone(self, body: JsonObject, verdict: Verdict) -> bool:
        """If the Network stays ready, have its counts written in their turn, and return True."""
        if not (verdict.reason == READY and _is_shown_ready(body)):
            return False
        self._lagging[body["metadata"]["name"]] = None
        self._write_soon()
        return True

    def _of_devices(self, network: Translation) -> Availability:
        # For most Networks, the reports only say why they are not ready.
        if len(network.links) > 1 or _host_use.may_spare_links(network) or self._watches.stored(network.name).rivals:
            return self._count(network, self._reports())

        # Taken before the slices are read, so that a change meanwhile discards the result.
        (link,) = network.links
        known = self._ready.setdefault(link.entry, {})
        needs = network.spec.mtu, link.is_shared
        if availability := known.get(needs):
            return availability

        availability = self._count(network, {})
        if availability.verdict.reason == READY:
            return known.setdefault(needs, availability)
        if not known:
            self._ready.pop(link.entry, None)
        return self._count(network, self._reports())

    def _count(self, network: Translation, reports: Mapping[str, NodeCauses]) -> Availability:
        verdicts, nodes = [], 0
        for link in network.links:
            slices = self._watches.offers.get(link.entry)
            offers = [offer for published in slices for offer in published.offers if offer.entry == link.entry]
            offers = _status.without_refused(link, offers, reports)
            verdicts.append((link, _status.of_devices(link, offers, reports)))
            nodes += _status.usable_nodes(link, offers)
        return Availability(_status.of_links(verdicts), {"nodes": nodes})

    def _reports(self) -> dict[str, NodeCauses]:
        return {report.name: report for report in self._watches.reports.get(None)}

    def _offers_changed(self, entry: str) -> None:
        self._ready.pop(entry, None)
        self._entry_queue.add(entry, after=_BATCH_SECONDS)

    def _check_entry(self, entry: str) -> None:
        for network in self._by_entry.get(entry):
            body = self._watches.networks.first(network.name)
            if not (body and _is_shown_ready(body) and self.postpone(body, self._of_devices(network).verdict)):
                self._reconcile(network.name)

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
        # A Network that fails one of these tests is about to be reconciled.
        body, network = self._watches.networks.first(name), self._networks.get(name)
        if not (body and network and _is_shown_ready(body)):
            return False
        availability = self.of(network)
        return availability.verdict.reason == READY and self._write(body, availability)


def _is_shown_ready(network: JsonObject) -> bool:
    """Return whether the stored status says that the present spec is ready."""
    is_current = object_at(network, "status").get("observedGeneration") == network["metadata"].get("generation", 0)
    reasons = [condition.get("reason") for condition in objects_at(network, "status", "conditions")]
    return is_current and reasons == [READY]
