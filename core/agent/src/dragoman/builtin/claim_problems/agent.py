"""Connects the tracker to the kubelet's calls."""

from __future__ import annotations

from collections.abc import Sequence

from dragoman.app.components import Components
from dragoman.builtin.claim_problems.tracker import ClaimProblems
from dragoman.builtin_registry import hookimpl
from dragoman.model.claims.claim import Claim, ClaimRef
from dragoman.model.errors import Failure
from dragoman.model.problems import Problem


@hookimpl
def extend_agent(agent: Components) -> object:
    return _ClaimProblems(agent)


class _ClaimProblems:
    def __init__(self, agent: Components) -> None:
        self._agent = agent
        self._last: ClaimProblems | None = None

    def _tracker(self) -> ClaimProblems:
        """Start afresh with each engine: another agent has served the kubelet in between."""
        engine = self._agent.current.engine
        if self._last is None or self._last.engine is not engine:
            self._last = ClaimProblems(engine)
        return self._last

    @hookimpl
    def prepare_ended(self, ref: ClaimRef, claim: Claim | None, failure: Failure | None) -> None:
        self._tracker().prepare_ended(ref, claim, failure)

    @hookimpl
    def unprepare_started(self, ref: ClaimRef) -> None:
        self._tracker().unprepare_started(ref)

    @hookimpl
    def claim_problems(self) -> Sequence[Problem]:
        return self._tracker().current()

    @hookimpl
    def pods_waiting(self) -> int:
        return self._tracker().pods_waiting()
