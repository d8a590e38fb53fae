"""Shows the findings about policies: as events of the policy and its pods, and as problems in ``dragoman status``.

A *finding* is a mistake in a network policy, or a reason why it is not enforced on a pod. The kit's ``Notices`` turns
each finding that lasts into an event.
"""

import threading
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_hookspecs import Cluster, Context, Problem
from dragoman_kit.controllers import Notice, Notices
from dragoman_kit.wording import as_utf8, some
from dragoman_policy._findings import ADVICE, NOT_SERVED, PolicyFinding
from dragoman_policy._names import API_VERSION, KIND
from dragoman_policy._policy import Policy

_SETTLE_SECONDS: Final = 5.0
"""How long a finding must last before it becomes an event.

A policy is often applied together with its network, and a new agent needs a moment for the running pods.
"""


class Reports:
    """The reporter for the findings of all policies. Calls for different policies may overlap."""

    def __init__(self, cluster: Cluster, context: Context) -> None:
        self._context = context
        self._notices = Notices[str](cluster, settle_seconds=_SETTLE_SECONDS)
        self._summaries: dict[str, dict[str, PolicyFinding]] = {}
        """One finding for each policy's key and reason."""
        self._lock = threading.Lock()

    def report(self, key: str, policy: Policy | None, findings: Sequence[PolicyFinding]) -> float | None:
        """Replace a policy's findings. Return the seconds after which to call again. Raises ``DragomanError``."""
        summaries = _summaries(findings)
        # A network that Multus still serves gets an event, but is no problem for Dragoman's operator.
        self._update_problems(key, {reason: summary for reason, summary in summaries.items() if reason != NOT_SERVED})
        return self._notices.report(key, _notices(policy, summaries, findings) if policy else ())

    def _update_problems(self, key: str, summaries: dict[str, PolicyFinding]) -> None:
        with self._lock:
            previous = self._summaries.pop(key, {})
            if summaries:
                self._summaries[key] = summaries
            if summaries != previous:
                self._context.report_problems(list(self._problems()))

    def _problems(self) -> Iterator[Problem]:
        """Yield one problem for each reason, with the message of the first policy that has it."""
        for reason in ADVICE:
            policies = sorted(key for key, summaries in self._summaries.items() if reason in summaries)
            if policies:
                summary = self._summaries[policies[0]][reason]
                message = f"{KIND} {some(policies, 1)}: {summary.message}"
                yield Problem(reason=reason, message=as_utf8(message), advice=summary.advice)


def _summaries(findings: Sequence[PolicyFinding]) -> dict[str, PolicyFinding]:
    """Return one finding for each reason.

    It names one pod, and no count of pods: every new count of a Deployment's pods would cause another event.
    """
    grouped: defaultdict[str, list[PolicyFinding]] = defaultdict(list)
    for finding in findings:
        grouped[finding.reason].append(finding)

    summaries = {}
    for reason, group in grouped.items():
        if by_pod := {finding.pod.name: finding for finding in group if finding.pod}:
            first = by_pod[min(by_pod)]
            others = ", among others" if len(by_pod) > 1 else ""
            message = f"pod {min(by_pod)}{others}: {first.message}"
            summaries[reason] = PolicyFinding(reason, message)
        else:
            summaries[reason] = PolicyFinding(reason, "; ".join(finding.message for finding in group[:5]))
    return summaries


def _notices(
    policy: Policy, summaries: dict[str, PolicyFinding], findings: Sequence[PolicyFinding]
) -> Iterator[Notice]:
    """Yield the events: a summary for each reason on the policy, and each finding about a pod on that pod."""
    for reason, summary in summaries.items():
        text = f"{summary.message}; {summary.advice}"
        yield Notice(API_VERSION, KIND, policy.namespace, policy.name, policy.uid, reason, text)

    for finding in findings:
        if pod := finding.pod:
            message = f"{KIND} {policy.name} selects this pod, but {finding.message}; {finding.advice}"
            yield Notice("v1", "Pod", pod.namespace, pod.name, pod.uid, finding.reason, message)
