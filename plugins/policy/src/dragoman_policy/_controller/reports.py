"""Shows the findings about policies: as events of the policy and its pods, and as problems in ``dragoman status``."""

from __future__ import annotations

import threading
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final

from dragoman_hookspecs import Cluster, Context, Problem
from dragoman_kit.controllers import Notice, Notices
from dragoman_kit.wording import some
from dragoman_policy._findings import ADVICE, NOT_SERVED, PolicyFinding
from dragoman_policy._names import API_VERSION, KIND
from dragoman_policy._policy import Policy

_SETTLE_SECONDS: Final = 5.0
"""A policy is often applied together with its network, and a new agent needs a moment for the running pods."""


class Reports:
    """Calls for different policies may overlap."""

    def __init__(self, cluster: Cluster, context: Context) -> None:
        self._context = context
        self._notices = Notices[str](cluster, settle_seconds=_SETTLE_SECONDS)
        self._summaries: dict[str, dict[str, PolicyFinding]] = {}
        self._lock = threading.Lock()

    def report(self, key: str, policy: Policy | None, findings: Sequence[PolicyFinding]) -> float | None:
        """Replace a policy's findings. Return the seconds after which to call again. Raises ``DragomanError``."""
        summaries = _summaries(findings)
        # While Multus runs, its networks' policies are not our operator's problem.
        self._update_problems(key, {reason: each for reason, each in summaries.items() if reason != NOT_SERVED})
        return self._notices.report(key, _notices(policy, summaries, findings) if policy else ())

    def _update_problems(self, key: str, summaries: dict[str, PolicyFinding]) -> None:
        with self._lock:
            previous = self._summaries.pop(key, {})
            if summaries:
                self._summaries[key] = summaries
            if summaries != previous:
                self._context.report_problems(list(self._problems()))

    def _problems(self) -> Iterator[Problem]:
        for reason in ADVICE:
            policies = sorted(key for key, summaries in self._summaries.items() if reason in summaries)
            if policies:
                summary = self._summaries[policies[0]][reason]
                message = f"{KIND} {some(policies, 1)}: {summary.message}"
                yield Problem(reason=reason, message=message.encode(errors="replace").decode(), advice=summary.advice)


def _summaries(findings: Sequence[PolicyFinding]) -> dict[str, PolicyFinding]:
    """Return one finding for each reason. It names one pod and no count, or a Deployment would flood the events."""
    grouped: defaultdict[str, list[PolicyFinding]] = defaultdict(list)
    for each in findings:
        grouped[each.reason].append(each)
    found = {}
    for reason, group in grouped.items():
        if pods := {each.pod.name: each for each in group if each.pod}:
            first = pods[min(pods)]
            message = f"pod {min(pods)}{', among others' if len(pods) > 1 else ''}: {first.message}"
            found[reason] = PolicyFinding(reason, message, own_advice=first.own_advice)
        else:
            found[reason] = PolicyFinding(reason, "; ".join(each.message for each in group[:5]))
    return found


def _notices(
    policy: Policy, summaries: dict[str, PolicyFinding], findings: Sequence[PolicyFinding]
) -> Iterator[Notice]:
    for reason, summary in summaries.items():
        text = f"{summary.message}; {summary.advice}"
        yield Notice(API_VERSION, KIND, policy.namespace, policy.name, policy.uid, reason, text)
    for each in findings:
        if pod := each.pod:
            message = f"{KIND} {policy.name} selects this pod, but {each.message}"
            yield Notice("v1", "Pod", pod.namespace, pod.name, pod.uid, each.reason, message)
