"""Passes the results of the kubelet's prepare and unprepare calls to the ``tracker`` of claim problems."""

from __future__ import annotations

from dragoman.app.components import Components
from dragoman.builtin_registry import hookimpl
from dragoman.model.claims.claim import Claim, ClaimRef
from dragoman.model.errors import Failure
from dragoman.status.claim_problems.tracker import ClaimProblems


@hookimpl
def extend_agent(agent: Components) -> object:
    return ClaimTracking(agent)


class ClaimTracking:
    """Holds the ``ClaimProblems`` of the current engine. Other built-ins reach it as ``peers.CLAIM_PROBLEMS``."""

    def __init__(self, agent: Components) -> None:
        self._agent = agent
        self._last: ClaimProblems | None = None

    def tracker(self) -> ClaimProblems:
        """Return the tracker. Call this only while the ledger is open.

        The *engine* prepares and attaches claims, and is created anew each time this agent becomes the active one. A
        new engine gets a new tracker, because another agent may have served the node in between.
        """
        engine = self._agent.current.engine
        if self._last is None or self._last.engine is not engine:
            self._last = ClaimProblems(engine)
        return self._last

    @hookimpl
    def prepare_ended(self, ref: ClaimRef, claim: Claim | None, failure: Failure | None) -> None:
        self.tracker().prepare_ended(ref, claim, failure)

    @hookimpl
    def unprepare_started(self, ref: ClaimRef) -> None:
        self.tracker().unprepare_started(ref)
