"""The library's exceptions. Each message is one sentence for the user."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Reason:
    """A failure, apart from its subject: a ``claim`` (``namespace/name``) and a ``part``, such as a request."""

    text: str
    claim: str | None = None
    part: str = ""

    def __str__(self) -> str:
        return self.about(None)

    def about(self, claim: str | None) -> str:
        """Return the sentence for a report about ``claim``, which need not be named again."""
        named = f"claim {self.claim}" if self.claim not in (None, claim) else ""
        subject = ", ".join(filter(None, (named, self.part)))
        return f"{subject}: {self.text}" if subject else self.text


class AllocatorError(Exception):
    """Base of all errors of this library."""


class InvalidInput(AllocatorError, ValueError):
    """An object, quantity or expression that the API would reject."""


class InvalidMember(InvalidInput):
    """An invalid field. ``at`` is its path, or empty for the whole object."""

    def __init__(self, what: str, at: str = "") -> None:
        """Say what is wrong, and where."""
        super().__init__(f"{at}: {what}" if at else what)
        self.what = what
        self.at = at

    def below(self, parent: str) -> InvalidMember:
        """Return the same error with its path relative to the parent object."""
        dot = "." if self.at and not self.at.startswith("[") else ""
        return InvalidMember(self.what, f"{parent}{dot}{self.at}")


class AllocationFailed(AllocatorError):
    """The whole scheduling attempt ends, on every node: bad selector, unsupported request, too many devices."""

    def __init__(self, text: str = "", claim: str | None = None, part: str = "") -> None:
        """The arguments are those of ``Reason``, which is kept as ``reason``."""
        self.reason = Reason(text, claim, part)
        super().__init__(str(self.reason))


class TooManySteps(AllocatorError):
    """A search reached its step limit or was cancelled, so it is unknown whether the claims fit."""

    def __init__(self, steps: int) -> None:
        """``steps`` is how far it came."""
        super().__init__(f"the search was given up after {steps} steps")
        self.steps = steps


class FailedOnNode(AllocationFailed):
    """The attempt fails on this node only, for instance because a pool of it is invalid."""
