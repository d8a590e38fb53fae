"""Try whether reduced or changed claims would fit on a node, to explain why the real claims do not.

Such trials show which requests and constraints conflict, and which change would help.

The library has no clock, so all trials for one node share a budget of search steps.
"""

from collections.abc import Sequence
from enum import Enum, auto

from msgspec.structs import replace

from dragoman_allocator.allocation import Allocator, Observer
from dragoman_allocator.errors import AllocationFailed, FailedOnNode, TooManySteps
from dragoman_allocator.objects import ClaimDevices, ClaimSpec, DeviceConstraint, Node, ResourceClaim

type Part = tuple[int, int]
"""Index of a claim, and of a request or constraint in it."""


class Verdict(Enum):
    """The result of a trial."""

    FITS = auto()
    MISFITS = auto()
    """The claims certainly do not fit."""
    UNKNOWN = auto()


class Trials:
    """Runs trial allocations on one node, with ``limit`` steps for each and ``total`` steps for all together.

    Preparing a request also counts as a step of the total, or a claim with a thousand requests would take forever.
    """

    def __init__(self, allocator: Allocator, node: Node, *, limit: int, total: int) -> None:
        self._allocator = allocator
        self._node = node
        self._limit = limit
        self._left = total

    def verdict(self, claims: Sequence[ResourceClaim], observer: Observer | None = None) -> Verdict:
        """Return whether the claims fit; unknown where the steps are used up or an error ends the attempt."""
        if self._left <= 0:
            return Verdict.UNKNOWN
        self._left -= sum(len(claim.spec.devices.requests or ()) for claim in claims)
        limit = min(self._limit, max(self._left, 0))

        try:
            outcome = self._allocator.allocate(claims, self._node, observer, steps_limit=limit)
        except TooManySteps:
            self._left -= limit
            return Verdict.UNKNOWN
        except FailedOnNode:
            self._left -= 1  # the error does not say how many steps the search took, so count the least
            return Verdict.MISFITS
        except AllocationFailed:
            return Verdict.UNKNOWN
        self._left -= outcome.steps
        return Verdict.MISFITS if outcome.results is None else Verdict.FITS


def reduced(
    claims: Sequence[ResourceClaim], requests: Sequence[Part], constraints: Sequence[Part]
) -> list[ResourceClaim]:
    """Return the claims with these requests and constraints only; a claim without requests is left out."""
    kept_requests, kept_constraints = frozenset(requests), frozenset(constraints)
    reduced_claims = []
    for number, claim in enumerate(claims):
        spec = claim.spec.devices
        kept = [request for index, request in enumerate(spec.requests or ()) if (number, index) in kept_requests]
        if not kept:
            continue

        names = {request.name for request in kept}
        bound = []
        for index, constraint in enumerate(spec.constraints or ()):
            if (number, index) in kept_constraints:
                narrowed = _narrowed(constraint, names)
                if narrowed is not None:
                    bound.append(narrowed)
        reduced_claims.append(replace(claim, spec=ClaimSpec(devices=ClaimDevices(requests=kept, constraints=bound))))
    return reduced_claims


def _narrowed(constraint: DeviceConstraint, names: set[str]) -> DeviceConstraint | None:
    """Return the constraint limited to the named requests, or None if it applies to none of them."""
    if not constraint.requests:
        return constraint
    kept = [name for name in constraint.requests if name.partition("/")[0] in names]
    # An empty list would mean all requests.
    return replace(constraint, requests=kept) if kept else None
