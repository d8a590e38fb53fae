"""Finds the nodes that publish a device, and still would not start a new pod with it."""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence, Set
from datetime import datetime
from functools import cached_property

from dragoman_hookspecs import DragomanError, JsonObject, ObjectReader
from dragoman_kit.causes import NodeCauses
from dragoman_kit.commands.kinds import CONFIG_FRAGMENTS
from dragoman_kit.generated import annotation
from dragoman_kit.json_access import text_at
from dragoman_kit.networks import KEPT_ANNOTATION, network_of_fragment
from dragoman_kit.reports import NodeReport

type ReadReports = Callable[[Set[str]], Sequence[JsonObject] | None]
"""Reads NodeReports, among them those of the given nodes, or returns None if they cannot be listed."""


class Agents:
    """What the agents report. Without ``now``, as for files, no report has expired. An unread report says nothing."""

    def __init__(self, objects: ObjectReader, driver: str, reports: ReadReports, now: datetime | None) -> None:
        self._objects = objects
        self._driver = driver
        self._reports = reports
        self._now = now

    def stopped(self, nodes: Set[str]) -> set[str]:
        """Return the nodes whose agent no longer reports. The devices of an agent that hangs stay published."""
        if not (nodes and self._now):
            return set()
        bodies = (body for body in self._read(nodes) if text_at(body, "spec", "nodeName") in nodes)
        return {report.node for report in NodeReport.all_in(bodies, self._driver) if report.has_expired(self._now)}

    def refusals(self, network: str) -> Mapping[str, str]:
        """Return why nodes refuse the new pods of a Network, by node. They may keep the device for other pods."""
        return self._refusals.get(network, {})

    @cached_property
    def _refusals(self) -> dict[str, dict[str, str]]:
        by_network: defaultdict[str, dict[str, str]] = defaultdict(dict)
        for report in filter(None, (NodeCauses.of(body, self._driver) for body in self._read(set()))):
            for key, cause in report.withheld.items():
                if (network := network_of_fragment(key)) and key not in self._kept_fragments:
                    by_network[network][report.name] = cause.evidence or cause.message
        return dict(by_network)

    @cached_property
    def _kept_fragments(self) -> set[str]:
        fragments = self._objects.list(CONFIG_FRAGMENTS) or ()
        return {body["metadata"]["name"] for body in fragments if annotation(body, KEPT_ANNOTATION)}

    def _read(self, nodes: Set[str]) -> Sequence[JsonObject]:
        try:
            return self._reports(nodes) or ()
        except DragomanError:
            return ()
