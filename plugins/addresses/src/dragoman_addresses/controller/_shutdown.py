"""Decides when a node counts as shut down, so that its blocks and stable addresses may go to other nodes.

A node counts as shut down at once if it has the out-of-service taint and is not ready, and after a grace period if its
Node object is gone. In no other case: a node that is only unreachable may still run its pods, and one that is ready has
an agent to release its addresses.

Even then an address stays while its Pod object exists, because a node that boots starts such a pod with the address in
its ledger.

Fencing operators lift the taint as soon as those pods are gone, even if the machine stays off. So a node that was shut
down counts as such until its kubelet reports again. That is kept in memory: a controller that restarts frees less.
"""

import math
from typing import NamedTuple

from dragoman_addresses.controller._watches import NODES, NodeRecord, Watches, node_record
from dragoman_addresses.model._reservations import find
from dragoman_hookspecs import Cluster, api_path

NEVER = math.inf
"""The release delay of a node that is alive."""
POD_SECONDS = 3.0
"""The time between two reads of a pod that keeps an address. Those are few, so pods are not worth a watch."""


class _LastReport(NamedTuple):
    """A kubelet's last report before its node was shut down."""

    node_uid: str
    heartbeat: str


class Shutdowns:
    """A tracker of the nodes that count as shut down. Create it before subscribing to Nodes, so that it learns first.

    ``grace`` is in seconds. Only the informer's thread writes, since a read from the API server may be out of order.
    """

    def __init__(self, watches: Watches, grace: float) -> None:
        self._grace = grace
        self._last_reports: dict[str, _LastReport | None] = {}
        """By node name. None if the node has reported again while it is still tainted.

        Such a node no longer counts as shut down once the taint is lifted.
        """
        watches.subscribe(watches.nodes, self._node_changed)

    def is_shut_down(self, node: NodeRecord) -> bool:
        """Return whether a node is out of service and not ready, or was so and has been silent since."""
        if node.state.is_shut_down:
            return True
        # Only Ready=Unknown shows silence. With Ready=False the kubelet may be alive although it seems silent:
        # it renews its Lease, but writes a heartbeat only every 5 minutes.
        is_silent = node.state.ready == "Unknown"
        return is_silent and self._last_reports.get(node.name) == _last_report(node)

    def release_delay(self, node: NodeRecord | None) -> float:
        """Return for how many seconds a node keeps addresses that nothing holds. None stands for a deleted Node."""
        if node is None:
            return self._grace
        return 0.0 if self.is_shut_down(node) else NEVER

    def _node_changed(self, name: str, _old: NodeRecord | None, node: NodeRecord | None) -> None:
        """Remember a node's last report when it is shut down, and forget it when its kubelet reports again."""
        if node is None:
            self._last_reports.pop(name, None)
            return

        if name not in self._last_reports:
            if node.state.is_shut_down:
                self._last_reports[name] = _last_report(node)
            return

        has_reported_again = node.state.ready == "True" or self._last_reports[name] != _last_report(node)
        if not has_reported_again:
            return
        if node.state.is_out_of_service:
            self._last_reports[name] = None
        else:
            del self._last_reports[name]


def _last_report(node: NodeRecord) -> _LastReport:
    return _LastReport(node.uid, node.heartbeat)


def read_node(cluster: Cluster, name: str) -> NodeRecord | None:
    """Read a Node from the API server, because a cache may lag. Raises ``DragomanError``."""
    body = find(cluster, api_path(NODES, name))
    return None if body is None else node_record(body)
