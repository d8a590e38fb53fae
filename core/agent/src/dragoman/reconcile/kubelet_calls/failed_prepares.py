"""Remembers failed prepares for ``dragoman status`` and the metrics, because they leave no row in the ledger."""

from dataclasses import dataclass

from dragoman.aio.clock import Clock
from dragoman.model.claims.claim import Claim, ClaimRef, Consumer
from dragoman.model.errors import ClaimNotFound, ClaimReplaced, Failure

FAILURE_LIFETIME = 180.0
"""Seconds after which a failed prepare is forgotten. While a pod needs the claim, the kubelet retries within 90 s."""


@dataclass(frozen=True, slots=True)
class FailedPrepare:
    """The last failure of a claim."""

    claim: ClaimRef
    consumers: tuple[Consumer, ...]
    """The pods for which the claim is reserved; empty if the claim could not be read."""
    reason: str
    at: float
    """The monotonic time of the failure."""


class FailedPrepares:
    """The claims whose last prepare has failed, until the kubelet succeeds or gives them up."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._by_uid: dict[str, FailedPrepare] = {}

    def record(self, ref: ClaimRef, claim: Claim | None, failure: Failure) -> None:
        """Store a failure. ``claim`` is None if it could not be read."""
        # A claim that was deleted or replaced is not a problem, because its pod is going away too.
        if isinstance(failure.error, ClaimNotFound | ClaimReplaced):
            return
        consumers = claim.reserved_for if claim else ()
        self._by_uid = self.recent()  # forgets old failures
        self._by_uid[ref.uid] = FailedPrepare(ref, consumers, failure.reason, at=self._clock.monotonic())

    def forget(self, ref: ClaimRef) -> None:
        """Forget a claim's failure, if it has one."""
        self._by_uid.pop(ref.uid, None)

    def recent(self) -> dict[str, FailedPrepare]:
        """Return the failures that have not expired, by claim UID."""
        oldest = self._clock.monotonic() - FAILURE_LIFETIME
        return {uid: failed for uid, failed in self._by_uid.items() if failed.at > oldest}
