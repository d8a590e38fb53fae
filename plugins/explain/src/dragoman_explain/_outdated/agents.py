"""Finds the nodes that publish a device, and still would not start a new pod with it."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence, Set
from datetime import datetime
from functools import cache, cached_property

from dragoman_hookspecs import DragomanError, JsonObject, ObjectReader
from dragoman_kit.annotations import FragmentAnnotations
from dragoman_kit.causes import NodeCauses
from dragoman_kit.commands.kinds import CONFIG_FRAGMENTS
from dragoman_kit.json_access import text_at
from dragoman_kit.networks import network_of_fragment
from dragoman_kit.reports import NodeReport

type ReadReports = Callable[[Set[str]], Sequence[JsonObject] | None]
"""Reads NodeReports, among them those of the given nodes, or returns None if they cannot be listed."""


class Agents:
    """What the agents report. Without ``now``, as for files, no report has expired. An unread report says nothing.

    If ``reports`` may return what was read before ``now``, then ``fresh_reports`` must read it again.
    """

    def __init__(
        self,
        objects: ObjectReader,
        driver: str,
        reports: ReadReports,
        now: datetime | None,
        fresh_reports: Callable[[], Sequence[JsonObject]] | None = None,
    ) -> None:
        self._objects = objects
        self._driver = driver
        self._reports = reports
        self._now = now
        self._fresh_reports = cache(fresh_reports) if fresh_reports else None

    def stopped(self, nodes: Set[str]) -> set[str]:
        """Return the nodes whose agent no longer reports. The devices of an agent that hangs stay published."""
        return self._confirmed(self._expired(self._reports, nodes))

    def known_as_stopped(self, nodes: Set[str]) -> set[str]:
        """Return the stopped ones among these nodes, without a request for each.

        In a large cluster, this may cover only the subjects' own nodes.
        """
        return self._confirmed(self._expired(lambda _: self._reports(set()), nodes))

    def refusals(self, network: str) -> Mapping[str, str]:
        """Return why nodes refuse the new pods of a Network, by node. They may keep the device for other pods.

        In a large cluster, this may cover only the subjects' own nodes.
        """
        return self._refusals.get(network, {})

    def refusals_among(self, nodes: Set[str]) -> Mapping[str, Mapping[str, str]]:
        """Return the refusals of these nodes, by Network and node."""
        return self._refusals_in(_read(self._reports, nodes))

    def _confirmed(self, expired: set[str]) -> set[str]:
        read = self._fresh_reports
        return self._expired(lambda _: read(), expired) if read else expired

    def _expired(self, reports: ReadReports, nodes: Set[str]) -> set[str]:
        if not (nodes and self._now):
            return set()
        bodies = _read(reports, nodes)
        return {report.node for report in NodeReport.all_in(bodies, self._driver) if report.has_expired(self._now)}

    @cached_property
    def _refusals(self) -> dict[str, dict[str, str]]:
        return self._refusals_in(_read(self._reports, set()))

    def _refusals_in(self, bodies: Iterable[JsonObject]) -> dict[str, dict[str, str]]:
        by_network: defaultdict[str, dict[str, str]] = defaultdict(dict)
        for report in filter(None, (NodeCauses.of(body, self._driver) for body in bodies)):
            for key, cause in report.withheld.items():
                if (network := network_of_fragment(key)) and self._may_be_in_force(key):
                    by_network[network][report.name] = cause.evidence or cause.message
        return dict(by_network)

    def _may_be_in_force(self, fragment: str) -> bool:
        # The last report of a dead node can name a fragment that has since been deleted.
        return self._fragments_in_force is None or fragment in self._fragments_in_force

    @cached_property
    def _fragments_in_force(self) -> set[str] | None:
        if not (fragments := self._objects.list(CONFIG_FRAGMENTS)):
            return None
        return {body["metadata"]["name"] for body in fragments if not FragmentAnnotations(body).is_kept}


def _read(reports: ReadReports, nodes: Set[str]) -> Iterable[JsonObject]:
    """Return the reports of ``nodes``. Without nodes, return all that are at hand."""
    try:
        bodies = reports(nodes) or ()
    except DragomanError:
        return ()
    return (body for body in bodies if not nodes or text_at(body, "spec", "nodeName") in nodes)
