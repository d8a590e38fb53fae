"""The records in which ``Explainer`` says whether claims fit on a node, and why not.

``NodeReasons`` is the whole answer for one node. It has a ``RequestReasons`` per request, which has a ``DeviceReasons``
per device, which has a ``Finding`` per failed check.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Final

from dragoman_allocator.allocation import Check, DeviceId
from dragoman_allocator.errors import Reason
from dragoman_allocator.objects import AllocationResult
from dragoman_allocator.objects.meta import JsonObject

TEMPORARY: Final = frozenset({Check.IN_USE, Check.CAPACITY_USED, Check.COUNTERS, Check.GROUPS})
"""Checks whose result depends on what other claims hold."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Finding:
    """A check that a device fails for a request. ``data`` has the details as JSON."""

    check: Check
    text: str
    data: JsonObject = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class DeviceReasons:
    """Why one device cannot serve one request."""

    device: DeviceId
    findings: tuple[Finding, ...]
    """All checks that the device fails on its own, in the scheduler's order. The scheduler stops at the first."""
    refused: tuple[Check, ...] = ()
    """For a device without findings: why the search rejected it anyway, because of devices chosen earlier."""

    @property
    def ranked(self) -> list[Finding]:
        """The findings, starting with those that waiting will not resolve."""
        return sorted(self.findings, key=lambda finding: finding.check in TEMPORARY)

    @property
    def foreign(self) -> bool:
        """Whether the device is outside the request's class, so that freeing it would not help."""
        return any(finding.check is Check.CLASS_SELECTOR for finding in self.findings)


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestReasons:
    """How the devices of a node measure up to one request or subrequest, considered on its own."""

    claim: str
    request: str
    """The name: ``request`` or ``request/subrequest``."""
    device_class: str
    wanted: int | None
    """The number of devices requested, or None for all that match."""
    fits: int
    """The number of devices that pass every check on their own."""
    missing: int
    """The number of devices that the request lacks."""
    devices: Sequence[DeviceReasons]
    """The devices, starting with those that come nearest to fitting."""
    tally: Mapping[Check, int]
    """All rejected devices, counted by the first check that they fail."""
    causes: Mapping[Check, int] = field(default_factory=dict)
    """All rejected devices, counted by the first of their ``ranked`` findings."""
    error: str | None = None
    """An error that aborts the attempt on every node."""


class Fault(StrEnum):
    """Why no device is taken from a pool."""

    INCOMPLETE = "incomplete"
    INVALID = "invalid"
    OBSOLETE = "obsolete"


@dataclass(frozen=True, slots=True, kw_only=True)
class PoolFault:
    """A pool with slices for the node from which nothing can be allocated there."""

    driver: str
    pool: str
    fault: Fault
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RequestName:
    """A request of a claim (``namespace/name``)."""

    claim: str
    request: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ConstraintName:
    """A constraint that is part of a conflict."""

    claim: str
    index: int
    """The position in the claim's constraints."""
    kind: str
    """``matchAttribute`` or ``distinctAttribute``."""
    attribute: str
    values: Mapping[str, Sequence[str]]
    """For each request to which it applies, a few of the attribute's values on devices that fit on their own."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Conflict:
    """Requests and constraints that cannot be satisfied together on the node, although any smaller subset can."""

    requests: tuple[RequestName, ...]
    constraints: tuple[ConstraintName, ...]
    minimal: bool
    """False if the step limit was reached first, so that the set may be larger than necessary."""
    text: str
    shortfalls: tuple[RequestReasons, ...] = ()
    """The request, or its subrequests, if the conflict is only that they lack devices."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Remedy:
    """A change that was verified to make the claims fit on the node. ``kind`` is machine-readable."""

    kind: str
    text: str
    data: JsonObject


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeReasons:
    """The outcome on one node: ``results`` if the claims fit, otherwise the reasons."""

    node: str
    results: Sequence[AllocationResult] | None = None
    steps: int = 0
    """How many steps the search took."""
    error: str | None = None
    """The error that aborted the attempt."""
    failure: Reason | None = None
    """The same error, with its subject as a separate field."""
    everywhere: bool = False
    """Whether the error aborts the attempt on all nodes."""
    undecided: bool = False
    """Whether the search hit its limit, so that the claims may or may not fit."""
    requests: Sequence[RequestReasons] = ()
    pools: Sequence[PoolFault] = ()
    conflict: Conflict | None = None
    remedies: Sequence[Remedy] = ()

    @property
    def distance(self) -> int:
        """A score for how far the node is from fitting. It is 0 if the claims fit.

        It counts the failed checks of the devices that come nearest, and 100 for each device that does not exist.
        """
        if self.results is not None:
            return 0

        # Of a request's subrequests, the nearest counts.
        by_request: dict[tuple[str, str], int] = {}
        for request in self.requests:
            key = request.claim, request.request.partition("/")[0]
            by_request[key] = min(by_request.get(key, _FAR * _FAR), _distance(request))
        return 1 + sum(by_request.values())


_FAR = 100
"""The distance of a device that does not exist. It is far more than the number of checks that one device can fail."""


def _distance(request: RequestReasons) -> int:
    failed = sorted(len(device.findings) for device in request.devices if device.findings and not device.foreign)
    nearest = failed[: request.missing]
    return sum(nearest) + _FAR * (request.missing - len(nearest))
