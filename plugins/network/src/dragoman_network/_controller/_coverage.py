"""Follows which nodes offer each Network, for its status and for the controller's metrics.

A node is *lost* if it has offered the Network, is still selected, and does not offer it now. One that never had the
wire is not lost. The status keeps the names of a few, so that an alert outlasts a restart of the controller.
"""

import functools
import threading
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from prometheus_client.core import GaugeMetricFamily, Metric

from dragoman_kit.json_access import list_at
from dragoman_kit.offers import Diagnosis, Need, Nodes, diagnose
from dragoman_network._controller._watches import Watches
from dragoman_network._state import _needs, _status
from dragoman_network._state._status import MAX_NAMED_NODES, Verdict
from dragoman_network.translate import Translation

type _Names = frozenset[str]


class Availability(NamedTuple):
    """Whether nodes offer a Network, and the fields of its status that may lag."""

    verdict: Verdict
    counts: Mapping[str, object]


class _Tally(NamedTuple):
    usable: int
    total: int
    selected: _Names
    """The nodes that are to offer one of the links."""
    out: _Names
    """Those of them that do not."""
    lost: _Names


class Coverage:
    """Diagnoses Networks from the controller's caches, and is a Prometheus collector. Thread-safe."""

    def __init__(self, watches: Watches) -> None:
        self._watches = watches
        self._lock = threading.Lock()
        self._nodes: Nodes | None = None
        self._down: _Names = frozenset()
        """The nodes that are down. It is read together with ``_nodes``."""
        self._known: dict[str, dict[Need, tuple[Diagnosis, _Names]]] = {}
        """For each entry, the diagnoses and their absent nodes. Thousands of Networks may share one."""
        self._tallies: dict[str, _Tally] = {}

    def offers_changed(self, entry: str) -> None:
        """Discard what is known of an entry's devices."""
        with self._lock:
            self._known.pop(entry, None)

    def nodes_changed(self) -> None:
        """Discard what is known from the nodes' reports and labels."""
        with self._lock:
            self._nodes = None
            self._known.clear()

    def forget(self, name: str) -> None:
        """Drop the metrics of a Network that is deleted or refused."""
        with self._lock:
            self._tallies.pop(name, None)

    def of(self, network: Translation) -> Availability:
        """Return what the nodes show of a Network now."""
        needs = [_needs.of_link(link).need for link in network.links]
        with self._lock:
            nodes = self._nodes = self._nodes or self._read_nodes()
            diagnoses, absent = zip(*(self._diagnose(need, nodes) for need in needs), strict=True)
            selected, out = _union(tuple(nodes.selected(need.selector) for need in needs)), _union(absent)
            ungrouped = nodes.selected(network.spec.node_selector) - selected if network.spec.groups else frozenset()

            usable = sum(diagnosis.usable for diagnosis in diagnoses)
            total = usable + len(out) + len(ungrouped)
            lost = self._lost(network.name, out)
            # A node that is down still has its slices. Only the count leaves it out, so readiness does not flap.
            shown = usable - len((self._down & selected) - out)
            self._tallies[network.name] = _Tally(shown, total, selected, out, lost)

        counts: dict[str, object] = {"nodes": shown, "selectedNodes": total, "nodesShown": f"{shown}/{total}"}
        if lost:
            counts["lostNodes"] = sorted(lost)[:MAX_NAMED_NODES]
        return Availability(_status.verdict(list(zip(network.links, diagnoses, strict=True)), ungrouped), counts)

    def collect(self) -> Iterator[Metric]:
        """Yield the metrics. Unlike the status, they do not wait for their turn to be written."""
        unready = {node.name for node in self._watches.nodes.get(None) if not node.is_ready}
        tallies = sorted(self._tallies.copy().items())
        for suffix, meaning, counts in (
            ("nodes", "Nodes on which a pod can get a device.", (tally.usable for _, tally in tallies)),
            ("selected_nodes", "Nodes with an agent that nodeSelector matches.", (tally.total for _, tally in tallies)),
            ("links", "Links that pods have in the Network.", (self._links(name) for name, _ in tallies)),
            (
                "lost_nodes",
                "Ready nodes that have stopped offering the Network.",
                (len(tally.lost - unready) for _, tally in tallies),
            ),
        ):
            gauge = GaugeMetricFamily(f"dragoman_network_{suffix}", meaning, labels=["network"])
            for (name, _), count in zip(tallies, counts, strict=True):
                gauge.add_metric([name], count)
            yield gauge

    def _links(self, name: str) -> int:
        devices = (device for claim in self._watches.claims.get(name) for device in claim.devices)
        return sum(device.has_link and device.device_class == name for device in devices)

    def _read_nodes(self) -> Nodes:
        self._down = frozenset(node.name for node in self._watches.nodes.get(None) if node.is_down)
        labels = {node.name: node.labels for node in self._watches.nodes.get(None)}
        return Nodes(self._watches.reports.get(None), labels or None)

    def _diagnose(self, need: Need, nodes: Nodes) -> tuple[Diagnosis, _Names]:
        need = nodes.simplified(need)
        if known := self._known.get(need.entry, {}).get(need):
            return known
        offers = (offer for published in self._watches.offers.get(need.entry) for offer in published.offers)
        diagnosis = diagnose(need, offers, nodes)
        known = diagnosis, frozenset(node for absence in diagnosis.absences for node in absence.nodes)
        self._known.setdefault(need.entry, {})[need] = known
        return known

    def _lost(self, name: str, out: _Names) -> _Names:
        if before := self._tallies.get(name):
            return _still_or_newly_lost(before.selected, before.out, before.lost, out)
        return out.intersection(list_at(self._watches.networks.first(name), "status", "lostNodes"))


# These two are cached so that Networks with the same nodes share one set, and the work for it.
@functools.lru_cache(maxsize=64)
def _union(sets: tuple[_Names, ...]) -> _Names:
    return sets[0].union(*sets[1:]) if sets[1:] else sets[0]


@functools.lru_cache(maxsize=64)
def _still_or_newly_lost(was_selected: _Names, was_out: _Names, was_lost: _Names, out: _Names) -> _Names:
    return frozenset(node for node in out if node in was_lost or (node in was_selected and node not in was_out))
