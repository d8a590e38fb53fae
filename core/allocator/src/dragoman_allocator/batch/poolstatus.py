"""Answer batch lines of kind ``poolstatus``: the status of a ResourcePoolStatusRequest, or why it gets none yet.

A *batch line* is one line of input to the command ``dragoman-allocator batch``: a JSON object with one question.
"""

from dataclasses import dataclass
from typing import Any, Final, Self

import msgspec

from dragoman_allocator.batch.line import Line
from dragoman_allocator.features import Features
from dragoman_allocator.objects import DeviceTaintRule, PoolStatusRequest
from dragoman_allocator.objects.meta import JsonObject
from dragoman_allocator.objects.requests import PoolStatusRequestStatus
from dragoman_allocator.pool_status import LeanClaim, LeanSlice, PoolIncomplete, pool_status
from dragoman_allocator.pool_status.status import waiting_since

NOW: Final = "2000-01-01T00:00:00Z"
"""The time in every answer, so that answers can be compared."""


@dataclass(frozen=True, slots=True)
class World:
    """The objects in a line. Slices and claims are often tens of megabytes, so only the needed fields are decoded."""

    slices: list[LeanSlice]
    claims: list[LeanClaim]
    rules: list[DeviceTaintRule]
    request: PoolStatusRequest
    features: Features

    @classmethod
    def of(cls, line: Line) -> Self:
        """Read a line. Raises ``InvalidInput``."""
        return cls(
            slices=line.typed("slices", list[LeanSlice], []),
            claims=line.typed("claims", list[LeanClaim], []),
            rules=line.typed("taintRules", list[DeviceTaintRule], []),
            request=line.typed("request", PoolStatusRequest, PoolStatusRequest()),
            features=Features.of(line.get("gates"), line.text("release")),
        )

    def status(self) -> PoolStatusRequestStatus:
        """Return the request's status, unchanged if it is final. Raises ``PoolIncomplete`` and ``InvalidInput``."""
        status = self.request.status
        if status is not None:
            # A status is final, except that Kubernetes 1.38 writes a provisional one while pools are incomplete.
            is_provisional = self.features.since("1.38") and waiting_since(status) is not None
            if not is_provisional:
                return status
        return pool_status(self.slices, self.claims, self.rules, self.request, self.features, NOW)


def answer(line: Line) -> JsonObject:
    """Answer with ``status``; it is null, and ``error`` says why, where a pool stays incomplete."""
    try:
        status: Any = World.of(line).status()
    except PoolIncomplete as incomplete:
        return {"status": None, "error": str(incomplete)}
    return {"status": msgspec.to_builtins(status)}
