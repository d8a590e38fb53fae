"""Computes the answer to a ResourcePoolStatusRequest, and the time at which to delete the request.

The rules are those of Kubernetes' resourcepoolstatusrequest-controller (KEP-5677, as of 1.37). A request is answered
once. Answered requests are deleted after an hour, pending ones after a day.

The *built-in* kind of request is Kubernetes' own, and the cluster's controller gets the first turn to delete those. The
*own* kind is Dragoman's CRD. A pool is *incomplete* while some of its slices are missing.
"""

import math
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

import msgspec

from dragoman_allocator.errors import InvalidInput
from dragoman_allocator.features import Features
from dragoman_allocator.objects import DeviceTaintRule, PoolStatus, PoolStatusRequest
from dragoman_allocator.pool_status import (
    LeanClaim,
    LeanSlice,
    PoolIncomplete,
    Selection,
    describe,
    failed,
    pool_status,
)
from dragoman_allocator.pool_status.status import waiting_since
from dragoman_hookspecs import JsonObject
from dragoman_kit.timestamps import format_time, parse_time
from dragoman_pool_status.kinds import RequestKind

_ANSWERED_FOR: Final = 3600.0
_PENDING_FOR: Final = 24 * 3600.0
_BUILT_IN_SWEEP: Final = 600.0
"""Seconds between the passes in which the cluster's own controller deletes expired requests."""


@dataclass(frozen=True, slots=True)
class Snapshot:
    """What pool status is computed from. Taint rules apply if they are served, whatever the feature gates."""

    slices: Sequence[LeanSlice]
    claims: Sequence[LeanClaim]
    rules: Sequence[DeviceTaintRule]
    features: Features = field(default_factory=Features)

    def pools(self) -> Sequence[PoolStatus]:
        """Describe the pools of all drivers."""
        _, pools = describe(self.slices, self.claims, self.rules, self.features, Selection())
        return pools

    def answer(self, body: JsonObject, now: float) -> JsonObject:
        """Return a request's status. Raises ``PoolIncomplete``."""
        try:
            request = msgspec.convert(body, PoolStatusRequest)
            status = pool_status(self.slices, self.claims, self.rules, request, self.features, format_time(now))
        except (InvalidInput, msgspec.ValidationError) as error:
            status = failed(f"Failed to calculate the status: {error}", format_time(now))
        if waiting_since(status) is not None:
            # For an incomplete pool, 1.38 writes the condition WaitingForPools and replaces it later. The status of
            # Dragoman's own kind cannot be replaced, so write nothing yet.
            raise PoolIncomplete("a pool is incomplete", status)
        encoded: JsonObject = msgspec.to_builtins(status)
        return encoded


def expiry(kind: RequestKind, body: JsonObject, grace: float) -> float:
    """Return when to delete a request, in seconds since the epoch; infinity if its times are unreadable."""
    status: JsonObject | None = body.get("status")
    conditions = (status or {}).get("conditions") or ()
    final = [condition for condition in conditions if condition.get("type") in ("Complete", "Failed")]
    since = parse_time(final[0].get("lastTransitionTime") if final else body["metadata"].get("creationTimestamp"))
    if since is None:
        return math.inf

    lifetime = _PENDING_FOR if status is None else _ANSWERED_FOR
    # The cluster's own controller gets its turn to delete a request of the built-in kind.
    delay = 0.0 if kind.own else _BUILT_IN_SWEEP + grace
    return since + lifetime + delay
