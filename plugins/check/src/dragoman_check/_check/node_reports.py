"""Turns the problems in NodeReports into warnings. They show what only a node knows, such as the state of its NICs."""

from collections import defaultdict
from collections.abc import Iterable, Iterator

from dragoman_hookspecs import ConfigWarning
from dragoman_kit.commands.manifests import Manifest
from dragoman_kit.reports import NodeReport, ReportedProblem
from dragoman_kit.wording import some


def warnings(reports: Iterable[Manifest]) -> Iterator[tuple[Manifest, ConfigWarning]]:
    """Yield one warning for each reason, at the first report that has it."""
    by_reason: defaultdict[str, dict[str, tuple[Manifest, ReportedProblem]]] = defaultdict(dict)
    for report in reports:
        stored = NodeReport.of(report.body)
        for problem in stored.problems:
            by_reason[problem.reason].setdefault(stored.node, (report, problem))

    for reason, by_node in by_reason.items():
        first, *others = by_node
        report, problem = by_node[first]
        parts = [f"{reason}: {problem.message}", problem.advice]
        if others:
            parts.append(f"a problem of this kind is also reported by {some(others)}")
        yield report, ConfigWarning("", "; ".join(filter(None, parts)))
