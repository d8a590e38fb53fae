"""The result for one subject, independent of the output format."""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import IntEnum, StrEnum

import dragoman_hookspecs as hookspecs
from dragoman_allocator.allocation import DeviceId
from dragoman_allocator.errors import Reason
from dragoman_allocator.eviction import Cause, Eviction
from dragoman_allocator.objects import AllocationResult, ResourceClaim
from dragoman_allocator.objects.pods import NodeAllocatableClaimStatus
from dragoman_allocator.reasons import NodeReasons, RequestReasons, gist
from dragoman_explain._model.pod_network import Running
from dragoman_explain._model.store import Key
from dragoman_kit.nodes import NodeState


class State(StrEnum):
    """A subject's actual or predicted outcome."""

    ALLOCATED = "allocated"
    FITS = "would be allocated"
    STUCK = "stuck"
    UNDECIDED = "undecided"


class Exit(IntEnum):
    """Exit codes of the command, beside 1 for an error and 2 for wrong usage."""

    GOOD = 0
    STUCK = 3
    UNDECIDED = 4


@dataclass(frozen=True, slots=True, kw_only=True)
class Rejection:
    """A ``part`` of a selector that is false, or fails with ``error``, for so many ``devices`` with ``values``.

    ``program`` is the part as a whole expression, ``drivers`` are those of the devices, and ``device_class`` is empty
    for a request's own selector.
    """

    claim: str
    request: str
    selector: str
    part: str
    error: str
    devices: int
    values: Mapping[str, Sequence[str]]
    program: str
    drivers: frozenset[str]
    device_class: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Misfit:
    """Why claims do not fit on a node. With ``assumes_idle``, the reasons count the devices in use as free."""

    reasons: NodeReasons
    assumes_idle: bool

    def text(self, describe: Callable[[RequestReasons], str] | None = None) -> str:
        """Return a clause. ``describe`` returns that for a request that lacks devices."""
        return gist(self.reasons, describe) + (" (even with every device free)" if self.assumes_idle else "")


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeReport:
    """One node: what would be allocated there by claim (``namespace/name``), or why not.

    ``charges``: what claims add to the pod's cpu, memory and huge pages (KEP-5517). ``cause`` is ``text`` without the
    nearest device, ``details`` are lines about near misses. ``permanent``: freeing devices would not help.
    ``doubtful``: it is undecided because the user may not read everything. ``short``: the requests that lack devices.
    ``unhealthy``: why their nearest devices are, or "" if that is unknown.
    ``down``: the state of a node on which the subject would fit, if it were not down.
    """

    node: str
    state: State
    text: str
    allocations: Mapping[str, AllocationResult] = field(default_factory=dict)
    reasons: NodeReasons | None = None
    charges: Sequence[NodeAllocatableClaimStatus] = ()
    misfit: Misfit | None = None
    cause: str = ""
    details: Sequence[str] = ()
    notes: Sequence[str] = ()
    permanent: bool = False
    rejections: Sequence[Rejection] = ()
    doubtful: bool = False
    short: Sequence[RequestReasons] = ()
    unhealthy: Mapping[DeviceId, str] = field(default_factory=dict)
    down: NodeState | None = None

    @property
    def fatal(self) -> bool:
        """Whether an error on this node aborts the scheduling attempt for all nodes."""
        return self.reasons is not None and self.reasons.everywhere

    @property
    def distance(self) -> int:
        """How far the node is from fitting."""
        if self.state is State.FITS:
            return 0
        if self.reasons is not None and self.reasons.results is None:
            return self.reasons.distance
        return sys.maxsize if self.permanent else 1


@dataclass(frozen=True, slots=True, kw_only=True)
class Held:
    """What an allocated claim has. ``nodes``: where it can be used; ``waits``: binding conditions not met yet."""

    claim: str
    allocation: AllocationResult
    nodes: str
    reserved_for: Sequence[str] = ()
    waits: Sequence[str] = ()
    causes: Sequence[Cause] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """One subject; ``nodes`` are sorted: where it fits, then near misses. ``before``: its state without the changes.

    ``causes``, ``origins`` and ``facts`` are from the plugins' explainers. ``text`` has the ``main_cause``.
    ``bound_to`` is a pod's node. The template of a ``partial`` pod may be incomplete, so its state is only a warning.
    """

    key: Key
    state: State
    text: str
    notes: Sequence[str] = ()
    held: Sequence[Held] = ()
    evictions: Sequence[Eviction] = ()
    nodes: Sequence[NodeReport] = ()
    blocked: Sequence[Reason] = ()
    bound_to: str = ""
    before: State | None = None
    claims: Sequence[ResourceClaim] = ()
    causes: Sequence[hookspecs.Cause] = ()
    origins: Sequence[hookspecs.Origin] = ()
    facts: Sequence[hookspecs.Fact] = ()
    main_cause: hookspecs.Cause | None = None
    running: Running | None = None
    partial: bool = False

    @property
    def is_stuck_on_nodes(self) -> bool:
        """Whether each node has its own reason, so that ``text`` has that of the nearest."""
        has_other_cause = self.main_cause or self.blocked or any(node.fatal for node in self.nodes)
        return self.state is State.STUCK and not has_other_cause


def exit_code(reports: Sequence[Report]) -> Exit:
    """Return the exit code for all subjects together."""
    states = {report.state for report in reports if not report.partial}
    if State.STUCK in states:
        return Exit.STUCK
    return Exit.UNDECIDED if State.UNDECIDED in states else Exit.GOOD
