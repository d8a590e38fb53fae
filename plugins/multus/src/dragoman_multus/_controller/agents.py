"""Tells whether all agents understand what only release 0.1.4 and later can serve.

Such an agent renews ``status.chain`` with each write of its NodeReport, and an earlier one does not, also after a
rollback. The controller watches reports and slices anyway, so the answer costs no request, and a change of either
looks at one node.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass

from dragoman_hookspecs import JsonObject
from dragoman_kit.causes import NodeCauses, NodeChain
from dragoman_kit.controllers import Index
from dragoman_kit.heartbeats import Heartbeat
from dragoman_kit.networks import VfCount


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """A NodeReport. ``was_valid``: it had not expired when it was read."""

    causes: NodeCauses
    is_upgraded: bool
    was_valid: bool

    @classmethod
    def of(cls, body: JsonObject, driver: str) -> Report | None:
        """Return None for another driver's report."""
        if (causes := NodeCauses.of(body, driver)) is None:
            return None
        status = body["status"]
        expiry = Heartbeat.of(body, "status").time + status.get("validSeconds", 0)
        return cls(causes=causes, is_upgraded=NodeChain.of(status) is not None, was_valid=time.time() < expiry)


@dataclass(frozen=True, slots=True, kw_only=True)
class Slice:
    """A ResourceSlice, with the entries of its devices."""

    node: str
    entries: frozenset[str]
    has_vfs: bool
    counts_vfs: bool

    @classmethod
    def of(cls, body: JsonObject) -> Slice:
        """Read a stored object."""
        of_devices = [device.get("attributes") or {} for device in body["spec"].get("devices") or ()]
        entries = (attributes["entry"].get("string", "") for attributes in of_devices if "entry" in attributes)
        return cls(
            node=body["spec"].get("nodeName", ""),
            entries=frozenset(entries),
            has_vfs=any("resourceName" in attributes for attributes in of_devices),
            counts_vfs=any(VfCount.ATTRIBUTE in attributes for attributes in of_devices),
        )


class Agents:
    """Informers fill ``slices`` first, then ``reports``. ``listeners`` are called when ``are_upgraded`` changes.

    It is False while no agent has reported, and is reliable only once both informers have their lists.
    """

    def __init__(self) -> None:
        self.are_upgraded = False
        self.listeners: list[Callable[[], object]] = []
        self.slices = Index[str, Slice](lambda _, published: [published.node])
        self.reports = Index[str, Report](lambda _, report: [report.causes.name])
        self._upgraded: set[str] = set()
        self._older: set[str] = set()
        self._lock = threading.Lock()
        self.slices.listeners.append(self._node_changed)
        self.reports.listeners.append(self._node_changed)

    @property
    def has_older(self) -> bool:
        """Whether an earlier agent may run. Unlike ``not are_upgraded``, it is False in a cluster without agents."""
        return bool(self._older)

    def _node_changed(self, node: str) -> None:
        with self._lock:
            report = self.reports.first(node)
            self._upgraded.discard(node)
            self._older.discard(node)
            if report and report.is_upgraded:
                self._upgraded.add(node)
            elif self._may_run_older_agent(node, report):
                self._older.add(node)
            were_upgraded = self.are_upgraded
            self.are_upgraded = not self._older and (were_upgraded or bool(self._upgraded))
            if self.are_upgraded == were_upgraded:
                return
        for listener in self.listeners:
            listener()

    def _may_run_older_agent(self, node: str, report: Report | None) -> bool:
        if report and report.was_valid:
            return True
        # The first releases wrote no report. But a node that joins also publishes before it reports, and must not
        # undo the upgrade. A report without slices may be all that is left of an agent.
        return not self.are_upgraded and self.slices.first(node) is not None
