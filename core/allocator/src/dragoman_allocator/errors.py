"""The library's exceptions. Each message is one sentence for the user."""

from dataclasses import dataclass

from dragoman_allocator.phrases import Phrase, claim_name_mention, joined


@dataclass(frozen=True, slots=True)
class Reason:
    """Why an allocation failed, with the subject kept apart from the text so that reports can omit it."""

    text: str
    claim: str | None = None
    """The claim concerned, as ``namespace/name``."""
    part: str = ""
    """The part of the claim concerned, such as a request."""

    def __str__(self) -> str:
        return self.about(None)

    def about(self, claim: str | None) -> str:
        """Return the reason as a sentence for a report about ``claim``. The sentence does not repeat that name."""
        return str(self.phrase(claim))

    def phrase(self, claim: str | None = None) -> str:
        """Return the same as ``about``, with its mentions."""
        named = (
            Phrase("claim ", claim_name_mention(self.claim)) if self.claim is not None and self.claim != claim else ""
        )
        subject = joined(", ", filter(None, (named, self.part)))
        return Phrase(subject, ": ", self.text) if subject else self.text


class AllocatorError(Exception):
    """Base of this library's errors. ``Unfit`` and ``NoView`` report an outcome, and do not derive from it."""


class InvalidInput(AllocatorError, ValueError):
    """An object, quantity or expression that the API would reject."""


class InvalidMember(InvalidInput):
    """A field of an object is invalid. ``what`` is the problem; ``at`` is the path, or empty for the whole object."""

    def __init__(self, what: str, at: str = "") -> None:
        super().__init__(f"{at}: {what}" if at else what)
        self.what = what
        self.at = at

    def below(self, parent: str) -> InvalidMember:
        """Return the same error with its path relative to the parent object."""
        dot = "." if self.at and not self.at.startswith("[") else ""
        return InvalidMember(self.what, f"{parent}{dot}{self.at}")


class AllocationFailed(AllocatorError):
    """An error that aborts scheduling on every node: a bad selector, an unsupported request, or too many devices."""

    def __init__(self, text: str = "", claim: str | None = None, part: str = "") -> None:
        """The arguments are those of ``Reason``, which is kept as ``reason``."""
        self.reason = Reason(text, claim, part)
        super().__init__(str(self.reason))


class TooManySteps(AllocatorError):
    """A search reached its step limit or was cancelled, so it is unknown whether the claims fit."""

    def __init__(self, steps: int) -> None:
        """``steps`` is the number of steps that the search took."""
        super().__init__(f"the search was given up after {steps} steps")
        self.steps = steps


class FailedOnNode(AllocationFailed):
    """An error that aborts scheduling on this node only, for example because one of its pools is invalid."""
