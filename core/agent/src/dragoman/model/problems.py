"""Something that is wrong on a node or in the cluster, with what an operator can do about it."""

from __future__ import annotations

from dataclasses import dataclass

import msgspec

from dragoman_kit._problems import NO_FACTS, OptionalFacts
from dragoman_kit.reports import Facts, ReportedProblem


@dataclass(frozen=True, slots=True, kw_only=True)
class Problem:
    """One finding of ``dragoman status``."""

    reason: str
    """A CamelCase constant. It becomes a metric label and an event reason, so it never holds a name."""
    message: str
    advice: str = ""
    blocks_readiness: bool = False
    claim: str = ""
    """The claim's UID, for a problem of one claim. Its events go to the claim's pods and not to the Node."""
    facts: OptionalFacts = NO_FACTS
    """The facts of its cause."""

    def reported(self) -> ReportedProblem:
        """Return the problem as it is stored and shown. The UID of its claim becomes one of the facts."""
        facts = msgspec.structs.replace(self.facts or Facts(), claim_uid=self.claim) if self.claim else self.facts
        return ReportedProblem(reason=self.reason, message=self.message, advice=self.advice, facts=facts)

    def __str__(self) -> str:
        return f"{self.message}; {self.advice}" if self.advice else self.message
