"""What the rules decide from: what is observed of a reservation now, and what is remembered of earlier passes.

It has no I/O and no clock. Times are seconds on the caller's monotonic clock.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from typing import NamedTuple

from dragoman_addresses.controller._link_roles import FixedLink, link_of
from dragoman_addresses.controller._namespace_pods import PodRecord
from dragoman_addresses.model._pod import PodRef
from dragoman_addresses.model._reservations import Holder, Reservation
from dragoman_kit.nodes import NodeState


class Cause(StrEnum):
    """Why an address leaves its holder. The value is the metric's label."""

    NODE_NOT_READY = "NodeNotReady"
    SILENT = "Silent"
    """A standby has asked it on the wire for ``failoverSeconds``, without an answer."""
    LINK_DEAD = "LinkDead"
    STILL_MUTED = "StillMuted"
    """It has taken the reservation but not the address: its agent has stopped, or its probe is answered."""
    TERMINATING = "Terminating"
    UNREADY = "Unready"


class Standby(NamedTuple):
    """A standby that could take over: its link works, its node is ready, and its pod is not terminating."""

    link: FixedLink
    pod: PodRecord
    holder_answers: bool | None = None
    """What it has reported about the present holder. None if it does not know."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Observed:
    """The reservation of a fixed address, with the links, pods and nodes that have that address."""

    reservation: Reservation
    seconds: int
    """Its ``failoverSeconds``, or 0."""
    links: tuple[FixedLink, ...]
    pods: Mapping[str, PodRecord] = field(default_factory=dict)
    """By UID. Only read while there is a standby, and without the pods that have ended."""
    nodes: Mapping[str, NodeState] = field(default_factory=dict)
    """By name, without the Nodes that are deleted."""

    @property
    def holder(self) -> Holder | None:
        """The reservation's holder."""
        return next(iter(self.reservation.holders), None)

    @property
    def holder_link(self) -> FixedLink | None:
        """The holder's link, if its claim shows one."""
        return link_of(self.holder, self.links) if self.holder else None

    @property
    def holder_pod(self) -> PodRef:
        """The holder's pod. Its name and UID are empty if it is unknown."""
        named = self.holder_link or self.holder
        return PodRef(self.reservation.namespace, named.pod if named else "", named.pod_uid if named else "")

    @property
    def waiting(self) -> list[FixedLink]:
        """The links of all standbys. None waits behind a virtual machine, which migrates, or behind an unknown pod."""
        pod = self.holder_pod
        if self.holder and (self.holder.instance or not pod.name):
            return []
        return [link for link in self.links if link.is_standby and link.pod_uid != pod.uid]

    @property
    def standbys(self) -> list[Standby]:
        """The standbys that could take over."""
        nonce = self.reservation.body["spec"].get("nonce")
        standbys = []
        for link in self.waiting:
            pod, report = self.pods.get(link.pod_uid), link.holder_report
            if pod and not pod.is_terminating and link.works and is_node_ready(self.nodes.get(link.node)):
                standbys.append(Standby(link, pod, report.answers if report and report.nonce == nonce else None))
        return standbys


def is_node_ready(node: NodeState | None) -> bool:
    """Return whether a node exists and has not been reported as not ready."""
    return node is not None and node.ready in ("True", "")


class Failure(NamedTuple):
    """Since when one holder has not served.

    A pod in a crash loop is ready for a moment at each restart, which must not start the wait again. If it crashes at
    0, is ready from 10 to 11, and crashes again, it has failed since 0.
    """

    since: float
    has_crashed: bool = False
    recovered_at: float | None = None


class Move(NamedTuple):
    """A successor that the controller has named."""

    successor: FixedLink
    cause: Cause
    is_released: bool
    """Whether the controller has removed the holder, instead of asking its agent."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Tenure:
    """What is remembered of the present holder. Each new holder starts without it."""

    lease: str = ""
    failure: Failure | None = None
    muted_since: float | None = None
    """Since when its link has been muted although it works."""
    unconfirmed_until: float | None = None
    """When its link was last seen to be unconfirmed. Infinite while it is."""
    move: Move | None = None
    named_at: float = 0.0
    reported: frozenset[StrEnum] = frozenset()
    """The notices that its pod has got about the present failure."""


class Departure(NamedTuple):
    """The start of a move that is not complete, because no other pod answers yet."""

    lease: str
    """That of the holder which has failed."""
    cause: Cause


@dataclass(frozen=True, slots=True, kw_only=True)
class Memory:
    """What is remembered of a reservation. A controller that starts has the defaults."""

    tenure: Tenure = Tenure()
    departure: Departure | None = None
    missed: Mapping[str, float] = field(default_factory=dict)
    """When each successor was last found not to have taken over, by its pod's UID."""
    last_holder: str = ""
    """The UID of the pod that had the reservation last."""
    returns: Mapping[str, int] = field(default_factory=dict)
    """How often the address has returned to each pod that has had it, by UID."""
