"""Reads the NodeReports, in which agents report their nodes' state, once for all subjects."""

from dragoman_hookspecs import ObjectReader
from dragoman_kit.commands.kinds import NODE_REPORTS
from dragoman_kit.commands.reader import once_per_reader
from dragoman_kit.reports import NodeReport


@once_per_reader
def by_node(objects: ObjectReader, driver: str) -> dict[str, NodeReport] | None:
    """Return the driver's reports, or None if they cannot be listed. Raises ``DragomanError``."""
    bodies = objects.list(NODE_REPORTS)
    return None if bodies is None else {report.node: report for report in NodeReport.all_in(bodies, driver)}
