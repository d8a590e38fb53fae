"""The keys with which one built-in calls another, through ``Builtins.use``.

Their classes are imported only for type checks, so one that is blocked or cannot be imported takes no other with it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from dragoman.builtin_registry import Peer

if TYPE_CHECKING:
    from dragoman.devices.health.agent import DeviceHealth
    from dragoman.reload.fragments.agent import Fragments
    from dragoman.status.claim_problems.agent import ClaimTracking
    from dragoman.status.monitoring.agent import Monitoring
    from dragoman.status.node_report.agent import NodeStatus

CLAIM_PROBLEMS: Peer[ClaimTracking] = Peer("builtin.claim_problems")
FRAGMENTS: Peer[Fragments] = Peer("builtin.fragments")
HEALTH: Peer[DeviceHealth] = Peer("builtin.health")
MONITORING: Peer[Monitoring] = Peer("builtin.monitoring")
NODE_STATUS: Peer[NodeStatus] = Peer("builtin.node_status")
