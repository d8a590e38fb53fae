"""Tracks whether all agents run release 0.1.4 or later, which some generated objects require.

Such an *upgraded* agent renews the field ``status.chain`` with each write of its NodeReport. An earlier agent does not,
also after a rollback; ``NodeChain.of`` then returns None. The controller watches reports and slices anyway, so this
costs no request. When a report or slice changes, only its node is examined again.

``Report`` and ``Slice`` also hold the few other facts that the Multus controller needs of these two kinds.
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
    """What the controller keeps of a NodeReport."""

    causes: NodeCauses
    """What the node reports about its links and withheld devices."""
    is_upgraded: bool
    """Whether an agent of 0.1.4 or later wrote the report."""
    was_valid: bool
    """Whether the report had not expired when it was read."""

    @classmethod
    def of(cls, body: JsonObject, driver: str) -> Report | None:
        """Read a NodeReport. Return None for another driver's report."""
        if (causes := NodeCauses.of(body, driver)) is None:
            return None
        status = body["status"]
        expiry = Heartbeat.of(body, "status").time + status.get("validSeconds", 0)
        return cls(causes=causes, is_upgraded=NodeChain.of(status) is not None, was_valid=time.time() < expiry)


@dataclass(frozen=True, slots=True, kw_only=True)
class Slice:
    """What the controller keeps of a ResourceSlice."""

    node: str
    entries: frozenset[str]
    """The values of its devices' attribute ``entry``, which names the entry of the settings that offers a device."""
    has_vfs: bool
    counts_vfs: bool
    """Whether a device has the attribute for the count of VFs."""

    @classmethod
    def of(cls, body: JsonObject) -> Slice:
        """Read a ResourceSlice."""
        attribute_sets = [device.get("attributes") or {} for device in body["spec"].get("devices") or ()]
        entries = (attributes["entry"].get("string", "") for attributes in attribute_sets if "entry" in attributes)
        return cls(
            node=body["spec"].get("nodeName", ""),
            entries=frozenset(entries),
            has_vfs=any("resourceName" in attributes for attributes in attribute_sets),
            counts_vfs=any(VfCount.ATTRIBUTE in attributes for attributes in attribute_sets),
        )


class Agents:
    """Knows which nodes run an upgraded agent. Informers fill ``slices`` first, then ``reports``."""

    def __init__(self) -> None:
        self.are_upgraded = False
        """False while no agent has reported. It is reliable only once both informers have their lists."""
        self.listeners: list[Callable[[], object]] = []
        """Called when ``are_upgraded`` changes."""
        # An ``Index`` is a cache with a function that returns each object's keys. Here the key is the node's name.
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

            # It takes one upgraded agent to become true, and only an older agent makes it false again.
            were_upgraded = self.are_upgraded
            if self._older:
                self.are_upgraded = False
            elif self._upgraded:
                self.are_upgraded = True
            if self.are_upgraded == were_upgraded:
                return

        for listener in self.listeners:
            listener()

    def _may_run_older_agent(self, node: str, report: Report | None) -> bool:
        if report and report.was_valid:
            return True
        # The first releases wrote no report, so slices without a valid report suggest an older agent. That counts only
        # before the upgrade: a node that joins later also publishes before it reports, and must not undo the upgrade.
        # An expired report without slices does not count, because its agent may be gone.
        return not self.are_upgraded and self.slices.first(node) is not None
