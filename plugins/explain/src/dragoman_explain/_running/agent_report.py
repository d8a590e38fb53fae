"""Finds what the agent of a pod's node knows to be wrong with the pod's network.

The NodeReport has the node's current problems. Each has a ``reason``, and ``facts`` that name the claims, pods or
addresses that it concerns. The pod's events add what the agent checks only once. The findings go into the ``Report``,
the answer of ``dragoman explain``, as *causes* (problems with advice) or as mere notes.

The constants below name only reasons of the agent itself. A plugin's problem is shown with its own advice, unless that
plugin has already added a cause with the same reason to the report.

A problem that names no pod becomes only a note.
"""

import shlex
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

from dragoman_allocator.objects import ResourceClaim
from dragoman_explain._model import node_reports
from dragoman_explain._model.cluster_state import ClusterState
from dragoman_explain._model.pod_network import Link
from dragoman_explain._model.report import Report
from dragoman_hookspecs import Cause, DragomanError, ObjectReader
from dragoman_kit.reports import Facts, ReportedProblem
from dragoman_kit.wording import some

_CLAIM_FAILURES: Final = ("PrepareFailed", "ClaimFailing", "AllocationChanged")
"""Reasons of problems that say that a claim's devices cannot be prepared, attached or released."""
_SHOWN_ON_LINKS: Final = ("PodWaiting", "DeviceUnhealthy")
"""Reasons of problems that are skipped, because the state of the pod's links shows them already."""
_LASTING_CAUSES: Final = ("NumaMisaligned",)
"""Reasons of events that matter as long as their pod exists, and are shown as causes."""
_LASTING_NOTES: Final = ("StartedWithoutDevice", "DeviceNotRecorded", "VariableOverwritten")
"""Reasons of events that matter as long as their pod exists, and are shown as notes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AgentReport:
    """The problems in one node's NodeReport, or why they are unknown."""

    problems: Sequence[ReportedProblem] = ()
    why_unknown: str = ""
    has_expired: bool = False
    """Whether the agent no longer renews the report."""
    clock_caveat: str = ""
    """A remark for an expired report, if a wrong clock may be why it looks expired."""

    @classmethod
    def read(cls, cluster: ClusterState, objects: ObjectReader, node: str, driver: str) -> AgentReport:
        """Read the node's report. With files, it never counts as missing or expired: files may be partial or old."""
        try:
            reports = node_reports.by_node(objects, driver)
        except DragomanError as error:
            return cls(why_unknown=str(error))

        report = reports.get(node) if reports else None
        if cluster.store.from_files:
            return cls(problems=report.problems if report else ())
        if reports is None:
            return cls(why_unknown="you may not list nodereports")
        if report is None or not report.is_written:
            return cls(why_unknown="it has no NodeReport")
        if report.has_expired(cluster.now):
            caveat = report.clock_caveat(has_server_time=cluster.store.server_time is not None)
            return cls(why_unknown=f"its agent has stopped reporting{caveat}", has_expired=True, clock_caveat=caveat)
        return cls(problems=report.problems)

    def failures_of(self, claims: Sequence[ResourceClaim]) -> list[Cause]:
        """Return why devices of these claims cannot be prepared, attached or released."""
        uids = {claim.metadata.uid for claim in claims if claim.metadata.uid}
        return [
            Cause(text=problem.message, advice=problem.advice)
            for problem in self.problems
            if problem.reason in _CLAIM_FAILURES and problem.claim_uid in uids
        ]

    @property
    def notes(self) -> list[str]:
        """What could not be checked."""
        return [f"the problems of its node are unknown: {self.why_unknown}"] if self.why_unknown else []


@dataclass(slots=True)
class NodeFindings:
    """What a node reports about one pod."""

    causes: list[Cause] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    """What may concern the pod, and what could not be checked."""


def node_findings(cluster: ClusterState, report: Report, links: list[Link], agent: AgentReport) -> NodeFindings:
    """Collect the node's findings from the claims' status, the NodeReport and the pod's events."""
    findings = NodeFindings()
    shown = _shown_reasons(report, links)
    for link in links:
        for warning in link.warnings:
            findings.causes.append(Cause(text=f"on {link.name}, {warning.message}", advice=warning.advice))

    pod = cluster.details(report.key)
    warnings = [event for event in cluster.events_of(pod) if event.type == "Warning"]
    events = {event.reason: event.text for event in warnings if event.reason not in shown}

    # A problem that concerns the pod becomes a cause, and replaces the pod's event with the same reason. A problem that
    # names no claim, pod or address is "unattributed", and only its reason is kept.
    unattributed = set()
    for problem in agent.problems:
        if problem.reason in shown:
            continue
        facts = problem.facts or Facts()
        if _concerns(facts, pod.metadata.uid, report, links):
            findings.causes.append(Cause(text=problem.message, advice=problem.advice))
            events.pop(problem.reason, None)
        elif not (facts.claim_uid or facts.pod_uids or facts.addresses):
            unattributed.add(problem.reason)

    _add_events(findings, events, unattributed, report.bound_to)
    findings.notes += agent.notes
    return findings


def _shown_reasons(report: Report, links: list[Link]) -> set[str]:
    """Return the reasons of the problems that the report already has from a more exact source."""
    shown = {cause.reason for cause in report.causes}
    shown.update(_SHOWN_ON_LINKS)
    shown.update(warning.reason for link in links for warning in link.warnings)
    if report.blocked:
        shown.update(_CLAIM_FAILURES)
    return shown


def _add_events(findings: NodeFindings, events: dict[str, str], unattributed: set[str], node: str) -> None:
    """Add the pod's warnings that still hold. ``unattributed`` are the reasons of problems that name no pod."""
    for reason, message in sorted(events.items()):
        if reason in _LASTING_CAUSES:
            findings.causes.append(Cause(text=message))
        elif reason in _LASTING_NOTES:
            findings.notes.append(f"its node warned it: {message}")
    if others := sorted(unattributed):
        findings.notes.append(
            f"its node reports {some(others)}, which may not concern it; see 'dragoman status {shlex.quote(node)}'"
        )


def _concerns(facts: Facts, pod_uid: str, report: Report, links: list[Link]) -> bool:
    claims = {claim.metadata.uid for claim in report.claims if claim.metadata.uid}
    addresses = {address.partition("/")[0] for link in links for address in link.addresses}
    return pod_uid in facts.pod_uids or facts.claim_uid in claims or not addresses.isdisjoint(facts.addresses)
