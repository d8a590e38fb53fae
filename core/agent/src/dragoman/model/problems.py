"""Something that is wrong on a node or in the cluster, with what an operator can do about it."""

from __future__ import annotations

from dataclasses import dataclass

from dragoman.model.causes import NO_FACTS, OptionalFacts


@dataclass(frozen=True, slots=True, kw_only=True)
class Problem:
    """One finding of ``dragoman status``.

    ``reason`` is a CamelCase constant: it becomes a metric label and an event reason, so it never holds a name.
    ``claim`` is the UID for a problem of one claim, whose events go to its pods and not to the Node.
    ``facts`` are those of its cause.
    """

    reason: str
    message: str
    advice: str = ""
    blocks_readiness: bool = False
    claim: str = ""
    facts: OptionalFacts = NO_FACTS

    def __str__(self) -> str:
        return f"{self.message}; {self.advice}" if self.advice else self.message
