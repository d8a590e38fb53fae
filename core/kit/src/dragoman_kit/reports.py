"""Reads NodeReports, the objects in which each node's agent describes its state.

Each part of a report is read by itself, so a malformed part, as in an edited file, hides no other. Unknown keys are
ignored, because the agent may be of another release.

A controller that watches reports should cache only ``NodeCauses``. A whole report changes with every heartbeat.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from dragoman_hookspecs import JsonObject
from dragoman_kit._chain import NodeChain
from dragoman_kit._problems import Facts, ReportedProblem, converted, read_problems
from dragoman_kit.causes import NodeCauses, causes_in
from dragoman_kit.heartbeats import Heartbeat
from dragoman_kit.json_access import list_at, object_at, text_at

__all__ = ["PREPARE_FAILED", "AgentReport", "Facts", "NodeReport", "ReportedProblem"]

PREPARE_FAILED = "PrepareFailed"
"""The reason of a claim that its node cannot prepare.

A plugin's problem with this reason adds none to ``dragoman status``. It rewords those of the pods in its ``pod_uids``
whose message contains its ``evidence``.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class AgentReport:
    """What one agent process reports."""

    pod_uid: str
    """The agent's pod. Empty if it runs on the host."""
    heartbeat: Heartbeat
    valid_seconds: int
    """How long after the heartbeat the report holds."""
    problems: tuple[ReportedProblem, ...]

    @property
    def is_written(self) -> bool:
        """Whether the agent has ever written its report."""
        return self.heartbeat != Heartbeat()

    def has_expired(self, now: datetime) -> bool:
        """Return whether the agent should have renewed the report by ``now``, or has never written it.

        ``now`` should be ``ClusterReader.server_time`` from before the report was read.
        """
        return self.heartbeat.age(now) > self.valid_seconds

    def clock_caveat(self, *, has_server_time: bool) -> str:
        """Return what to append to a message about an expired report, if its age comes from two machines' clocks.

        ``has_server_time`` means that ``now`` was by the API server's clock.
        """
        return "" if has_server_time and self.heartbeat.is_server_time else ", or a clock is off"


@dataclass(frozen=True, slots=True, kw_only=True)
class NodeReport(AgentReport):
    """The report of one driver on one node. All but ``candidate`` is from the active agent, which serves the node."""

    node: str
    notes: tuple[str, ...]
    """What does not work because of the node's settings, and may be intended."""
    causes: NodeCauses
    chain: NodeChain | None
    """None if the report has no usable chain."""
    candidate: AgentReport | None
    """The report of an agent that fails to start, or waits to become active."""

    @classmethod
    def of(cls, body: JsonObject) -> NodeReport:
        """Read a report of any driver. A missing or malformed part is empty."""
        node, status = text_at(body, "spec", "nodeName"), object_at(body, "status")
        active = _agent_fields(body, "status")
        has_candidate = isinstance(status.get("candidate"), dict)
        return cls(
            **active,
            node=node,
            notes=tuple(note for note in list_at(status, "notes") if isinstance(note, str)),
            causes=causes_in(node, status, active["problems"]),
            chain=NodeChain.of(status),
            candidate=AgentReport(**_agent_fields(body, "status", "candidate")) if has_candidate else None,
        )

    @classmethod
    def all_in(cls, bodies: Iterable[JsonObject], driver: str) -> Iterator[NodeReport]:
        """Read the reports of one driver. A report that names no node is skipped."""
        for body in bodies:
            if text_at(body, "spec", "driver") == driver and text_at(body, "spec", "nodeName"):
                yield cls.of(body)


def _agent_fields(body: JsonObject, *path: str) -> dict[str, Any]:
    stored = object_at(body, *path)
    return {
        "pod_uid": text_at(stored, "podUID"),
        "heartbeat": Heartbeat.of(body, *path),
        "valid_seconds": converted(stored.get("validSeconds"), int) or 0,
        "problems": read_problems(stored.get("problems")),
    }
