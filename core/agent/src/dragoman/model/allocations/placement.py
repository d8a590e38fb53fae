"""Tracks the node's running pod sandboxes, and chooses the one that gets a claim's devices.

A link can be in only one sandbox, but several pods may share a claim, and a pod may briefly have two sandboxes.
"""

import itertools
from collections.abc import Sequence
from dataclasses import dataclass, field

from dragoman.model.allocations.admitted_pods import AccessCache
from dragoman.model.allocations.records import AllocationKey, AllocationRow
from dragoman.model.claims.sandboxes import Sandbox
from dragoman_hookspecs import Netns


@dataclass(slots=True)
class RunningSandbox:
    """A sandbox that the runtime has reported and not stopped."""

    sandbox: Sandbox
    started: int = 0
    """Its place in the order of starts; 0 if it was found running."""
    runtime_waits: bool = False
    """The runtime's call for this new sandbox has not been answered yet."""
    has_containers: bool = False
    named_claims: set[str] = field(default_factory=set)
    """UIDs of the claims that its pod names, beyond those that the ledger has reserved for it."""
    claims: set[str] = field(default_factory=set)
    """Those of ``named_claims`` whose devices it may have. The others were allocated anew."""
    guard_mounts: dict[str, str] = field(default_factory=dict)
    """The ``Sandbox.guard_mounts`` of all the runtime's lists."""
    listed_netns: Netns | None = None
    """Its network namespace when the runtime listed it; None if it was not listed, or none could be seen."""
    has_unknown_claims: bool = False
    """Its pod has yet to be looked up, or the API server has not shown it."""
    access_cache: AccessCache = field(default_factory=AccessCache)
    awaited_carriers: set[AllocationKey] = field(default_factory=set)
    """The links whose carrier its containers wait for. See ``reconcile.links.carrier_wait``."""
    carrier_deadline: float | None = None


class SandboxTable:
    """The sandboxes that the runtime has reported and not stopped."""

    def __init__(self) -> None:
        self.running: dict[str, RunningSandbox] = {}
        """By sandbox id, in order of arrival."""
        self.complete = False
        """Whether the runtime has listed all its sandboxes."""
        self.starts = itertools.count(1)
        """Supplies the numbers for ``RunningSandbox.started``."""

    def clear(self) -> None:
        """Forget everything until the runtime's next list."""
        self.running.clear()
        self.complete = False

    def users(self, rows: Sequence[AllocationRow]) -> list[RunningSandbox]:
        """Return the sandboxes that need the devices in these rows of one claim."""
        if not any(row.serves_pods for row in rows):
            return []
        claim_uid, pod_uids = rows[0].claim.uid, {consumer.uid for consumer in rows[0].reserved_for}
        return [
            running
            for running in self.running.values()
            if running.sandbox.pod_uid in pod_uids or claim_uid in running.claims
        ]

    def may_have_unknown_users(self, rows: Sequence[AllocationRow]) -> bool:
        """Return whether a pod that ``users`` lacks may have a device open, of which the ledger has no record."""
        if not any(row.device_nodes_only for row in rows):
            return False
        namespace = rows[0].claim.namespace
        return not self.complete or any(
            running.has_unknown_claims and running.sandbox.pod_namespace == namespace
            for running in self.running.values()
        )


@dataclass(slots=True, kw_only=True)
class Candidate:
    """A sandbox that could have a claim's devices."""

    sandbox: Sandbox
    visible: bool = True
    """The agent can open its network namespace."""
    started: int = 0
    """Its place in the order of starts; 0 if it was found running."""
    has_devices: bool = False
    """Devices of the claim are attached to it."""
    is_admitted: bool = False
    """Its pod keeps the claim's devices, which may be refused to the other pods."""
    chosen: bool = False
    """It was the previous choice."""
    leaving: bool = False
    """A device is being detached from it."""


def choose_sandbox(candidates: Sequence[Candidate]) -> Sandbox | None:
    """Choose the sandbox that should have the claim's devices: first a pod, then one of its sandboxes.

    The pod is the one that has the devices, or else the first that can take them. Of its sandboxes, the newest wins.
    If they were already running when the agent started, it is unknown which is newer. Devices then stay where they
    are, unless they were being detached from one sandbox, in which case they go to the other.
    """
    if not candidates:
        return None

    def pod_rank(candidate: Candidate) -> tuple[int, ...]:
        return candidate.has_devices, candidate.visible, candidate.is_admitted, candidate.chosen

    def sandbox_rank(candidate: Candidate) -> tuple[int, ...]:
        return candidate.visible, candidate.started, candidate.has_devices, not candidate.leaving, candidate.chosen

    pod_uid = max(candidates, key=pod_rank).sandbox.pod_uid
    of_pod = (candidate for candidate in candidates if candidate.sandbox.pod_uid == pod_uid)
    return max(of_pod, key=sandbox_rank).sandbox
