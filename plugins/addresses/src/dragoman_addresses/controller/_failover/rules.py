"""Decides when a holder has failed, and which standby succeeds it. It has no I/O and no clock."""

from collections.abc import Container, Iterable
from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from dragoman_addresses.controller._failover.pods import PodState
from dragoman_addresses.controller._link_roles import FixedLink
from dragoman_kit.nodes import NodeState

UNMUTE_SECONDS = 15.0
"""The least time that a new holder gets to probe, to unmute its link, and to report that."""


class Cause(StrEnum):
    """Why an address leaves its holder. The value is the metric's label."""

    NODE_NOT_READY = "NodeNotReady"
    LINK_DEAD = "LinkDead"
    STILL_MUTED = "StillMuted"
    """It has taken the reservation but not the address: its agent has stopped, or its probe is answered."""
    TERMINATING = "Terminating"
    UNREADY = "Unready"


@dataclass(frozen=True, slots=True, kw_only=True)
class HolderState:
    """What is known of a holder."""

    pod: PodState
    link: FixedLink | None
    node: NodeState | None
    """None if the Node is deleted."""

    @property
    def cause(self) -> Cause | None:
        """Why it does not serve, or None if it does."""
        if not is_node_ready(self.node):
            return Cause.NODE_NOT_READY
        if self.link and self.link.works and self.link.is_muted:
            return Cause.STILL_MUTED
        if self.pod.is_terminating:
            return Cause.TERMINATING
        if self.link and not self.link.works:
            return Cause.LINK_DEAD
        return None if self.pod.is_ready else Cause.UNREADY

    @property
    def is_node_down(self) -> bool:
        """Whether its node is unreachable or shut down. Kubernetes has then waited already, or an administrator knows.

        A kubelet that reports ``Ready=False`` may only be restarting.
        """
        return self.node is not None and self.node.is_down

    @property
    def is_displaced(self) -> bool:
        """Whether the controller removes it from the reservation, instead of waiting for its agent.

        A link without a role would keep the address when its node returns, so its pod must be ending.
        """
        gives_way = self.link is None or self.link.has_role or self.pod.is_terminating
        return self.cause in (Cause.NODE_NOT_READY, Cause.STILL_MUTED) and gives_way

    def timeout(self, failover_seconds: float) -> float:
        """Return for how many seconds it may be in this state."""
        if self.is_node_down:
            return 0
        return max(failover_seconds, UNMUTE_SECONDS) if self.cause is Cause.STILL_MUTED else failover_seconds


def is_node_ready(node: NodeState | None) -> bool:
    """Return whether a node exists and has not been reported as not ready."""
    return node is not None and node.ready in ("True", "")


class FailureTimer:
    """Measures for how long one holder has not served. Times are in seconds.

    A pod in a crash loop is ready for a moment at each restart, which must not start the wait again. If it crashes at
    0, is ready from 10 to 11, and crashes again, it has failed for 11 s.
    """

    def __init__(self) -> None:
        self._failed_at: float | None = None
        self._recovered_at: float | None = None
        self._has_crashed = False

    def update(self, now: float, *, has_failed: bool, is_crashing: bool, recovery: float) -> float | None:
        """Return the length of the failure, or None while it serves. Serving for ``recovery`` ends a crash loop."""
        if not has_failed:
            if self._recovered_at is None:
                self._recovered_at = now
            return None

        has_recovered = self._recovered_at is not None
        if self._recovered_at is not None and self._has_crashed:
            has_recovered = now - self._recovered_at >= recovery
        if self._failed_at is None or has_recovered:
            self._failed_at, self._has_crashed = now, False
        self._recovered_at = None
        self._has_crashed |= is_crashing
        return now - self._failed_at


class Standby(NamedTuple):
    """A standby whose link works and whose node is ready."""

    link: FixedLink
    pod: PodState


def choose(standbys: Iterable[Standby], holder: HolderState, named: str, missed: Container[str]) -> Standby | None:
    """Return the successor of a holder that has failed, or None if the address is best left there.

    ``named`` is the UID of the present successor, and ``missed`` has those that have failed to take over before.
    """

    def rank(standby: Standby) -> tuple[object, ...]:
        uid = standby.link.pod_uid
        # The newest pod outlasts a rolling update, so the address moves only once.
        return standby.pod.is_ready, uid == named, uid not in missed, standby.pod.created, uid

    # Nothing is lost by leaving a node that is down. On any other, the holder may serve better than an unready pod.
    fitting = (each for each in standbys if each.pod.is_ready or (holder.is_node_down and not each.pod.is_terminating))
    if holder.cause is Cause.STILL_MUTED:  # If another machine answers, each standby would stay muted in turn.
        fitting = (each for each in fitting if each.link.pod_uid not in missed)
    return max(fitting, key=rank, default=None)
