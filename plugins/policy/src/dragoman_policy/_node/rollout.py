"""Decides when new nftables rules replace those of a running pod. Does no I/O.

Rules without their peers' addresses or their port names would drop packets that both the old and the new policy allow.
So each revision of the rules waits until the controller has answered its *queries*, which select the peers, and until
the API server has shown the pod. The newest revision that is complete applies. Several revisions can wait at once,
because under constant edits the very newest may never be complete.
"""

from collections.abc import Container
from typing import Final, NamedTuple

from dragoman_policy._node.ruleset import Ruleset

GRACE_SECONDS: Final = 10.0
"""How long new rules wait for their peers. The wait is limited, because an outage must not keep a pod unfiltered."""


class _Revision(NamedTuple):
    """A version of a link's rules that waits to be applied."""

    ruleset: Ruleset
    has_pod: bool
    """Whether the rules were compiled for the pod as the API server has it."""
    deadline: float


class Rollout:
    """The applied and the waiting revisions of one link's rules."""

    def __init__(self) -> None:
        self.applied: Ruleset | None = None
        """The rules that should be in force. None until a revision has applied."""
        self._newest: _Revision | None = None
        self._waiting: list[_Revision] = []

    @property
    def queries(self) -> frozenset[str]:
        """The ids of the queries for peers in the applied and the waiting rules."""
        rulesets = filter(None, (self.applied, *(revision.ruleset for revision in self._waiting)))
        return frozenset(query for ruleset in rulesets for query in ruleset.peers)

    def propose(self, ruleset: Ruleset, now: float, *, has_pod: bool) -> None:
        """Add a revision, unless it is the same as the newest one.

        ``has_pod`` says whether the rules were compiled for the pod as the API server has it.
        """
        newest = self._newest
        if newest is not None and newest.ruleset is ruleset and newest.has_pod == has_pod:
            return
        self._newest = _Revision(ruleset, has_pod, deadline=now + GRACE_SECONDS)
        self._waiting.append(self._newest)

    def advance(self, known: Container[str], now: float, *, at_once: bool = False) -> float | None:
        """Update ``applied``, given the queries whose members are known. Return the seconds until the next deadline.

        With ``at_once``, the newest revision applies even if it is not complete.
        """
        # The newest complete revision applies, and the older ones are dropped.
        for index, revision in reversed(list(enumerate(self._waiting))):
            if revision.has_pod and all(query in known for query in revision.ruleset.peers):
                self.applied = revision.ruleset
                self._waiting = self._waiting[index + 1 :]
                break

        # Once the oldest revision has waited long enough, the very newest applies.
        if self._waiting and (at_once or self._waiting[0].deadline <= now):
            self.applied = self._waiting[-1].ruleset
            self._waiting = []
        return self._waiting[0].deadline - now if self._waiting else None
