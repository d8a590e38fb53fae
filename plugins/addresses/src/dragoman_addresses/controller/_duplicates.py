"""Reports IP and MAC addresses that are used twice on one network: as an event for each pod, a problem, and a metric.

``model._conflicts`` finds them. Only the MACs and the segments (``_segments``) that have changed are searched again.
"""

import time
from collections.abc import Iterator

from prometheus_client import Metric
from prometheus_client.core import GaugeMetricFamily

from dragoman_addresses.controller._segments import Segments, segment_of
from dragoman_addresses.controller._watches import BATCH_SECONDS, ClaimRecord, Watches
from dragoman_addresses.model._conflicts import REASON, Duplicate, duplicate_macs, problems
from dragoman_addresses.model._pod import PodRef
from dragoman_addresses.model.claims import Usage
from dragoman_hookspecs import ApiRefused, Cluster, Context
from dragoman_kit.controllers import Index, WorkQueue, warn
from dragoman_kit.nodes import NodeState

_KEY = "duplicate addresses"
"""The only key of the search queue."""
_REPEAT_SECONDS = 300.0
"""How often an event is repeated, because events expire after an hour.

``dragoman explain`` takes the event as its sign to read all claims, which it otherwise avoids.
"""
_CONFIRM_SECONDS = 2.0
"""How long a duplicate must last. When an address changes hands, the two claims' statuses arrive in any order."""


class Duplicates:
    """The part of the controller that searches for duplicate addresses, and reports those that last."""

    def __init__(self, cluster: Cluster, context: Context, watches: Watches, segments: Segments) -> None:
        self._cluster = cluster
        self._context = context
        self._segments = segments
        self._search_queue: WorkQueue[str] = WorkQueue(self._search, context.logger)
        self._event_queue: WorkQueue[Usage] = WorkQueue(self._write_event, context.logger)
        self.queues = (self._search_queue, self._event_queue)

        self._since: dict[Usage, float] = {}
        """When each duplicate was first seen."""
        self._confirmed: dict[Usage, Duplicate] = {}
        """The duplicates that have lasted long enough to be reported."""
        self._seen: dict[Usage, Duplicate] = {}
        """All duplicate IP addresses of the last search, confirmed or not."""
        self._seen_macs: dict[Usage, Duplicate] = {}

        self._by_mac = Index[str, ClaimRecord](lambda _, claim: (usage.mac for usage in claim.usages if usage.mac))
        self._changed_macs: set[str] = set()
        self._by_mac.listeners += (self._changed_macs.add, lambda _: self._search_soon())
        watches.subscribe(watches.claims, self._by_mac.update)

        self._changes = segments.follow(self._search_soon)
        self._nodes = watches.nodes
        watches.on_any_change(self._search_soon, watches.nodes)

    def collect(self) -> Iterator[Metric]:
        """Yield the gauge that the alert watches."""
        count = len({duplicate.key for duplicate in self._confirmed.values()})
        yield GaugeMetricFamily("dragoman_duplicate_addresses", "Addresses that are used twice on a network.", count)

    def _search_soon(self) -> None:
        self._search_queue.add(_KEY, after=BATCH_SECONDS)

    def _down_node(self, name: str) -> NodeState | None:
        """Return a node's state if it is down. The report then says that the duplicate may be left from a failover."""
        node = self._nodes.get(name)
        return node.state if node and node.state.is_down else None

    def _search(self, _key: str) -> None:
        """Search the changed segments again, and report the duplicates that have lasted."""
        changed = self._changes.take()
        now = time.monotonic()
        seen = {usage: duplicate for usage, duplicate in self._seen.items() if segment_of(usage.address) not in changed}
        for key in changed:
            with self._segments.read(key) as segment:
                seen |= {duplicate.usage: duplicate for duplicate in segment.conflicts.duplicates()}
        self._seen = seen
        self._search_macs()
        seen = self._seen_macs | seen
        self._since = {usage: self._since.get(usage, now) for usage in seen}

        already_reported = self._confirmed
        self._confirmed = {
            usage: duplicate for usage, duplicate in seen.items() if now - self._since[usage] >= _CONFIRM_SECONDS
        }
        if len(self._confirmed) < len(seen):
            self._search_queue.add(_KEY, after=_CONFIRM_SECONDS)

        for usage in self._confirmed.keys() - already_reported.keys():
            self._event_queue.add(usage)
        self._context.report_problems(problems(self._confirmed.values(), self._down_node))

    def _search_macs(self) -> None:
        changed = self._changed_macs.copy()
        self._changed_macs.difference_update(changed)
        seen = {usage: duplicate for usage, duplicate in self._seen_macs.items() if usage.mac not in changed}
        for mac in changed:
            usages = (usage for claim in self._by_mac.get(mac) for usage in claim.usages if usage.mac == mac)
            seen |= {duplicate.usage: duplicate for duplicate in duplicate_macs(usages)}
        self._seen_macs = seen

    def _write_event(self, usage: Usage) -> None:
        if (duplicate := self._confirmed.get(usage)) is None:
            return
        self._event_queue.add(usage, after=_REPEAT_SECONDS)
        pod = PodRef(usage.namespace, usage.pod, usage.pod_uid)
        try:
            warn(self._cluster, pod.reference, REASON, duplicate.for_pod(self._down_node))
        except ApiRefused as error:
            self._context.logger.warning("%s (no event could be written: %s)", duplicate, error)
