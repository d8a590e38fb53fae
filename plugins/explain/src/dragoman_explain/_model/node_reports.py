"""Decides whether a NodeReport, the object in which an agent reports its node's state, is still current."""

from __future__ import annotations

from dragoman_explain._model.cluster_state import ClusterState
from dragoman_hookspecs import JsonObject
from dragoman_kit.heartbeats import Heartbeat
from dragoman_kit.json_access import object_at


def has_expired(report: JsonObject, cluster: ClusterState) -> bool:
    """Return whether the agent should have renewed the report by now, or never has."""
    valid_seconds = object_at(report, "status").get("validSeconds")
    return not isinstance(valid_seconds, int) or Heartbeat.of(report, "status").age(cluster.now) > valid_seconds


def clock_caveat(report: JsonObject, cluster: ClusterState) -> str:
    """Return what to append to a message about an expired report, if its age comes from two machines' clocks."""
    # ``store.server_time`` is the API server's time when the objects were read, or None if that is unknown.
    is_certain = cluster.store.server_time and Heartbeat.of(report, "status").is_server_time
    return "" if is_certain else ", or a clock is off"
