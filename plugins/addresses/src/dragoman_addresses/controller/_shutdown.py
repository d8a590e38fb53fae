"""When a node counts as shut down, so that its blocks and stable addresses may go to other nodes.

That is at once if it is out of service and not ready, and after a grace period if its Node object is gone. A node that
is only unreachable may still run its pods, and one that is ready has an agent to release its addresses.

Even then an address stays while its Pod object exists, because a node that boots starts such a pod with the address in
its ledger.
"""

from __future__ import annotations

import math

from dragoman_addresses.controller._watches import NODES, NodeRecord, node_record
from dragoman_addresses.pool._reservations import find
from dragoman_hookspecs import Cluster, api_path

NEVER = math.inf
POD_SECONDS = 3.0
"""Between two looks at a pod that keeps an address. Those are few, so pods are not worth a watch."""


def release_delay(node: NodeRecord | None, grace: float) -> float:
    """Return for how many seconds a node keeps addresses that nothing holds. None stands for a deleted Node."""
    if node is None:
        return grace
    return 0.0 if node.state.is_shut_down else NEVER


def read_node(cluster: Cluster, name: str) -> NodeRecord | None:
    """Read a Node from the API server, because a cache may lag. Raises ``DragomanError``."""
    body = find(cluster, api_path(NODES, name))
    return None if body is None else node_record(body)
